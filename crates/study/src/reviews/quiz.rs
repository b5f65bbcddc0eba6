//! Chooses the flashcards for a quiz session.

use std::collections::HashMap;

use backlings_course::{Course, CourseError, Flashcard, FlashcardKind, Section};
use backlings_progress::{Activity, CardSchedule, Progress, QuizLog};
use jiff::civil::Date;
use jiff::tz::TimeZone;

use crate::teaches_other_language;

/// The length of a default session.
const DEFAULT_CARDS: usize = 10;
/// The most new cards in a default session.
const DEFAULT_NEW_CARDS: usize = 5;

/// A flashcard and the learner's schedule for it.
pub struct Card<'c> {
    pub content: Flashcard<'c>,
    /// `None` for a new card.
    pub schedule: Option<CardSchedule>,
}

impl Card<'_> {
    pub fn is_due(&self, today: Date) -> bool {
        self.schedule.is_some_and(|schedule| schedule.due <= today)
    }
}

/// Returns a card's schedule, including the ratings recorded under its former IDs.
pub fn schedule(card: &Flashcard<'_>, log: &QuizLog) -> Option<CardSchedule> {
    log.schedule(
        card.former_ids.iter().chain([&card.id]),
        &TimeZone::system(),
    )
}

/// Counts the cards that are due without building the deck.
///
/// # Errors
/// Fails if the guide is malformed or a chapter is unreadable.
pub fn due_count(course: &Course, log: &QuizLog, today: Date) -> Result<usize, CourseError> {
    let rated = log.card_ids();
    if rated.is_empty() {
        return Ok(0);
    }

    let cards = course.find_flashcards(&rated)?;
    let zone = TimeZone::system();
    let schedules = cards.iter().filter_map(|ids| log.schedule(ids, &zone));
    Ok(schedules.filter(|schedule| schedule.due <= today).count())
}

/// Pairs each flashcard with its schedule.
pub fn deck<'c>(flashcards: Vec<Flashcard<'c>>, log: &QuizLog) -> Vec<Card<'c>> {
    let card = |content| Card {
        schedule: schedule(&content, log),
        content,
    };
    flashcards.into_iter().map(card).collect()
}

/// Returns the cards that are due, most overdue first.
pub fn due<'d, 'c>(deck: &'d [Card<'c>], today: Date) -> Vec<&'d Card<'c>> {
    let mut due: Vec<&Card<'_>> = deck.iter().filter(|card| card.is_due(today)).collect();
    due.sort_by_key(|card| card.schedule.map(|schedule| schedule.due));
    due
}

/// Returns the new cards in the order in which to introduce them. Unless `any_topic` is set, they
/// come from the topics in which the learner has passed or attempted an exercise. A chapter's review
/// questions instead wait until the learner has read it or started one of its exercises.
///
/// Topics and kinds of cards take turns. Cards from chapters that the learner hasn't reached come
/// last, starting with their interview questions.
pub fn new_cards<'d, 'c>(
    course: &Course,
    deck: &'d [Card<'c>],
    progress: &Progress,
    activity: &Activity,
    any_topic: bool,
) -> Vec<&'d Card<'c>> {
    let is_started = |name: &String| {
        let effort = activity.exercises.get(name);
        progress.is_done(name) || effort.is_some_and(|effort| effort.attempts > 0)
    };
    let is_reached = |section: &Section| {
        progress.read.contains(&section.id) || section.exercises().any(is_started)
    };

    let mut turns = HashMap::new();
    let mut new_cards = Vec::new();
    for card in deck {
        let topic = card.content.topic;
        let kind = card.content.kind;
        let section = card.content.section;

        let is_for_other_language =
            section.is_some_and(|section| teaches_other_language(course, progress, section));
        let is_ahead = section.is_some_and(|section| !is_reached(section));
        let is_studied = match kind {
            FlashcardKind::Review => !is_ahead,
            FlashcardKind::Question | FlashcardKind::Term => topic.exercises.iter().any(is_started),
        };
        let is_eligible = any_topic || is_studied;
        if !is_eligible || is_for_other_language {
            continue;
        }

        // Rated cards use up a turn too, so the rotation continues from one session to the next.
        let turn = turns.entry((&topic.id, kind, is_ahead)).or_insert(0_usize);
        *turn += 1;
        if card.schedule.is_none() {
            let needs_chapter = is_ahead && kind != FlashcardKind::Question;
            let order = (is_ahead, needs_chapter, *turn);
            new_cards.push((order, card));
        }
    }

    new_cards.sort_by_key(|(order, _)| *order);
    new_cards.into_iter().map(|(_, card)| card).collect()
}

/// Fills a session with due cards and then new ones. An explicit `count` lifts the limit on new
/// cards.
pub fn session<'d, 'c>(
    due: &[&'d Card<'c>],
    new: &[&'d Card<'c>],
    count: Option<usize>,
) -> Vec<&'d Card<'c>> {
    let new = new.iter().take(count.unwrap_or(DEFAULT_NEW_CARDS));
    let cards = due.iter().chain(new).copied();
    cards.take(count.unwrap_or(DEFAULT_CARDS)).collect()
}

#[cfg(test)]
mod tests {
    use backlings_course::Language::{Go, Python};

    use super::*;
    use crate::fixture::{course, learner};

    #[test]
    fn only_go_learners_are_offered_the_cards_about_go() {
        let cards = course().flashcards().unwrap().into_iter();
        let cards = cards.filter(|it| it.topic.id == "programming_concepts");
        let deck = Vec::from_iter(cards.map(|content| Card {
            content,
            schedule: None,
        }));
        let is_about_go = |card: &Card<'_>| {
            (card.content.section).is_some_and(|it| it.id == "concurrency_go_context")
        };
        for (languages, is_offered) in [(&[Python][..], false), (&[Go, Python], true)] {
            let new = new_cards(
                course(),
                &deck,
                &learner(languages),
                &Activity::default(),
                true,
            );
            let session = session(&[], &new, Some(200));
            assert_eq!(
                session.into_iter().any(is_about_go),
                is_offered,
                "{languages:?}"
            );
        }
    }
}

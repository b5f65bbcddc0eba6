//! `backlings quiz`: self-rated flashcards with spaced repetition.

mod report;
mod session;

use backlings_base::exit::{UsageError, bail_usage};
use backlings_base::text::count;
use backlings_course::{Course, Flashcard, Topic, unknown};
use backlings_progress::QuizLog;
use backlings_study::{quiz, today};
use backlings_ui::{output, prompt};
use backlings_workspace::Context;
use clap_complete::engine::ArgValueCandidates;

use super::shared::options::{Format, FormatOption, Global};
use super::shared::{candidates, open};

/// Options for `backlings quiz`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Topic ID, number or directory [default: all due cards, and new cards from the topics you
    /// have started]
    #[arg(add = ArgValueCandidates::new(candidates::topics))]
    topic: Option<String>,
    /// Number of cards to ask [default: 10, of which at most 5 are new]
    #[arg(long, short = 'n', value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    count: Option<u16>,
    /// Undo your last rating by choosing another one
    #[arg(long, conflicts_with_all = ["topic", "count", "format"])]
    undo: bool,
    #[command(flatten)]
    format: FormatOption,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<()> {
    let context = open::context(global)?;
    let topic = match &options.topic {
        Some(word) => Some(find_topic(&context.course, word)?),
        None => None,
    };
    let flashcards = flashcards(&context.course, topic)?;

    let log = QuizLog::read(&context.workspace.state())?;
    if log.malformed_lines() > 0 {
        output::note(format!(
            "ignored {} in {}; the other ratings still count",
            count(log.malformed_lines(), "malformed line"),
            context.workspace.display_path(&log.path())
        ));
    }
    if options.undo {
        return undo(&flashcards, log);
    }

    let mut deck = quiz::deck(flashcards, &log);
    let due_cards = quiz::due(&deck, today());
    let progress = context.store.progress();
    let activity = context.activity()?;
    let new_cards = quiz::new_cards(&context.course, &deck, progress, &activity, topic.is_some());
    let cards = quiz::session(&due_cards, &new_cards, options.count.map(usize::from));

    if options.format.format == Format::Json {
        report::json(&deck, &cards)?;
    } else if cards.is_empty() || !prompt::possible() {
        report::overview(&deck, new_cards.len(), topic)?;
    } else {
        let rated_count = session::run(&context, &cards)?;

        // The summary needs the schedules that the new ratings produced.
        let log = QuizLog::read(&context.workspace.state())?;
        for card in &mut deck {
            card.schedule = quiz::schedule(&card.content, &log);
        }
        report::summary(&deck, rated_count, topic)?;
    }
    Ok(())
}

/// Asks for a rating to replace the most recent one.
fn undo(cards: &[Flashcard<'_>], mut log: QuizLog) -> anyhow::Result<()> {
    let Some(mut last) = log.last() else {
        bail_usage!("there is nothing to undo, because you haven't rated a card yet");
    };
    let Some(card) = cards.iter().find(|card| card.id == last.card) else {
        bail_usage!("the card that you rated last has left the course");
    };
    if !prompt::possible() {
        bail_usage!("`--undo` asks for a new rating, so run it in a terminal");
    }

    session::rate_again(&mut log, card, &mut last)?;
    Ok(())
}

/// Returns the number of cards that are due.
pub(super) fn due_count(context: &Context) -> anyhow::Result<usize> {
    let log = QuizLog::read(&context.workspace.state())?;
    Ok(quiz::due_count(&context.course, &log, today())?)
}

fn find_topic<'c>(course: &'c Course, word: &str) -> Result<&'c Topic, UsageError> {
    let known = course.topics().iter().map(|topic| topic.id.as_str());
    let found = course.find_topic(&word.to_lowercase());
    found.ok_or_else(|| unknown("topic", word, known))
}

/// Returns the cards of a topic or of the whole course, and fails if there are none.
fn flashcards<'c>(course: &'c Course, topic: Option<&Topic>) -> anyhow::Result<Vec<Flashcard<'c>>> {
    let mut cards = course.flashcards()?;
    cards.retain(|card| topic.is_none_or(|topic| topic.id == card.topic.id));
    if cards.is_empty() {
        let scope = topic.map_or("this course".into(), |topic| {
            format!("the topic \"{}\"", topic.id)
        });
        bail_usage!(
            "{scope} has no quiz cards; they come from glossary terms and from the \"Interview \
             questions\" section of a chapter"
        );
    }
    Ok(cards)
}

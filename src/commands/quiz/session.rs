//! The interactive quiz: asks each card, shows its model answer and saves the learner's rating.

use backlings_base::text::{self, count};
use backlings_course::{Flashcard, FlashcardKind};
use backlings_progress::{QuizLog, RatedCard, Rating};
use backlings_study::quiz::{self, Card};
use backlings_ui::output::{self, paragraph};
use backlings_ui::{Style, Tone, markdown, prompt};
use backlings_workspace::Context;
use jiff::Timestamp;

use super::report::relative_day;

/// The rating that the learner can still undo.
struct LastRating<'a> {
    card: &'a Flashcard<'a>,
    entry: RatedCard,
}

/// Asks the cards until the learner quits, and returns the number that they rated.
pub(super) fn run(context: &Context, cards: &[&Card<'_>]) -> anyhow::Result<usize> {
    let style = Style::stdout();
    let new_count = cards.iter().filter(|card| card.schedule.is_none()).count();
    output::lines(paragraph(&format!(
        "{}: {} due, {new_count} new. Answer aloud or in your head, then compare with the model \
         answer and rate yourself. Choose \"again\" if you didn't know the answer. Each rating \
         is saved right away.",
        count(cards.len(), "card"),
        cards.len() - new_count
    )))?;

    let mut rated_count = 0;
    let mut last_rating: Option<LastRating<'_>> = None;
    for (number, card) in (1..).zip(cards) {
        let mut log = QuizLog::read(&context.workspace.state())?;
        if quiz::schedule(&card.content, &log) != card.schedule {
            let message = format!("Skipped card {number}, which you rated in another session.");
            output::lines([String::new(), style.paint(Tone::Dim, message)])?;
            continue;
        }

        let question = question_lines(card, number, cards.len(), &style);
        let wants_answer = ask(&question, &mut log, &mut last_rating)?;
        if !wants_answer {
            break;
        }
        output::lines(model_answer(&card.content, &style))?;
        let Some(rating) = read_rating()? else {
            break;
        };

        let entry = RatedCard {
            card: card.content.id.clone(),
            at: Timestamp::now(),
            rating,
        };
        log.record(&entry.card, rating, entry.at)?;
        rated_count += 1;
        last_rating = Some(LastRating {
            card: &card.content,
            entry,
        });
        confirm_rating(&log, &card.content, rating)?;
    }
    Ok(rated_count)
}

fn question_lines(card: &Card<'_>, number: usize, total: usize, style: &Style) -> Vec<String> {
    let label = if card.schedule.is_none() {
        " (new)"
    } else {
        ""
    };
    let topic = &card.content.topic.title;
    let heading = paragraph(&format!("Card {number} of {total}{label}: {topic}"));
    let question = paragraph(&card.content.question);

    let mut lines = vec![String::new()];
    lines.extend(heading.iter().map(|line| style.paint(Tone::Info, line)));
    lines.extend(question.iter().map(|line| style.strong(Tone::Strong, line)));
    lines
}

/// Shows a question until the learner wants its answer. Meanwhile, they can undo the previous rating.
/// Returns `false` if they quit.
fn ask(
    question: &[String],
    log: &mut QuizLog,
    previous: &mut Option<LastRating<'_>>,
) -> anyhow::Result<bool> {
    let keys = match previous {
        Some(_) => "u to undo your last rating, q to quit",
        None => "q to quit",
    };
    let request = format!("Press Enter to see the model answer ({keys}):");

    output::lines(question)?;
    loop {
        let reply = prompt::ask_until_valid(&request, |reply| Some(is_undo(reply)))?;
        let Some(wants_undo) = reply else {
            return Ok(false);
        };
        if !wants_undo {
            return Ok(true);
        }

        let Some(last_rating) = previous else {
            output::lines(["You haven't rated a card yet."])?;
            continue;
        };
        let was_rated = rate_again(log, last_rating.card, &mut last_rating.entry)?;
        if !was_rated {
            return Ok(false);
        }
        output::lines(question)?;
    }
}

/// Asks for a rating to replace an earlier one. Returns `false` if the learner quits instead, which
/// keeps the earlier rating.
pub(super) fn rate_again(
    log: &mut QuizLog,
    card: &Flashcard<'_>,
    earlier: &mut RatedCard,
) -> anyhow::Result<bool> {
    let mut lines = vec![String::new()];
    lines.extend(paragraph(&card.question));
    lines.push(format!(
        "Choose a rating to replace \"{}\".",
        earlier.rating.name()
    ));
    output::lines(lines)?;

    let Some(rating) = read_rating()? else {
        return Ok(false);
    };
    log.correct(earlier, rating)?;
    earlier.rating = rating;
    confirm_rating(log, card, rating)?;
    Ok(true)
}

fn confirm_rating(log: &QuizLog, card: &Flashcard<'_>, rating: Rating) -> anyhow::Result<()> {
    let Some(schedule) = quiz::schedule(card, log) else {
        return Ok(());
    };

    let rating = rating.name();
    let day = relative_day(schedule.due);
    let saved = format!("You chose \"{rating}\". This card is due {day}.");
    output::lines([Style::stdout().paint(Tone::Dim, saved)])
}

fn model_answer(card: &Flashcard<'_>, style: &Style) -> Vec<String> {
    let mut lines = vec![String::new()];
    lines.extend(match card.kind {
        FlashcardKind::Question | FlashcardKind::Review => {
            markdown::lines(&card.answer, output::page(), style)
        }
        FlashcardKind::Term => text::wrap(&card.answer, output::page(), "", ""),
    });
    if let Some(section) = card.section {
        let chapter = paragraph(&format!("Chapter: `backlings read {}`", section.id));
        lines.extend(chapter.iter().map(|line| style.paint(Tone::Dim, line)));
    }
    lines.push(String::new());
    lines
}

fn is_undo(reply: &str) -> bool {
    matches!(reply, "u" | "undo")
}

/// Prompts until the reply is a rating. Returns `None` if the learner quits.
fn read_rating() -> anyhow::Result<Option<Rating>> {
    const QUESTION: &str = "Rate your answer (1 again, 2 hard, 3 good, 4 easy, q to quit):";
    while let Some(reply) = prompt::ask_until_valid(QUESTION, |it| Some(it.to_string()))? {
        match reply.as_str() {
            "1" | "a" | "again" => return Ok(Some(Rating::Again)),
            "2" | "h" | "hard" => return Ok(Some(Rating::Hard)),
            "3" | "g" | "good" => return Ok(Some(Rating::Good)),
            "4" | "e" | "easy" => return Ok(Some(Rating::Easy)),
            reply if is_undo(reply) => {
                output::lines(["To undo your last rating, quit and run `backlings quiz --undo`."])?;
            }
            _ => output::lines(["Type a number from 1 to 4, or q, and press Enter."])?,
        }
    }
    Ok(None)
}

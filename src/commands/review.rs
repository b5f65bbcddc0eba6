//! `backlings review`: lists, starts and queues spaced repetition reviews.

use backlings_base::paths;
use backlings_base::text::count;
use backlings_progress::Due;
use backlings_study::reviews::Reviews;
use backlings_study::{labs, today};
use backlings_ui::{agenda, output};
use backlings_workspace::rewind;
use jiff::Timestamp;
use jiff::civil::Date;
use serde::Serialize;

use super::shared::open;
use super::shared::options::{Format, Global};

#[derive(Serialize)]
struct ReviewsJson<'a> {
    begun: Vec<&'a str>,
    exercises: Vec<DueJson<'a>>,
    quiz_cards_due: usize,
}

#[derive(Serialize)]
struct DueJson<'a> {
    exercise: &'a str,
    due: Timestamp,
    /// Whether the review is due today or overdue.
    now: bool,
    last_pass: Timestamp,
    rating: &'static str,
    repetitions: usize,
    minutes: u32,
    /// Whether it is among the reviews that are suggested for today.
    suggested: bool,
    /// Whether the learner has asked for it.
    queued: bool,
}

/// Lists today's reviews, or all of them. The JSON always has every review that is due.
pub(crate) fn list(global: &Global, all: bool, format: Format) -> anyhow::Result<()> {
    let context = open::context(global)?;
    let activity = context.activity()?;
    let today = today();
    let progress = context.store.progress();
    let reviews = Reviews::of(&context.course, progress, &activity, today);
    let quiz_cards_due = super::quiz::due_count(&context).unwrap_or_else(|error| {
        output::note(output::describe_error(&error));
        0
    });
    if format == Format::Json {
        return print_json(&reviews, all, today, quiz_cards_due);
    }

    let mut lines = backlings_report::reviews::lines(&context, &reviews, all);
    if quiz_cards_due > 0 {
        let cards = count(quiz_cards_due, "quiz card");
        lines.push(format!("{cards} due. Run `backlings quiz` to start."));
    }
    output::lines(lines)
}

fn print_json(
    reviews: &Reviews<'_>,
    all: bool,
    today: Date,
    quiz_cards_due: usize,
) -> anyhow::Result<()> {
    let mut listed_reviews: Vec<&Due<'_>> = reviews.due.iter().collect();
    if all {
        listed_reviews.extend(&reviews.upcoming);
    }

    let suggested = reviews.suggested();
    let exercises = listed_reviews.iter().map(|review| DueJson {
        exercise: review.exercise,
        due: review.at,
        now: review.day <= today,
        last_pass: review.last,
        rating: review.rating.name(),
        repetitions: review.repetitions,
        minutes: review.minutes,
        suggested: suggested.contains(review),
        queued: review.is_queued,
    });
    output::json(&ReviewsJson {
        begun: reviews.begun.iter().map(|review| review.exercise).collect(),
        exercises: exercises.collect(),
        quiz_cards_due,
    })
}

/// Queues an exercise for review tomorrow.
pub(crate) fn queue(global: &Global, word: &str) -> anyhow::Result<()> {
    let context = &mut *open::context(global)?;
    let exercise = context.exercise(Some(word))?.clone();
    labs::require_server(&exercise)?;

    rewind::queue_review(&exercise, &mut context.store)?;

    let mut lines = output::paragraph(&agenda::queued(&exercise.name, exercise.minutes));
    lines.push(super::reset::WAY_BACK.into());
    output::lines(lines)
}

/// Starts a review and makes the exercise the current one.
pub(crate) fn start(global: &Global, word: &str) -> anyhow::Result<()> {
    let mut context = open::for_editing(global)?;
    let exercise = context.exercise(Some(word))?.clone();
    labs::require_server(&exercise)?;
    let saved = rewind::reset_for_review(&mut context, &exercise)?;

    let mut lines = vec![format!(
        "Reset {} for review. It still counts as done.",
        exercise.name
    )];
    if !exercise.causes().is_empty() {
        lines.push("This time, the incident has a different cause.".into());
    }
    lines.extend(saved.describe(&context.workspace));
    lines.push(super::reset::WAY_BACK.into());
    lines.push(format!("Open {}.", paths::shown(exercise.main_path())));
    output::lines(lines)
}

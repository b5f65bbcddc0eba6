//! Lists the reviews that are due, for `review`.

use backlings_base::text::{count, minutes};
use backlings_course::{Course, standard_names};
use backlings_progress::{Due, Rating};
use backlings_study::reviews::{DAILY_MINUTES, Reviews};
use backlings_ui::table::{Column, Table};
use backlings_ui::{Mark, Style, Tone, output};
use backlings_workspace::Context;
use backlings_workspace::interviews::Mocks;
use jiff::tz::TimeZone;

const LEGEND: &str =
    "Ratings: again = you saw the solution, hard = 2 or more hints, good = 1 hint or a slow pass.";

/// Renders every review that is due, most useful first, and marks today's. `with_upcoming` adds
/// those that aren't due yet.
pub fn lines(context: &Context, reviews: &Reviews<'_>, with_upcoming: bool) -> Vec<String> {
    let course = &context.course;
    let style = Style::stdout();
    let mut lines = Vec::new();

    for due in &reviews.begun {
        let name = style.strong(Tone::Info, standard_names::label_in(course, due.exercise));
        lines.push(format!(
            "{} {name}: review in progress",
            style.sign(Mark::Current)
        ));
    }
    for name in Mocks::of(context).failed_problems(context.store.progress()) {
        let name = style.strong(Tone::Info, standard_names::label_in(course, &name));
        lines.push(format!(
            "{} {name}: not solved in a mock interview",
            style.sign(Mark::Failed)
        ));
    }

    let suggested = reviews.suggested();
    let mut listed_reviews = reviews.by_usefulness();
    listed_reviews.sort_by_key(|due| !suggested.contains(due));
    if with_upcoming {
        listed_reviews.extend(&reviews.upcoming);
    }
    if !listed_reviews.is_empty() {
        lines.extend(table(course, &listed_reviews, &suggested).lines(output::columns(), &style));
    }

    if !lines.is_empty() {
        lines.push(String::new());
    }
    if listed_reviews.iter().any(|due| due.rating != Rating::Easy) {
        let legend = output::paragraph(LEGEND).into_iter();
        lines.extend(legend.map(|line| style.paint(Tone::Dim, line)));
    }
    for sentence in summary(course, reviews, &suggested) {
        lines.extend(output::paragraph(&sentence));
    }
    lines
}

fn table(course: &Course, reviews: &[&Due<'_>], suggested: &[&Due<'_>]) -> Table {
    let zone = TimeZone::system();
    let mut table = Table::new([
        ("exercise", Column::Flexible),
        ("due", Column::Left),
        ("last passed", Column::Left),
        ("rating", Column::Left),
        ("time", Column::Right),
        ("", Column::Left),
    ]);

    for due in reviews {
        let note = if suggested.contains(due) {
            "today"
        } else if due.is_queued {
            "queued"
        } else {
            ""
        };
        table.row([
            standard_names::label_in(course, due.exercise),
            due.day.to_string(),
            zone.to_datetime(due.last).date().to_string(),
            due.rating.name().to_string(),
            format!("{} min", due.minutes),
            note.into(),
        ]);
    }
    table
}

fn summary(course: &Course, reviews: &Reviews<'_>, suggested: &[&Due<'_>]) -> Vec<String> {
    if reviews.due.is_empty() {
        return vec![match reviews.upcoming.first() {
            Some(next) => format!(
                "No reviews due. The next one is {} on {}.",
                standard_names::label_in(course, next.exercise),
                next.day
            ),
            None => "No reviews due. Exercises come up for review a few days after you pass them."
                .into(),
        }];
    }

    let due = count(reviews.due.len(), "review");
    let mut sentences = vec![format!("{due} due. Run `backlings review NAME` to start.")];
    if suggested.is_empty() {
        sentences.push(format!(
            "None fits in what is left of today's {DAILY_MINUTES} minutes of reviews, so they can wait."
        ));
    } else if suggested.len() < reviews.due.len() {
        let names: Vec<_> = suggested.iter().map(|due| due.exercise).collect();
        let time = minutes(suggested.iter().map(|due| due.minutes).sum());
        sentences.push(format!(
            "Today, do {} ({time}). The rest can wait.",
            names.join(", ")
        ));
    }
    sentences
}

//! Lists today's reviews, or all of them, for `review`.

use backlings_base::text::{count, minutes};
use backlings_course::{Course, standard_names};
use backlings_progress::{Due, Rating};
use backlings_study::reviews::Reviews;
use backlings_ui::table::{Column, Table};
use backlings_ui::{Mark, Style, Tone, output};
use backlings_workspace::Context;
use backlings_workspace::interviews::Mocks;
use jiff::tz::TimeZone;

const LEGEND: &str =
    "Ratings: again = you saw the solution, hard = 2 or more hints, good = 1 hint or a slow pass.";

/// Renders today's reviews, most useful first. `shows_all` adds the others, whether or not they are due.
pub fn lines(context: &Context, reviews: &Reviews<'_>, shows_all: bool) -> Vec<String> {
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
    let mut listed_reviews = suggested.clone();
    if shows_all {
        let others = reviews.by_usefulness().into_iter();
        listed_reviews.extend(others.filter(|due| !suggested.contains(due)));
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
    lines.extend(output::paragraph(&summary(course, reviews, &suggested)));
    if !shows_all && suggested.len() < reviews.due.len() {
        lines.extend(output::paragraph(
            "The others can wait. `backlings review --all` lists them.",
        ));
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

fn summary(course: &Course, reviews: &Reviews<'_>, suggested: &[&Due<'_>]) -> String {
    if !suggested.is_empty() {
        let total = count(suggested.len(), "review");
        let time = minutes(suggested.iter().map(|due| due.minutes).sum());
        return format!("{total} due today ({time}). Run `backlings review NAME` to start.");
    }
    if !reviews.due.is_empty() {
        return "No reviews are suggested for today.".into();
    }

    match reviews.upcoming.first() {
        Some(next) => format!(
            "No reviews due. The next one is {} on {}.",
            standard_names::label_in(course, next.exercise),
            next.day
        ),
        None => {
            "No reviews due. Exercises come up for review a few days after you pass them.".into()
        }
    }
}

//! Renders the task and the rules, on the opening screen and until the first result arrives.

use backlings_base::text;
use backlings_ui::markdown::{self, preview};
use backlings_ui::{Mark, Style, Tone, invocation, sanitize};

use super::file;
use super::key_row::{self, Rows};
use super::status::status;
use crate::session::{Chapter, Kind, Notice, Session};

/// Renders an exercise that hasn't been started. `offers` say how to get the code that it builds on.
pub(super) fn opening(session: &Session, offers: &[Notice], rows: usize) -> Vec<String> {
    let mut above = Rows::default();
    above.lines.push(headline(session));
    above.lines.extend(measurement(session));
    for offer in offers {
        above.add(session, offer);
    }

    // In a Rust ticket, `cargo run` would start the ticket's service instead of backlings.
    if matches!(session.item().kind, Kind::Ticket) && invocation::is_cargo_run() {
        let remark = "Commands that start with `cargo run --` only work in the backlings clone.";
        above.add(session, &Notice::info(remark));
    }

    with_statement(session, above, rows)
}

/// Renders a performance ticket's latest figures, for a screen that has no verdict.
pub(super) fn measurement(session: &Session) -> Vec<String> {
    let Some(sentence) = session.current.measurements.sentence() else {
        return Vec::new();
    };

    let sentence = sanitize::one_line(&sentence, &Style::plain());
    session
        .style
        .marked(Mark::Attention, &sentence, session.size.width)
}

/// Renders one row, which also has the status of a run, so that the statement doesn't move.
fn headline(session: &Session) -> String {
    let style = &session.style;
    let item = session.item();

    let state = if session.is_done(item) {
        "You have passed this before."
    } else {
        "Not started."
    };
    let mut line = format!("{} {state}", style.sign(Mark::Current));
    if let Some(status) = status(session) {
        return format!("{line} {}", style.paint(Tone::Dim, status));
    }

    for remark in remarks(session) {
        if text::width(&line) + 1 + text::width(&remark) <= session.size.width {
            line = format!("{line} {remark}");
        }
    }
    line
}

/// Returns the sentences for the headline, the most useful first.
fn remarks(session: &Session) -> Vec<String> {
    let item = session.item();
    let parts = &session.current.details.parts;
    let first_part = parts
        .first()
        .map(|part| format!("Part 1 of {}: {}.", parts.len(), part.title));

    let direction = file::direction(session);

    let mut remarks = Vec::new();
    match &item.kind {
        Kind::Ticket => remarks.push(format!(
            "This ticket's code is in the Git repository {direction}."
        )),
        Kind::Stage(_) => {}
        Kind::Stub | Kind::Incident if session.is_done(item) => {
            remarks.push(format!("Solve it again in the file {direction}."));
        }
        Kind::Stub | Kind::Incident => remarks.push(format!("Edit the file {direction}.")),
    }
    remarks.push(first_part.unwrap_or_else(|| "The tests run every time you save.".into()));
    remarks
}

/// Fills the `rows` below the lines `above` with the current task, and the keys for reading more.
pub(super) fn with_statement(session: &Session, above: Rows, rows: usize) -> Vec<String> {
    let rows = rows.saturating_sub(above.lines.len());
    let has_key_row = rows > 0 && !key_row::is_taken(session) && !above.names_key;
    let room = rows - usize::from(has_key_row);

    let text = task_text(session, room);
    let preview = preview::statement(text, session.size.width, room, &session.style);
    let mut lines = preview.lines;
    if has_key_row && let Some(keys) = key_row::line(session, &offers(session, preview.rest)) {
        if !lines.is_empty() && lines.len() < room {
            lines.push(String::new());
        }
        lines.push(keys);
    }

    if lines.len() < rows {
        lines.insert(0, String::new());
    }
    [above.lines, lines].concat()
}

/// Returns the Markdown of the current part, or of the whole exercise if that has no text of its own.
fn task_text(session: &Session, rows: usize) -> &str {
    let details = &session.current.details;
    if let Some(number @ 2..) = session.current_part()
        && !details.rules[number - 1].is_empty()
    {
        return &details.rules[number - 1];
    }

    // The introduction would take the place of the first part's goal and files.
    let text = details.first_part.as_ref().unwrap_or(&details.statement);
    let has_goal = details.parts.first().is_some_and(|it| it.goal.is_some());
    let body = markdown::without_title(text);
    if has_goal
        && session.item().stage().is_some()
        && markdown::lines(body, session.size.width, &session.style).len() > rows
    {
        return &details.rules[0];
    }
    text
}

/// Offers the rest of the statement, and the next chapter to read.
fn offers(session: &Session, rest: Option<String>) -> Vec<String> {
    let has_later_parts = session.current.details.first_part.is_some();
    let rest = rest.or_else(|| has_later_parts.then(|| "all rules".into()));
    let mut offers = Vec::from_iter(rest.map(|rest| format!("i for {rest}")));

    offer_reading(session, &mut offers);
    offers
}

/// Adds what the learner should read next to the offers of the key row.
pub(super) fn offer_reading(session: &Session, offers: &mut Vec<String>) {
    if let Some((key, purposes)) = reading(session) {
        let wordings = purposes.iter().map(|purpose| format!("{key} {purpose}"));
        key_row::add_offer(session, offers, wordings.collect());
    }
}

/// Returns the key that opens what the learner should read next, if there is anything.
pub(super) fn reading_key(session: &Session) -> Option<&'static str> {
    reading(session).map(|(key, _)| key)
}

/// Returns the key for the next reading, and what to say after the key, from the longest wording down.
/// A chapter that the roadmap puts before the exercise comes first, then the current part's section,
/// and then the exercise's own chapter if that is new.
fn reading(session: &Session) -> Option<(&'static str, Vec<String>)> {
    let details = &session.current.details;
    if session.is_not_started()
        && let Some((_, chapter)) = details.reading.first()
    {
        let order = if details.builds_on_reading {
            " first"
        } else {
            ""
        };
        return Some(("Enter", chapter_wordings(chapter, order)));
    }

    let chapter = session.item().chapter.as_ref()?;
    if let Some(heading) = session.chapter_section() {
        let whole = format!("to read \"{}\"", heading.replace('`', ""));
        return Some(("t", vec![whole, "for the chapter".into()]));
    }

    let is_new = session.is_new_chapter(session.current.item);
    is_new.then(|| ("t", chapter_wordings(chapter, "")))
}

fn chapter_wordings(Chapter { title, minutes }: &Chapter, order: &str) -> Vec<String> {
    vec![
        format!("to read \"{title}\" ({minutes} min){order}"),
        format!("to read the chapter ({minutes} min){order}"),
        "for the chapter".into(),
    ]
}

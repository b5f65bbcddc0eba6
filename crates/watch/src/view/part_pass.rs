//! Renders the pass of one part of an exercise, with the rules of the next part.

use backlings_ui::markdown::preview;
use backlings_ui::{Mark, Tone};

use super::status::status;
use super::{key_row, task};
use crate::session::Session;

/// The next part's task keeps these rows, however long the way to try the passed one is.
const MIN_TASK_ROWS: usize = 4;

/// Renders the pass of a part and the rules of the next one, if a part has just passed.
pub(super) fn lines(session: &Session, rows: usize) -> Option<Vec<String>> {
    let style = &session.style;
    let width = session.size.width;

    let number = session.current.passed_part?;
    let parts = &session.current.details.parts;
    // Parts are numbered from 1, so `number` is also the index of the next one.
    let passed_part = parts.get(number - 1)?;
    let next_part = parts.get(number)?;
    let rules = &session.current.details.rules[number];

    let headline = style.strong(Tone::Good, format!("Part {number} passed:"));
    let mut lines = style.marked(
        Mark::Passed,
        &format!("{headline} {}", passed_part.title),
        width,
    );

    if session.is_confirming_part() {
        lines.extend(status(session).map(|it| style.paint(Tone::Dim, format!("  {it}"))));
    } else {
        lines.extend(task::measurement(session));
    }

    let next_up = format!(
        "Next is part {} of {}: {next_part}",
        number + 1,
        parts.len()
    );
    let next_up = style.marked(Mark::Current, &next_up, width);
    let key_rows = usize::from(!key_row::is_taken(session));
    let room = rows.saturating_sub(lines.len() + next_up.len() + key_rows);

    let how_to_try = session.how_to_try(number).unwrap_or_default();
    let how_to_try_rows = room.saturating_sub(MIN_TASK_ROWS);
    let how_to_try = preview::beginning(how_to_try, width, how_to_try_rows, style).lines;
    let task = preview::statement(rules, width, room - how_to_try.len(), style);
    let spare_rows = room - how_to_try.len() - task.lines.len();

    let mut offers = vec!["Enter to see its tests".to_string()];
    offers.extend(task.rest.map(|rest| format!("i for {rest}")));
    if session.chapter_section().is_some() {
        task::offer_reading(session, &mut offers);
    }

    lines.extend(how_to_try);
    if spare_rows > 0 {
        lines.push(String::new());
    }
    lines.extend(next_up);
    lines.extend(task.lines);
    if spare_rows > 1 {
        lines.push(String::new());
    }
    lines.extend(key_row::line(session, &offers));
    Some(lines)
}

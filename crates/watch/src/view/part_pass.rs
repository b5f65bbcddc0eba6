//! Renders the pass of one part of an exercise, with the rules of the next part.

use backlings_base::text;
use backlings_ui::{Mark, Tone, markdown};

use crate::session::Session;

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
    if let Some(how_to_try) = session.how_to_try(number) {
        lines.extend(markdown::lines(how_to_try, width, style));
    }
    lines.push(String::new());

    let next_up = format!(
        "Next is part {} of {}: {next_part}",
        number + 1,
        parts.len()
    );
    lines.extend(style.marked(Mark::Current, &next_up, width));
    let instruction = "Press Enter to see its tests, or keep editing.";
    lines.extend(text::wrap(instruction, width, "  ", "  "));
    lines.push(String::new());

    lines.extend(markdown::lines(rules, width, style));
    if lines.len() > rows {
        lines.retain(|line| !line.is_empty());
    }
    if lines.len() > rows && rows > 1 {
        let more = format!("{} press i to see the rest", style.mark(Mark::Cut));
        lines.truncate(rows - 1);
        lines.push(style.paint(Tone::Dim, more));
    }
    Some(lines)
}

//! Renders the pass of one part of an exercise, with the rules of the next part.

use backlings_base::text;
use backlings_ui::{Mark, Tone, markdown};

use crate::session::Session;

pub(super) fn lines(session: &Session, rows: usize) -> Option<Vec<String>> {
    let style = &session.style;
    let width = session.size.width;

    let number = session.current.passed_part?;
    let parts = &session.current.details.parts;
    let passed = parts.get(number - 1)?;
    let next = parts.get(number)?;
    let rules = &session.current.details.rules[number];

    let headline = style.strong(Tone::Good, format!("Part {number} passed:"));
    let mut lines = style.marked(Mark::Passed, &format!("{headline} {}", passed.title), width);
    lines.push(String::new());

    let next = format!("Next is part {} of {}: {next}", number + 1, parts.len());
    lines.extend(style.marked(Mark::Current, &next, width));
    let how = "Press Enter to see its tests, or keep editing.";
    lines.extend(text::wrap(how, width, "  ", "  "));
    lines.push(String::new());

    lines.extend(markdown::lines(rules, width, style));
    if lines.len() > rows && rows > 1 {
        let more = format!("{} press i to see the rest", style.mark(Mark::Cut));
        lines.splice(rows - 1.., [style.paint(Tone::Dim, more)]);
    }
    Some(lines)
}

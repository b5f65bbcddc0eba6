//! Renders a compiler message without the long paths into the standard library.

use backlings_judge::Diagnostic;

use super::rows::{DETAIL, ESSENTIAL, Row};
use super::snippet;
use super::wrapping::Format;
use crate::sanitize;
use crate::style::Style;

/// Wraps and ranks the message. Its title, its location and the learner's line are essential.
pub(super) fn rows(diagnostic: &Diagnostic, format: Format<'_>) -> Vec<Row> {
    let location = diagnostic.location.as_deref();
    // The line number in front of the learner's line, until that line has been seen.
    let mut awaited_gutter = location.and_then(gutter_of);

    let mut rows = Vec::new();
    let mut follows_location = false;
    for mut group in snippet::wrap(lines(diagnostic, format.style), format.width) {
        let text = console::strip_ansi_codes(&group[0])
            .trim_start()
            .to_string();

        // A suggestion repeats the line under the same number, so only the first one counts.
        let is_learners_line = awaited_gutter
            .as_ref()
            .is_some_and(|gutter| text.starts_with(gutter));
        if is_learners_line {
            awaited_gutter = None;
        }

        let is_location = location.is_some_and(|location| text.ends_with(location));
        if let Some(any_location) = text.strip_prefix("--> ") {
            group[0] = format.location_line(&group[0], any_location);
        } else if is_location && let Some(location) = location {
            group[0] = format.location_line(&group[0], location);
        }

        let is_title = rows.is_empty();
        let is_essential = is_title || is_location || is_learners_line || follows_location;
        let rank = if is_essential { ESSENTIAL } else { DETAIL };
        rows.extend(group.iter().flat_map(|line| format.rows(rank, line)));

        // Python's and Go's line has no number, and comes right after the location.
        follows_location = is_location && text.starts_with("at ");
    }
    rows
}

/// Returns the start of the source line that a location points to, such as `12 |`.
fn gutter_of(location: &str) -> Option<String> {
    let line = location
        .split(':')
        .find_map(|part| part.parse::<u32>().ok())?;
    Some(format!("{line} |"))
}

fn lines<'a>(diagnostic: &'a Diagnostic, style: &'a Style) -> impl Iterator<Item = String> + 'a {
    let mut lines = sanitize::lines(diagnostic.rendered.trim_end(), style).peekable();
    std::iter::from_fn(move || {
        loop {
            let line = lines.next()?;
            // Without the path, "method defined here" would point at nothing.
            let is_only_a_label = line.contains(" defined here")
                && lines.peek().is_some_and(|next| is_missing_source(next));
            if !is_only_a_label && !is_missing_source(&line) {
                return Some(line);
            }
        }
    })
}

/// Returns whether the line points to a file that only exists on the machine that built rustc.
fn is_missing_source(line: &str) -> bool {
    let line = console::strip_ansi_codes(line);
    let line = line.trim_start();
    line.starts_with("--> /rustc/") || line.starts_with("::: /rustc/")
}

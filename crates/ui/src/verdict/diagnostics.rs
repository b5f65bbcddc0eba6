//! Renders a compiler message without the long paths into the standard library.

use backlings_judge::Diagnostic;

use crate::sanitize;
use crate::style::Style;

pub(super) fn lines<'a>(
    diagnostic: &'a Diagnostic,
    style: &'a Style,
) -> impl Iterator<Item = String> + 'a {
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

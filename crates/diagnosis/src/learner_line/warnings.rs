//! Decides which of rustc's warnings may explain a failed test.

use backlings_course::File;
use backlings_judge::Diagnostic;
use console::strip_ansi_codes;

use super::frame_at;
use crate::{Trace, TraceKind};

/// The titles of the warnings that tend to mean a bug, as opposed to clutter such as an unused import.
const SUSPICIOUS_WARNINGS: [&str; 6] = [
    "unused variable",
    "that must be used",
    "value assigned to",
    "is assigned to, but never used",
    "unreachable ",
    "without recursing",
];

/// The notes of the suspicious warnings that are about code that never runs. That is almost always why
/// a test fails, so only these give the failure its line.
const TELLING_NOTES: [&str; 2] = ["futures do nothing unless", "iterators are lazy"];

/// Returns whether a warning may explain why a test fails.
pub fn is_suspicious_warning(warning: &Diagnostic) -> bool {
    let title = title(warning);
    SUSPICIOUS_WARNINGS.iter().any(|it| title.contains(it))
}

/// Returns whether a warning is about a function that nothing calls, such as a handler without a route.
pub fn is_unused_function(warning: &Diagnostic) -> bool {
    let title = title(warning);
    title.ends_with(" never used") && (title.contains("function") || title.contains("method"))
}

fn title(warning: &Diagnostic) -> String {
    strip_ansi_codes(warning.rendered.lines().next().unwrap_or_default()).into()
}

pub(super) fn telling_warning(
    diagnostics: &[Diagnostic],
    dir: &str,
    files: &[File],
) -> Option<Trace> {
    diagnostics.iter().find_map(|diagnostic| {
        let text = strip_ansi_codes(&diagnostic.rendered);
        let is_telling = |line: &&str| TELLING_NOTES.iter().any(|it| line.contains(it));
        let (_, note) = text.lines().find(is_telling)?.split_once("note: ")?;

        Some(Trace {
            kind: TraceKind::Warning,
            summary: format!("warning: {note}"),
            frame: Some(frame_at(diagnostic.location.as_ref()?, dir, files)?),
        })
    })
}

//! Colors a unified diff.

use super::{Style, Tone};
use crate::course::escape_controls;

/// Returns the lines of a diff, with its control characters escaped.
pub(crate) fn lines(diff: &str, style: &Style) -> Vec<String> {
    let is_header = |line: &str| {
        let starts = ["--- a/", "+++ b/", "--- /dev/null", "+++ /dev/null"];
        starts.iter().any(|start| line.starts_with(start))
    };
    let paint = |line: &str| match line.chars().next() {
        _ if is_header(line) => style.paint(Tone::Strong, line),
        Some('@') => style.paint(Tone::Info, line),
        Some('-') => style.paint(Tone::Bad, line),
        Some('+') => style.paint(Tone::Good, line),
        _ => line.to_string(),
    };
    escape_controls(diff).lines().map(paint).collect()
}

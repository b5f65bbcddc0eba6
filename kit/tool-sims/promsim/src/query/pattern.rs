//! Regular expressions in Go's syntax.

use regex::Regex;

use crate::error::{Result, invalid, unsupported};

/// Compiles a pattern that must match a whole label value.
pub(super) fn compile(pattern: &str) -> Result<Regex> {
    Regex::new(&format!("^(?s:{})$", escape_braces(pattern))).or_else(|error| {
        let error = error.to_string();
        let why = error.rsplit("error: ").next().unwrap_or_default();
        // Go's syntax differs from Rust's in escape sequences and character classes.
        if pattern.contains('\\') && why.contains("escape")
            || pattern.contains(r"\0")
            || pattern.matches('[').count() > 1 && why.contains("class")
            || why.contains("limit")
        {
            return unsupported(
                format!("the regular expression {pattern:?}"),
                "Write a simpler pattern, with a backslash before each special character.",
            );
        }
        invalid(format!("invalid regular expression {pattern:?}: {why}"))
    })
}

/// In Go, a brace that doesn't start a repetition is a literal, as in `/users/{id}`.
fn escape_braces(pattern: &str) -> String {
    let mut parts = pattern.split('{');
    let mut escaped = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let repeats = part.split_once('}').is_some_and(|(counts, _)| {
            let mut counts = counts.strip_suffix(',').unwrap_or(counts).split(',');
            counts.all(|count| count.parse::<u32>().is_ok())
        });
        let in_escape = ["\\", r"\p", r"\P", r"\x"]
            .iter()
            .any(|start| escaped.ends_with(start));
        escaped += if repeats || in_escape { "{" } else { r"\{" };
        escaped += part;
    }
    escaped
}

//! Writes command output to stdout, and errors, notes and progress bars to stderr.

use std::collections::BTreeMap;
use std::io::{self, Write};

use backlings_base::text::{fold_at_spaces, wrap};
use backlings_course::escape_controls;
use serde::Serialize;

use super::invocation;
use super::style::{Style, Tone};

/// Returns the terminal width, or `None` if stdout is not a terminal.
pub fn columns() -> Option<usize> {
    Some(console::Term::stdout().size_checked()?.1.max(1).into())
}

/// Returns the terminal's height, or `None` if stdout is not a terminal.
pub fn rows() -> Option<usize> {
    Some(console::Term::stdout().size_checked()?.0.into())
}

/// Returns the width for paragraphs and bars: the terminal width, capped for readability.
pub fn page() -> usize {
    const MAX_WIDTH: usize = 80;
    columns().map_or(MAX_WIDTH, |columns| columns.min(MAX_WIDTH))
}

/// Wraps a message to the page width, after adapting the commands it suggests.
pub fn paragraph(message: &str) -> Vec<String> {
    wrap(&invocation::message(message), page(), "", "")
}

/// Prints messages, adapting the commands they suggest (see [`invocation`]).
pub fn lines<S: AsRef<str>>(lines: impl IntoIterator<Item = S>) -> anyhow::Result<()> {
    let mut out = io::BufWriter::new(io::stdout().lock());
    for line in lines {
        writeln!(out, "{}", invocation::message(line.as_ref()))?;
    }
    out.flush()?;
    Ok(())
}

/// Like [`lines`], but wraps at word boundaries in a terminal.
pub fn messages<S: AsRef<str>>(messages: impl IntoIterator<Item = S>) -> anyhow::Result<()> {
    for message in messages {
        let message = invocation::message(message.as_ref());
        text(&wrap_message(&message, columns()))?;
    }
    Ok(())
}

/// Prints text verbatim, adding a final newline if it has none.
pub fn text(text: &str) -> anyhow::Result<()> {
    let mut out = io::stdout().lock();
    out.write_all(text.as_bytes())?;
    if !text.ends_with('\n') && !text.is_empty() {
        out.write_all(b"\n")?;
    }
    out.flush()?;
    Ok(())
}

/// Prints `value` as JSON with a `format_version` field.
pub fn json(value: &impl Serialize) -> anyhow::Result<()> {
    #[derive(Serialize)]
    struct Versioned<'a, T> {
        format_version: u32,
        #[serde(flatten)]
        value: &'a T,
    }
    let mut text = serde_json::to_string_pretty(&Versioned {
        format_version: 1,
        value,
    })?;
    text.push('\n');
    self::text(&text)
}

/// Like [`json`], for an object with a single field.
pub fn json_field(name: &str, value: &impl Serialize) -> anyhow::Result<()> {
    json(&BTreeMap::from([(name, value)]))
}

/// Prints an error and its causes to stderr.
pub fn error(error: &anyhow::Error) {
    print_labeled(Tone::Bad, "error:", &describe_error(error));
}

/// Prints a note to stderr.
pub fn note(message: impl std::fmt::Display) {
    print_labeled(Tone::Warn, "note:", &message.to_string());
}

fn print_labeled(tone: Tone, label: &str, message: &str) {
    let label = Style::stderr().strong(tone, label);
    let message = format!("{label} {}", escape_controls(&invocation::message(message)));
    let columns = console::Term::stderr().size_checked();
    let columns = columns.map(|(_, columns)| usize::from(columns));
    // If stderr is closed, there is nowhere left to report the failure.
    let _ = writeln!(io::stderr(), "{}", wrap_message(&message, columns));
}

/// Wraps each line of a message at word boundaries. Without a terminal (`columns` is `None`), the
/// message is returned unchanged so that scripts can search it.
pub fn wrap_message(message: &str, columns: Option<usize>) -> String {
    let Some(columns) = columns else {
        return message.to_string();
    };
    let lines = message.lines();
    let lines: Vec<String> = lines
        .flat_map(|line| fold_at_spaces(line, columns))
        .collect();
    lines.join("\n")
}

/// Returns whether `error` was caused by a closed pipe, as in `backlings list | head`.
pub fn is_broken_pipe(error: &anyhow::Error) -> bool {
    error
        .chain()
        .filter_map(|cause| cause.downcast_ref::<io::Error>())
        .any(|cause| cause.kind() == io::ErrorKind::BrokenPipe)
}

/// Formats an error and its causes, skipping any cause that an outer message already includes.
pub fn describe_error(error: &anyhow::Error) -> String {
    error.chain().fold(String::new(), |message, cause| {
        let cause = cause.to_string();
        if message.is_empty() {
            cause
        } else if message.contains(&cause) {
            message
        } else {
            format!("{message}: {cause}")
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_wrap_only_on_a_terminal() {
        let message = "error: unknown term; try `glossary`\n  a detail";
        assert_eq!(wrap_message(message, None), message);
        assert_eq!(
            wrap_message(message, Some(18)),
            "error: unknown\nterm; try\n`glossary`\n  a detail"
        );
    }

    #[test]
    fn duplicate_causes_are_omitted() {
        let error = anyhow::anyhow!("disk full")
            .context("cannot write x: disk full")
            .context("update failed");
        assert_eq!(
            describe_error(&error),
            "update failed: cannot write x: disk full"
        );
    }
}

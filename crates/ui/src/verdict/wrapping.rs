//! Wraps and shortens a verdict's lines.

use backlings_base::paths;
use backlings_base::text::{self, shell};
use backlings_course::project::{PROJECTS, TICKETS};

use super::rows::{EXTRA, FILLER, Rank, Row, ranked};
use crate::sanitize;
use crate::style::{Mark, Style, Tone};

/// How many lines of a failed test's output come before the other failures.
const OUTPUT_LINES: usize = 4;
/// How many are shown in the brief view if there are rows to spare.
const MAX_OUTPUT_LINES: usize = 100;
/// Roughly how many rows each of those lines may fill, so that output can't crowd out failures.
const ROWS_PER_OUTPUT_LINE: usize = 2;
/// A longer line of output is data, even if it begins like a command, as `DP=[0, 1, …]` does.
const MAX_COMMAND_WIDTH: usize = 500;

/// The workspace's directories that hold judged code. The kit is in `.backlings`.
const CODE_DIRS: [&str; 4] = ["exercises", PROJECTS, TICKETS, ".backlings"];

/// How a verdict is rendered.
#[derive(Clone, Copy)]
pub(super) struct Format<'a> {
    /// Whether lines may be shortened or left out.
    pub brief: bool,
    pub width: usize,
    pub style: &'a Style,
}

impl<'a> Format<'a> {
    pub fn brief(width: usize, style: &'a Style) -> Self {
        Self {
            brief: true,
            width,
            style,
        }
    }

    /// Wraps a line into rows of the same rank.
    pub fn rows(self, rank: Rank, line: &str) -> Vec<Row> {
        ranked(rank, text::fold_hanging(line, self.width))
    }

    /// Formats the `location` that a line names, and drops leading directories from the path of an
    /// exercise's file if that makes the line fit.
    pub fn location_line(self, line: &str, location: &str) -> String {
        let line = line.replacen(location, &shown_location(location), 1);
        if !self.brief {
            return line;
        }
        let Some(start) = line.find("exercises/") else {
            return line;
        };

        let (before, path) = line.split_at(start);
        let room = self.width.saturating_sub(text::width(before));
        match self.style.shorten_path(path, room) {
            Some(shortened) => format!("{before}{shortened}"),
            None => line,
        }
    }
}

/// Formats a `path:line` from a compiler or a test. Any location outside the workspace, such as
/// one in the standard library, stays as it is.
fn shown_location(location: &str) -> String {
    match location.split_once('/') {
        Some((dir, _)) if CODE_DIRS.contains(&dir) => paths::shown(location),
        _ => location.into(),
    }
}

/// Renders test output in full, or only its last lines in the brief view.
pub(super) fn excerpt(output: &str, indent: &str, format: Format<'_>) -> Vec<Row> {
    let style = format.style;
    let mut output = output.trim_end();

    let mut lines = Vec::new();
    if format.brief
        && let Some((newline, _)) = output.rmatch_indices('\n').nth(MAX_OUTPUT_LINES - 1)
    {
        output = &output[newline + 1..];
        let omitted = format!("{} (earlier output omitted)", style.mark(Mark::Cut));
        lines.push(style.paint(Tone::Dim, omitted));
    }
    lines.extend(sanitize::lines(output, style));

    let mut rows = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        // The further a line is from the end, the sooner it is dropped.
        let later_lines = lines.len() - 1 - index;
        let rank = if later_lines < OUTPUT_LINES {
            EXTRA
        } else {
            FILLER + later_lines
        };
        rows.extend(output_rows(&format!("{indent}{line}"), rank, format));
    }
    rows
}

/// Wraps one line of output.
fn output_rows(line: &str, rank: Rank, format: Format<'_>) -> Vec<Row> {
    let needed = text::width(line);
    if needed > format.width && needed <= MAX_COMMAND_WIDTH && shell::is_command(line) {
        ranked(rank, shell::Script::default().fold(line, format.width))
    } else if format.brief {
        let columns = format.width.saturating_mul(ROWS_PER_OUTPUT_LINE);
        format.rows(rank, &format.style.cut(line, columns))
    } else {
        format.rows(rank, line)
    }
}

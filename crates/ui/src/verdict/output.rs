//! Renders what a test printed. Of long output, the first and the last lines are kept longest.

use backlings_base::text::{self, shell};

use super::message::is_pointer;
use super::rows::{Rank, Row, Tier, demote_after, join, ranked};
use super::wrapping::Format;
use crate::sanitize;
use crate::style::{Mark, Tone};

/// How many lines at each end are shown in the brief view if there are rows to spare.
const MAX_LINES_PER_END: usize = 50;
/// Roughly how many rows each of those lines may fill, so that output can't crowd out failures.
const ROWS_PER_LINE: usize = 2;
/// A longer line of output is data, even if it begins like a command, as `DP=[0, 1, …]` does.
const MAX_COMMAND_WIDTH: usize = 500;

/// Renders a failed test's output beside its label.
pub(super) fn labeled_rows(output: &str, format: Format<'_>) -> Vec<Row> {
    let label = format!("    {} ", format.style.paint(Tone::Dim, "output:"));
    let indent = " ".repeat(text::width(&label));

    let mut rows = rows(output.trim_start_matches('\n'), &indent, format);
    format.label(&label, &mut rows);
    rows
}

pub(super) fn rows(output: &str, indent: &str, format: Format<'_>) -> Vec<Row> {
    let lines = lines(output.trim_end(), format);

    let mut rows = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        let distance = index.min(lines.len() - 1 - index);
        let tier = match distance {
            _ if is_pointer(line) => Tier::Pointer,
            0 | 1 => Tier::Lead,
            2 => Tier::Detail,
            _ => Tier::Filler,
        };
        rows.extend(line_rows(line, indent, tier.at(distance), format));
    }
    join(&mut rows);
    rows
}

/// Returns all lines, or only those at each end in the brief view.
fn lines(output: &str, format: Format<'_>) -> Vec<String> {
    let style = format.style;
    let head_end = output.match_indices('\n').nth(MAX_LINES_PER_END - 1);
    let tail_start = output.rmatch_indices('\n').nth(MAX_LINES_PER_END - 1);

    match head_end.zip(tail_start) {
        Some(((head_end, _), (tail_start, _))) if format.brief && head_end < tail_start => {
            let omitted = format!("{} (output omitted)", style.mark(Mark::Cut));
            sanitize::lines(&output[..head_end], style)
                .chain([style.paint(Tone::Dim, omitted)])
                .chain(sanitize::lines(&output[tail_start + 1..], style))
                .collect()
        }
        _ => sanitize::lines(output, style).collect(),
    }
}

/// Wraps one line of output.
pub(super) fn line_rows(line: &str, indent: &str, rank: Rank, format: Format<'_>) -> Vec<Row> {
    let needed = indent.len() + text::width(line);
    if needed > format.width && needed <= MAX_COMMAND_WIDTH && shell::is_command(line) {
        let command = format!("{indent}{line}");
        return ranked(rank, shell::Script::default().fold(&command, format.width));
    }

    let columns = if format.brief {
        format.width.saturating_mul(ROWS_PER_LINE)
    } else {
        usize::MAX
    };
    let mut rows = ranked(
        rank,
        format.indented(indent, &format.style.cut(line, columns)),
    );
    demote_after(1, Tier::Detail, &mut rows);
    rows
}

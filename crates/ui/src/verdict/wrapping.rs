//! Wraps and shortens a verdict's lines.

use std::collections::VecDeque;

use backlings_base::text::{self, count};

use crate::sanitize;
use crate::style::{Mark, Style, Tone};

/// How many lines of a failed test's output are shown in the brief view.
const OUTPUT_LINES: usize = 4;
/// Roughly how many rows each of those lines may fill, so that output can't crowd out failures.
const ROWS_PER_OUTPUT_LINE: usize = 2;
/// How many rows from the start and from the end of a long message are shown in the brief view. The
/// end usually has the cause or the fix.
const MESSAGE_ROWS: (usize, usize) = (3, 4);

pub(super) fn wrapped(line: String, width: Option<usize>) -> Vec<String> {
    match width {
        Some(width) => text::fold_hanging(&line, width),
        None => vec![line],
    }
}

/// Drops leading directories from the path of an exercise's file, if that makes the line fit.
pub(super) fn shorten_path(line: String, width: Option<usize>, style: &Style) -> String {
    let shortened = width.zip(line.find("exercises/")).and_then(|(width, at)| {
        let (before, path) = line.split_at(at);
        let path = style.shorten_path(path, width.saturating_sub(text::width(before)))?;
        Some(format!("{before}{path}"))
    });
    shortened.unwrap_or(line)
}

/// Indents and wraps one line of a failure message.
pub(super) fn folded(line: String, indent: &'static str, width: Option<usize>) -> Vec<String> {
    let Some(width) =
        width.filter(|width| *width > indent.len() && text::width(&line) + indent.len() > *width)
    else {
        return vec![format!("{indent}{line}")];
    };
    // Word wrapping would collapse runs of spaces, which may be significant in a value.
    if line.trim_start().contains("  ") {
        let folded = text::fold(&line, width - indent.len());
        return folded
            .into_iter()
            .map(|line| format!("{indent}{line}"))
            .collect();
    }
    let own = line.len() - line.trim_start().len();
    let indent = format!("{indent}{}", " ".repeat(own.min(width / 2)));
    text::wrap(line.trim_start(), width, &indent, &indent)
}

/// Counts the lines that end in a row of a table, such as `| 1 | Ann |`.
pub(super) fn table_rows(text: &str) -> usize {
    let is_row = |line: &&str| line.contains("| ") && line.ends_with(" |");
    text.lines().filter(is_row).count()
}

/// Indents a row of a table. One that is too wide loses its outer borders before it wraps.
pub(super) fn table_row(row: &str, width: Option<usize>) -> Vec<String> {
    let is_too_wide = width.is_some_and(|it| text::width(row) + 2 > it);
    let cells = row.strip_prefix("| ").and_then(|it| it.strip_suffix(" |"));
    let row = cells.filter(|_| is_too_wide).map_or(row, str::trim_end);
    wrapped(format!("  {row}"), width)
}

/// Keeps the start and end of a long message and replaces the middle with a line count.
pub(super) fn abridged<'a>(
    lines: impl Iterator<Item = String> + 'a,
    style: &'a Style,
) -> impl Iterator<Item = String> + 'a {
    let (head, tail) = MESSAGE_ROWS;
    let mut lines = lines.fuse();
    let begin: Vec<String> = lines.by_ref().take(head).collect();
    let (mut end, mut cut) = (VecDeque::new(), 0);
    for line in lines {
        end.push_back(line);
        if end.len() > tail + 1 {
            end.pop_front();
            cut += 1;
        }
    }
    if cut > 0 {
        // The marker needs a row of its own.
        end.pop_front();
        let message = format!("{} {}", style.mark(Mark::Cut), count(cut + 1, "line"));
        end.push_front(format!("    {}", style.paint(Tone::Dim, message)));
    }
    begin.into_iter().chain(end)
}

/// Renders test output in full, or only its last lines in the brief view.
pub(super) fn excerpt<'a>(
    output: &'a str,
    brief: bool,
    width: Option<usize>,
    indent: &'static str,
    style: &'a Style,
) -> Box<dyn Iterator<Item = String> + 'a> {
    let indented = move |line| format!("{indent}{line}");
    if !brief {
        return Box::new(sanitize::lines(output, style).map(indented));
    }
    let start = output
        .rmatch_indices('\n')
        .nth(OUTPUT_LINES - 1)
        .map_or(0, |(at, _)| at + 1);
    let cut = (start > 0).then(|| {
        let mark = style.mark(Mark::Cut);
        format!(
            "{indent}{}",
            style.paint(Tone::Dim, format!("{mark} (earlier output omitted)"))
        )
    });
    let columns = width.map_or(usize::MAX, |width| width * ROWS_PER_OUTPUT_LINE);
    let last = sanitize::lines(&output[start..], style)
        .map(move |line| indented(style.cut(&line, columns).into_owned()));
    Box::new(cut.into_iter().chain(last))
}

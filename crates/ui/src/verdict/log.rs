//! Ranks a service's log, of which the learner's own warning and latest prints matter most.

use backlings_base::text;
use backlings_judge::{Trace, TraceKind};

use super::output;
use super::rows::{Row, Tier, distant};
use super::wrapping::Format;

/// The words with which loggers and people mark a problem, in lowercase.
const WARNING_WORDS: [&str; 6] = ["warn", "warning", "err", "error", "failed", "fatal"];

/// Ranks the lines of a log. A stack trace mostly repeats `trace`, which is shown above.
pub(super) fn rows(
    lines: &[String],
    trace: Option<&Trace>,
    is_explained: bool,
    indent: &str,
    format: Format<'_>,
) -> Vec<Row> {
    let trace_start = trace.and_then(|trace| trace_start(lines, trace));
    let before_trace = 0..trace_start.unwrap_or(lines.len());

    let prints = before_trace.clone().rev();
    let prints = prints.filter(|&index| !is_routine(&lines[index]));
    let latest_prints = Vec::from_iter(prints.take(2));

    // An error that is shown above says more than the line that introduces it.
    let has_error = trace.is_some_and(|trace| trace.kind == TraceKind::Error);
    // A warning before the server listens is usually its framework's, and appears in every run.
    let startup_end = lines.iter().position(|line| announces_address(line));
    let latest_warning = before_trace
        .rev()
        .find(|&index| is_warning(&lines[index]))
        .filter(|&index| !has_error && startup_end < Some(index));

    let mut rows = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        let age = lines.len() - 1 - index;
        let rank = match latest_prints.iter().position(|&it| it == index) {
            Some(position) => Tier::Lead.at(position),
            None if is_explained || announces_address(line) => {
                distant(age).max(Tier::Extra.at(age))
            }
            None => distant(age + 1),
        };

        if latest_warning == Some(index) {
            rows.extend(warning_rows(line, indent, format));
        } else {
            rows.extend(output::line_rows(line, indent, rank, format));
        }
    }
    rows
}

/// Keeps more of a warning than of other lines, because its reason comes after the time and the level.
fn warning_rows(line: &str, indent: &str, format: Format<'_>) -> Vec<Row> {
    let wrapped = format.indented(indent, line).into_iter().enumerate();
    let row = |(depth, text)| match depth {
        ..3 => Row::new(Tier::Input, text),
        _ => Row::new(distant(depth), text),
    };
    wrapped.map(row).collect()
}

/// Returns the first line that has the error or introduces an indented frame.
fn trace_start(lines: &[String], trace: &Trace) -> Option<usize> {
    let error = trace.summary.lines().next()?;
    let error = error.split_once(": ").map_or(error, |(_, text)| text);
    (0..lines.len()).find(|&index| {
        let line = &lines[index];
        let has_frames = lines.get(index + 1).is_some_and(|it| it.starts_with(' '));
        line.contains(error) || line.ends_with(':') || has_frames
    })
}

fn is_warning(line: &str) -> bool {
    let line = console::strip_ansi_codes(line).to_lowercase();
    WARNING_WORDS.iter().any(|word| text::has_word(&line, word))
}

fn announces_address(line: &str) -> bool {
    let line = line.to_lowercase();
    text::has_word(&line, "listening") || line.contains("running on ")
}

/// Returns whether a line looks like a server's own logging, which has a time of day or announces
/// the address, as opposed to a debugging print.
fn is_routine(line: &str) -> bool {
    let is_time = |it: &[u8]| matches!(it, [b':', b'0'..=b'5', b'0'..=b'9', b':', b'0'..=b'5']);
    line.trim().is_empty() || announces_address(line) || line.as_bytes().windows(5).any(is_time)
}

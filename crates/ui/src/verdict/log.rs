//! Ranks a service's log, of which the learner's own warning and latest prints matter most.

use backlings_diagnosis::log_line::{announces_address, is_print, is_problem};
use backlings_diagnosis::{Trace, TraceKind};

use super::output;
use super::rows::{Row, Tier, distant};
use super::wrapping::Format;

/// Ranks the lines of a log. A stack trace mostly repeats `trace`, which is shown above.
pub(super) fn rows(
    lines: &[String],
    trace: Option<&Trace>,
    is_explained: bool,
    indent: &str,
    format: Format<'_>,
) -> Vec<Row> {
    let trace_start = trace.and_then(|trace| trace_start(lines, trace));
    let before_trace = &lines[..trace_start.unwrap_or(lines.len())];

    let prints = (0..before_trace.len()).rev();
    let prints = prints.filter(|&index| is_print(&lines[index]));
    let latest_prints = Vec::from_iter(prints.take(2));

    // An error that is shown above says more than the line that introduces it.
    let has_error = trace.is_some_and(|trace| trace.kind == TraceKind::Error);
    let latest_warning = before_trace.iter().rposition(|line| is_problem(line));
    // A warning before the server listens is usually its framework's, and appears in every run.
    let startup_end = lines.iter().position(|line| announces_address(line));
    let prefers_warning = !has_error && latest_warning > startup_end;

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

        if prefers_warning && latest_warning == Some(index) {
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

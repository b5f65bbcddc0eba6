//! Renders failed tests and unimplemented steps.

use backlings_base::text::{self, count};
use backlings_diagnosis::ExplainedFailure;
use backlings_judge::{FailureKind, Location};

use super::rows::{Ranking, Row, Tier, demote_after, join, ranked};
use super::wrapping::Format;
use super::{message, output, report, table, timeouts};
use crate::sanitize;
use crate::style::{Mark, Style, Tone};

/// How many tests with the same message are named in the brief view.
const MAX_NAMES: usize = 3;
/// How many rows of an exception or a panic may come before the learner's line.
const ERROR_ROWS: usize = 3;

/// Renders a single failure, while the other tests are still running. With a `height`, it is shortened
/// to fit.
pub fn failure(
    failure: &ExplainedFailure,
    width: usize,
    height: Option<usize>,
    style: &Style,
) -> Vec<String> {
    let mut format = Format::brief(width, style);
    format.brief = height.is_some();

    let rows = Ranking::new(failure_rows(&[failure], false, format));
    match height {
        Some(height) => rows.lines(rows.wanted_height().min(height), format),
        None => rows.lines(rows.height(Tier::Filler), format),
    }
}

/// Renders the line that names a test.
pub(super) fn title(mark: Mark, test: &str, style: &Style) -> String {
    format!(
        "{} {}",
        style.sign(mark),
        style.paint(Tone::Strong, plain(test))
    )
}

/// Renders one or more tests that failed with the same message.
pub(super) fn failure_rows(
    failures: &[&ExplainedFailure],
    small_inputs_pass: bool,
    format: Format<'_>,
) -> Vec<Row> {
    let first = failures[0];
    let message = timeouts::message(first, small_inputs_pass);

    // A table or a stage's details need the rows more than the other tests' names do.
    let has_table = table::count_rows(&message) > 1;
    let is_long = has_table || !first.details.is_empty() || first.rules.is_some();
    let max_names = if !format.brief {
        usize::MAX
    } else if is_long {
        1
    } else {
        MAX_NAMES
    };
    let mut rows = name_rows(failures, max_names, format);
    if has_table && message.split(' ').next() == Some(&first.test) {
        // The message names the query too.
        demote_after(0, Tier::Detail, &mut rows);
    }

    let (pointers, lines): (Vec<String>, Vec<String>) = message_lines(&message, format.style)
        .map(|line| format!("    {line}"))
        .partition(|line| message::is_pointer(line));
    if first.is(FailureKind::Unsupported) {
        rows.extend(message::limitation_rows(&lines, format));
    } else {
        rows.extend(message::rows(&lines, format));
    }
    rows.extend(error_rows(first, format));

    let mut location = location(first, format);
    if has_table {
        // The whole query is at fault, so its first line says less than its input and its result.
        demote_after(0, Tier::Pointer, &mut location);
    }

    let mut details = report::rows(first, format);
    for pointer in &pointers {
        details.extend(message::pointer_rows(pointer, format));
    }
    if first.learner_location().is_some_and(|it| is_in_tests(&it)) {
        rows.extend(details.into_iter().chain(location));
    } else {
        rows.extend(location.into_iter().chain(details));
    }

    rows.extend(output_rows(failures, format));
    rows
}

/// Names the first `max_names` tests and counts the others.
fn name_rows(failures: &[&ExplainedFailure], max_names: usize, format: Format<'_>) -> Vec<Row> {
    let mut rows = Vec::new();
    for failure in failures.iter().take(max_names) {
        let rank = if rows.is_empty() {
            Tier::Input
        } else {
            Tier::Extra
        };
        rows.extend(format.rows(rank, &title(Mark::Failed, &failure.test, format.style)));
    }

    if failures.len() > max_names {
        let others = count(failures.len() - max_names, "more test");
        let text = format!("and {others} with this message:");
        let text = format.style.paint(Tone::Dim, text);
        rows.extend(format.rows(Tier::Extra, &format!("  {text}")));
    }
    rows
}

/// Renders what the tests printed. The brief view only has room for one of them.
fn output_rows(failures: &[&ExplainedFailure], format: Format<'_>) -> Vec<Row> {
    let with_output = failures
        .iter()
        .filter(|failure| !failure.output.trim().is_empty());
    let limit = if format.brief { 1 } else { usize::MAX };

    let mut rows = Vec::new();
    for failure in with_output.take(limit) {
        // The brief view's output is that of the test that it names first, unless it says otherwise.
        let is_obvious = failures.len() == 1 || (format.brief && failure.test == failures[0].test);
        if is_obvious {
            rows.extend(output::labeled_rows(&failure.output, format));
        } else {
            let title = format!("    output of {}:", plain(&failure.test));
            rows.extend(format.rows(Tier::Lead, &format.style.paint(Tone::Dim, title)));
            rows.extend(output::rows(&failure.output, "      ", format));
        }
    }
    rows
}

/// Renders a panic message, removing the standard library's prefix from an assertion's own message.
fn message_lines<'a>(message: &'a str, style: &'a Style) -> impl Iterator<Item = String> + 'a {
    let message = message.trim_end();
    let own = message
        .strip_prefix("assertion `left ")
        .and_then(|rest| rest.split_once("` failed: "))
        .map_or(message, |(_, own)| own);
    sanitize::lines(own, style).map(move |line| match line.trim_start().split_once(' ') {
        Some((side @ ("left:" | "right:"), value)) => {
            style.paint(Tone::Info, format!("{side:>6} ")) + value
        }
        _ => line,
    })
}

/// Renders the exception, the panic or the hang behind a failure, unless its message has it already.
pub(super) fn error_rows(failure: &ExplainedFailure, format: Format<'_>) -> Vec<Row> {
    let Some(trace) = &failure.trace else {
        return Vec::new();
    };
    if failure
        .message
        .contains(trace.summary.trim_start_matches("panic: "))
    {
        return Vec::new();
    }

    let mut rows = Vec::new();
    for line in sanitize::lines(&trace.summary, &Style::plain()) {
        let line = format.style.paint(Tone::Strong, line);
        rows.extend(ranked(Tier::Cause, format.indented("    ", &line)));
    }
    join(&mut rows);
    demote_after(ERROR_ROWS, Tier::Input, &mut rows);
    demote_after(2 * ERROR_ROWS, Tier::Extra, &mut rows);
    rows
}

/// Renders an unimplemented step and the tests that it blocks.
pub(super) fn step_rows(
    step: &str,
    failures: &[&ExplainedFailure],
    format: Format<'_>,
) -> Vec<Row> {
    let message = match &*plain(step) {
        "" => "TODO: not implemented yet".into(),
        step => format!("TODO: {step}"),
    };
    let title = format.style.marked(Mark::Pending, &message, format.width);
    let mut rows = ranked(Tier::Cause, title);

    let blocked = match failures {
        [only] => plain(&only.test),
        many => count(many.len(), "test"),
    };
    rows.extend(format.rows(Tier::Detail, &format!("    blocks {blocked}")));
    if failures.len() > 1 && !format.brief {
        for failure in failures {
            rows.extend(format.rows(Tier::Extra, &format!("      {}", plain(&failure.test))));
        }
    }

    rows.extend(location(failures[0], format));
    rows
}

/// Renders where a test failed. The code on that line shares the row if it fits.
pub(super) fn location(failure: &ExplainedFailure, format: Format<'_>) -> Vec<Row> {
    let Some(location) = failure.learner_location() else {
        return Vec::new();
    };
    let printed = location.to_string();
    let place = format
        .style
        .paint(Tone::Dim, format!("at {}", plain(&printed)));
    let place = format.location_line(&format!("    {place}"), &printed);
    if is_in_tests(&location) || location.line.is_none() {
        return format.rows(Tier::Extra.at(1), &place);
    }

    let frame = failure.frame();
    let code = frame.and_then(|it| sanitize::lines(&it.code, &Style::plain()).next());
    let is_quoted = |code: &String| failure.message.lines().any(|line| line.ends_with(code));
    let Some(code) = code.filter(|code| !failure.is_todo() && !is_quoted(code)) else {
        return format.rows(Tier::Location, &place);
    };

    let code = format.style.paint(Tone::Info, code);
    let both = format!("{place}  {code}");
    if text::width(&both) <= format.width {
        return format.rows(Tier::Location, &both);
    }

    // Leave room for the mark that says that the line goes on.
    let narrow = Format {
        width: format.width.saturating_sub(2),
        ..format
    };
    let mut code_rows = ranked(Tier::Location, narrow.indented("      ", &code));
    demote_after(1, Tier::Detail, &mut code_rows);
    let mut rows = format.rows(Tier::Location, &place);
    rows.extend(code_rows);
    rows
}

/// Whether a location is in an exercise's tests, in any language.
fn is_in_tests(location: &Location) -> bool {
    let file = location.file_name();
    file == "tests.rs" || file.starts_with("test_") || file.ends_with("_test.go")
}

pub(super) fn plain(text: &str) -> String {
    sanitize::one_line(text, &Style::plain())
}

//! Renders failed tests and unimplemented steps.

use backlings_base::text::count;
use backlings_judge::Failure;

use super::rows::{DETAIL, ESSENTIAL, EXTRA, LEAD, LOCATION, Ranking, Row, TEST_LOCATION, ranked};
use super::wrapping::{Format, excerpt};
use super::{message, server_log, table, timeouts};
use crate::sanitize;
use crate::style::{Mark, Style, Tone};

/// How many tests with the same message are named in the brief view.
const MAX_NAMES: usize = 3;

/// Renders a single failure in at most `height` rows, while the other tests are still running.
pub fn failure(failure: &Failure, width: usize, height: usize, style: &Style) -> Vec<String> {
    let rows = Ranking::new(failure_rows(&[failure], false, Format::brief(width, style)));
    rows.lines(rows.wanted_height().min(height), style)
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
    failures: &[&Failure],
    small_inputs_pass: bool,
    format: Format<'_>,
) -> Vec<Row> {
    let first = failures[0];
    let message = timeouts::message(first, small_inputs_pass);

    // A table or a stage's details need the rows more than the other tests' names do.
    let is_long = !first.details.is_empty() || table::count_rows(&message) > 1;
    let max_names = if !format.brief {
        usize::MAX
    } else if is_long {
        1
    } else {
        MAX_NAMES
    };
    let mut rows = name_rows(failures, max_names, format);

    let lines: Vec<String> = message_lines(&message, format.style)
        .map(|line| format!("    {line}"))
        .collect();
    rows.extend(message::rows(&lines, format));
    rows.extend(details(&first.details, format));
    rows.extend(location(first, format));
    rows.extend(output_rows(failures, format));
    rows
}

/// Names the first `max_names` tests and counts the others.
fn name_rows(failures: &[&Failure], max_names: usize, format: Format<'_>) -> Vec<Row> {
    let mut rows = Vec::new();
    for failure in failures.iter().take(max_names) {
        let rank = if rows.is_empty() { ESSENTIAL } else { EXTRA };
        rows.extend(format.rows(rank, &title(Mark::Failed, &failure.test, format.style)));
    }

    if failures.len() > max_names {
        let others = count(failures.len() - max_names, "more test");
        let text = format!("and {others} with this message:");
        rows.extend(caption("  ", &text, format));
    }
    rows
}

/// Renders what the tests printed. The brief view only has room for one of them.
fn output_rows(failures: &[&Failure], format: Format<'_>) -> Vec<Row> {
    let with_output = failures
        .iter()
        .filter(|failure| !failure.output.trim().is_empty());
    let limit = if format.brief { 1 } else { usize::MAX };

    let mut rows = Vec::new();
    for failure in with_output.take(limit) {
        let title = match failures.len() {
            1 => "output:".into(),
            _ => format!("output of {}:", plain(&failure.test)),
        };
        rows.extend(caption("    ", &title, format));
        rows.extend(excerpt(&failure.output, "      ", format));
    }
    rows
}

fn caption(indent: &str, text: &str, format: Format<'_>) -> Vec<Row> {
    let text = format.style.paint(Tone::Dim, text);
    format.rows(EXTRA, &format!("{indent}{text}"))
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

/// Renders a Python traceback, or what a stage's test printed about its failure. Apart from the
/// expected and actual results and the server's error, it is less useful than the message.
fn details(details: &str, format: Format<'_>) -> Vec<Row> {
    let details = details.trim_end();
    let lines: Vec<String> = sanitize::lines(details, format.style)
        .map(|line| format!("    {line}"))
        .collect();

    let mut rows = message::rows(&lines, format);
    // Rank the rows below those of the message.
    for row in rows.iter_mut().filter(|row| row.rank != ESSENTIAL) {
        row.rank = if row.rank < DETAIL { DETAIL } else { EXTRA };
    }

    let unstyled: Vec<String> = sanitize::lines(details, &Style::plain()).collect();
    let unstyled: Vec<&str> = unstyled.iter().map(String::as_str).collect();
    if let Some(error_lines) = server_log::error_lines(&unstyled) {
        // A line may wrap into several rows.
        let first_row = message::rows(&lines[..error_lines.start], format).len();
        let end_row = message::rows(&lines[..error_lines.end], format).len();
        for row in rows.iter_mut().take(end_row).skip(first_row) {
            row.rank = row.rank.min(LEAD);
        }
    }

    rows
}

/// Renders an unimplemented step and the tests that it blocks.
pub(super) fn step_rows(step: &str, failures: &[&Failure], format: Format<'_>) -> Vec<Row> {
    let message = match &*plain(step) {
        "" => "TODO: not implemented yet".into(),
        step => format!("TODO: {step}"),
    };
    let title = format.style.marked(Mark::Pending, &message, format.width);
    let mut rows = ranked(ESSENTIAL, title);

    let blocked = match failures {
        [only] => plain(&only.test),
        many => count(many.len(), "test"),
    };
    rows.extend(format.rows(LOCATION, &format!("    blocks {blocked}")));
    if failures.len() > 1 && !format.brief {
        for failure in failures {
            rows.extend(format.rows(EXTRA, &format!("      {}", plain(&failure.test))));
        }
    }

    rows.extend(location(failures[0], format));
    rows
}

fn location(failure: &Failure, format: Format<'_>) -> Vec<Row> {
    let Some(location) = &failure.location else {
        return Vec::new();
    };

    let line = format
        .style
        .paint(Tone::Dim, format!("at {}", plain(location)));
    let rank = if is_in_tests(location) {
        TEST_LOCATION
    } else {
        LOCATION
    };
    format.rows(
        rank,
        &format.location_line(&format!("    {line}"), location),
    )
}

/// Whether a location is in an exercise's tests, in any language.
fn is_in_tests(location: &str) -> bool {
    let file = location.rsplit(['/', '\\']).next().unwrap_or(location);
    file.starts_with("tests.rs:") || file.starts_with("test_") || file.contains("_test.go:")
}

fn plain(text: &str) -> String {
    sanitize::one_line(text, &Style::plain())
}

//! Renders failed tests and unimplemented steps.

use std::iter;

use backlings_base::text::{self, count};
use backlings_judge::Failure;

use super::timeouts;
use super::wrapping::{abridged, excerpt, folded, shorten_path, table_rows, wrapped};
use crate::sanitize;
use crate::style::{Mark, Style, Tone};

/// How many tests with the same message are named in the brief view.
const MAX_NAMES: usize = 3;

/// Renders a single failure briefly, for use while the other tests are still running.
pub fn failure(failure: &Failure, width: usize, style: &Style) -> Vec<String> {
    let message = timeouts::message(failure, false);
    failure_lines(vec![failure], &message, true, Some(width), style)
        .flat_map(|line| wrapped(line, Some(width)))
        .collect()
}

/// Renders one or more tests that failed with `message`.
pub(super) fn failure_lines<'a>(
    failures: Vec<&'a Failure>,
    message: &str,
    brief: bool,
    width: Option<usize>,
    style: &'a Style,
) -> impl Iterator<Item = String> + use<'a> {
    let (first, tests) = (failures[0], failures.len());
    let name = |failure: &Failure| sanitize::one_line(&failure.test, &Style::plain());
    let has_table = table_rows(message) > 1;
    // A table or a stage's details need the rows more than the other tests' names do.
    let names = if first.details.is_empty() && !has_table {
        MAX_NAMES
    } else {
        1
    };
    let shown = if brief { names } else { usize::MAX };
    let title = |name: String| {
        let name = style.paint(Tone::Strong, name);
        format!("{} {name}", style.sign(Mark::Failed))
    };
    let names = failures.iter().take(shown);
    let mut lines: Vec<String> = names.map(|failure| title(name(failure))).collect();
    if tests > shown {
        let others = format!(
            "  and {} with this message:",
            count(tests - shown, "more test")
        );
        lines.push(style.paint(Tone::Dim, others));
    }
    let message = message_lines(message, style).flat_map(move |line| folded(line, "    ", width));
    if brief && !has_table {
        lines.extend(abridged(message, style));
    } else {
        lines.extend(message);
    }
    let location = first.location.as_ref();
    let location = location.map(|it| location_line(it, width.filter(|_| brief), style));
    let output = move |failure: &'a Failure| {
        let title = match tests {
            1 => "output:".to_string(),
            _ => format!("output of {}:", name(failure)),
        };
        let printed = excerpt(failure.output.trim_end(), brief, width, "      ", style);
        iter::once(format!("    {}", style.paint(Tone::Dim, title))).chain(printed)
    };
    let outputs = failures
        .into_iter()
        .filter(|failure| !failure.output.trim_end().is_empty())
        .take(if brief { 1 } else { usize::MAX });
    lines
        .into_iter()
        .chain(details(&first.details, style))
        .chain(location)
        .chain(outputs.flat_map(output))
}

/// Renders a panic message, removing the standard library's prefix from an assertion's own message.
fn message_lines<'a>(message: &'a str, style: &'a Style) -> impl Iterator<Item = String> + 'a {
    let message = message.trim_end();
    let own = message
        .strip_prefix("assertion `left ")
        .and_then(|rest| rest.split_once("` failed: "))
        .map_or(message, |(_, own)| own);
    sanitize::lines(own, style).map(move |line| {
        let trimmed = line.trim_start();
        match ["left: ", "right: "]
            .into_iter()
            .find_map(|side| Some((side, trimmed.strip_prefix(side)?)))
        {
            Some((side, value)) => {
                format!("{}{value}", style.paint(Tone::Info, format!("{side:>7}")))
            }
            None => line,
        }
    })
}

/// Renders a Python traceback, or what a stage's test printed about its failure. Commands in it must
/// stay on their lines, so that they can be copied.
fn details<'a>(details: &'a str, style: &'a Style) -> impl Iterator<Item = String> + 'a {
    let lines = sanitize::lines(details.trim_end(), style);
    lines.map(|line| format!("    {line}"))
}

/// Renders an unimplemented step and the tests that it blocks.
pub(super) fn step_lines<'a>(
    step: &'a str,
    location: Option<&'a str>,
    tests: Vec<&'a str>,
    brief: bool,
    width: Option<usize>,
    style: &'a Style,
) -> impl Iterator<Item = String> + 'a {
    let plain = Style::plain();
    let step = sanitize::one_line(step, &plain);
    let message = if step.is_empty() {
        "TODO: not implemented yet".to_string()
    } else {
        format!("TODO: {step}")
    };
    let sign = format!("{} ", style.sign(Mark::Pending));
    let title: Vec<String> = match width {
        Some(width) => text::wrap(&message, width, &sign, "  "),
        None => vec![format!("{sign}{message}")],
    };
    let blocked = match tests.len() {
        1 => format!("blocks {}", sanitize::one_line(tests[0], &plain)),
        many => format!("blocks {}", count(many, "test")),
    };
    let names: Vec<String> = match (tests.len(), brief) {
        (1, _) | (_, true) => Vec::new(),
        _ => tests
            .iter()
            .map(|test| format!("      {}", sanitize::one_line(test, &plain)))
            .collect(),
    };
    let location = location.map(|it| location_line(it, width.filter(|_| brief), style));
    title
        .into_iter()
        .chain([format!("    {blocked}")])
        .chain(names)
        .chain(location)
}

fn location_line(location: &str, width: Option<usize>, style: &Style) -> String {
    let location = sanitize::one_line(location, &Style::plain());
    let line = format!("    {}", style.paint(Tone::Dim, format!("at {location}")));
    shorten_path(line, width, style)
}

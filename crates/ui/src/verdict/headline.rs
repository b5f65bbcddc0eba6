//! States a verdict's outcome in one line.

use std::iter;
use std::time::Duration;

use backlings_base::text::{self, count};
use backlings_course::Runner;
use backlings_judge::{Level, TimeLimit, Verdict, VerdictKind};

use super::parts;
use crate::style::{Mark, Style, Tone};
use crate::{invocation, sanitize};

/// Renders the news that the own tests of a stage or a ticket have passed, while the regression
/// tests are still running.
pub fn own_tests_passed(noun: &str, tests: usize, style: &Style) -> String {
    let what = format!("This {noun} passes its {}", count(tests, "test"));
    format!(
        "{} {}",
        style.sign(Mark::Passed),
        style.strong(Tone::Good, what)
    )
}

/// Renders the outcome as one line, followed by a second line if there is advice.
pub fn headline(verdict: &Verdict, style: &Style) -> Vec<String> {
    let tests = verdict.passed.len() + verdict.failures.len() + verdict.unfinished;
    let tests = match verdict.filter {
        Some(_) => count(tests, "selected test"),
        None => count(tests, "test"),
    };
    let in_test = |test: &Option<String>| match test {
        Some(test) => format!(" in test `{}`", sanitize::one_line(test, &Style::plain())),
        None => String::new(),
    };
    let safe = |text: &str| sanitize::one_line(text, &Style::plain());
    let (mark, what, then) = match &verdict.kind {
        VerdictKind::Passed => (
            Mark::Passed,
            format!("Passed: {tests} in {}", text::seconds(verdict.run)),
            None,
        ),
        VerdictKind::TestsFailed => (
            Mark::Failed,
            format!("{} of {tests} failed", verdict.failures.len()),
            (verdict.unfinished > 0).then(|| {
                let unfinished = count(verdict.unfinished, "test");
                format!("The run stopped at the first timeout, so {unfinished} didn't finish.")
            }),
        ),
        VerdictKind::CompileFailed => {
            let what = match (verdict.runner, errors(verdict)) {
                (Runner::Python, _) => "Python can't load your code".into(),
                (Runner::Rust | Runner::Go, 0) => "Compilation failed".into(),
                (Runner::Rust | Runner::Go, errors) => {
                    format!("Compilation failed: {}", count(errors, "error"))
                }
            };
            (Mark::Failed, what, None)
        }
        VerdictKind::TimedOut { after, time, test } => {
            let (measured, advice) = match time {
                TimeLimit::Cpu if verdict.of_project => (
                    " of CPU time",
                    "Startup doesn't count, so your service used this time while it was running. \
                     Look for expensive work in each request, or a background loop that never waits.",
                ),
                TimeLimit::Cpu => (
                    " of CPU time",
                    "Look for an infinite loop, an algorithm that is too slow, or endless printing.",
                ),
                TimeLimit::Idle => (
                    " of inactivity",
                    "Look for a deadlock, a loop that sleeps, or a wait for a message or \
                     connection that never arrives.",
                ),
                TimeLimit::Wall if verdict.of_project => (
                    " of wall-clock time",
                    "Your service responds too slowly for the tests to finish. Look for expensive \
                     work or waiting in each request. The machine may also be overloaded.",
                ),
                TimeLimit::Wall => (
                    " of wall-clock time",
                    "Look for a retry or polling loop that never ends. The machine may also be \
                     overloaded.",
                ),
            };
            (
                Mark::Failed,
                format!(
                    "Timed out after {}{measured}{}",
                    limit(*after),
                    in_test(test)
                ),
                Some(advice.to_string()),
            )
        }
        VerdictKind::Crashed { how, test } => (
            Mark::Failed,
            format!("Crashed: {}{}", safe(how), in_test(test)),
            None,
        ),
        VerdictKind::OutOfMemory { limit, test } => (
            Mark::Failed,
            format!(
                "Out of memory: more than {} MiB{}",
                limit >> 20,
                in_test(test)
            ),
            Some(
                "Look for a collection that grows without bound or a miscalculated \
                 allocation size."
                    .to_string(),
            ),
        ),
        VerdictKind::TooMuchOutput { test } => (
            Mark::Failed,
            format!("Too much output{}", in_test(test)),
            Some("The run was stopped. Look for a print statement inside a loop.".to_string()),
        ),
        VerdictKind::Tampered { what } => (
            Mark::Failed,
            format!("The required tests didn't run: {}", safe(what)),
            None,
        ),
        VerdictKind::NoTests { what } => {
            (Mark::Failed, format!("No tests ran: {}", safe(what)), None)
        }
        VerdictKind::Environment { what, help: remedy } => (
            Mark::Attention,
            format!("Environment error (not your fault): {}", safe(what)),
            Some(safe(&invocation::message(remedy))).filter(|remedy| !remedy.is_empty()),
        ),
    };
    let (mark, what) = parts::headline(verdict, (mark, what), style);
    let tone = match mark {
        Mark::Current => Tone::Info,
        Mark::Passed => Tone::Good,
        Mark::Attention => Tone::Warn,
        _ => Tone::Bad,
    };
    let first = format!("{} {}", style.sign(mark), style.strong(tone, what));
    iter::once(first)
        .chain(then.map(|then| format!("  {then}")))
        .chain(parts::passed(verdict, style))
        .collect()
}

/// Returns the headline without its symbol or colors, for use in lists: "2 of 8 tests failed".
pub fn summary(verdict: &Verdict) -> String {
    let lines = headline(verdict, &Style::plain());
    let first = lines.first().map_or("", String::as_str);
    first
        .split_once(' ')
        .map_or(first, |(_, message)| message)
        .to_string()
}

fn limit(time: Duration) -> String {
    if time.subsec_millis() == 0 {
        format!("{} s", time.as_secs())
    } else {
        text::seconds(time)
    }
}

pub(super) fn errors(verdict: &Verdict) -> usize {
    verdict
        .diagnostics
        .iter()
        .filter(|one| one.level == Level::Error)
        .count()
}

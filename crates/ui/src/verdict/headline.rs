//! States a verdict's outcome in one line.

use std::time::Duration;

use backlings_base::text::{self, count};
use backlings_course::Runner;
use backlings_diagnosis::Explained;
use backlings_judge::{Diagnostic, Level, TimeLimit, VerdictKind};

use super::{View, parts};
use crate::style::{Mark, Style, Tone};
use crate::{invocation, sanitize};

const PYTHON_SYNTAX_ERRORS: [&str; 3] = ["SyntaxError", "IndentationError", "TabError"];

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

/// Renders the line for a part that has passed its own tests, while the earlier parts' tests run.
pub fn part_tests_passed(number: usize, style: &Style) -> String {
    let what = style.strong(Tone::Good, format!("Part {number} passes its tests"));
    format!("{} {what}", style.sign(Mark::Passed))
}

/// Renders the outcome as one line, followed by a second line if there is advice.
pub fn headline(view: &View<'_>, style: &Style) -> Vec<String> {
    let verdict = view.verdict;
    if verdict.is_provisional() {
        let noun = if verdict.of_ticket { "ticket" } else { "stage" };
        return vec![own_tests_passed(noun, verdict.own_pass_count(), style)];
    }

    let usual_mark = match verdict.kind {
        VerdictKind::Passed => Mark::Passed,
        VerdictKind::Environment { .. } => Mark::Attention,
        _ => Mark::Failed,
    };
    let (mark, text) = parts::headline(view, (usual_mark, outcome(verdict)), style);
    let tone = match mark {
        Mark::Current => Tone::Info,
        Mark::Passed => Tone::Good,
        Mark::Attention => Tone::Warn,
        _ => Tone::Bad,
    };

    let mut lines = vec![format!("{} {}", style.sign(mark), style.strong(tone, text))];
    if let Some(advice) = advice(verdict) {
        lines.push(format!("  {advice}"));
    }
    lines.extend(parts::passed(view, style));
    lines
}

fn outcome(verdict: &Explained) -> String {
    let total = verdict.passed.len() + verdict.failures.len() + verdict.unfinished;
    let tests = match verdict.filter {
        Some(_) => count(total, "selected test"),
        None => count(total, "test"),
    };

    match &verdict.kind {
        VerdictKind::Passed => format!("Passed: {tests} in {}", text::seconds(verdict.run)),
        _ if is_python_load_error(verdict) => "Python can't load your code".into(),
        VerdictKind::TestsFailed if verdict.fails_to_start() => "Your service doesn't start".into(),
        VerdictKind::TestsFailed => format!("{} of {tests} failed", verdict.failures.len()),
        VerdictKind::CompileFailed => match errors(verdict) {
            0 => "Compilation failed".into(),
            errors => format!("Compilation failed: {}", count(errors, "error")),
        },
        VerdictKind::TimedOut { after, time, test } => {
            let measured = match time {
                TimeLimit::Cpu => "CPU time",
                TimeLimit::Idle => "inactivity",
                TimeLimit::Wall => "wall-clock time",
            };
            format!(
                "Timed out after {} of {measured}{}",
                limit(*after),
                in_test(test)
            )
        }
        VerdictKind::Crashed { how, test } => format!("Crashed: {}{}", plain(how), in_test(test)),
        VerdictKind::OutOfMemory { limit, test } => {
            format!(
                "Out of memory: more than {} MiB{}",
                limit >> 20,
                in_test(test)
            )
        }
        VerdictKind::TooMuchOutput { test } => format!("Too much output{}", in_test(test)),
        VerdictKind::Tampered { what } => format!("The required tests didn't run: {}", plain(what)),
        VerdictKind::NoTests { what } => format!("No tests ran: {}", plain(what)),
        VerdictKind::Environment { what, .. } => {
            format!("Environment error (not your fault): {}", plain(what))
        }
    }
}

/// In a project, Python finds a syntax error in the build command, or else when the service starts.
fn is_python_load_error(verdict: &Explained) -> bool {
    let is_syntax_error = |text: &str| PYTHON_SYNTAX_ERRORS.iter().any(|it| text.contains(it));
    let is_in_build =
        |it: &Diagnostic| it.rendered.contains(".py") && is_syntax_error(&it.rendered);
    if verdict.kind == VerdictKind::CompileFailed {
        return verdict.runner == Runner::Python || verdict.diagnostics.iter().any(is_in_build);
    }

    let trace = verdict.first_failure().and_then(|it| it.trace.as_ref());
    let frame = trace.and_then(|it| it.frame.as_ref());
    verdict.fails_to_start()
        && frame.is_some_and(|it| it.path.ends_with(".py"))
        && trace.is_some_and(|it| is_syntax_error(&it.summary))
}

fn advice(verdict: &Explained) -> Option<String> {
    match &verdict.kind {
        VerdictKind::TestsFailed if verdict.unfinished > 0 => {
            let unfinished = count(verdict.unfinished, "test");
            Some(format!(
                "The run stopped at the first timeout, so {unfinished} didn't finish."
            ))
        }
        VerdictKind::TimedOut { time, test, .. } => {
            // A bug that another test has found may well be why the run takes so long.
            let mut failures = verdict.failures.iter();
            let has_bug = failures.any(|it| !it.is_todo() && test.as_ref() != Some(&it.test));
            (!has_bug).then(|| timeout_advice(*time, verdict.of_project).into())
        }
        VerdictKind::OutOfMemory { .. } => Some(
            "Look for a collection that grows without bound or a miscalculated allocation size."
                .into(),
        ),
        VerdictKind::TooMuchOutput { .. } => {
            Some("The run was stopped. Look for a print statement inside a loop.".into())
        }
        VerdictKind::Environment { help, .. } => {
            let help = plain(&invocation::message(help));
            if help.is_empty() { None } else { Some(help) }
        }
        VerdictKind::Crashed { how, .. } if how == VerdictKind::STACK_OVERFLOW => {
            Some("That usually means a recursion that is endless or too deep.".into())
        }
        VerdictKind::Passed
        | VerdictKind::TestsFailed
        | VerdictKind::CompileFailed
        | VerdictKind::Crashed { .. }
        | VerdictKind::Tampered { .. }
        | VerdictKind::NoTests { .. } => None,
    }
}

fn timeout_advice(time: TimeLimit, of_project: bool) -> &'static str {
    match time {
        TimeLimit::Cpu if of_project => {
            "Startup doesn't count, so your service used this time while it was running. \
             Look for expensive work in each request, or a background loop that never waits."
        }
        TimeLimit::Cpu => {
            "Look for an infinite loop, an algorithm that is too slow, or endless printing."
        }
        TimeLimit::Idle => {
            "Look for a deadlock, a loop that sleeps, or a wait for a message or \
             connection that never arrives."
        }
        TimeLimit::Wall if of_project => {
            "Your service responds too slowly for the tests to finish. Look for expensive \
             work or waiting in each request. The machine may also be overloaded."
        }
        TimeLimit::Wall => {
            "Look for a retry or polling loop that never ends. The machine may also be \
             overloaded."
        }
    }
}

fn in_test(test: &Option<String>) -> String {
    match test {
        Some(test) => format!(" in test `{}`", plain(test)),
        None => String::new(),
    }
}

fn plain(text: &str) -> String {
    sanitize::one_line(text, &Style::plain())
}

/// Returns the headline without its symbol or colors, for use in lists: "2 of 8 tests failed".
pub fn summary(verdict: &Explained) -> String {
    let lines = headline(&View::of(verdict), &Style::plain());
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

pub(super) fn errors(verdict: &Explained) -> usize {
    verdict
        .diagnostics
        .iter()
        .filter(|diagnostic| diagnostic.level == Level::Error)
        .count()
}

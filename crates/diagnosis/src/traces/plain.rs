//! Picks a line from a log that has no stack trace in a known format.

use backlings_judge::{Trace, markers};

use super::error::Reported;
use super::learner_code::LearnerCode;
use super::structured;

/// Older lines are unlikely to be about the failure.
const RECENT_LINES: usize = 20;

const ERROR_WORDS: [&str; 5] = ["error", "exception", "panic", "fatal", "failed"];

/// Lines that say nothing about the cause: progress, access logs, and Gunicorn's reports of a worker's
/// exit.
const ROUTINE: [&str; 11] = [
    "[info]",
    " http/1.1\" ",
    "status=",
    "\"status\":",
    "status code: 5",
    "exit status ",
    "] worker (pid:",
    "] shutting down: master",
    "] reason: ",
    "gunicorn.errors.haltserver",
    markers::EMPTY_LOG,
];

pub(super) fn logged_error(lines: &[&str], code: &LearnerCode<'_>) -> Option<Trace> {
    let line = recent_messages(lines).find(|line| has_any(line, &ERROR_WORDS))?;
    Some(trace(line, code))
}

pub(super) fn last_message(lines: &[&str], code: &LearnerCode<'_>) -> Option<Trace> {
    let line = recent_messages(lines).find(|line| !has_any(line, &["listening"]))?;
    Some(trace(line, code))
}

/// Returns the newest first. An indented line continues a message.
fn recent_messages<'t>(lines: &[&'t str]) -> impl Iterator<Item = &'t str> {
    let newest_first = lines.iter().copied().rev();
    newest_first
        .filter(|line| line.starts_with(|it: char| !it.is_whitespace()))
        .take(RECENT_LINES)
        .filter(|line| !has_any(line, &ROUTINE) || structured::has_error(line))
}

fn has_any(line: &str, words: &[&str]) -> bool {
    let line = line.to_lowercase();
    words.iter().any(|word| line.contains(word))
}

fn trace(line: &str, code: &LearnerCode<'_>) -> Trace {
    let mut words = line.split([' ', '=', '"', '(', ')']);
    let source = words.find_map(|word| code.locate(word.trim_end_matches(':')));

    let message = code.shorten_paths(&structured::message(line));
    Reported::error(&message, source).into_trace()
}

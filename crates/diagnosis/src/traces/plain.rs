//! Finds the error and the learner's line in any logger's output, whatever its format.
//!
//! A stack trace lists its innermost frame next to the error: above it in Python, and below it in
//! other languages. So the learner's line is the closest one that belongs to the same message.

use super::error::Reported;
use super::learner_code::{LearnerCode, SourceLine};
use super::{log_line, structured};
use crate::Trace;

/// Older lines are unlikely to be about the failure.
const RECENT_LINES: usize = 20;

pub(super) fn logged_error(lines: &[&str], code: &LearnerCode<'_>) -> Option<Trace> {
    let error = recent_messages(lines).find(|&index| log_line::is_error(lines[index]));

    // The error may be indented, and the message that introduces it says less.
    let start = error.or_else(|| recent_messages(lines).last()).unwrap_or(0);
    let named_error = (start..lines.len()).rfind(|&index| names_error(lines[index]));
    Some(trace(lines, named_error.or(error)?, code))
}

pub(super) fn last_message(lines: &[&str], code: &LearnerCode<'_>) -> Option<Trace> {
    let index = recent_messages(lines).find(|&index| !log_line::announces_address(lines[index]))?;
    Some(trace(lines, index, code))
}

/// Returns the indexes of the lines that start a message, newest first.
fn recent_messages(lines: &[&str]) -> impl Iterator<Item = usize> {
    let newest_first = (0..lines.len()).rev();
    newest_first
        .filter(|&index| !continues_message(lines[index]))
        .take(RECENT_LINES)
        .filter(|&index| !log_line::is_routine(lines[index]))
}

/// Returns whether a line is blank, indented, part of a drawn box or a stack frame.
fn continues_message(line: &str) -> bool {
    let is_drawing = |it: char| ('\u{2500}'..='\u{257f}').contains(&it);
    line.is_empty()
        || line.starts_with(char::is_whitespace)
        || line.starts_with(is_drawing)
        || is_frame(line)
}

/// Recognizes a line that starts with a location, such as `/app/main.go:12`.
fn is_frame(line: &str) -> bool {
    let word = line.split(' ').next().unwrap_or_default();
    let number = word.rsplit(':').next().unwrap_or_default();
    word.contains('/') && word.contains('.') && number.parse::<usize>().is_ok()
}

/// Recognizes `panic: ...` and `TypeError: ...`.
fn names_error(line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default();
    word == "panic:" || word.ends_with("Error:") || word.ends_with("Exception:")
}

/// Describes the message on the line with this index.
fn trace(lines: &[&str], mut index: usize, code: &LearnerCode<'_>) -> Trace {
    let mut message = structured::message(lines[index]);

    // A heading such as `panic recovered:` continues on the last line before its stack trace.
    let following = &lines[index + 1..];
    if message.ends_with(':')
        && let Some(length @ 1..) = following.iter().position(|line| is_frame(line))
    {
        index += length;
        message = format!("{message} {}", lines[index].trim());
    }

    let source = closest_line(lines, index, code);
    Reported::error(&code.shorten_paths(&message), source).into_trace()
}

fn closest_line<'a>(
    lines: &[&str],
    index: usize,
    code: &LearnerCode<'a>,
) -> Option<SourceLine<'a>> {
    let below = lines[index + 1..]
        .iter()
        .take_while(|it| continues_message(it));
    let mut same_message = Vec::from_iter([&lines[index]].into_iter().chain(below));
    if names_error(lines[index]) {
        let above = lines[..index].iter().rev();
        same_message.extend(above.take_while(|it| continues_message(it)));
    }

    same_message.iter().find_map(|line| code.last_mention(line))
}

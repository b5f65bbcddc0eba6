//! Parses the stack traces of Node.js.

use super::error::Reported;
use super::learner_code::LearnerCode;

/// How far above its frames an error's first line can be.
const MAX_MESSAGE_LINES: usize = 10;

/// Returns the location in `at parse (/app/server.js:2:15)` or `at /app/server.js:2:15`.
fn location(line: &str) -> Option<&str> {
    let call = line
        .strip_prefix("    ")?
        .trim_start()
        .strip_prefix("at ")?;
    // An error's properties follow its last frame.
    let call = call.trim_end_matches(" {").trim_start_matches("async ");

    let in_parentheses = call.strip_suffix(')').and_then(|it| it.split_once(" ("));
    let location = in_parentheses.map_or(call, |(_, location)| location);
    // Rust's backtraces have similar lines.
    (!location.contains(".rs:")).then_some(location)
}

pub(super) fn is_frame(line: &str) -> bool {
    location(line).is_some()
}

pub(super) fn is_library_frame(line: &str, code: &LearnerCode<'_>) -> bool {
    location(line).is_some_and(|location| code.locate(location).is_none())
}

pub(super) fn errors<'a>(lines: &[&str], code: &LearnerCode<'a>) -> Vec<Reported<'a>> {
    let blocks = lines.chunk_by(|line, next| !is_frame(line) || is_frame(next));
    blocks.filter_map(|block| error(block, code)).collect()
}

/// Parses some lines that end with an error's frames.
fn error<'a>(block: &[&str], code: &LearnerCode<'a>) -> Option<Reported<'a>> {
    let (before, frames) = block.split_at(block.iter().position(|line| is_frame(line))?);
    let recent = || before.iter().rev().take(MAX_MESSAGE_LINES);
    let message = recent()
        .find(|line| line.contains("Error"))
        .or(before.last())?;

    // A syntax error's location is above the message, and not among the frames.
    let frames = frames.iter().filter_map(|line| location(line));
    let source = frames
        .chain(recent().copied())
        .find_map(|location| code.locate(location));
    Some(Reported::error(&code.shorten_paths(message), source))
}

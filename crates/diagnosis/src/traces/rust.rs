//! Parses Rust's panics, and the error that `main` returns.

use backlings_judge::markers::{AWAITED_CLOSE, NOT_LISTENING};
use backlings_judge::{Trace, TraceKind};

use super::error::Reported;
use super::hang::CpuUse;
use super::learner_code::LearnerCode;

pub(super) fn is_panic(line: &str) -> bool {
    panic_location(line).is_some()
}

/// Parses `thread 'main' panicked at src/main.rs:3:5:`. The message starts on the next line.
fn panic_location(line: &str) -> Option<&str> {
    line.split_once("panicked at ")?.1.strip_suffix(':')
}

pub(super) fn errors<'a>(lines: &[&str], code: &LearnerCode<'a>) -> Vec<Reported<'a>> {
    let blocks = lines.chunk_by(|_, next| !is_panic(next));
    let mut errors = Vec::from_iter(blocks.filter_map(|block| panic(block, code)));

    let overflow = lines
        .iter()
        .find(|line| line.ends_with(" has overflowed its stack"));
    errors.extend(overflow.map(|line| Reported::error(&format!("stack overflow: {line}"), None)));
    errors.extend(error_with_causes(lines));
    errors
}

fn panic<'a>(block: &[&str], code: &LearnerCode<'a>) -> Option<Reported<'a>> {
    let [heading, message, rest @ ..] = block else {
        return None;
    };

    let backtrace = rest
        .iter()
        .filter_map(|line| line.trim_start().strip_prefix("at "));
    let mut locations = [panic_location(heading)?].into_iter().chain(backtrace);
    let source = locations.find_map(|location| code.locate(location));

    // Nothing marks the end of a message, but `assert_eq!` indents its values.
    let mut summary = format!("panicked: {message}");
    for line in rest.iter().take(2).take_while(|line| line.starts_with(' ')) {
        summary.extend(["\n", line]);
    }
    Some(Reported::error(&summary, source))
}

/// Puts an error from anyhow, which lists its causes below it, on one line.
fn error_with_causes<'a>(lines: &[&str]) -> Option<Reported<'a>> {
    let heading = lines.iter().rposition(|line| *line == "Caused by:")?;
    let error = lines[..heading].iter().rfind(|line| !line.is_empty())?;
    let causes = lines[heading + 1..]
        .iter()
        .take_while(|line| line.starts_with(' '));

    let is_numbering = |it: char| it.is_ascii_digit() || it == ' ' || it == ':';
    let mut parts = vec![*error];
    parts.extend(causes.map(|cause| cause.trim_start_matches(is_numbering)));
    Some(Reported::error(&parts.join(": "), None))
}

/// Explains a hang without stacks, which a Rust program can't print on request. `message` is the
/// test's, and `is_http` says whether a framework handles the connections.
pub(crate) fn usual_reasons_for_hang(message: &str, is_http: bool, cpu: CpuUse) -> Trace {
    let summary = if cpu == CpuUse::Busy {
        "Your program keeps using the CPU. Look for an infinite loop, such as one that doesn't \
         advance, or that continues after `read` returns 0 at the end of the stream."
    } else if message.contains(NOT_LISTENING) {
        "Your program is blocked before it listens. Look for a deadlock, or a background loop that \
         is called or awaited instead of spawned."
    } else if is_http {
        "Your program is blocked. The usual reason is a deadlock: it locks a `Mutex` again while a \
         guard is alive, holds a guard across `.await`, or waits for a pooled connection or a channel."
    } else if message.contains(AWAITED_CLOSE) {
        "Your program is blocked. A connection stays open while any clone of its stream exists, so \
         look for a stored clone, a thread that still waits on a channel, or a deadlock."
    } else {
        "Your program is idle. The usual reasons are a missing write or `flush`, a read that waits \
         for more than was sent (`read_to_end`), a `Mutex` that is still locked (deadlock), or serving \
         clients without a thread each."
    };

    Trace {
        kind: TraceKind::Hang,
        summary: summary.into(),
        frame: None,
    }
}

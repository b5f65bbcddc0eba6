//! Parses Rust's panics, and the error that `main` returns.

use super::error::Reported;
use super::learner_code::{LearnerCode, SourceLine};

const BACKTRACE_HEADING: &str = "stack backtrace:";
const BACKTRACE_END: &str = "note: Some details are omitted";

/// The learner's code is among this many of the innermost frames, if it is anywhere.
const MAX_FRAMES: usize = 30;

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

    let backtrace = rest.iter().filter_map(|line| frame_location(line));
    let locations = [panic_location(heading)?].into_iter().chain(backtrace);
    let located = locations.filter_map(|location| code.locate(location));

    let functions = rest.iter().filter_map(|line| frame_function(line));
    let defined = functions
        .take(MAX_FRAMES)
        .filter_map(|it| definition(it, code));
    let source = code.culprit(located.chain(defined));

    // Nothing marks the end of a message, but `assert_eq!` indents its values.
    let mut summary = format!("panicked: {message}");
    for line in rest.iter().take(2).take_while(|line| line.starts_with(' ')) {
        summary.extend(["\n", line]);
    }
    Some(Reported::error_in_stack(&summary, source))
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

/// Returns the function in a backtrace's `  3: chat::serve::{{closure}}`.
fn frame_function(line: &str) -> Option<&str> {
    let (number, function) = line.split_once(": ")?;
    let is_numbered = number.starts_with(' ') && number.trim().parse::<usize>().is_ok();
    is_numbered.then_some(function)
}

/// Returns the location on the line below a frame's function.
fn frame_location(line: &str) -> Option<&str> {
    line.trim_start().strip_prefix("at ")
}

/// Finds the definition of a frame's function. A build without debug info has no other location.
fn definition<'a>(function: &str, code: &LearnerCode<'a>) -> Option<SourceLine<'a>> {
    let (crate_name, path) = function.trim_start_matches('<').split_once("::")?;
    let package = format!("name = \"{crate_name}\"");
    code.only_line("Cargo.toml", |_, line| {
        line.text().replace('-', "_") == package
    })?;

    let name = path.rsplit("::").find(|it| !it.starts_with(['{', '<']))?;
    let signatures = [format!("fn {name}("), format!("fn {name}<")];
    code.only_line(".rs", |_, line| {
        signatures.iter().any(|it| line.contains(it))
    })
}

/// Keeps only the locations of the learner's calls in each backtrace.
pub(super) fn without_library_frames<'t>(
    lines: &[&'t str],
    code: &LearnerCode<'_>,
) -> Vec<&'t str> {
    let mut kept = Vec::new();
    let mut is_in_backtrace = false;
    for &line in lines {
        if line == BACKTRACE_HEADING || line.starts_with(BACKTRACE_END) {
            is_in_backtrace = line == BACKTRACE_HEADING;
            continue;
        }

        let is_library_frame = match frame_location(line) {
            Some(location) => code.locate(location).is_none(),
            None => frame_function(line).is_some(),
        };
        if !(is_in_backtrace && is_library_frame) {
            kept.push(line);
        }
    }
    kept
}

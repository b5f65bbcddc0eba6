//! Finds the learner's line for a failure that has no stack trace.
//!
//! The kit reports the place of an error that it words. The searches here are for the rest: the errors of real
//! tools and parsers, and a test's own assertions.

mod ignored_key;
mod relocate;
mod search;
mod sql;
mod terraform;
mod warnings;

pub use relocate::relocate_failure;
pub use warnings::{is_suspicious_warning, is_unused_function};

use backlings_course::{Exercise, File};
use backlings_judge::{Failure, FailureKind, Location, Sources};

use crate::{Explained, Frame, Trace, TraceKind};
use search::{Line, Text};
use warnings::telling_warning;

/// How the names of the files that the simulators read end.
const CONFIGURATION: [&str; 6] = [".yaml", ".yml", ".json", ".tf", ".tfvars", "Dockerfile"];
const CODE: [&str; 3] = [".rs", ".py", ".go"];
/// An error is described within this many bytes. Any more are data.
const MAX_MESSAGE_BYTES: usize = 4096;

/// Where the values in a failure's message come from.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Values {
    /// A simulator has read them from the learner's files.
    FromFiles,
    /// They are the state of a real system, so a line that has one may be correct.
    Observed,
}

/// Gives a frame to each failure that points to a line of the learner's but has none yet.
pub(crate) fn add_frames(exercise: &Exercise, sources: &Sources, explained: &mut Explained) {
    let dir = exercise.code_dir();
    let files = &sources.files;
    let warning = telling_warning(&explained.diagnostics, &dir, files);

    let is_data = |file: &&File| !exercise.edits_project() && !has_extension(&file.name, &CODE);
    let texts = Vec::from_iter(files.iter().filter(is_data).map(Text::new));
    let ignored_key = ignored_key::find(&explained.notes, &texts);
    let values = if exercise.lab_server().is_some() {
        Values::Observed
    } else {
        Values::FromFiles
    };

    for failure in &mut explained.failures {
        if failure.trace.is_some() || failure.is_todo() {
            continue;
        }

        let reported = failure.facts.place.as_ref().map(|it| it.under(&dir));
        let mut locations = failure.location.iter().chain(&reported);
        let frame = locations
            .find_map(|location| frame_at(location, &dir, files))
            .or_else(|| Some(find(failure, &texts, values).or(ignored_key)?.frame(&dir)));
        let trace = frame.map(|frame| Trace {
            kind: TraceKind::Error,
            // The failure's message says what went wrong.
            summary: String::new(),
            frame: Some(frame),
        });
        failure.trace = trace.or_else(|| warning.clone());
    }
}

/// Returns the frame for a location, if that is in one of the learner's `files` in `dir`.
fn frame_at(location: &Location, dir: &str, files: &[File]) -> Option<Frame> {
    let name = location.path_from(dir)?;
    let text = Text::new(files.iter().find(|file| file.name == name)?);
    let line = text.line(location.line?)?;
    Some(line.frame(dir))
}

/// Returns the line that a failure is about. No line is better than a wrong one.
fn find<'t>(failure: &Failure, texts: &'t [Text], values: Values) -> Option<Line<'t>> {
    let message = &failure.message[..failure.message.floor_char_boundary(MAX_MESSAGE_BYTES)];
    let named_line = texts.iter().find_map(|text| {
        search::named_line(message, text)
            .or_else(|| search::named_line(&failure.output, text))
            .or_else(|| sql::named_query(message, text))
    });
    if let Some(line) = named_line {
        return Some(sql::rejected_name(message, line).unwrap_or(line));
    }

    let is_configuration = |text: &&Text| has_extension(&text.name, &CONFIGURATION);
    let mut texts = Vec::from_iter(texts.iter().filter(is_configuration));
    let is_named = |text: &&Text| message.contains(&format!("{}: ", text.name));
    if texts.iter().any(is_named) {
        texts.retain(is_named);
    }

    let line = search::syntax_error(message, &texts).or_else(|| terraform::find(message, &texts));
    if line.is_some() || values == Values::Observed {
        return line;
    }

    // After its first line, a simulator's limitation only has advice.
    if failure.is(FailureKind::Unsupported) {
        return search::offending_value(message.lines().next()?, &texts);
    }
    search::offending_value(message, &texts)
}

fn has_extension(name: &str, extensions: &[&str]) -> bool {
    extensions.iter().any(|extension| name.ends_with(extension))
}

#[cfg(test)]
mod tests;

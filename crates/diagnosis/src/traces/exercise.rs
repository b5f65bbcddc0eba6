//! Turns the stack of a code exercise's test into a trace.

use std::borrow::Cow;

use backlings_base::text::indentation;
use backlings_judge::source_lines::{code, loop_keyword};
use backlings_judge::{Location, Request, Stack};

use super::LearnerCode;
use crate::{Frame, Trace, TraceKind};

pub(crate) const STOPPED_IN_LOOP: &str = "Your code was stopped in this loop:";

/// Describes what a driver reported, with the innermost frame that is in the learner's code.
pub(crate) fn of_stack(request: &Request<'_>, stack: &Stack) -> Option<Trace> {
    let (kind, summary, locations) = match stack {
        Stack::Error { summary, locations } => (TraceKind::Error, summary, locations),
        Stack::Warning { summary, locations } => (TraceKind::Warning, summary, locations),
        Stack::Hang { locations } => return hang(request, locations),
    };

    Some(Trace {
        kind,
        summary: summary.clone(),
        frame: locations.iter().find_map(|it| frame(request, it)),
    })
}

/// Returns the frame at `location`, relative to the exercise's directory, if that file is the
/// learner's.
pub(crate) fn frame(request: &Request<'_>, location: &Location) -> Option<Frame> {
    let dir = request.exercise.dir();
    let code = LearnerCode::new(
        &request.judge.dir().join(&dir),
        &dir,
        &request.sources.files,
    );
    Some(code.line(&location.path, location.line?)?.frame())
}

/// Describes code that was stopped at these locations, which start with the innermost. A loop may be
/// stopped on any of its lines, so this names its first line too.
pub(crate) fn hang(request: &Request<'_>, locations: &[Location]) -> Option<Trace> {
    let frame = locations.iter().find_map(|it| frame(request, it))?;
    let enclosing_loop = locations.iter().find_map(|location| {
        let text = code_at(request, location)?;
        let lines: Vec<&str> = text.lines().take(location.line?).collect();
        enclosing_loop(&lines)
    });

    let summary = match enclosing_loop {
        Some(line) if line == frame.line => STOPPED_IN_LOOP.into(),
        Some(line) => format!("Your code was stopped here, inside the loop on line {line}:"),
        None => "Your code was stopped here:".into(),
    };
    Some(Trace {
        kind: TraceKind::Hang,
        summary,
        frame: Some(frame),
    })
}

/// Returns the text of the learner's file that `location` is in.
fn code_at<'a>(request: &Request<'a>, location: &Location) -> Option<Cow<'a, str>> {
    let file = request
        .sources
        .files
        .iter()
        .find(|it| it.name == location.path)?;
    code(file, request.exercise.runner())
}

/// Returns the number of the line that starts the loop around the last of `lines`. A loop over a
/// collection usually ends, so it only counts if there is no other.
fn enclosing_loop(lines: &[&str]) -> Option<usize> {
    let mut depth = usize::MAX;
    let mut over_collection = None;

    for (index, line) in lines.iter().enumerate().rev() {
        let statement = line.trim();
        let is_code = !statement.is_empty() && !statement.starts_with(['#', '/']);
        if !is_code || indentation(line) >= depth {
            continue;
        }
        depth = indentation(line);

        match loop_keyword(statement) {
            Some("for") if statement.contains(" in ") || statement.contains(" range ") => {
                over_collection.get_or_insert(index + 1);
            }
            Some(_) => return Some(index + 1),
            None => {}
        }
    }
    over_collection
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_loop_that_may_never_end() {
        for (code, expected) in [
            ("while a:\n  if b:\n\n# note\n    c()", Some(1)),
            ("while a:\n  for b in c:\n    d()", Some(1)),
            ("for i < n {\n\tfor j < n {\n\t\tj--", Some(2)),
            ("def f():\n  for a in b:\n    b.append(a)", Some(2)),
            ("'outer: loop {", Some(1)),
            ("while a:\n  b()\nloop = c()", None),
        ] {
            let lines: Vec<&str> = code.lines().collect();
            assert_eq!(enclosing_loop(&lines), expected, "{code}");
        }
    }
}

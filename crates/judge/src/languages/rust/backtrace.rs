//! Finds the line in the exercise that caused a panic inside the standard library or the kit.
//!
//! Test binaries are built without line tables, which makes every save faster. Most panics report
//! the caller's line anyway. For the rest, the exercise is recompiled with line tables and the
//! failed test is rerun with a backtrace.

use std::path::PathBuf;

use backlings_base::supervise::Cancelled;

use super::compile::{self, Built};
use super::reuse;
use crate::runner::TestRunner;
use crate::toolchains::rust::rustc::{Compiled, Output};
use crate::{Failure, JudgeError, Request, Verdict, cleanup};

/// The maximum number of failures to trace, because each one keeps the learner waiting.
const MAX_TRACED: usize = 3;

/// Replaces failure locations outside the exercise with the exercise line that led to them. A
/// location that can't be traced is left unchanged.
pub(crate) fn trace(
    request: &Request<'_>,
    built: &Built,
    tests: &TestRunner<'_>,
    verdict: &mut Verdict,
) -> Result<(), Cancelled> {
    // A lab's test takes seconds, which a line in the course's own code isn't worth.
    let exercise = request.exercise;
    if exercise.lab_server().is_some() && !exercise.needs().writes_rust() {
        return Ok(());
    }

    let exercise_dir = format!("{}/", request.exercise.dir());
    let is_outside = |failure: &Failure| match &failure.location {
        Some(location) => !location.path.starts_with(&exercise_dir),
        None => false,
    };
    let mut failures: Vec<&mut Failure> = verdict
        .failures
        .iter_mut()
        .filter(|failure| is_outside(failure))
        .collect();
    failures.truncate(MAX_TRACED);
    if failures.is_empty() {
        return Ok(());
    }

    let Some(path) = with_line_tables(request, built)? else {
        return Ok(());
    };
    let traced = tests.traced(&path);
    for failure in failures {
        let name = format!("{}{}", request.exercise.test_prefix(), failure.test);
        let text = traced.backtrace(&name)?;
        if let Some(location) = location_in(&text, &exercise_dir) {
            failure.location = Some(location.into());
        }
    }

    if path != built.binary.path && !reuse::is_kept(&path) {
        cleanup::remove_file(&path);
    }
    Ok(())
}

/// Returns a test binary that has line tables, or `None` if it can't be compiled.
fn with_line_tables(request: &Request<'_>, built: &Built) -> Result<Option<PathBuf>, Cancelled> {
    let Some(artifacts) = &built.artifacts else {
        // A prebuilt binary already has them.
        return Ok(Some(built.binary.path.clone()));
    };
    let Ok(toolchain) = request.judge.toolchain() else {
        return Ok(None);
    };

    let path = built.binary.path.with_extension("lines");
    let output = Output::Traced { path: path.clone() };
    let compilation =
        compile::compilation(request, &toolchain.rustc, &built.stage, artifacts, output);
    match reuse::compile(request, toolchain, &request.judge.supervisor, compilation) {
        Ok((Compiled::Done(_), _)) => Ok(Some(path)),
        Err(JudgeError::Cancelled) => Err(Cancelled),
        _ => Ok(None),
    }
}

/// Returns the innermost backtrace location in `dir`. A location in `tests.rs` is used only if
/// there is no other.
fn location_in(backtrace: &str, dir: &str) -> Option<String> {
    let frames = backtrace.lines().filter_map(|line| {
        let path = line.trim_start().strip_prefix("at ")?.replace('\\', "/");
        path.find(dir).map(|start| path[start..].to_string())
    });
    let (tests, learners): (Vec<String>, Vec<String>) =
        frames.partition(|location| location.starts_with(&format!("{dir}tests.rs:")));
    learners.into_iter().chain(tests).next()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prefers_the_innermost_line_in_the_learners_code() {
        let text = "stack backtrace:\n   0: std::panicking::begin_panic\n             at /rustc/abc/library/std/src/panicking.rs:689:5\n   1: y::tests::helper\n             at /w/stage/exercises/01_x/y/tests.rs:9:5\n   2: y::sum\n             at /w/stage/exercises/01_x/y/y.rs:41:9\n   3: y::outer\n             at /w/stage/exercises/01_x/y/y.rs:50:9\n";
        let dir = "exercises/01_x/y/";
        assert_eq!(
            location_in(text, dir).as_deref(),
            Some("exercises/01_x/y/y.rs:41:9")
        );
        let tests = text.replace("y/y.rs", "z/z.rs");
        assert_eq!(
            location_in(&tests, dir).as_deref(),
            Some("exercises/01_x/y/tests.rs:9:5")
        );
        assert_eq!(location_in("at nothing", dir), None);
    }
}

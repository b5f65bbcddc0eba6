//! Runs Clippy, both to advise learners and to lint solutions in `dev check`.

use backlings_base::supervise::Cancel;
use backlings_course::{Course, Exercise};

use super::rustc::{Compiled, Output};
use super::sources::staging::Stage;
use super::{Diagnostic, EnvironmentError, Judge, JudgeError, Sources, rustc};
use crate::{compile, project};

/// Returns Clippy's messages about the learner's files. Advice is optional, so any error,
/// including cancellation, yields `None`.
pub fn advice(
    judge: &Judge,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    cancel: &Cancel,
) -> Option<Vec<Diagnostic>> {
    // Checking a project would mean compiling all of its dependencies a second time.
    if !exercise.is_cargo_target() {
        return None;
    }
    let messages = lints(judge, course, exercise, sources, cancel).ok()?;
    let own = |message: &Diagnostic| {
        let place = message.location.as_deref().unwrap_or_default();
        exercise
            .files
            .iter()
            .any(|file| place.starts_with(&format!("{}/{file}:", exercise.dir())))
    };
    Some(messages.into_iter().filter(own).collect())
}

/// Returns Clippy's messages about an exercise and its tests.
///
/// # Errors
/// Fails if Clippy is not installed or cannot run, or if the run is canceled.
pub fn lints(
    judge: &Judge,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    cancel: &Cancel,
) -> Result<Vec<Diagnostic>, JudgeError> {
    let toolchain = judge.toolchain()?;
    let clippy = toolchain.clippy.as_ref().ok_or_else(|| {
        EnvironmentError::new(
            "clippy is not installed",
            "run `rustup component add clippy`",
        )
    })?;
    let group = course.group(exercise);
    let artifacts = judge
        .groups
        .ready(group, course.bundle(), toolchain, cancel, &mut |_| {})?;
    let original_files = course.original_files(exercise)?;
    let mut project = Vec::new();
    let mut files = sources.files.as_slice();
    if let Some(stage) = project::ProjectExercise::of(exercise) {
        project = project::lints(judge, &stage, sources, cancel)?;
        files = &[];
    }
    let stage = Stage::create(
        &judge.cache,
        exercise,
        files,
        &original_files,
        cancel,
        &mut || {},
    )?;
    let output = Output::Messages {
        dir: stage.root.clone(),
    };
    let compilation =
        compile::compilation(judge, clippy, &stage, course, exercise, &artifacts, output);
    match rustc::compile(&judge.supervisor, &compilation, cancel)?.0 {
        Compiled::Done(messages) | Compiled::Rejected(messages) => Ok([messages, project].concat()),
        Compiled::EnvironmentError(environment) => Err(environment.into()),
        Compiled::Stale => Err(EnvironmentError::new(
            "the dependencies were built by a different compiler",
            "run the exercise first to rebuild them",
        )
        .into()),
        Compiled::Cancelled => Err(JudgeError::Cancelled),
    }
}

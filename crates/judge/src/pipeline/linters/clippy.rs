//! Runs Clippy, both to advise learners and to lint solutions in `dev check`.

use backlings_base::supervise::Cancel;
use backlings_course::{Course, Exercise};

use crate::context::staging::Stage;
use crate::languages::rust::compile;
use crate::toolchains::rust::rustc::{self, Compiled, Output};
use crate::{Diagnostic, EnvironmentError, Judge, JudgeError, Request, Sources, project};

/// Returns Clippy's messages about the learner's files. Advice is optional, so any error,
/// including cancellation, yields `None`.
pub(crate) fn advice(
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

    let messages = lints(&judge.request(course, exercise, sources, cancel)).ok()?;
    let is_in_learners_file = |message: &Diagnostic| {
        let location = message.location.as_ref();
        let name = location.and_then(|it| it.path_from(&exercise.dir()));
        exercise
            .files
            .iter()
            .any(|file| Some(file.as_str()) == name)
    };
    Some(messages.into_iter().filter(is_in_learners_file).collect())
}

/// Returns Clippy's messages about an exercise and its tests.
///
/// # Errors
/// Fails if Clippy is not installed or cannot run, or if the run is canceled.
pub fn lints(request: &Request<'_>) -> Result<Vec<Diagnostic>, JudgeError> {
    let judge = request.judge;
    let course = request.course;
    let exercise = request.exercise;

    let toolchain = judge.toolchain()?;
    let clippy = toolchain.clippy.as_ref().ok_or_else(|| {
        EnvironmentError::new(
            "clippy is not installed",
            "run `rustup component add clippy`",
        )
    })?;

    let artifacts = request.dependencies(course.group(exercise), toolchain)?;
    let project_messages = match project::ProjectExercise::of(exercise) {
        Some(stage) => project::lints(&request.for_stage(stage))?,
        None => Vec::new(),
    };

    let stage = Stage::create(request, &course.original_files(exercise)?)?;
    let output = Output::Messages {
        dir: stage.root.clone(),
    };
    let compilation = compile::compilation(request, clippy, &stage, &artifacts, output);
    let (compiled, _) = rustc::compile(&judge.supervisor, &compilation, request.cancel)?;

    match compiled {
        Compiled::Done(messages) | Compiled::Rejected(messages) => {
            Ok([messages, project_messages].concat())
        }
        Compiled::Stale => Err(EnvironmentError::new(
            "the dependencies were built by a different compiler",
            "run the exercise first to rebuild them",
        )
        .into()),
    }
}

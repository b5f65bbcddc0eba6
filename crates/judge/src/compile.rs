//! Compiles an exercise and its tests into a test binary.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use backlings_base::supervise::{Cancel, Cancelled};
use backlings_course::{Course, Exercise, File};

use crate::artifacts::Artifacts;
use crate::prebuilt::{self, Executable};
use crate::rustc::{self, Compilation, Compiled, Output};
use crate::sources::staging::Stage;
use crate::untrusted;
use crate::untrusted::Trust;
use crate::{Diagnostic, EnvironmentError, Judge, JudgeError, JudgeStep, Sources};

/// The cache subdirectory that holds test binaries.
pub(crate) const BINARIES: &str = "bin";
/// The cache subdirectory that holds rustc's incremental compilation state.
pub(crate) const INCREMENTAL: &str = "incremental";

/// An exercise that is ready to be tested.
pub(crate) struct Built {
    /// Holds the lock that keeps other processes from replacing the binary.
    pub(crate) stage: Stage,
    /// The dependencies, unless the binary is prebuilt.
    pub(crate) artifacts: Option<Arc<Artifacts>>,
    pub(crate) original_files: Vec<File>,
    pub(crate) binary: Executable,
    pub(crate) warnings: Vec<Diagnostic>,
    pub(crate) compile: Duration,
}

/// Returns the path of the exercise's most recently compiled test binary.
fn binary(judge: &Judge, exercise: &Exercise) -> PathBuf {
    judge.cache.join(BINARIES).join(&exercise.name)
}

/// Builds the dependencies if necessary, and then the test binary, unless that is prebuilt.
pub(crate) fn build(
    judge: &Judge,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Built, BuildError> {
    // The dependencies may have been built by a different compiler, or the incremental cache
    // may be corrupt. In that case, rebuild everything once.
    let mut retried = false;
    loop {
        match try_build(judge, course, exercise, sources, cancel, on) {
            Ok(built) => return Ok(built),
            Err(TryBuildError::Failed(error)) => return Err(error),
            Err(TryBuildError::Stale) if retried => {
                return Err(BuildError::Environment(EnvironmentError::new(
                    "the compiler rejects the dependencies that it just built",
                    "delete .backlings/cache, then save again",
                )));
            }
            Err(TryBuildError::Stale) => {
                judge.groups.forget(course.group(exercise));
                let _ = std::fs::remove_dir_all(judge.cache.join(INCREMENTAL).join(&exercise.name));
                retried = true;
            }
        }
    }
}

fn try_build(
    judge: &Judge,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Built, TryBuildError> {
    let prebuilt = judge.prebuilt_binary(course, exercise);
    if prebuilt.is_some() || prebuilt::reads_answer_at_run_time(course, exercise) {
        let errors = prebuilt::encoding_errors(exercise, &sources.files);
        if !errors.is_empty() {
            let error = BuildError::Compile(errors, Duration::ZERO);
            return Err(TryBuildError::Failed(error));
        }
    }
    if let Some(binary) = prebuilt {
        return stage_for_prebuilt(judge, course, exercise, sources, binary, cancel, on);
    }
    let toolchain = judge.toolchain_for(exercise)?;
    let group = course.group(exercise);
    let artifacts = judge
        .groups
        .ready(group, course.bundle(), toolchain, cancel, on)?;
    let mut original_files = course.original_files(exercise)?;
    judge.trust.guard(&mut original_files);
    let stage = Stage::create(
        &judge.cache,
        exercise,
        &sources.files,
        &original_files,
        cancel,
        &mut || on(JudgeStep::Waiting),
    )?;

    on(JudgeStep::Compiling);
    judge.cache_dir(BINARIES)?;
    let binary = binary(judge, exercise);
    let incremental = judge.cache_dir(INCREMENTAL)?.join(&exercise.name);
    let path = binary.clone();
    let output = match judge.trust {
        Trust::Trusted => Output::Binary {
            path,
            incremental: (judge.incremental && stage.is_locked).then_some(incremental),
        },
        Trust::Untrusted { .. } | Trust::Unconfirmed { .. } => Output::Untrusted {
            path,
            scratch: judge.cache_dir("tmp")?,
        },
    };
    let compilation = compilation(
        judge,
        &toolchain.rustc,
        &stage,
        course,
        exercise,
        &artifacts,
        output,
    );
    let (compiled, compile) = rustc::compile(
        &untrusted::supervisor_for(judge, binary.parent()),
        &compilation,
        cancel,
    )?;
    judge.trust.remove_secrets(&stage, exercise)?;
    match compiled {
        Compiled::Done(warnings) => Ok(Built {
            binary: Executable::compiled(binary).with_answer(&stage.root.join(exercise.dir())),
            stage,
            artifacts: Some(artifacts),
            original_files,
            warnings,
            compile,
        }),
        Compiled::Rejected(messages) => Err(TryBuildError::Failed(BuildError::Compile(
            messages, compile,
        ))),
        Compiled::Stale => Err(TryBuildError::Stale),
        Compiled::EnvironmentError(environment) => Err(environment.into()),
        Compiled::Cancelled => Err(Cancelled.into()),
    }
}

/// Stages the learner's files for a prebuilt binary, which reads them at run time.
fn stage_for_prebuilt(
    judge: &Judge,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    binary: Executable,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Built, TryBuildError> {
    let original_files = course.original_files(exercise)?;
    let visible = original_files.iter().filter(|it| !exercise.hides(&it.name));
    let stage = Stage::create(
        &judge.cache,
        exercise,
        &sources.files,
        &Vec::from_iter(visible.cloned()),
        cancel,
        &mut || on(JudgeStep::Waiting),
    )?;
    Ok(Built {
        binary: binary.with_answer(&stage.root.join(exercise.dir())),
        stage,
        artifacts: None,
        original_files,
        warnings: Vec::new(),
        compile: Duration::ZERO,
    })
}

pub(crate) fn compilation<'a>(
    judge: &Judge,
    program: &'a Path,
    stage: &'a Stage,
    course: &'a Course,
    exercise: &'a Exercise,
    artifacts: &'a Artifacts,
    output: Output,
) -> Compilation<'a> {
    Compilation {
        program,
        root: &stage.root,
        source: exercise.root_path(),
        name: &exercise.name,
        package: stage.data.clone().unwrap_or_else(|| stage.root.clone()),
        features: &exercise.features,
        allow: course.allowed_lints(),
        artifacts,
        linker: judge.linker(),
        output,
        width: Some(judge.width.load(Ordering::Relaxed)).filter(|width| *width > 0),
    }
}

/// Why a build produced no test binary.
pub(crate) enum BuildError {
    Compile(Vec<Diagnostic>, Duration),
    Environment(EnvironmentError),
    Cancelled,
}

/// Why one build attempt failed. Only a stale cache is worth a retry.
enum TryBuildError {
    Failed(BuildError),
    Stale,
}

impl<E: Into<JudgeError>> From<E> for TryBuildError {
    fn from(error: E) -> Self {
        Self::Failed(match error.into() {
            JudgeError::Cancelled => BuildError::Cancelled,
            JudgeError::Environment(error) => BuildError::Environment(error),
        })
    }
}

//! Compiles an exercise and its tests into a test binary.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use super::reuse;
use crate::cache::{BINARIES, INCREMENTAL};
use crate::context::gates;
use crate::context::staging::Stage;
use crate::context::untrusted::{self, Trust};
use crate::prebuilt::{self, Executable};
use crate::toolchains::rust::artifacts::Artifacts;
use crate::toolchains::rust::rustc::{Compilation, Compiled, Output};
use crate::verdict::environment_error::shown_cache;
use crate::{EnvironmentError, JudgeError, JudgeStep, Request, Toolchain, Verdict, cleanup};

/// An exercise that is ready to be tested.
pub(crate) struct Built {
    /// Holds the lock that keeps other processes from replacing the binary.
    pub(crate) stage: Stage,
    /// The dependencies, unless the binary is prebuilt.
    pub(crate) artifacts: Option<Arc<Artifacts>>,
    pub(crate) binary: Executable,
}

/// Builds the dependencies if necessary, and then the test binary, unless that is prebuilt. The
/// compiler's messages go into `verdict`, and the result is `None` if it rejects the code.
pub(crate) fn build(
    request: &Request<'_>,
    verdict: &mut Verdict,
) -> Result<Option<Built>, JudgeError> {
    let judge = request.judge;
    let course = request.course;
    let exercise = request.exercise;

    let prebuilt = judge.prebuilt_binary(course, exercise);
    if prebuilt.is_some() || prebuilt::reads_answer_at_run_time(course, exercise) {
        let errors = prebuilt::encoding_errors(course, exercise, &request.sources.files);
        if !errors.is_empty() {
            verdict.reject(errors);
            return Ok(None);
        }
    }
    if let Some(binary) = prebuilt {
        return stage_for_prebuilt(request, binary).map(Some);
    }

    let toolchain = judge.toolchain_for(exercise)?;
    for is_retry in [false, true] {
        // The dependencies may have been built by a different compiler, or the incremental cache
        // may be corrupt. In that case, rebuild everything once.
        if is_retry {
            judge.groups.forget(course.group(exercise));
            cleanup::remove_dir(&judge.cache.join(INCREMENTAL).join(&exercise.name));
        }

        let attempt = try_build(request, toolchain)?;
        verdict.compile = attempt.time;
        match attempt.compiled {
            Compiled::Done(warnings) => {
                verdict.diagnostics = warnings;
                return Ok(Some(attempt.built));
            }
            Compiled::Rejected(messages) => {
                verdict.reject(messages);
                return Ok(None);
            }
            Compiled::Stale => {
                log::info!("{}: rustc rejected the cached dependencies", exercise.name);
            }
        }
    }

    let what = "the compiler rejects the dependencies that it just built";
    let help = format!("delete {}, then save again", shown_cache());
    Err(EnvironmentError::new(what, help).into())
}

/// One run of the compiler.
struct Attempt {
    compiled: Compiled,
    time: Duration,
    /// The binary, which is only valid if the compiler succeeded.
    built: Built,
}

/// Stages the exercise and runs the compiler once.
fn try_build(request: &Request<'_>, toolchain: &Toolchain) -> Result<Attempt, JudgeError> {
    let judge = request.judge;
    let course = request.course;
    let exercise = request.exercise;

    let artifacts = request.dependencies(course.group(exercise), toolchain)?;
    let mut original_files = request.course_files()?;
    gates::add_to(exercise, &mut original_files);
    judge.trust.guard(&mut original_files);
    let stage = Stage::create(request, &original_files)?;

    request.report(JudgeStep::Compiling);
    let binary = judge.cache_dir(BINARIES)?.join(&exercise.name);
    let incremental = judge.cache_dir(INCREMENTAL)?.join(&exercise.name);
    let path = binary.clone();
    let output = match judge.trust {
        Trust::Trusted => Output::Binary {
            path,
            incremental: (judge.incremental && stage.is_locked).then_some(incremental),
        },
        Trust::Untrusted { .. } => Output::Untrusted {
            path,
            scratch: judge.cache_dir("tmp")?,
        },
    };

    let compilation = compilation(request, &toolchain.rustc, &stage, &artifacts, output);
    let supervisor = untrusted::supervisor_for(judge, binary.parent());
    let result = reuse::compile(request, toolchain, &supervisor, compilation);
    // The secrets must be removed even if the compiler couldn't run.
    judge.trust.remove_secrets(&stage, exercise)?;
    let (compiled, time) = result?;

    let built = Built {
        binary: Executable::compiled(binary).with_answer(&stage.dir),
        stage,
        artifacts: Some(artifacts),
    };
    Ok(Attempt {
        compiled,
        time,
        built,
    })
}

/// Stages the learner's files for a prebuilt binary, which reads them at run time.
fn stage_for_prebuilt(request: &Request<'_>, binary: Executable) -> Result<Built, JudgeError> {
    let exercise = request.exercise;
    let mut visible_files = request.course.original_files(exercise)?;
    visible_files.retain(|file| !exercise.hides(&file.name));

    let stage = Stage::create(request, &visible_files)?;
    Ok(Built {
        binary: binary.with_answer(&stage.dir),
        stage,
        artifacts: None,
    })
}

pub(crate) fn compilation<'a>(
    request: &Request<'a>,
    program: &'a Path,
    stage: &'a Stage,
    artifacts: &'a Artifacts,
    output: Output,
) -> Compilation<'a> {
    Compilation {
        program,
        root: &stage.root,
        source: request.exercise.root_path(),
        name: &request.exercise.name,
        package: stage.data.clone().unwrap_or_else(|| stage.root.clone()),
        features: &request.exercise.features,
        allow: request.course.allowed_lints(),
        artifacts,
        linker: request.judge.linker(),
        output,
        input_list: None,
    }
}

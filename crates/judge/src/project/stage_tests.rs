//! Runs the tests of a stage against a service that has been built.

use std::fs;

use backlings_base::fs_util::entries;
use backlings_base::supervise::{Cancel, Cancelled};
use backlings_course::{ContentHash, Course, Exercise};

use super::ProjectExercise;
use super::cache::project_cache;
use super::selection::Selection;
use super::service::Service;
use super::{environment, previous};
use crate::compile::BuildError;
use crate::prebuilt::Executable;
use crate::runner::binary::{self, TestBinary};
use crate::{
    EnvironmentError, Judge, JudgeError, JudgeStep, Sources, TestFilter, TestPlan, Verdict,
    VerdictKind, compile, deps, set_env,
};

/// The environment variable with the directory for the scripts that reproduce failures.
const REPLAY_VARIABLE: &str = "BACKLINGS_REPLAY_DIR";
/// The same directory, as a path from the one that the learner is in.
const SHOWN_REPLAY_VARIABLE: &str = "BACKLINGS_REPLAY_DIR_SHOWN";

/// Runs the stage's own tests. A filter such as `earlier_stage::test` selects from that stage's
/// tests instead.
pub(super) fn test_service(
    judge: &Judge,
    course: &Course,
    stage: &ProjectExercise<'_>,
    service: &Service,
    verdict: &mut Verdict,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<(), Cancelled> {
    for earlier in &stage.regression_stages(course) {
        let within = |filter: &TestFilter| filter.strip_prefix(&prefix(earlier));
        if let Some(filter) = judge.plan.filter.as_ref().and_then(within) {
            let judge = judge.with_plan(TestPlan {
                filter: Some(filter),
                ..judge.plan.clone()
            });
            test_stage(&judge, course, earlier, service, verdict, cancel, on)?;
            qualify(verdict, earlier);
            return Ok(());
        }
    }
    test_stage(judge, course, stage, service, verdict, cancel, on)
}

/// Runs one stage's tests.
pub(super) fn test_stage(
    judge: &Judge,
    course: &Course,
    stage: &ProjectExercise<'_>,
    service: &Service,
    verdict: &mut Verdict,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<(), Cancelled> {
    let prepared = stage_binary(judge, course, stage, cancel, on).and_then(|executable| {
        let files = course.original_files(stage)?;
        let selection = Selection::new(course, stage, judge.plan.filter.as_ref());
        let previous = selection
            .needs_previous_version
            .then(|| previous::version(judge, course, stage, service, &selection, cancel, on));
        Ok((executable, files, previous.transpose()?))
    });
    let (executable, original_files, previous) = match prepared {
        Ok(prepared) => prepared,
        Err(JudgeError::Cancelled) => return Err(Cancelled),
        Err(JudgeError::Environment(error)) => {
            verdict.blame(error);
            return Ok(());
        }
    };
    let mut env = environment::for_tests(judge, course, stage, service, previous.as_ref());
    env.extend(executable.env);
    let replays = judge.cache.join("replay");
    if let Some(shown) = judge.invocation.path_to(&replays) {
        set_env(&mut env, SHOWN_REPLAY_VARIABLE, shown);
    }
    set_env(&mut env, REPLAY_VARIABLE, replays);
    verdict.notes.extend(previous.and_then(|it| it.note));
    let binary = TestBinary {
        path: &executable.path,
        original_files: &original_files,
        env: &env,
        built: None,
    };
    binary::test(judge, course, stage, &binary, cancel, on, verdict)
}

/// Returns a stage's test binary. It contains none of the learner's code, so it is prebuilt or
/// compiled only once. The caller must hold the project's [`Service`].
pub(super) fn stage_binary(
    judge: &Judge,
    course: &Course,
    stage: &Exercise,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Executable, JudgeError> {
    if let Some(prebuilt) = judge.prebuilt_binary(course, stage) {
        return Ok(prebuilt);
    }
    let toolchain = judge.toolchain_for(stage)?;
    let crates = deps::key(course.bundle(), course.group(stage), toolchain)?;
    let files = course.original_files(stage)?;
    let files = files.iter().map(|it| (it.name.as_str(), &*it.bytes));
    let key = ContentHash::of(files.chain([("", crates.as_bytes())]));
    let dir = project_cache(judge, stage).join("tests").join(&stage.name);
    let path = dir.join(key.to_string());
    if path.is_file() {
        return Ok(Executable::compiled(path));
    }
    let (judge, none) = (judge.clone().without_incremental(), Vec::new());
    let built = match compile::build(
        &judge,
        course,
        stage,
        &Sources::from_files(none),
        cancel,
        on,
    ) {
        Ok(built) => built,
        Err(BuildError::Cancelled) => return Err(JudgeError::Cancelled),
        Err(BuildError::Environment(error)) => return Err(error.into()),
        Err(BuildError::Compile(errors, _)) => {
            let first = errors.first().map_or("", |error| &error.rendered);
            return Err(EnvironmentError::new(
                format!("the tests of {} don't compile: {first}", stage.name),
                "this is an error in the course; report it to the course's author",
            )
            .into());
        }
    };
    // A ticket and a stage hold different locks, so another run may be using `path` by now.
    for outdated in entries(&dir).into_iter().filter(|it| *it != path) {
        let _ = fs::remove_file(outdated);
    }
    fs::create_dir_all(&dir)?;
    fs::rename(&built.binary.path, &path)?;
    Ok(Executable::compiled(path))
}

/// Returns what precedes the names of an earlier stage's tests in a verdict.
fn prefix(stage: &Exercise) -> String {
    format!("{}::", stage.name)
}

/// Adds the stage's name to the names of its tests.
pub(super) fn qualify(verdict: &mut Verdict, stage: &Exercise) {
    let culprit = match &mut verdict.kind {
        VerdictKind::TimedOut { test, .. }
        | VerdictKind::Crashed { test, .. }
        | VerdictKind::OutOfMemory { test, .. }
        | VerdictKind::TooMuchOutput { test } => test.as_mut(),
        _ => None,
    };
    let failed = verdict.failures.iter_mut().map(|failure| &mut failure.test);
    let names = verdict.expected.iter_mut().chain(&mut verdict.passed);
    for name in names.chain(failed).chain(culprit) {
        name.insert_str(0, &prefix(stage));
    }
}

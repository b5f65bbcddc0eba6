//! Runs the tests of a stage against a service that has been built.

use std::fs;
use std::path::{Path, PathBuf};

use backlings_base::supervise::{Cancel, Cancelled};
use backlings_course::{ContentHash, Course, Exercise};

use super::{Service, project_cache};
use crate::runner::binary;
use crate::{
    BuildError, EnvironmentError, Judge, JudgeError, JudgeStep, Sources, TestBinary, TestFilter,
    TestPlan, Verdict, VerdictKind, compile, deps,
};

/// The environment variable that holds the service's working directory.
const DIR_VARIABLE: &str = "BACKLINGS_PROJECT_DIR";
/// The environment variable that holds the start command, with one argument on each line.
const START_VARIABLE: &str = "BACKLINGS_PROJECT_START";
/// Like [`DIR_VARIABLE`], for the previous version.
const PREVIOUS_DIR_VARIABLE: &str = "BACKLINGS_PREVIOUS_DIR";
/// Like [`START_VARIABLE`], for the previous version.
const PREVIOUS_START_VARIABLE: &str = "BACKLINGS_PREVIOUS_START";
/// The environment variable that holds the name of the stage whose tests are running.
const STAGE_VARIABLE: &str = "BACKLINGS_STAGE";

/// Runs the stage's own tests. A filter such as `earlier_stage::test` selects from that stage's
/// tests instead.
pub(super) fn test_service(
    judge: &Judge,
    course: &Course,
    stage: &Exercise,
    service: &Service,
    verdict: &mut Verdict,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<(), Cancelled> {
    for earlier in course.earlier_stages(stage) {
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
    stage: &Exercise,
    service: &Service,
    verdict: &mut Verdict,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<(), Cancelled> {
    let prepared = stage_binary(judge, course, stage, cancel, on);
    let prepared = prepared.and_then(|path| Ok((path, course.original_files(stage)?)));
    let (path, original_files) = match prepared {
        Ok(prepared) => prepared,
        Err(JudgeError::Cancelled) => return Err(Cancelled),
        Err(JudgeError::Environment(error)) => {
            verdict.blame(error);
            return Ok(());
        }
    };
    let env = test_env(course, stage, service);
    let binary = TestBinary {
        path: &path,
        original_files: &original_files,
        env: &env,
        built: None,
    };
    binary::test(judge, course, stage, &binary, cancel, on, verdict)
}

/// Returns a stage's test binary. It contains none of the learner's code, so it is compiled
/// only once. The caller must hold the project's [`Service`].
pub(super) fn stage_binary(
    judge: &Judge,
    course: &Course,
    stage: &Exercise,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<PathBuf, JudgeError> {
    let crates = deps::key(course.bundle(), course.group(stage), judge.toolchain()?)?;
    let files = course.original_files(stage)?;
    let files = files.iter().map(|it| (it.name.as_str(), &*it.bytes));
    let key = ContentHash::of(files.chain([("", crates.as_bytes())]));
    let dir = project_cache(judge, stage).join("tests").join(&stage.name);
    let path = dir.join(key.to_string());
    if path.is_file() {
        return Ok(path);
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
    let _ = fs::remove_dir_all(&dir);
    fs::create_dir_all(&dir)?;
    fs::rename(&built.binary, &path)?;
    Ok(path)
}

/// Returns the environment variables that tell a stage's tests how to start the service.
pub(super) fn test_env(
    course: &Course,
    stage: &Exercise,
    service: &Service,
) -> Vec<(String, String)> {
    let command = |program: &Path, args: &[String]| {
        [&[program.display().to_string()], args].concat().join("\n")
    };
    let mut env = vec![
        (DIR_VARIABLE.into(), service.dir.path.display().to_string()),
        (
            START_VARIABLE.into(),
            command(&service.program, &service.args),
        ),
        (STAGE_VARIABLE.into(), stage.name.clone()),
    ];
    if let Some(previous) = service.previous.get(&stage.name) {
        env.extend([
            (
                PREVIOUS_DIR_VARIABLE.into(),
                previous.dir.display().to_string(),
            ),
            (
                PREVIOUS_START_VARIABLE.into(),
                command(&previous.program, &previous.args),
            ),
        ]);
    }
    let project = course.project_of(stage).into_iter();
    env.extend(project.flat_map(|it| it.env.clone()));
    env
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

//! Runs the tests of a stage against a service that has been built.

use std::fs;

use backlings_base::fs_util::{create_dir_all, entries};
use backlings_course::{ContentHash, Exercise};

use super::final_tests;
use super::last_failures::LastFailures;
use crate::context::gates::{self, Scheduling};
use crate::languages::rust::{binary, compile};
use crate::prebuilt::Executable;
use crate::project::cache::project_cache;
use crate::project::exercise::StageRequest;
use crate::project::selection::Selection;
use crate::project::service::companion::Companion;
use crate::project::service::{Service, environment, previous};
use crate::{
    EnvironmentError, JudgeError, JudgeStep, Overrides, Request, TestFilter, Verdict, VerdictKind,
    cleanup, deps, set_env,
};

/// The environment variable with the directory for the scripts that reproduce failures.
const REPLAY_VARIABLE: &str = "BACKLINGS_REPLAY_DIR";
/// The same directory, as a path from the one that the learner is in.
const SHOWN_REPLAY_VARIABLE: &str = "BACKLINGS_REPLAY_DIR_SHOWN";

/// A stage's tests, ready to run.
pub(crate) struct Tests<'a> {
    pub(crate) binary: Executable,
    /// Nobody else can build the companion until this is dropped.
    companion: Option<Companion<'a>>,
}

/// Runs the stage's own tests. A filter such as `earlier_stage::test` selects from that stage's
/// tests instead.
pub(crate) fn test_service(
    request: &StageRequest<'_>,
    service: &Service,
    verdict: &mut Verdict,
) -> Result<(), JudgeError> {
    for earlier in request.stage.regression_stages(request.course) {
        let within = |filter: &TestFilter| filter.strip_prefix(&prefix(&earlier));
        if let Some(filter) = request.judge.plan.filter.as_ref().and_then(within) {
            test_only(&request.for_stage(earlier), filter, service, verdict)?;
            qualify(verdict, &earlier);
            return Ok(());
        }
    }
    final_tests::test_last(request, service, verdict)
}

/// Runs those of one stage's tests that `filter` selects.
pub(crate) fn test_only(
    request: &StageRequest<'_>,
    filter: TestFilter,
    service: &Service,
    verdict: &mut Verdict,
) -> Result<(), JudgeError> {
    let mut judge = request.judge.clone();
    judge.plan.filter = Some(filter);
    let filtered = request.with_judge(&judge).for_stage(request.stage);
    test_stage(&filtered, service, verdict)
}

/// Runs one stage's tests. A scheduled run starts with those that failed last time.
pub(crate) fn test_stage(
    request: &StageRequest<'_>,
    service: &Service,
    verdict: &mut Verdict,
) -> Result<(), JudgeError> {
    let tests = tests_for(request, service, verdict)?;
    if !request.judge.plan.is_scheduled {
        return run(request, service, tests, verdict);
    }

    let stage = request.stage;
    let mut last_failures = LastFailures::load(request);
    let mut judge = request.judge.clone();
    judge.plan.first = last_failures.of(&stage);

    let remembering = request.with_judge(&judge).reporting(|step| {
        if let JudgeStep::Failed(failure) = &step {
            last_failures.add(&stage, &failure.test);
        }
        request.report(step);
    });
    run(&remembering.for_stage(stage), service, tests, verdict)?;
    drop(remembering);

    last_failures.record(&stage, verdict);
    Ok(())
}

/// Runs the tests that [`tests_for`] has returned.
#[cfg_attr(
    not(unix),
    expect(unused_variables, reason = "stack dumps need signals")
)]
pub(crate) fn run(
    request: &StageRequest<'_>,
    service: &Service,
    tests: Tests<'_>,
    verdict: &mut Verdict,
) -> Result<(), JudgeError> {
    let mut binary = tests.binary;
    let replays = request.judge.cache.join("replay");
    if let Some(shown) = request.judge.invocation.path_to(&replays) {
        set_env(&mut binary.env, SHOWN_REPLAY_VARIABLE, shown);
    }
    set_env(&mut binary.env, REPLAY_VARIABLE, &replays);
    binary.access.allow(replays);
    #[cfg(unix)]
    crate::project::service::stack_dumps::enable(
        &mut binary.env,
        &service.build,
        &project_cache(request.judge, request.exercise),
    );

    if request.judge.plan.is_scheduled {
        let dir = project_cache(request.judge, request.exercise).join("schedule");
        let source = request.course.tests(request.exercise)?;
        binary.access.allow(&dir);
        binary.scheduling = Some(Scheduling {
            dir,
            gated_tests: gates::gated_tests(&source.text()),
        });
    }

    let result = binary::test(request, &binary, None, verdict);
    if let Some(mut companion) = tests.companion {
        companion.check_for_edits(&request.judge.plan, verdict);
    }
    result
}

/// Returns the stage's test binary, with the variables that tell it how to start `service` and, if
/// the tests need them, the previous revision and the companion.
pub(crate) fn tests_for<'a>(
    request: &StageRequest<'a>,
    service: &Service,
    verdict: &mut Verdict,
) -> Result<Tests<'a>, JudgeError> {
    let mut binary = stage_binary(request)?;
    let selection = Selection::new(request);
    let previous = if selection.needs_previous_revision {
        Some(previous::revision(request, service, &selection)?)
    } else {
        None
    };

    let companion = if selection.needs_companion {
        Some(Companion::build(request, service)?)
    } else {
        None
    };

    // If both projects set a variable, the stage's own comes last and takes precedence.
    let mut env = match &companion {
        Some(companion) => environment::for_companion(request, companion),
        None => Overrides::new(),
    };
    env.extend(environment::for_tests(request, service, previous.as_ref()));

    binary.access = service.access(&env);
    if let Some(previous) = &previous {
        binary.access.allow(&previous.start.dir);
    }
    if let Some(companion) = &companion
        && let Ok(service) = &companion.service
    {
        binary.access.merge(service.access(&env));
    }

    binary.env.splice(..0, env);
    verdict.notes.extend(previous.and_then(|it| it.note));
    Ok(Tests { binary, companion })
}

/// Returns a stage's test binary. It contains none of the learner's code, so it is prebuilt or
/// compiled only once. The caller must hold the project's [`Service`].
fn stage_binary(request: &Request<'_>) -> Result<Executable, JudgeError> {
    let judge = request.judge;
    let stage = request.exercise;
    if let Some(prebuilt) = judge.prebuilt_binary(request.course, stage) {
        return Ok(prebuilt);
    }

    let dir = project_cache(judge, stage).join("tests").join(&stage.name);
    let path = dir.join(binary_key(request)?.to_string());
    if path.is_file() {
        log::debug!("test binary of {}: cache hit", stage.name);
        return Ok(Executable::compiled(path));
    }
    log::debug!(
        "test binary of {}: cache miss, {} doesn't exist",
        stage.name,
        path.display()
    );

    let judge = judge.clone().without_incremental();
    let mut verdict = request.new_verdict();
    let Some(built) = compile::build(&request.with_judge(&judge), &mut verdict)? else {
        let first = verdict
            .diagnostics
            .first()
            .map_or("", |error| &error.rendered);
        return Err(EnvironmentError::new(
            format!("the tests of {} don't compile: {first}", stage.name),
            "this is an error in the course; report it to the course's author",
        )
        .into());
    };

    // A ticket and a stage hold different locks, so another run may be using `path` by now.
    for outdated in entries(&dir).into_iter().filter(|it| *it != path) {
        cleanup::remove_file(&outdated);
    }
    create_dir_all(&dir)?;
    fs::rename(&built.binary.path, &path)?;
    Ok(Executable::compiled(path))
}

/// Hashes the inputs of a stage's test binary: its tests, their dependencies and the compiler.
fn binary_key(request: &Request<'_>) -> Result<ContentHash, JudgeError> {
    let course = request.course;
    let stage = request.exercise;

    let toolchain = request.judge.toolchain_for(stage)?;
    let dependencies = deps::key(course.bundle(), course.group(stage), toolchain)?;
    let mut files = course.original_files(stage)?;
    gates::add_to(stage, &mut files);

    let inputs = files
        .iter()
        .map(|file| (file.name.as_str(), &*file.bytes))
        .chain([("", dependencies.as_bytes())]);
    Ok(ContentHash::of(inputs))
}

/// Returns what precedes the names of an earlier stage's tests in a verdict.
pub(crate) fn prefix(stage: &Exercise) -> String {
    format!("{}::", stage.name)
}

/// Adds the stage's name to the names of its tests.
pub(crate) fn qualify(verdict: &mut Verdict, stage: &Exercise) {
    let culprit = match &mut verdict.kind {
        VerdictKind::TimedOut { test, .. }
        | VerdictKind::Crashed { test, .. }
        | VerdictKind::OutOfMemory { test, .. }
        | VerdictKind::TooMuchOutput { test } => test.as_mut(),
        _ => None,
    };

    let failed = verdict.failures.iter_mut().map(|failure| &mut failure.test);
    let names = verdict.expected.iter_mut().chain(&mut verdict.passed);
    let names = names.chain(&mut verdict.first_shown);
    for name in names.chain(failed).chain(culprit) {
        name.insert_str(0, &prefix(stage));
    }
}

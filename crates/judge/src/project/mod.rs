//! Judges the stages of a project: builds the learner's service, and runs the course's tests
//! against it.
//!
//! The tests start the service themselves, because they also restart it, signal it and change its
//! configuration. It is therefore part of the supervised process tree, and ends with the tests.
//! They also arrange any replicas, workers and faults, which the judge knows nothing about.

mod build;
mod cache;
mod exercise;
mod selection;
mod service;
pub(crate) mod testing;

pub use crate::toolchains::go::Go;
pub use build::changes::{
    Cause, cause_of_change, changed_data_file, has_edits, only_tests_changed,
};
pub use build::lock_files::is_lock_file;
pub use cache::{project_cache, project_dir};
pub use exercise::ProjectExercise;
pub use service::Service;
pub use service::environment::ShellSettings;
pub(crate) use service::environment::from_shell;
pub use service::start_id::{START_ID, is_mixed_start};
pub use testing::system::build_project;
pub(crate) use testing::system::build_system;

use backlings_course::project::config::ProjectConfig;

use crate::labs::needs::missing_software;
use crate::runner::part_order::test_in_order;
use crate::runner::with_servers::with_servers;
use crate::{Diagnostic, Judge, JudgeError, Sources, Verdict, needed_servers};
use build::Build;
use build::build_lock::BuildLock;
use exercise::StageRequest;
use selection::Selection;
use service::{learner_tests, slow_start, triage};
use testing::stage_tests::test_service;
use testing::{deferral, regressions, soak, ticket};

/// Builds the project once and runs the stage's tests `times` times. The earlier stages' tests
/// follow the first run, if it passes. If the result is `None`, `build_verdict` says why.
pub(crate) fn attempt(
    request: &StageRequest<'_>,
    times: u32,
    build_verdict: &mut Verdict,
) -> Result<Option<Vec<Verdict>>, JudgeError> {
    let judge = request.judge;
    let stage = &request.stage;
    build_verdict
        .notes
        .extend(ticket::repository_note(judge, stage));

    // The servers start while the project is being built.
    let servers = needed_servers(stage, request.sources);
    let mut leases = judge
        .servers
        .lease_all(&servers)
        // The error is only about the first server.
        .map_err(|error| missing_software(stage).unwrap_or(error))?;
    let Some(mut service) = Service::build(request, build_verdict)? else {
        return Ok(None);
    };
    build_verdict.notes.extend(slow_start::note(&service.build));

    let selection = Selection::new(request);
    // With two steps, the learner's tests are only built once the first step has passed.
    if !selection.has_two_steps() && selection.needs_learner_tests {
        learner_tests::prepare(request, &mut service, build_verdict)?;
        if service.test.is_none() {
            return Ok(None);
        }
    }

    let mut verdicts = Vec::new();
    for run in 0..times {
        let is_first_run = run == 0;
        let mut verdict = build_verdict.clone();
        let result = with_servers(request, &mut leases, &mut verdict, |verdict| {
            test_once(request, &selection, &mut service, is_first_run, verdict)
        });
        service.check_for_edits(&judge.plan, &mut verdict);
        result?;
        verdicts.push(verdict);
    }
    Ok(Some(verdicts))
}

/// Runs the stage's tests, and rules out the machine if they fail.
fn test_once(
    request: &StageRequest<'_>,
    selection: &Selection,
    service: &mut Service,
    is_first_run: bool,
    verdict: &mut Verdict,
) -> Result<(), JudgeError> {
    let stage = &request.stage;

    let is_resumed = deferral::resume(request, verdict);
    if !is_resumed && selection.has_two_steps() {
        ticket::test(request, service, verdict)?;
    } else if !is_resumed {
        test_in_order(request, verdict, &|selected, verdict| {
            test_service(&selected.for_stage(*stage), service, verdict)
        })?;
    }

    let defers = deferral::applies(request, verdict);
    if !defers && !selection.has_two_steps() {
        soak::test(request, service, verdict)?;
    }

    if is_first_run && verdict.passed() && verdict.filter.is_none() {
        verdict.passed_own_tests = true;
        if defers {
            deferral::defer(request, service, verdict)?;
        } else {
            regressions::test(request, service, verdict)?;
        }
    }

    triage::failed_tests(
        &service.build,
        &service.start.program,
        verdict,
        request.cancel,
    )
}

/// Starts building the dependencies of the learner's project in the background. Returns whether
/// there is nothing left to do.
pub(crate) fn prepare(judge: &Judge, stage: &ProjectExercise<'_>) -> bool {
    // A problem is reported when the learner gets to the stage.
    match learners_build(judge, stage) {
        Some(build) => judge.first_builds.prepare(&build),
        None => true,
    }
}

fn learners_build(judge: &Judge, stage: &ProjectExercise<'_>) -> Option<Build> {
    let sources = Sources::read(&judge.dir, stage).ok()?;
    let config = ProjectConfig::among(&sources.files).ok()?;
    Build::new(judge, stage, &sources, config).ok()
}

/// Returns Clippy's messages about a project, or none if cargo doesn't build it.
pub(crate) fn lints(request: &StageRequest<'_>) -> Result<Vec<Diagnostic>, JudgeError> {
    let config = ProjectConfig::among(&request.sources.files).ok();
    let Some(config) = config.filter(ProjectConfig::uses_cargo) else {
        return Ok(Vec::new());
    };

    let build = Build::new(request.judge, &request.stage, request.sources, config)?;
    let lock = BuildLock::acquire(&build.state, request.cancel, &mut || {})?;
    let mut clippy = |build: &Build| build.cargo(&["clippy".into()], request.cancel, &mut |_| {});
    let (checked, _) = build.on_current_files(&lock, &mut clippy)?;
    Ok(checked.diagnostics)
}

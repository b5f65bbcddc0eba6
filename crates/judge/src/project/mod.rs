//! Judges the stages of a project: builds the learner's service, and runs the course's tests
//! against it.
//!
//! The tests start the service themselves, because they also restart it, signal it and change its
//! configuration. It is therefore part of the supervised process tree, and ends with the tests.

mod build;
mod build_lock;
mod cache;
mod cargo;
mod changes;
mod checkout;
mod command;
mod environment;
mod exercise;
mod first_build;
mod freshness;
pub(crate) mod go;
mod learner_tests;
mod lock_files;
mod packages;
mod previous;
mod regressions;
mod repetition;
mod sample;
mod selection;
mod service;
mod slow_start;
mod stage_tests;
mod symptoms;
mod system;
mod ticket;
mod triage;

pub use cache::project_cache;
pub use changes::{Cause, cause_of_change, changed_data_file, only_tests_changed};
pub use environment::overridden_variables;
pub use exercise::ProjectExercise;
pub use go::Go;
pub use lock_files::is_lock_file;
pub use service::Service;
pub use system::build_project;
pub(crate) use system::{System, build_system};

use backlings_base::supervise::{Cancel, Cancelled};
use backlings_course::Course;
use backlings_course::project::config::ProjectConfig;

use super::labs::with_servers;
use super::needs::missing_software;
use super::{Diagnostic, Judge, JudgeError, JudgeStep, Sources, Verdict, mistakes, needed_servers};
use build::Build;
use build_lock::BuildLock;
use regressions::test_earlier_stages;
use selection::Selection;
use stage_tests::test_service;

/// Builds the project once and runs the stage's tests `times` times. The earlier stages' tests
/// follow the first run, if it passes.
pub(crate) fn attempt(
    judge: &Judge,
    course: &Course,
    stage: &ProjectExercise<'_>,
    sources: &Sources,
    times: u32,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Vec<Verdict>, Cancelled> {
    let mut built = Verdict::new(stage, sources);
    built.filter.clone_from(&judge.plan.filter);
    built.notes.extend(ticket::repository_note(judge, stage));
    // The servers start while the project is being built.
    let mut leases = match judge.servers.lease_all(&needed_servers(stage, sources)) {
        Ok(leases) => leases,
        Err(error) => {
            // That error is only about the first server.
            built.blame(missing_software(stage).unwrap_or(error));
            return Ok(vec![built]);
        }
    };
    let Some(mut service) = Service::build(judge, course, stage, sources, &mut built, cancel, on)?
    else {
        return Ok(vec![built]);
    };
    built.notes.extend(slow_start::note(&service.build));
    let selection = Selection::new(course, stage, built.filter.as_ref());
    let has_two_steps = selection.has_regression_test && selection.has_other_tests;
    if !has_two_steps && selection.needs_learner_tests {
        learner_tests::prepare(course, stage, &mut service, &mut built, cancel)?;
        if service.test.is_none() {
            return Ok(vec![built]);
        }
    }
    let run = |run| {
        let mut verdict = built.clone();
        let tested = with_servers(&mut leases, cancel, on, &mut verdict, |on, verdict| {
            if has_two_steps {
                ticket::test(judge, course, stage, &mut service, verdict, cancel, on)?;
            } else {
                test_service(judge, course, stage, &service, verdict, cancel, on)?;
            }
            verdict.known_mistake = symptoms::recognize(course, stage, &service.build, verdict)
                .or_else(|| mistakes::recognize_mistake(course, stage, sources, verdict));
            if run == 0 && verdict.passed() && verdict.filter.is_none() {
                test_earlier_stages(judge, course, stage, &service, verdict, cancel, on)?;
                verdict.known_mistake = symptoms::recognize(course, stage, &service.build, verdict);
            }
            match triage::failed_tests(&service.build, &service.start.program, verdict, cancel) {
                Ok(()) => {}
                Err(JudgeError::Environment(error)) => verdict.blame(error),
                Err(JudgeError::Cancelled) => return Err(Cancelled),
            }
            Ok(())
        });
        service.check_for_edits(&mut verdict);
        tested.map(|()| verdict)
    };
    (0..times).map(run).collect()
}

/// Starts building the dependencies of the learner's project in the background. Returns whether
/// there is nothing left to do.
pub(crate) fn prepare(judge: &Judge, stage: &ProjectExercise<'_>) -> bool {
    let build = || {
        let sources = Sources::read(&judge.dir, stage).ok()?;
        let config = ProjectConfig::among(&sources.files).ok()?;
        Build::new(judge, stage, &sources, config).ok()
    };
    // A problem is reported when the learner gets to the stage.
    build().is_none_or(|build| judge.first_builds.prepare(&build))
}

/// Returns Clippy's messages about a project, or none if cargo doesn't build it.
pub(crate) fn lints(
    judge: &Judge,
    stage: &ProjectExercise<'_>,
    sources: &Sources,
    cancel: &Cancel,
) -> Result<Vec<Diagnostic>, JudgeError> {
    let config = ProjectConfig::among(&sources.files).ok();
    let Some(config) = config.filter(ProjectConfig::uses_cargo) else {
        return Ok(Vec::new());
    };
    let build = Build::new(judge, stage, sources, config)?;
    let lock = BuildLock::acquire(&build.state, cancel, &mut || {})?;
    let mut clippy = |build: &Build| build.cargo(&["clippy".into()], cancel, &mut |_| {});
    let (checked, _) = build.on_current_files(&lock, &mut clippy)?;
    Ok(checked.diagnostics)
}

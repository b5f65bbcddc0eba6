//! Builds a project into a service that is ready to start.

mod access;
mod caches;
pub(crate) mod companion;
pub(crate) mod environment;
mod inheritance;
pub(crate) mod learner_tests;
pub(crate) mod packages;
pub(crate) mod previous;
pub(crate) mod runtime_switches;
pub(crate) mod slow_start;
#[cfg(unix)]
pub(crate) mod stack_dumps;
pub(crate) mod start_id;
pub(crate) mod triage;

use std::path::PathBuf;
use std::time::Instant;

use backlings_base::logging::Milestone;
use backlings_base::paths;
use backlings_course::project::config::{CONFIG, ProjectConfig};

use super::build::build_lock::BuildLock;
use super::build::changes::Tracker;
use super::build::command::Command;
use super::build::{self, Build, Built, Progress};
use super::exercise::StageRequest;
use crate::labs::needs::unsupported;
use crate::toolchains::go;
use crate::{
    Dependent, EnvironmentError, JudgeError, JudgeStep, RunNote, Sources, TestPlan, Verdict,
    VerdictKind, project_config,
};

/// A project that has been built. Until it is dropped, nobody else can build the project.
pub struct Service {
    pub(super) build: Box<Build>,
    pub(super) start: Command,
    /// The command that runs the learner's own tests, once they have been built.
    pub(super) test: Option<Command>,
    /// The name of the ticket, if this is the code of one.
    pub(super) ticket: Option<String>,
    /// Where cargo keeps the dependencies that it has built.
    pub(super) target_dir: PathBuf,
    /// Follows the files, if they are the learner's.
    tracker: Option<Box<Tracker>>,
    _lock: BuildLock,
}

impl Service {
    /// Returns the project's `backlings.toml`.
    pub fn config(&self) -> &ProjectConfig {
        &self.build.config
    }

    /// Builds the project, and adds the compiler's messages to `verdict`. If the result is `None`,
    /// the verdict says why.
    pub(super) fn build(
        request: &StageRequest<'_>,
        verdict: &mut Verdict,
    ) -> Result<Option<Self>, JudgeError> {
        let started = Instant::now();
        let built = Self::try_build(request, request, verdict);
        verdict.compile = started.elapsed();
        if let Ok(None) = built {
            verdict.kind = VerdictKind::CompileFailed;
        }
        built
    }

    /// Builds the project for the stage of `tests`, and finds its start command. If the learner's code
    /// or configuration prevents that, returns `None` and adds the errors to `verdict`.
    fn try_build(
        request: &StageRequest<'_>,
        tests: &StageRequest<'_>,
        verdict: &mut Verdict,
    ) -> Result<Option<Self>, JudgeError> {
        let judge = request.judge;
        let stage = &request.stage;
        let cancel = request.cancel;
        if let Some(error) = unsupported(stage) {
            return Err(error.into());
        }

        let config_error = |text| build::error(text, Some(&stage.code_dir()));
        let dir = judge.dir.join(stage.code_dir());
        let config = match project_config(&dir, &request.sources.files) {
            Ok(config) => config,
            Err(error) => {
                let example = "language = \"rust\"\nbuild = [\"cargo\", \"build\"]\n\
                    start = [\"target/debug/NAME\"]";
                let text = format!("{error}\n\nA typical {CONFIG} looks like this:\n{example}");
                verdict.diagnostics.push(config_error(text));
                return Ok(None);
            }
        };

        build_test_dependencies(tests, &config)?;

        let build = Build::new(judge, stage, request.sources, config)?;
        if build.uses_go()
            && let Ok(go) = go::Go::find(&build.dir, &build.files)
        {
            go.check_responds()?;
        }

        let dependent = Dependent::Project(stage.tests.project.clone());
        request.wait_for(&build, &dependent)?;
        let lock = BuildLock::acquire(&build.state, cancel, &mut || {
            request.report(JudgeStep::Waiting)
        })?;

        let (mut built, tracker) = run_build(request, &build, &lock, verdict)?;
        if let Some(tracker) = &tracker {
            verdict.update_sources(tracker.sources());
        }
        verdict.diagnostics.append(&mut built.diagnostics);
        if !built.succeeded {
            triage::rule_out_machine(&build, &verdict.diagnostics, cancel)?;
            return Ok(None);
        }

        if let Some(mistake) = go::not_main(&build.dir.join(&build.config.start[0])) {
            verdict.diagnostics.push(build::error(mistake.into(), None));
            return Ok(None);
        }
        let start = match built.start_command(&build) {
            Ok(words) => Command::find("start", &words, &build.dir)?,
            Err(mistake) => Err(mistake),
        };
        match start {
            Ok(start) => Ok(Some(Self {
                target_dir: built.target_dir(&build),
                build: Box::new(build),
                start,
                test: None,
                ticket: stage.ticket().map(|_| stage.name.clone()),
                tracker: tracker.map(Box::new),
                _lock: lock,
            })),
            Err(mistake) => {
                verdict.diagnostics.insert(0, config_error(mistake));
                Ok(None)
            }
        }
    }

    /// Withdraws a pass if the learner edited the project while the tests were running, because
    /// the tests may have seen parts of two revisions. In the background, a failure is withdrawn too.
    pub(super) fn check_for_edits(&mut self, plan: &TestPlan, verdict: &mut Verdict) {
        match self.finish_tests(plan) {
            Ok(Some(sources)) => verdict.update_sources(sources),
            Ok(None) => {}
            Err(error) => {
                if plan.is_background() || (verdict.passed() && verdict.counts()) {
                    verdict.blame(error);
                }
            }
        }
    }

    /// Returns the learner's files as the tests have left them, and fails if they have edited one.
    fn finish_tests(&mut self, plan: &TestPlan) -> Result<Option<&Sources>, EnvironmentError> {
        let Some(tracker) = &mut self.tracker else {
            return Ok(None);
        };
        let Some(name) = tracker.finish_tests(plan)? else {
            return Ok(Some(tracker.sources()));
        };

        Err(EnvironmentError::new(
            format!(
                "{} changed while the tests were running, so the pass was not recorded",
                paths::shown(format!("{}/{name}", self.build.shown_dir))
            ),
            "run the tests again; if your service writes that file, add it to .gitignore",
        ))
    }
}

/// Builds the tests' crates before the project, which also finds a linker that works.
fn build_test_dependencies(
    request: &StageRequest<'_>,
    config: &ProjectConfig,
) -> Result<(), JudgeError> {
    let judge = request.judge;
    let stage = &request.stage;

    // With prebuilt tests, only cargo needs a linker, and the smallest group is enough.
    let has_prebuilt_tests = judge.has_prebuilt_tests(request.course, stage);
    if has_prebuilt_tests && !config.uses_cargo() {
        return Ok(());
    }
    let group = if has_prebuilt_tests {
        let groups = request.course.groups();
        groups.iter().find(|group| group.name == "core")
    } else {
        Some(request.course.group(stage))
    };
    let Some(group) = group else {
        return Ok(());
    };

    let toolchain = if config.uses_cargo() {
        judge.toolchain()?
    } else {
        judge.toolchain_for(stage)?
    };
    request.dependencies(group, toolchain)?;
    Ok(())
}

/// Runs the build command, and reports its progress.
fn run_build(
    request: &StageRequest<'_>,
    build: &Build,
    lock: &BuildLock,
    verdict: &mut Verdict,
) -> Result<(Built, Option<Tracker>), JudgeError> {
    request.report(JudgeStep::Compiling);

    let mut was_blocked = false;
    let mut report = |progress: Progress<'_>| match progress {
        Progress::Blocked => {
            was_blocked = true;
            request.report(JudgeStep::WaitingForCargo);
        }
        Progress::Compiled { .. } => request.report(JudgeStep::Compiling),
    };
    Milestone::BuildStarted.log();
    let result =
        build.on_current_files(lock, &mut |build| build.run(request.cancel, &mut report))?;
    Milestone::BuildEnded.log();

    if was_blocked {
        verdict.notes.push(RunNote::WaitedForCargo);
    }
    Ok(result)
}

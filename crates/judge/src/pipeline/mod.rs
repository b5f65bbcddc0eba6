//! The entry points, which take an answer through the other modules to its verdict.

pub mod linters;
pub(crate) mod on_request;
pub(crate) mod own_main;
pub(crate) mod recheck;
pub(crate) mod rerun;
pub mod self_test;
pub mod server;
pub mod submission;

use backlings_base::supervise::{Cancel, Cancelled};
use backlings_course::{Course, Exercise, Runner};

use crate::languages::{driver, go, python, rust};
use crate::{Judge, JudgeError, JudgeStep, ProjectExercise, Request, Sources, Verdict, project};
use self_test::triage::{self, Triage};

/// The way from an exercise's sources to its verdict.
#[derive(Clone, Copy)]
enum Pipeline<'a> {
    Standalone,
    Project(ProjectExercise<'a>),
    /// A stage that `ops` runs in a container or a cluster.
    OnRequest,
    Python,
    Go,
}

impl<'a> Pipeline<'a> {
    fn of(exercise: &'a Exercise) -> Self {
        match exercise.runner() {
            Runner::Rust if exercise.runs_on_request() => Self::OnRequest,
            Runner::Rust => ProjectExercise::of(exercise).map_or(Self::Standalone, Self::Project),
            Runner::Python => Self::Python,
            Runner::Go => Self::Go,
        }
    }
}

impl Judge {
    /// Calls [`Request::judge_once`], for a caller that has no other use for the request.
    pub fn judge(
        &self,
        course: &Course,
        exercise: &Exercise,
        sources: &Sources,
        cancel: &Cancel,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<Verdict, Cancelled> {
        self.request(course, exercise, sources, cancel)
            .judge_once(on)
    }

    /// Starts building an upcoming exercise's dependencies in the background. Returns whether they
    /// are already built.
    pub fn prepare(&self, course: &Course, exercise: &Exercise) -> bool {
        match Pipeline::of(exercise) {
            Pipeline::Standalone => self.prepare_group(course, exercise),
            Pipeline::Project(stage) => {
                // A project takes much longer to build than its tests' crates, so both start at once.
                let is_group_ready = self.prepare_group(course, exercise);
                let is_project_ready = project::prepare(self, &stage);
                is_group_ready && is_project_ready
            }
            Pipeline::OnRequest | Pipeline::Python => true,
            Pipeline::Go => go::prepare(self, course, exercise),
        }
    }

    /// Whether any dependencies are being built in the background.
    pub fn is_building(&self) -> bool {
        self.groups.is_building() || self.first_builds.is_building()
    }

    fn prepare_group(&self, course: &Course, exercise: &Exercise) -> bool {
        if self.has_prebuilt_tests(course, exercise) {
            return true;
        }
        let Ok(toolchain) = self.toolchain() else {
            return false;
        };

        let group = course.group(exercise);
        self.groups.prepare(group, course.bundle(), toolchain)
    }
}

impl Request<'_> {
    /// Judges the sources as a solution to the exercise, and passes each step to `on`. Environment
    /// errors are reported in the verdict, so this fails only if it is canceled.
    pub fn judge_once(&self, on: &mut dyn FnMut(JudgeStep)) -> Result<Verdict, Cancelled> {
        let request = self.clone().reporting(on);
        let run = || Ok(request.judge_repeatedly(1)?.remove(0));

        if self.judge.plan.is_background() {
            run()
        } else {
            self.judge.foreground.run(run)
        }
    }

    /// Like [`Self::judge_once`], but compiles once and runs the tests `times` times. If the code
    /// doesn't build, there may be only one verdict.
    pub fn judge_repeatedly(&self, times: u32) -> Result<Vec<Verdict>, Cancelled> {
        let mut verdicts = match Pipeline::of(self.exercise) {
            Pipeline::Standalone => self.judge_standalone(times)?,
            Pipeline::Project(stage) => {
                let request = self.for_stage(stage);
                self.with_triage(|verdict| project::attempt(&request, times, verdict))?
            }
            Pipeline::OnRequest => vec![self.unrequested_verdict()],
            Pipeline::Python => driver::verdicts(self, python::run, times)?,
            Pipeline::Go => driver::verdicts(self, go::run, times)?,
        };

        for verdict in &mut verdicts {
            verdict.check_cancelled(self.cancel)?;
            verdict.parts_passed_before = self.judge.plan.parts_passed_before;
            verdict.rerun = rerun::investigate(self, verdict)?;
        }
        Ok(verdicts)
    }

    fn judge_standalone(&self, times: u32) -> Result<Vec<Verdict>, Cancelled> {
        let mut verdicts = self.with_triage(|verdict| rust::attempt(self, times, verdict))?;
        for verdict in &mut verdicts {
            verdict.catch(self_test::solution::check(self, verdict))?;
        }
        Ok(verdicts)
    }

    /// Calls `attempt`, and calls it once more if the environment had to be repaired.
    fn with_triage(
        &self,
        attempt: impl Fn(&mut Verdict) -> Result<Option<Vec<Verdict>>, JudgeError>,
    ) -> Result<Vec<Verdict>, Cancelled> {
        let run = || match self.build_with(&attempt)? {
            Ok(verdicts) => Ok(verdicts),
            Err(failed_build) => Ok(vec![failed_build]),
        };

        let workarounds = self.judge.workarounds();
        let mut verdicts = run()?;

        for verdict in &mut verdicts {
            let triaged = triage::triage(self, verdict, &workarounds);
            if verdict.catch(triaged)? == Some(Triage::Retry) {
                log::info!("{}: retrying after a repair", self.exercise.name);
                return run();
            }
        }
        Ok(verdicts)
    }
}

//! Loads what an interview plan depends on, and saves the plan.

use std::collections::BTreeMap;

use backlings_course::{Course, Exercise, Guide};
use backlings_progress::{Activity, InterviewPlan, Progress, Store, TaskKind};
use backlings_study::interview::{MockKind, Problem};
use backlings_study::plan::{FinishedMock, Planner, Status, kind_of};
use backlings_study::today;
use jiff::SignedDuration;
use jiff::tz::TimeZone;

use super::{LearnerSpeed, Workspace, activity};

/// Spending this long on a problem in a mock interview counts as trying it, even without a test run.
const TRIED_SECONDS: u64 = 5 * 60;
/// A mock interview that ends sooner than this only completes a task if the learner solved it.
const SERIOUS_ATTEMPT: SignedDuration = SignedDuration::from_mins(15);

impl Workspace {
    /// Plans the days that are left and saves the result. `plan` supplies the settings and the
    /// completed tasks.
    ///
    /// # Errors
    /// Fails if the guide or the history is unreadable, or the progress can't be written.
    pub fn rebuild_plan(
        &self,
        course: &Course,
        store: &mut Store,
        plan: &InterviewPlan,
    ) -> anyhow::Result<()> {
        self.change_plan(course, store, |planner| Some(planner.rebuild(plan)))
    }

    /// Rebuilds the active plan, if there is one, after the learner has changed which exercises
    /// they want.
    ///
    /// # Errors
    /// See [`Self::rebuild_plan`].
    pub fn rebuild_active_plan(&self, course: &Course, store: &mut Store) -> anyhow::Result<()> {
        match store.progress().active_interview_plan(today()).cloned() {
            Some(plan) => self.rebuild_plan(course, store, &plan),
            None => Ok(()),
        }
    }

    /// Adapts the active plan, if there is one and the learner is behind or ahead.
    ///
    /// # Errors
    /// See [`Self::rebuild_plan`].
    pub fn adapt_plan(&self, course: &Course, store: &mut Store) -> anyhow::Result<()> {
        match store.progress().active_interview_plan(today()).cloned() {
            Some(plan) => self.change_plan(course, store, |planner| planner.adapt(&plan)),
            None => Ok(()),
        }
    }

    fn change_plan(
        &self,
        course: &Course,
        store: &mut Store,
        change: impl FnOnce(&Planner<'_>) -> Option<InterviewPlan>,
    ) -> anyhow::Result<()> {
        let activity = activity(course, store)?;
        let guide = &course.guide()?;
        let planner = Planner {
            course,
            guide,
            progress: store.progress(),
            mocks: &self.finished_mocks(course),
            pace: &pace(course, guide, &activity),
            today: today(),
        };
        let Some(plan) = change(&planner) else {
            return Ok(());
        };
        store.update(|progress| {
            // Don't take the learner away from a planned exercise that they are working on.
            let is_under_way = progress.current.as_ref().is_some_and(|name| {
                let effort = activity.exercises.get(name);
                plan.includes(name)
                    && !progress.is_done(name)
                    && effort.is_some_and(|effort| effort.attempts > 0)
            });
            progress.interview_plan = Some(plan);
            if !is_under_way {
                backlings_study::restart_sequence(course, progress);
            }
        })?;
        Ok(())
    }

    /// Compares a plan with the learner's passes and mock interviews.
    pub fn plan_status<'p>(
        &self,
        course: &Course,
        progress: &Progress,
        plan: &'p InterviewPlan,
    ) -> Status<'p> {
        Status::of(plan, progress, &self.finished_mocks(course), today())
    }

    fn finished_mocks(&self, course: &Course) -> Vec<FinishedMock> {
        let zone = TimeZone::system();
        // `backlings mock` reports an unreadable directory. The plan works without it.
        let mocks = self.mocks(course).all().unwrap_or_default().into_iter();
        let finished = mocks.filter_map(|mock| {
            let ended = mock.ended?;
            let mut finished = FinishedMock {
                date: zone.to_datetime(ended).date(),
                ended,
                attempted: mock.problems.iter().any(was_attempted),
                failed: Vec::new(),
                design: None,
            };
            let is_solved = match mock.kind {
                MockKind::Coding => {
                    let failed = mock.problems.iter().filter(|problem| was_failed(problem));
                    finished.failed = failed.map(|problem| problem.name.clone()).collect();
                    !mock.problems.iter().any(Problem::is_unsolved)
                }
                MockKind::Design => {
                    let attempt = mock.attempt();
                    finished.attempted = !attempt.blank;
                    finished.design = Some(mock.problems.first()?.name.clone());
                    attempt.capacity_problems == Some(0)
                }
            };
            finished.attempted &= is_solved || mock.used() >= SERIOUS_ATTEMPT;
            Some(finished)
        });
        finished.collect()
    }
}

/// Early releases didn't record attempts, so their problems count as attempted.
fn was_attempted(problem: &Problem) -> bool {
    problem.attempts != Some(0)
}

fn was_failed(problem: &Problem) -> bool {
    problem.passed.is_none() && (was_attempted(problem) || problem.seconds >= Some(TRIED_SECONDS))
}

/// Measures the learner's pace for each kind of exercise on its own.
fn pace(course: &Course, guide: &Guide, activity: &Activity) -> BTreeMap<TaskKind, u32> {
    let mut by_kind: BTreeMap<TaskKind, Vec<&Exercise>> = BTreeMap::new();
    for exercise in activity
        .exercises
        .keys()
        .filter_map(|name| course.exercise(name))
    {
        if let Some(kind) = kind_of(course, guide, exercise) {
            by_kind.entry(kind).or_default().push(exercise);
        }
    }
    let each = by_kind.into_iter().filter_map(|(kind, exercises)| {
        Some((kind, LearnerSpeed::on(exercises, activity).adjustment()?))
    });
    each.collect()
}

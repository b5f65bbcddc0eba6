//! Loads what an interview plan depends on, and saves the plan.

use jiff::tz::TimeZone;

use super::{LearnerSpeed, Workspace, current_names};
use crate::course::Course;
use crate::interview::MockKind;
use crate::progress::{InterviewPlan, Progress, Store};
use crate::study::plan::{FinishedMock, Planner, Status};
use crate::study::{self, today};

impl Workspace {
    /// Plans the days that are left and saves the result. `plan` supplies the settings and the
    /// completed tasks.
    ///
    /// # Errors
    /// Fails if the guide or the history is unreadable, or the progress can't be written.
    pub(crate) fn rebuild_plan(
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
    pub(crate) fn rebuild_active_plan(
        &self,
        course: &Course,
        store: &mut Store,
    ) -> anyhow::Result<()> {
        match store.progress().active_interview_plan(today()).cloned() {
            Some(plan) => self.rebuild_plan(course, store, &plan),
            None => Ok(()),
        }
    }

    /// Adapts the active plan, if there is one and the learner is behind or ahead.
    ///
    /// # Errors
    /// See [`Self::rebuild_plan`].
    pub(crate) fn adapt_plan(&self, course: &Course, store: &mut Store) -> anyhow::Result<()> {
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
        let activity = store.activity(&TimeZone::system(), &current_names(course))?;
        let planner = Planner {
            course,
            guide: &course.guide()?,
            progress: store.progress(),
            mocks: &self.finished_mocks(course),
            pace: LearnerSpeed::of(course, &activity).minutes_in(1),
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
                study::restart_sequence(course, progress);
            }
        })?;
        Ok(())
    }

    /// Compares a plan with the learner's passes and mock interviews.
    pub(crate) fn plan_status<'p>(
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
        let mocks = self.mocks(course).unwrap_or_default().into_iter();
        let finished = mocks.filter_map(|mock| {
            let design = match mock.kind {
                MockKind::Coding => None,
                MockKind::Design if mock.attempt().blank => return None,
                MockKind::Design => Some(mock.problems.first()?.name.clone()),
            };
            let date = zone.to_datetime(mock.ended?).date();
            Some(FinishedMock { date, design })
        });
        finished.collect()
    }
}

//! Builds an interview plan and adapts it to the learner's progress.
//!
//! [`rank`] orders the exercises by their value for the interview, [`select`] takes as many as fit
//! the time and mixes them with mock interviews, [`order`] puts the basics first, and [`layout`]
//! assigns them to days. The ranking starts with what the readiness metrics require, and otherwise
//! doesn't depend on the learner's progress, so rebuilding a plan only changes its least valuable
//! part. [`retry`] adds the problems that were failed in mock interviews.

mod layout;
mod left_out;
mod order;
mod rank;
mod retry;
mod select;
mod settings;
mod status;
#[cfg(test)]
mod tests;
mod tickets;

pub use left_out::{LeftOut, Reason, left_out};
pub(crate) use rank::Ranking;
pub use rank::{kind_of, rank};
pub use settings::{NO_COMPANY, Settings, example_command};
pub use status::{FinishedMock, Status};

use std::collections::BTreeMap;

use backlings_course::{Course, Exercise, Guide};
use backlings_progress::{Adjustment, InterviewPlan, Progress, Task, TaskKind};
use jiff::civil::Date;

use crate::is_in_language;

/// Everything that a plan is built from, other than its own settings.
#[derive(Clone, Copy)]
pub struct Planner<'a> {
    pub course: &'a Course,
    pub guide: &'a Guide,
    pub progress: &'a Progress,
    /// The mock interviews that the learner has finished, oldest first.
    pub mocks: &'a [FinishedMock],
    /// The learner's time for each kind of task, as a percentage of the course's estimates.
    pub pace: &'a BTreeMap<TaskKind, u32>,
    pub today: Date,
}

impl Planner<'_> {
    /// Keeps the plan's completed tasks and plans the remaining days from scratch.
    pub fn rebuild(&self, plan: &InterviewPlan) -> InterviewPlan {
        if self.is_clock_reset(plan) {
            let today = scheduled_on(plan).min(plan.until);
            if today > self.today {
                return Planner { today, ..*self }.rebuild(plan);
            }
        }
        let status = Status::of(plan, self.progress, self.mocks, self.today);
        let mut tasks: Vec<Task> = status
            .tasks()
            .filter_map(|(task, completed)| {
                // Either date may come from a wrong clock, so a task completed in the future stays put.
                let date = Some(completed?).filter(|date| *date <= self.today);
                let date = date.unwrap_or(task.date);
                Some(Task {
                    date,
                    ..task.clone()
                })
            })
            .collect();
        tasks.extend(retry::retries(self, plan));
        let days = layout::Days::new(self, plan, &tasks);
        let pending = select::select(self, plan, &tasks, days.free_minutes());
        tasks.extend(days.assign(pending));
        tasks.sort_by_key(|task| (task.date, task.kind));
        InterviewPlan {
            scheduled_on: Some(self.today),
            pace: self.pace.clone(),
            pace_changed: (*self.pace != plan.pace)
                .then_some(self.today)
                .or(plan.pace_changed),
            adjustment: None,
            tasks,
            ..plan.clone()
        }
    }

    /// Rebuilds the plan if the learner is behind or ahead, has failed a problem in a mock
    /// interview, if an exercise has been removed from the course or needs the wrong language, or
    /// if the clock was set back.
    /// Returns `None` if the plan can stay as it is.
    pub fn adapt(&self, plan: &InterviewPlan) -> Option<InterviewPlan> {
        let status = Status::of(plan, self.progress, self.mocks, self.today);
        let (missed, early) = (status.missed(), status.early());
        let is_unusable = |name: &str| {
            let found = self.course.exercise(name);
            let is_usable =
                |found: &Exercise| found.name == name && is_in_language(self.progress, found);
            !self.progress.is_done(name) && !found.is_some_and(is_usable)
        };
        let is_outdated = missed > 0 || early > 0 || plan.exercises().any(is_unusable);
        let mut retries = retry::retries(self, plan);
        retries.retain(|retry| {
            let is_same = |task: &Task| task.kind == retry.kind && task.name == retry.name;
            let mut upcoming = plan.tasks.iter().filter(|task| task.date >= self.today);
            !upcoming.any(is_same)
        });
        let is_outdated = is_outdated || !retries.is_empty() || self.today < scheduled_on(plan);
        if !is_outdated || self.today >= plan.until || self.is_clock_reset(plan) {
            return None;
        }
        let mut new = self.rebuild(plan);
        let only_in = |one: &InterviewPlan, other: &InterviewPlan| {
            let names = one.exercises().filter(|name| !other.includes(name));
            names.map(str::to_string).collect()
        };
        new.adjustment = Some(Adjustment {
            date: self.today,
            missed,
            early,
            dropped: only_in(plan, &new),
            added: only_in(&new, plan),
            retries: retries.into_iter().filter_map(|task| task.name).collect(),
        });
        Some(new)
    }

    /// Returns the time that an exercise takes at the learner's pace.
    fn minutes(&self, kind: TaskKind, exercise: &Exercise) -> u32 {
        (exercise.minutes * self.pace.get(&kind).unwrap_or(&100)).div_ceil(100)
    }

    /// Returns whether today is too early for this plan to exist, as after a dead clock battery.
    fn is_clock_reset(&self, plan: &InterviewPlan) -> bool {
        plan.days_left(self.today) > InterviewPlan::MAX_DAYS
    }
}

/// Returns the day on which the pending tasks were scheduled, as far as it is known.
fn scheduled_on(plan: &InterviewPlan) -> Date {
    let adjusted = plan.adjustment.as_ref().map(|adjustment| adjustment.date);
    plan.scheduled_on.max(adjusted).unwrap_or(plan.start)
}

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
mod planner;
mod rank;
mod retry;
mod select;
mod settings;
mod status;
#[cfg(test)]
mod tests;
mod tickets;

pub use left_out::{LeftOut, Reason, left_out};
pub use planner::Planner;
pub(crate) use rank::Ranking;
pub use rank::{kind_of, rank};
pub use settings::{NO_COMPANY, Settings, example_command};
pub use status::{FinishedMock, Status};

use backlings_course::Exercise;
use backlings_progress::{Adjustment, InterviewPlan, Task, TaskKind};
use jiff::civil::Date;

use crate::inclusion::is_in_language;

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
        let mut tasks = Vec::new();
        for (task, completed) in status.tasks() {
            let Some(completed) = completed else {
                continue;
            };
            // Either date may come from a wrong clock, so a task completed in the future stays put.
            let date = if completed <= self.today {
                completed
            } else {
                task.date
            };
            tasks.push(Task {
                date,
                ..task.clone()
            });
        }
        tasks.extend(retry::retries(self, plan));

        let days = layout::Days::new(self, plan, &tasks);
        let pending = select::select(self, plan, &tasks, days.free_minutes());
        tasks.extend(days.assign(pending));
        tasks.sort_by_key(|task| (task.date, task.kind));

        let pace_changed = if *self.pace == plan.pace {
            plan.pace_changed
        } else {
            Some(self.today)
        };
        InterviewPlan {
            scheduled_on: Some(self.today),
            pace: self.pace.clone(),
            pace_changed,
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
        let missed = status.missed();
        let early = status.early();
        let has_unusable_exercise = plan.exercises().any(|name| self.is_unusable(name));

        let mut retries = retry::retries(self, plan);
        retries.retain(|retry| {
            let is_same = |task: &Task| task.kind == retry.kind && task.name == retry.name;
            let mut upcoming = plan.tasks.iter().filter(|task| task.date >= self.today);
            !upcoming.any(is_same)
        });

        let is_outdated = missed > 0
            || early > 0
            || has_unusable_exercise
            || !retries.is_empty()
            || self.today < scheduled_on(plan);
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

    /// Returns whether a pending exercise was removed or renamed, or isn't in the learner's languages.
    fn is_unusable(&self, name: &str) -> bool {
        let is_offered = self.course.exercise(name).is_some_and(|exercise| {
            exercise.name == name && is_in_language(self.progress, exercise)
        });
        !self.progress.is_done(name) && !is_offered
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

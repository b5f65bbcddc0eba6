//! Brings back the problems that the learner failed in mock interviews.

use backlings_course::Calendar;
use backlings_progress::{InterviewPlan, Task, TaskKind};

use super::Planner;
use crate::inclusion::is_in_language;

/// Returns a task for each failed problem that hasn't been passed since. They start on the study day
/// after the mock interview, one per day. A problem that was passed before is a review.
pub(super) fn retries(planner: &Planner<'_>, plan: &InterviewPlan) -> Vec<Task> {
    let Planner {
        course, progress, ..
    } = planner;
    let calendar = Calendar {
        start: planner.today,
        ..plan.calendar()
    };
    let days = calendar.days_before(plan.until);
    let first_day = plan.first_day();

    let mut tasks: Vec<Task> = Vec::new();
    for mock in planner.mocks.iter().filter(|mock| mock.date >= first_day) {
        for exercise in mock.failed.iter().filter_map(|name| course.exercise(name)) {
            let name = &exercise.name;
            let pass = progress.done.get(name);
            let has_passed_since = pass.is_some_and(|pass| pass.at > mock.ended);
            let has_task = tasks.iter().any(|task| task.name.as_ref() == Some(name));
            let is_excluded = progress.is_skipped(name) || !is_in_language(progress, exercise);
            if has_passed_since || has_task || is_excluded {
                continue;
            }

            // If no day is free, the last one takes several retries.
            let free_day = days
                .iter()
                .copied()
                .find(|day| *day > mock.date && tasks.iter().all(|task| task.date != *day));
            let Some(date) = free_day.or(days.last().copied()) else {
                continue;
            };

            let kind = if pass.is_some() {
                TaskKind::Review
            } else {
                TaskKind::Coding
            };
            let minutes = planner.minutes(TaskKind::Coding, exercise);
            tasks.push(Task::new(date, kind, Some(name), minutes));
        }
    }
    tasks
}

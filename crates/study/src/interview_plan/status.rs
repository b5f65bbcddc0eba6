//! Compares an interview plan with what the learner has done.

use std::fmt;

use backlings_progress::{InterviewPlan, Progress, Task, TaskKind};
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;

/// A mock interview that has ended.
#[derive(Clone, Debug)]
pub struct FinishedMock {
    pub date: Date,
    pub ended: Timestamp,
    /// Whether the learner made a serious attempt. Otherwise, it doesn't complete a task.
    pub attempted: bool,
    /// The names of the coding problems that the learner worked on and didn't solve.
    pub failed: Vec<String>,
    /// The name of the design problem, or `None` for a coding interview.
    pub design: Option<String>,
}

/// The state of each task in a plan. It displays as a summary of a few words.
pub struct Status<'p> {
    plan: &'p InterviewPlan,
    /// For each task, the day it was completed. Recurring tasks aren't tracked.
    completed: Vec<Option<Date>>,
    today: Date,
}

impl<'p> Status<'p> {
    pub fn of(
        plan: &'p InterviewPlan,
        progress: &Progress,
        mocks: &[FinishedMock],
        today: Date,
    ) -> Self {
        let first_day = plan.first_day();
        let mut unmatched_mocks: Vec<&FinishedMock> = mocks.iter().collect();
        unmatched_mocks.retain(|mock| mock.attempted && mock.date >= first_day);

        let mut completed = Vec::new();
        for task in &plan.tasks {
            let date = if task.kind.is_mock() {
                take_mock_for(task, &mut unmatched_mocks)
            } else {
                completion_date(task, plan, progress, today)
            };
            completed.push(date);
        }

        Self {
            plan,
            completed,
            today,
        }
    }

    /// Returns each task with the day it was completed.
    pub fn tasks(&self) -> impl Iterator<Item = (&'p Task, Option<Date>)> {
        self.plan.tasks.iter().zip(self.completed.iter().copied())
    }

    fn pending(&self) -> impl Iterator<Item = &'p Task> {
        self.tasks()
            .filter(|(task, completed)| completed.is_none() && !task.kind.is_recurring())
            .map(|(task, _)| task)
    }

    /// Returns how many lines a pending task has left in the plan: its unread chapters, and the
    /// task itself unless it is only reading.
    pub(crate) fn items_left(&self, task: &Task) -> usize {
        let chapters = task.chapters.iter();
        let unread = chapters.filter(|it| !self.plan.read.contains(*it)).count();
        unread + usize::from(task.kind != TaskKind::Reading)
    }

    /// Returns the number of tasks that are done, without the recurring ones.
    pub fn done(&self) -> usize {
        self.completed.iter().flatten().count()
    }

    /// Returns the number of tasks, without the recurring ones.
    pub fn total(&self) -> usize {
        self.done() + self.pending().count()
    }

    /// Returns the number of overdue tasks.
    pub fn missed(&self) -> usize {
        self.pending().filter(|task| task.date < self.today).count()
    }

    /// Returns the number of upcoming tasks that were completed before today.
    pub fn early(&self) -> usize {
        let is_early = |(task, completed): &(&Task, Option<Date>)| {
            task.date >= self.today && completed.is_some_and(|day| day < self.today)
        };
        self.tasks().filter(is_early).count()
    }
}

impl fmt::Display for Status<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.plan.days_left(self.today) {
            ..0 => return write!(f, "the interview is over"),
            0 => return write!(f, "the interview is today"),
            _ => {}
        }
        let today = || self.pending().filter(|task| task.date == self.today);
        let items: usize = today().map(|task| self.items_left(task)).sum();
        let mocks = today().filter(|task| task.kind.is_mock()).count();
        let plural = |count: usize| if count == 1 { "" } else { "s" };
        match (self.missed(), items - mocks, mocks) {
            (0, 0, 0) => write!(f, "no exercises left today"),
            (0, 0, _) => write!(f, "mock interview today"),
            (0, left, 0) => write!(f, "{left} left today"),
            (0, left, _) => write!(f, "{left} left, then a mock"),
            (missed, ..) => write!(f, "{missed} task{} behind", plural(missed)),
        }
    }
}

/// Removes the first mock interview that completes `task`, so that it counts only once, and returns its date.
fn take_mock_for(task: &Task, mocks: &mut Vec<&FinishedMock>) -> Option<Date> {
    let index = mocks.iter().position(|mock| mock.design == task.name)?;
    Some(mocks.remove(index).date)
}

/// Returns the day on which a task other than a mock interview counts as completed, if it is.
fn completion_date(
    task: &Task,
    plan: &InterviewPlan,
    progress: &Progress,
    today: Date,
) -> Option<Date> {
    let name = task.name.as_ref()?;
    let first_day = plan.first_day();

    match task.kind {
        TaskKind::Reading if plan.read.contains(name) => Some(task.date.min(today).max(first_day)),
        TaskKind::Reading => None,
        TaskKind::CapacitySheet => {
            let checked_on = progress.capacity_sheets.get(name)?;
            Some(*checked_on.clamp(&first_day, &task.date))
        }
        _ => {
            let pass = progress.done.get(task.exercise()?)?;
            let passed_on = TimeZone::system().to_datetime(pass.at).date();
            // A review updates the time of the pass, but doesn't move the task. Only a wrong
            // clock puts a pass before the plan.
            Some(passed_on.clamp(first_day, task.date))
        }
    }
}

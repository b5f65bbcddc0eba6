//! Assigns tasks to days, around the recurring reviews and rehearsals.

use backlings_course::Calendar;
use backlings_progress::{InterviewPlan, Task, TaskKind};
use jiff::civil::Date;

use super::Planner;

const REVIEW_MINUTES: u32 = 20;
/// The share of the plan for reviews.
const REVIEW_PERCENT: u32 = 8;
/// Before this many days have passed, there is nothing to review.
const DAYS_BEFORE_FIRST_REVIEW: i32 = 4;
const REHEARSAL_MINUTES: u32 = 15;
/// How many tasks ahead to look for a shorter one that still fits a day.
const LOOKAHEAD: usize = 4;

/// The study days from today until the interview.
pub(super) struct Days {
    /// Each day that can have new material, with its free minutes. The day before the interview
    /// only has a review.
    free: Vec<(Date, u32)>,
    recurring: Vec<Task>,
}

impl Days {
    /// Works out the recurring tasks and the free minutes of each study day before the interview.
    pub(super) fn new(planner: &Planner<'_>, plan: &InterviewPlan, completed: &[Task]) -> Self {
        let calendar = Calendar {
            start: planner.today,
            ..plan.calendar()
        };
        let daily_minutes = calendar.minutes_per_day(plan.weekly().minutes());
        let dates = calendar.days_before(plan.until);

        let mut days = Self {
            free: Vec::new(),
            recurring: Vec::new(),
        };

        // With very few hours, the recurring tasks of one day take time from the following days.
        let mut minutes_owed = 0;
        for (index, &date) in dates.iter().enumerate() {
            let study_days_left = (dates.len() - index) as u32;
            let recurring = recurring(planner, plan, date, study_days_left);

            let mut available = daily_minutes;
            let tasks = completed.iter().chain(&recurring);
            for task in tasks.filter(|task| task.date == date) {
                if task.kind.is_recurring() {
                    minutes_owed += task.minutes;
                } else {
                    // Working ahead today doesn't shorten the other days.
                    available = available.saturating_sub(task.minutes);
                }
            }

            // The last day is for rest, unless the plan has no other day.
            let is_rest_day = plan.days_left(date) <= 1 && date != plan.calendar().day(0);
            if !is_rest_day {
                days.free
                    .push((date, available.saturating_sub(minutes_owed)));
            }
            minutes_owed = minutes_owed.saturating_sub(available);
            days.recurring.extend(recurring);
        }
        days
    }

    /// Returns the time that is available for exercises and mock interviews.
    pub(super) fn free_minutes(&self) -> u32 {
        self.free.iter().map(|(_, minutes)| minutes).sum()
    }

    /// Gives each task a date, and adds the recurring tasks. The work is spread evenly: a long day
    /// is followed by a short one or a day off.
    pub(super) fn assign(self, mut pending: Vec<Task>) -> Vec<Task> {
        let work_minutes: u32 = pending.iter().map(|task| task.minutes).sum();
        let utilization = f64::from(work_minutes) / f64::from(self.free_minutes().max(1));
        let mut tasks = self.recurring;

        // Each day earns its share of the work as credit, and passes its balance on to the next day.
        let mut credit = 0.0;
        for (index, &(date, free)) in self.free.iter().enumerate() {
            let mut day = OpenDay {
                date,
                is_first: index == 0,
                is_last: index + 1 == self.free.len(),
                free,
                used: 0,
                credit: credit + f64::from(free) * utilization,
            };

            while let Some(next) = day.next_task(&pending, &tasks) {
                let task = pending.remove(next);
                day.used += task.minutes;
                day.credit -= f64::from(task.minutes);
                tasks.push(Task { date, ..task });
            }
            credit = day.credit;
        }
        tasks
    }
}

/// A day that is being filled with tasks.
struct OpenDay {
    date: Date,
    is_first: bool,
    is_last: bool,
    /// The minutes that are available for tasks.
    free: u32,
    /// The minutes of the tasks that it has so far.
    used: u32,
    /// The minutes by which all tasks assigned so far fall short of an even spread.
    credit: f64,
}

impl OpenDay {
    /// Returns the index of the next pending task to add, or `None` if the day is full.
    fn next_task(&self, pending: &[Task], assigned: &[Task]) -> Option<usize> {
        // On an empty day, wait for the first task, so that a long one isn't starved.
        let reach = if self.used == 0 { 1 } else { LOOKAHEAD };

        (0..pending.len().min(reach)).find(|&index| {
            let task = &pending[index];
            let may_start = pending[..index]
                .iter()
                .all(|earlier| may_overtake(task, earlier));
            may_start && self.accepts(task, assigned)
        })
    }

    fn accepts(&self, task: &Task, assigned: &[Task]) -> bool {
        let is_unused = self.used == 0 && self.free > 0;
        if self.is_last || (self.is_first && is_unused) {
            return true;
        }

        // A task that is longer than a day starts first and is paid off afterward.
        let needed = if is_unused {
            task.minutes.min(self.free)
        } else {
            task.minutes
        };
        let is_due = f64::from(needed) / 2.0 <= self.credit;
        let has_room = self.used == 0 || self.used + task.minutes <= self.free + self.free / 4;
        let is_drafted_today = assigned.iter().any(|other| {
            other.date == self.date && other.kind == TaskKind::Draft && other.name == task.name
        });

        is_due && has_room && !is_drafted_today
    }
}

/// A task may only overtake tasks of other kinds, and never the warm-up or its own drafts. Mock interviews,
/// capacity sheets and reading share chapters with other tasks, so they stay in order with any task
/// that has chapters.
fn may_overtake(task: &Task, earlier: &Task) -> bool {
    let shares_chapters = !task.kind.is_exercise() || !earlier.kind.is_exercise();
    let may_need_chapter = shares_chapters && !earlier.chapters.is_empty();
    let is_own_draft = earlier.kind == TaskKind::Draft && earlier.name == task.name;
    earlier.kind != task.kind
        && earlier.kind != TaskKind::WarmUp
        && !may_need_chapter
        && !is_own_draft
}

/// Returns the reviews and rehearsals of a day on which `study_days` are left, including that day.
/// They are counted back from the interview, so rebuilding the plan never moves them.
fn recurring(
    planner: &Planner<'_>,
    plan: &InterviewPlan,
    date: Date,
    study_days: u32,
) -> Vec<Task> {
    let daily_minutes = plan.calendar().minutes_per_day(plan.weekly().minutes());
    let days_left = plan.days_left(date);
    let plan_days = plan.days_left(plan.start);
    let task = |kind, name, minutes| Task::new(date, kind, name, minutes);

    let mut tasks = Vec::new();
    let interval = (REVIEW_MINUTES * 100).div_ceil((daily_minutes * REVIEW_PERCENT).max(1));
    let is_review_day = (study_days - 1).is_multiple_of(interval);
    let have_reviews_begun = plan_days - days_left >= DAYS_BEFORE_FIRST_REVIEW;
    let is_due = days_left == 1 || (is_review_day && have_reviews_begun);
    // By a future date, the learner will have passed something.
    let has_something_to_review = date > planner.today || !planner.progress.done.is_empty();
    if is_due && has_something_to_review {
        tasks.push(task(TaskKind::Review, None, REVIEW_MINUTES));
    }

    // The stories are written in the first half of the plan.
    let is_second_half = days_left * 2 <= plan_days.max(4);
    if is_second_half {
        let guide = planner.guide;
        let emphasis = guide.emphasis(plan.company.as_deref());
        let general = guide.plan.as_ref();
        let has_general_advice = general.is_some_and(|plan| !plan.rehearsal.is_empty());
        let has_company_advice = emphasis.is_some_and(|emphasis| !emphasis.rehearsal.is_empty());

        // The rehearsals are weekly, and the last ones are 2 and 5 study days before the interview.
        let days_per_week = plan.calendar().days_per_week();
        let is_weekly_from =
            |days_before: u32| study_days % days_per_week == days_before % days_per_week;
        if has_general_advice && is_weekly_from(2) {
            tasks.push(task(TaskKind::Rehearsal, None, REHEARSAL_MINUTES));
        }
        if has_company_advice && is_weekly_from(5) {
            let company = plan.company.as_deref();
            tasks.push(task(TaskKind::Rehearsal, company, REHEARSAL_MINUTES));
        }
    }
    tasks
}

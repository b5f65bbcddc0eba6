//! Decides which exercises are up for review.

use backlings_course::Course;
use backlings_judge::unavailable;
use backlings_progress::{Activity, Due, Progress, Task, TaskKind};
use jiff::civil::Date;
use jiff::tz::TimeZone;

/// The next review of every exercise that can be reviewed, earliest first.
pub struct Reviews<'a> {
    /// The reviews that were started but haven't passed yet.
    pub begun: Vec<Due<'a>>,
    /// The reviews that are due today or overdue.
    pub due: Vec<Due<'a>>,
    /// The reviews that are due after today.
    pub upcoming: Vec<Due<'a>>,
}

impl<'a> Reviews<'a> {
    /// Leaves out the stages of projects and the labs that have no server. The warm-up is never
    /// scheduled, but the learner can start a review of it by name.
    pub fn of(course: &Course, progress: &Progress, activity: &'a Activity, today: Date) -> Self {
        let is_reviewable = |due: &Due<'_>| {
            let exercise = course.exercise(due.exercise);
            progress.is_done(due.exercise)
                && exercise.is_some_and(|it| {
                    it.can_be_reviewed()
                        && unavailable(it).is_none()
                        && (!course.is_warm_up(it) || progress.in_review(&it.name))
                })
        };
        let (begun, rest): (Vec<_>, Vec<_>) =
            backlings_progress::due(activity, &TimeZone::system())
                .into_iter()
                .filter(is_reviewable)
                .partition(|due| progress.in_review(due.exercise));
        let (due, upcoming) = rest.into_iter().partition(|due| due.day <= today);
        Self {
            begun,
            due,
            upcoming,
        }
    }

    /// Chooses the exercise for a review in the interview plan: the one that the task names, or
    /// else the one that is due first among those that are short enough. The plan's coding problems
    /// take precedence.
    pub fn for_task(&self, course: &Course, progress: &Progress, task: &Task) -> Option<&Due<'a>> {
        let is_planned_coding = |name: &str| {
            let mut tasks = progress.interview_plan.iter().flat_map(|plan| &plan.tasks);
            tasks.any(|task| task.kind == TaskKind::Coding && task.exercise() == Some(name))
        };
        let fits = |due: &&Due<'_>| {
            let exercise = course.exercise(due.exercise);
            exercise.is_some_and(|exercise| exercise.minutes <= 2 * task.minutes)
        };
        let mut all = self.begun.iter().chain(&self.due).chain(&self.upcoming);
        if let Some(name) = &task.name {
            return all.find(|due| due.exercise == name);
        }
        all.filter(fits)
            .min_by_key(|due| !is_planned_coding(due.exercise))
    }
}

/// Returns the name of the exercise whose review completed a task of the interview plan.
pub fn reviewed_for<'a>(activity: &'a Activity, task: &Task) -> Option<&'a str> {
    let zone = TimeZone::system();
    let reviewed = activity.exercises.iter().find(|(name, effort)| {
        let mut reviews = effort.rounds.iter().skip(1);
        task.name.as_ref().is_none_or(|wanted| wanted == *name)
            && reviews.any(|round| zone.to_datetime(round.at).date() == task.date)
    });
    reviewed.map(|(name, _)| name.as_str())
}

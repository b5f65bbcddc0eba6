//! Decides which exercises are up for review. The submodules choose the other material to revisit.

pub mod quiz;
pub(crate) mod review_questions;
pub mod weak_subjects;

use backlings_course::Course;
use backlings_judge::unavailable;
use backlings_progress::{Activity, Due, Progress, Rating, Task, TaskKind};
use jiff::civil::Date;
use jiff::tz::TimeZone;

use weak_subjects::{Remedy, weak_subjects};

/// The most that a day's suggested reviews add up to, in estimated minutes, unless one long review fills
/// the day.
pub const DAILY_MINUTES: u32 = 45;

/// The next review of every exercise that can be reviewed, earliest first.
pub struct Reviews<'a> {
    /// The reviews that were started but haven't passed yet.
    pub begun: Vec<Due<'a>>,
    /// The reviews that are due today or overdue.
    pub due: Vec<Due<'a>>,
    /// The reviews that are due after today.
    pub upcoming: Vec<Due<'a>>,
    /// The estimate for the reviews that have passed today.
    minutes_done_today: u32,
    /// The exercises whose review is the advice for a weak subject.
    remedies: Vec<String>,
}

impl<'a> Reviews<'a> {
    /// Schedules the reviews, leaving out the stages of projects and the labs that have no server. The
    /// warm-up is never scheduled, but the learner can start or queue a review of it by name.
    pub fn of(course: &Course, progress: &Progress, activity: &'a Activity, today: Date) -> Self {
        let zone = TimeZone::system();
        let minutes_if_reviewable = |name: &str| {
            let exercise = course.exercise(name)?;
            let is_requested =
                progress.in_review(name) || progress.queued_reviews.contains_key(name);
            let is_reviewable = progress.is_done(name)
                && exercise.can_be_reviewed()
                && unavailable(exercise).is_none()
                && (is_requested || !course.is_warm_up(exercise));
            is_reviewable.then_some(exercise.minutes)
        };

        let mut reviews = backlings_progress::due(activity, &zone, minutes_if_reviewable);
        for due in &mut reviews {
            if let Some(day) = progress.queued_reviews.get(due.exercise) {
                due.queue_for(*day, &zone);
            }
        }
        reviews.sort_by_key(|due| due.at);

        let is_done_today =
            |due: &&Due<'_>| due.repetitions > 0 && zone.to_datetime(due.last).date() == today;
        let minutes_done_today = reviews
            .iter()
            .filter(is_done_today)
            .map(|due| due.minutes)
            .sum();

        let (begun, not_begun): (Vec<_>, Vec<_>) = reviews
            .into_iter()
            .partition(|due| progress.in_review(due.exercise));
        let (due, upcoming) = not_begun.into_iter().partition(|due| due.day <= today);
        Self {
            begun,
            due,
            upcoming,
            minutes_done_today,
            remedies: remedies(course, progress, activity),
        }
    }

    /// Returns the due reviews, most useful first: those that the learner asked for, those that went
    /// worst, those that are advised for a weak subject, and then the most overdue.
    pub fn by_usefulness(&self) -> Vec<&Due<'a>> {
        let mut due: Vec<_> = self.due.iter().collect();
        due.sort_by_key(|due| {
            let is_remedy = self.remedies.iter().any(|name| name == due.exercise);
            (!due.is_queued, due.rating, !is_remedy, due.day)
        });
        due
    }

    /// Returns the most useful reviews, up to the first that doesn't fit in what is left of today's
    /// [`DAILY_MINUTES`]. A longer review gets a day to itself, but only if it went badly or was queued.
    pub fn suggested(&self) -> Vec<&Due<'a>> {
        let is_long = |due: &Due<'_>| due.minutes > DAILY_MINUTES;

        let mut candidates = self.by_usefulness();
        candidates.retain(|due| !is_long(due) || due.is_queued || due.rating <= Rating::Hard);

        let is_day_free = self.minutes_done_today == 0 && self.begun.is_empty();
        if let Some(&first) = candidates.first()
            && is_long(first)
            && is_day_free
        {
            return vec![first];
        }

        // A long review in progress would otherwise hold up all the others.
        let begun = self.begun.iter().filter(|due| !is_long(due));
        let mut minutes = self.minutes_done_today + begun.map(|due| due.minutes).sum::<u32>();

        let mut suggested = Vec::new();
        for due in candidates {
            minutes += due.minutes;
            if minutes > DAILY_MINUTES {
                break;
            }
            suggested.push(due);
        }
        suggested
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

/// Returns the names of the exercises that the learner is advised to review for their weak subjects.
fn remedies(course: &Course, progress: &Progress, activity: &Activity) -> Vec<String> {
    let mut names = Vec::new();
    for subject in weak_subjects(course, progress, activity) {
        if let Remedy::Review(name) = subject.remedy {
            names.push(name.to_string());
        }
    }
    names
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

#[cfg(test)]
mod tests {
    use backlings_progress::Rating::{self, Again, Easy, Good, Hard};
    use jiff::Timestamp;

    use super::*;

    fn due(exercise: &str, rating: Rating, minutes: u32) -> Due<'_> {
        Due {
            exercise,
            day: Date::ZERO,
            at: Timestamp::UNIX_EPOCH,
            last: Timestamp::UNIX_EPOCH,
            rating,
            repetitions: 0,
            minutes,
            is_queued: exercise == "queued",
        }
    }

    fn reviews(due: Vec<Due<'_>>) -> Reviews<'_> {
        Reviews {
            begun: Vec::new(),
            due,
            upcoming: Vec::new(),
            minutes_done_today: 0,
            remedies: vec!["weak".into()],
        }
    }

    fn suggested<'a>(reviews: &Reviews<'a>) -> Vec<&'a str> {
        reviews.suggested().iter().map(|due| due.exercise).collect()
    }

    #[test]
    fn the_worst_reviews_follow_the_queued_ones_and_fill_what_is_left_of_the_day() {
        let mut reviews = reviews(vec![
            due("easy", Easy, 5),
            due("good", Good, 15),
            due("hard", Hard, 10),
            due("weak", Hard, 10),
            due("again", Again, 10),
            due("queued", Easy, 10),
        ]);
        assert_eq!(suggested(&reviews), ["queued", "again", "weak", "hard"]);

        reviews.minutes_done_today = 30;
        assert_eq!(suggested(&reviews), ["queued"]);
        reviews.minutes_done_today = 60;
        assert_eq!(suggested(&reviews), [""; 0]);
    }

    #[test]
    fn a_long_review_that_went_badly_gets_a_day_to_itself() {
        let mut reviews = reviews(vec![due("easy", Easy, 5), due("long", Again, 195)]);
        assert_eq!(suggested(&reviews), ["long"]);

        reviews.minutes_done_today = 5;
        assert_eq!(suggested(&reviews), [""; 0]);
    }

    #[test]
    fn a_long_review_that_went_well_or_is_in_progress_holds_up_no_other() {
        let mut reviews = reviews(vec![due("easy", Easy, 5), due("long", Good, 195)]);
        assert_eq!(suggested(&reviews), ["easy"]);

        reviews.begun.push(due("begun", Again, 195));
        assert_eq!(suggested(&reviews), ["easy"]);
    }
}

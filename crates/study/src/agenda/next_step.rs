//! Decides which exercise `progress`, watch mode's agenda and `run` call the next one.

use backlings_course::{Course, Exercise};
use backlings_progress::{Activity, Progress};
use jiff::Timestamp;

use super::unfinished::is_started;
use crate::{Sequence, comes_first, today};

/// Returns the exercise to suggest once `passed` has passed. An interview plan has its own order, and a
/// review leads back to the learner's place.
pub fn after_pass<'c>(
    course: &'c Course,
    progress: &Progress,
    activity: &Activity,
    passed: &str,
) -> Option<&'c Exercise> {
    let sequence = Sequence::of(course, progress);
    let has_plan = progress.active_interview_plan(today()).is_some();

    let next = if has_plan || sequence.return_to.is_some() {
        sequence.continue_after(passed)
    } else {
        on_roadmap(course, &sequence, progress, activity)
    };
    course.exercise(next?)
}

/// Returns the exercise that the learner's work has reached, or their place if that comes earlier. A later
/// place doesn't count, because they have only looked at it.
pub(super) fn on_roadmap<'s>(
    course: &Course,
    sequence: &'s Sequence,
    progress: &'s Progress,
    activity: &Activity,
) -> Option<&'s str> {
    let is_open = |name: &&str| sequence.contains(name) && !sequence.has_passed_own_tests(name);

    let latest = latest_work(sequence, progress, activity);
    let after_latest = sequence.next(latest).map(|step| step.exercise.as_str());
    let reached = sequence.resume_at(latest.filter(is_open).or(after_latest)?);

    // A project that the learner has put first also goes ahead of the warm-up.
    let order = |name: &str| {
        let is_first = course
            .exercise(name)
            .is_some_and(|it| comes_first(course, progress, it));
        (!is_first, sequence.position(name))
    };
    match progress.place().filter(is_open) {
        Some(place) if order(place) < order(reached) => Some(sequence.resume_at(place)),
        _ => Some(reached),
    }
}

/// Returns the exercise of the sequence that the learner has most recently worked on. Reviews don't count.
fn latest_work<'s>(
    sequence: &'s Sequence,
    progress: &Progress,
    activity: &Activity,
) -> Option<&'s str> {
    let worked_at = |name: &str| {
        let effort = activity.exercises.get(name);
        if let Some(pass) = progress.done.get(name) {
            Some(effort.and_then(|it| it.first_pass).unwrap_or(pass.at))
        } else if is_started(progress, activity, name) {
            Some(effort.and_then(|it| it.last).unwrap_or(Timestamp::MAX))
        } else {
            None
        }
    };

    let worked_on = sequence.exercises().filter(|it| worked_at(it).is_some());
    worked_on.max_by_key(|name| worked_at(name))
}

//! Finds the exercises that the learner has started but not passed, on their roadmap or outside it.

use std::cell::LazyCell;
use std::cmp::Reverse;

use backlings_course::Course;
use backlings_progress::{Activity, Progress};
use jiff::Timestamp;

use crate::{PassedParts, Sequence, roadmap_exercises};

/// An exercise that is pending, and has passed a part, has the learner's code or was reset behind their
/// place.
#[derive(Clone, Debug)]
pub struct Unfinished {
    pub name: String,
    pub title: String,
    pub parts_passed: usize,
    /// The number of parts, which is zero if the exercise isn't divided.
    pub parts: usize,
    pub is_on_roadmap: bool,
    /// Whether it is a stage or a ticket that only needs its check.
    pub is_waiting: bool,
    /// Whether it is a stage or a ticket whose own tests have passed, but whose check has failed.
    pub has_failed_check: bool,
    /// Whether the learner has reset it, and hasn't started it again.
    pub was_reset: bool,
    pub last_attempt: Option<Timestamp>,
}

impl Unfinished {
    /// Says how far the learner got, as in "2/4 parts" or "started".
    pub fn state(&self) -> String {
        if self.is_waiting {
            return "waiting".into();
        }
        if self.has_failed_check {
            return "failed check".into();
        }

        match self.parts_passed {
            0 if self.was_reset => "reset".into(),
            0 => "started".into(),
            passed => PassedParts::new(self.parts, passed, false).to_string(),
        }
    }
}

/// Returns whether a pending exercise has any of the learner's work. One that they have skipped since
/// doesn't count.
pub fn is_started(progress: &Progress, activity: &Activity, name: &str) -> bool {
    if progress.is_done(name) || progress.is_skipped(name) {
        return false;
    }
    if progress.is_waiting(name) {
        return true;
    }

    let effort = activity.exercises.get(name);
    progress.has_passed_parts(name) || effort.is_some_and(|effort| effort.has_own_code)
}

/// Returns whether an exercise is pending before the learner's place, so that it won't come up by itself.
fn is_left_behind(progress: &Progress, sequence: &Sequence, name: &str) -> bool {
    let place_position = progress.place().and_then(|place| sequence.position(place));

    match (sequence.position(name), place_position) {
        (Some(position), Some(place_position)) => {
            position < place_position && !sequence.is_done(name)
        }
        _ => false,
    }
}

/// Returns the unfinished exercises, most recent first.
pub fn unfinished(course: &Course, progress: &Progress, activity: &Activity) -> Vec<Unfinished> {
    let roadmap = roadmap_exercises(course, progress);
    let sequence = LazyCell::new(|| Sequence::of(course, progress));

    let mut started_exercises = Vec::new();
    for exercise in course.exercises() {
        let name = &exercise.name;
        let is_started = is_started(progress, activity, name);
        let effort = activity.exercises.get(name);
        let was_reset = effort.is_some_and(|effort| effort.was_reset);
        // A reset of an earlier stage takes this one's parts too.
        let has_lost_parts = exercise.parts.len() > 1 && !progress.has_passed_parts(name);
        if is_started || (was_reset && is_left_behind(progress, &sequence, name)) {
            started_exercises.push(Unfinished {
                name: name.clone(),
                title: exercise.title.clone(),
                parts_passed: PassedParts::of(progress, exercise).count,
                parts: exercise.parts.len(),
                is_on_roadmap: roadmap.iter().any(|it| it.name == *name),
                is_waiting: progress.is_waiting(name),
                has_failed_check: !progress.is_waiting(name)
                    && !has_lost_parts
                    && effort.is_some_and(|effort| effort.has_passed_own_tests),
                was_reset: !is_started,
                last_attempt: effort.and_then(|effort| effort.last),
            });
        }
    }

    started_exercises.sort_by_key(|unfinished| Reverse(unfinished.last_attempt));
    started_exercises
}

//! Finds the exercises that the learner has started but not passed, on their roadmap or outside it.

use std::cmp::Reverse;

use backlings_course::{Course, Exercise};
use backlings_progress::{Activity, Progress};
use jiff::Timestamp;

use crate::roadmap_exercises;

/// An exercise that is pending, and has passed a part or has the learner's code.
#[derive(Clone, Debug)]
pub struct Unfinished {
    pub name: String,
    pub title: String,
    pub parts_passed: usize,
    /// The number of parts, which is zero if the exercise isn't divided.
    pub parts: usize,
    pub is_on_roadmap: bool,
    /// Whether it is a stage that only needs its check.
    pub is_waiting: bool,
    pub last_attempt: Option<Timestamp>,
}

impl Unfinished {
    /// Says how far the learner got, as in "2/4 parts" or "started".
    pub fn state(&self) -> String {
        if self.is_waiting {
            return "waiting".into();
        }

        match self.parts_passed {
            0 => "started".into(),
            passed => format!("{passed}/{} parts", self.parts),
        }
    }
}

/// Returns whether an exercise is unfinished. One that the learner has skipped since isn't.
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

/// Returns how many parts of a pending exercise have passed. The last part only passes with its exercise.
fn parts_passed(progress: &Progress, exercise: &Exercise) -> usize {
    let most = exercise.parts.len().saturating_sub(1);
    progress.passed_parts_of(exercise).min(most)
}

/// Returns the unfinished exercises, most recent first.
pub fn unfinished(course: &Course, progress: &Progress, activity: &Activity) -> Vec<Unfinished> {
    let roadmap = roadmap_exercises(course, progress);

    let mut started_exercises = Vec::new();
    for exercise in course.exercises() {
        let name = &exercise.name;
        if is_started(progress, activity, name) {
            started_exercises.push(Unfinished {
                name: name.clone(),
                title: exercise.title.clone(),
                parts_passed: parts_passed(progress, exercise),
                parts: exercise.parts.len(),
                is_on_roadmap: roadmap.iter().any(|it| it.name == *name),
                is_waiting: progress.is_waiting(name),
                last_attempt: activity.exercises.get(name).and_then(|effort| effort.last),
            });
        }
    }

    started_exercises.sort_by_key(|unfinished| Reverse(unfinished.last_attempt));
    started_exercises
}

//! Counts the learner's progress.

use backlings_course::{Course, Exercise};
use backlings_progress::Progress;

use super::inclusion::is_included;
use super::{roadmap_exercises, sequence};

/// The count that every screen shows as the learner's progress. It includes the warm-up if they
/// chose it, but no skipped or optional exercises, labs without a server or mock interviews.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Completion {
    pub done: usize,
    pub total: usize,
}

impl Completion {
    /// Counts the exercises that watch mode steps through.
    pub(crate) fn of_sequence(course: &Course, progress: &Progress) -> Self {
        Self::of(progress, sequence(course, progress))
    }

    /// Counts the learner's roadmap, which is their sequence unless they have an interview plan.
    pub fn of_roadmap(course: &Course, progress: &Progress) -> Self {
        Self::of(progress, roadmap_exercises(course, progress))
    }

    /// Counts a part of the course.
    pub fn of<'c>(progress: &Progress, exercises: impl IntoIterator<Item = &'c Exercise>) -> Self {
        let mut completion = Self { done: 0, total: 0 };
        for exercise in exercises.into_iter().filter(|it| is_included(progress, it)) {
            completion.done += usize::from(progress.is_done(&exercise.name));
            completion.total += 1;
        }
        completion
    }
}

//! Chooses among the alternative sets of exercises that meet a practice goal.

use backlings_course::{Course, Exercise, Practice};
use backlings_progress::Progress;

use super::is_optional;

/// One set of exercises that meet a practice goal.
#[derive(Debug)]
pub struct Alternative<'c> {
    pub exercises: Vec<&'c Exercise>,
    /// How many of them are required.
    pub needed: usize,
}

impl Alternative<'_> {
    fn is_complete(&self, progress: &Progress) -> bool {
        let done = self
            .exercises
            .iter()
            .filter(|it| progress.is_done(&it.name));
        self.needed > 0 && done.count() >= self.needed
    }

    /// Returns whether the learner can complete this alternative without an optional exercise.
    pub fn is_open(&self, progress: &Progress) -> bool {
        let open = self
            .exercises
            .iter()
            .filter(|it| !is_optional(progress, it));
        open.count() >= self.needed.min(self.exercises.len())
    }
}

/// Returns the alternative that the learner has completed, or else the first one in their languages.
/// If all of them need Rust, it returns the goal's own exercises.
pub fn best_alternative<'c>(
    course: &'c Course,
    progress: &Progress,
    practice: &Practice,
) -> Alternative<'c> {
    let mut exercises = course.practice(practice);
    // A filter selects whatever the course has on a subject, so any part of that will do.
    let is_kept =
        |it: &&Exercise| practice.exercises.contains(&it.name) || !is_optional(progress, it);
    let kept = Vec::from_iter(exercises.iter().copied().filter(is_kept));
    if kept.len() >= practice.count.unwrap_or(1) {
        exercises = kept;
    }
    let needed = practice.count.unwrap_or(exercises.len());
    let mut alternatives = vec![Alternative { exercises, needed }];
    alternatives.extend(practice.alternatives.iter().map(|names| Alternative {
        exercises: names.iter().filter_map(|it| course.exercise(it)).collect(),
        needed: names.len(),
    }));
    let complete = alternatives.iter().position(|it| it.is_complete(progress));
    let open = || alternatives.iter().position(|it| it.is_open(progress));
    alternatives.swap_remove(complete.or_else(open).unwrap_or(0))
}

//! Tracks how many parts of an exercise the learner has passed, and which one is their current part.

use std::fmt;

use backlings_course::{Course, CourseError, Exercise};
use backlings_progress::{Progress, Store};

/// How far the learner has come in an exercise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PassedParts {
    /// The number of leading parts that have passed. A later failure doesn't lower it.
    pub count: usize,
    /// The number of parts, which is zero if the exercise isn't divided.
    pub total: usize,
}

impl PassedParts {
    /// A stage that is waiting has passed all of its parts, and a review starts again from none.
    pub fn of(progress: &Progress, exercise: &Exercise) -> Self {
        let name = &exercise.name;
        let has_passed_all = progress.has_passed_own_tests(name) && !progress.in_review(name);
        let recorded = progress.passed_parts_of(exercise);
        Self::new(exercise.parts.len(), recorded, has_passed_all)
    }

    /// The last part only passes with the exercise's other tests, even if the `recorded` count comes from
    /// a version that has more parts.
    pub fn new(total: usize, recorded: usize, has_passed_all: bool) -> Self {
        let count = if has_passed_all {
            total
        } else {
            recorded.min(total.saturating_sub(1))
        };
        Self { count, total }
    }

    /// Returns the parts that count toward the learner's progress, if any do. A review takes none away.
    pub fn credited(progress: &Progress, exercise: &Exercise) -> Option<Self> {
        let recorded = progress.passed_parts_of(exercise);
        let parts = Self::new(
            exercise.parts.len(),
            recorded,
            progress.is_done(&exercise.name),
        );
        (exercise.parts.are_steps() && parts.count > 0).then_some(parts)
    }

    pub fn are_all(self) -> bool {
        self.count == self.total
    }

    /// Returns the number of the current part, which hints, solutions and resets refer to. That is the
    /// first one that hasn't passed or, if all have, the first one that fails.
    pub fn current(self, first_failing: Option<usize>) -> Option<usize> {
        if self.are_all() {
            first_failing
        } else {
            Some(self.count + 1)
        }
    }
}

/// Formats the credit as every list shows it, such as "2/4 parts".
impl fmt::Display for PassedParts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{} parts", self.count, self.total)
    }
}

/// Returns the text of each part after the first that the learner may read. A part stays revealed
/// until the exercise is reset.
pub fn revealed_parts(
    course: &Course,
    exercise: &Exercise,
    store: &Store,
) -> Result<Vec<String>, CourseError> {
    let mut parts = course.later_parts(exercise)?;
    parts.truncate(passed_parts(store, exercise));
    Ok(parts)
}

/// Returns the count of an exercise's [`PassedParts`].
pub fn passed_parts(store: &Store, exercise: &Exercise) -> usize {
    PassedParts::of(store.progress(), exercise).count
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_current_part_ignores_a_failure_until_all_parts_have_passed() {
        let halfway = PassedParts::new(4, 2, false);
        assert_eq!(halfway.current(None), Some(3));
        assert_eq!(halfway.current(Some(1)), Some(3));

        let finished = PassedParts::new(4, 0, true);
        assert_eq!(finished.current(None), None);
        assert_eq!(finished.current(Some(2)), Some(2));
    }

    #[test]
    fn the_last_part_of_a_pending_exercise_stays_current() {
        assert_eq!(PassedParts::new(4, 6, false).current(None), Some(4));
        assert_eq!(PassedParts::new(0, 0, false).current(None), None);
    }
}

//! Tracks how many parts of an exercise the learner has passed.

use backlings_course::{Course, CourseError, Exercise};
use backlings_progress::Store;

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

/// Returns how many of an exercise's parts have passed. A review starts again from none.
pub fn passed_parts(store: &Store, exercise: &Exercise) -> usize {
    let progress = store.progress();
    let name = &exercise.name;
    let total = exercise.parts.len();

    if progress.is_done(name) && !progress.in_review(name) {
        return total;
    }
    progress
        .passed_parts_of(exercise)
        .min(total.saturating_sub(1))
}

/// Returns the number of the part to work on, unless the exercise has none or is done.
pub fn open_part(store: &Store, exercise: &Exercise) -> Option<usize> {
    let passed = passed_parts(store, exercise);
    (passed < exercise.parts.len()).then_some(passed + 1)
}

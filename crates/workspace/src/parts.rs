//! Tracks how many parts of a practical problem the learner has reached.

use backlings_course::{Course, CourseError, Exercise};
use backlings_progress::{Event, Store};

/// Returns the text of each part after the first that the learner may read. A part stays revealed
/// until the exercise is reset.
pub fn revealed_parts(
    course: &Course,
    exercise: &Exercise,
    store: &Store,
) -> Result<Vec<String>, CourseError> {
    let mut parts = course.later_parts(exercise)?;
    let (progress, name) = (store.progress(), &exercise.name);
    if parts.is_empty() || (progress.is_done(name) && !progress.in_review(name)) {
        return Ok(parts);
    }
    let mut passed = 0;
    // Other operations report an unreadable history, and the file has the parts.
    let _ = store.history(|entry| {
        if entry.exercise == *name {
            let is_reset = entry.is(Event::Reset) || entry.is(Event::Review);
            passed = if is_reset {
                0
            } else {
                passed.max(entry.parts.unwrap_or(0))
            };
        }
    });
    parts.truncate(passed);
    Ok(parts)
}

//! Selects exercises with a filter, whose meaning depends on the learner's roadmap and progress.

use std::collections::HashSet;

use backlings_course::{Course, Exercise, Filter, FilterError, Status};
use backlings_progress::Progress;

use super::outline::{exercises_by_week, outline};
use super::{for_learner, roadmap_order};

/// Makes `roadmap=`, `week=` and `status=waiting` select what they mean for this learner.
///
/// # Errors
/// Fails if the filter names a week that their roadmap doesn't have.
pub fn for_roadmap(
    course: &Course,
    progress: &Progress,
    filter: Filter,
) -> Result<Filter, FilterError> {
    let waiting = Vec::from_iter(progress.waiting_stages().cloned());
    let filter = for_learner(filter, progress).with_waiting(&waiting);
    if !filter.asks_for_weeks() {
        return Ok(filter);
    }
    filter.with_weeks(&exercises_by_week(&outline(course, progress)))
}

/// Returns the exercises that match: those on the learner's roadmap first, in its order, and then
/// the rest.
pub fn matching<'c>(course: &'c Course, progress: &Progress, filter: &Filter) -> Vec<&'c Exercise> {
    let mut order = roadmap_order(course, progress);
    let mut seen: HashSet<&str> = order.iter().map(|it| it.name.as_str()).collect();
    for exercise in course.exercises() {
        if seen.insert(&exercise.name) {
            order.push(exercise);
        }
    }

    order.retain(|exercise| filter.matches(exercise, status(progress, exercise)));
    order
}

/// Returns whether the learner has passed an exercise.
pub fn status(progress: &Progress, exercise: &Exercise) -> Status {
    if progress.is_done(&exercise.name) {
        Status::Done
    } else {
        Status::Pending
    }
}

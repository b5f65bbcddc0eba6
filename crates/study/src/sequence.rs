//! The learner's sequence: the exercises that watch mode steps through.

use backlings_course::{Course, Exercise};
use backlings_progress::Progress;

use super::inclusion::is_included;
use super::{is_in_roadmap, roadmap_exercises, today};

/// Returns the learner's exercises in order, without the skipped ones and the labs that have no
/// server. They come from the interview plan until the day of the interview, and otherwise from the
/// roadmap.
pub fn sequence<'c>(course: &'c Course, progress: &Progress) -> Vec<&'c Exercise> {
    let plan = progress.active_interview_plan(today());
    let planned = plan.into_iter().flat_map(|plan| plan.exercises());
    let mut exercises: Vec<&Exercise> = planned.filter_map(|name| course.exercise(name)).collect();
    if exercises.is_empty() {
        exercises = roadmap_exercises(course, progress);
    }
    exercises.retain(|it| is_included(progress, it));
    exercises
}

/// Returns the first pending exercise in the sequence that follows `after`, wrapping around at the
/// end. If `after` is `None` or not in the sequence, the search starts at the beginning. A stage
/// whose predecessor is pending comes last, so that an unfinished project holds nobody up.
pub fn next_pending<'c>(
    course: &'c Course,
    progress: &Progress,
    after: Option<&str>,
) -> Option<&'c Exercise> {
    let mut exercises = sequence(course, progress);
    let is_after = |exercise: &&Exercise| Some(exercise.name.as_str()) == after;
    let start = exercises.iter().position(is_after).map_or(0, |at| at + 1);
    exercises.rotate_left(start);
    exercises.retain(|exercise| !progress.is_done(&exercise.name));
    let is_blocked = |it: &&Exercise| pending_previous_stage(course, progress, it).is_some();
    let ready = exercises.iter().copied().find(|it| !is_blocked(it));
    ready.or(exercises.first().copied())
}

/// Returns the stage that `exercise` builds on, if that is still pending. A learner whose roadmap
/// doesn't have it starts from the reference's code instead.
pub(crate) fn pending_previous_stage<'c>(
    course: &'c Course,
    progress: &Progress,
    exercise: &Exercise,
) -> Option<&'c Exercise> {
    let previous = course.previous_stage(exercise);
    previous.filter(|it| !progress.is_done(&it.name) && is_in_roadmap(course, progress, it))
}

/// Makes the first pending exercise of the sequence the current one.
pub fn restart_sequence(course: &Course, progress: &mut Progress) {
    let first = || sequence(course, progress).first().copied();
    if let Some(next) = next_pending(course, progress, None).or_else(first) {
        progress.set_current(&next.name);
    }
}

/// Like [`restart_sequence`], but keeps the current exercise if it is still in the sequence.
pub fn follow_sequence(course: &Course, progress: &mut Progress) {
    let is_current = |exercise: &&Exercise| progress.current.as_ref() == Some(&exercise.name);
    if !sequence(course, progress).iter().any(is_current) {
        restart_sequence(course, progress);
    }
}

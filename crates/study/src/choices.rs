//! Applies a learner's choice of languages, warm-up or skips, and moves their current exercise to match.

use backlings_course::Course;
use backlings_progress::Progress;

use super::{advance_sequence, follow_sequence, is_optional, restart_sequence};

/// Adds the exercises that only exist in Rust to the sequence, or makes them optional. The warm-up
/// prepares for them, so it goes when they do.
pub fn set_rust_exercises(course: &Course, progress: &mut Progress, wanted: bool) {
    progress.languages.set_rust_exercises(wanted);
    follow_languages(course, progress);
}

/// Moves on from whatever the learner's languages no longer include.
pub fn follow_languages(course: &Course, progress: &mut Progress) {
    progress.warm_up &= progress.languages.writes_rust();
    let current = progress.current.as_ref().and_then(|it| course.exercise(it));
    if current.is_some_and(|it| is_optional(progress, it)) {
        restart_sequence(course, progress);
    }
}

/// Adds the warm-up to the sequence or removes it, and moves the current exercise accordingly.
/// Taking it also brings back the Rust exercises.
pub fn set_warm_up(course: &Course, progress: &mut Progress, wanted: bool) {
    progress.warm_up = wanted;
    if wanted {
        if !progress.languages.writes_rust() {
            progress.languages.set_rust_exercises(true);
        }
        restart_sequence(course, progress);
    } else {
        follow_sequence(course, progress);
    }
}

/// Skips exercises or stops skipping them, and returns those that changed. An exercise that is done
/// can't be skipped.
pub fn set_skipped(
    course: &Course,
    progress: &mut Progress,
    names: &[String],
    skip: bool,
) -> Vec<String> {
    let mut changed = names.to_vec();
    changed.retain(|name| !progress.is_done(name) && progress.is_skipped(name) != skip);
    let current = progress.current.clone();
    let current = current.filter(|current| skip && changed.contains(current));
    // Skip the current exercise last, because finding the next one depends on its position.
    for name in changed.iter().filter(|it| Some(*it) != current.as_ref()) {
        progress.set_skipped(name, skip);
    }
    if let Some(current) = current {
        advance_sequence(course, progress, &current);
        progress.set_skipped(&current, true);
    }
    changed
}

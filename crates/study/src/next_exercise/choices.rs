//! Applies a learner's choice of languages, warm-up or skips, and moves their current exercise to match.

use backlings_course::{Course, Exercise, Language};
use backlings_progress::Progress;

use crate::{Sequence, advance_sequence, follow_sequence, is_optional, restart_sequence};

/// Returns the language that the course's warm-up teaches.
pub fn warm_up_language(course: &Course) -> Language {
    let versions = course.warm_up_exercises().flat_map(Exercise::versions);
    let languages = versions.map(|it| it.runner().language());
    languages.min().unwrap_or_default()
}

/// Moves on from whatever the learner's languages no longer include.
pub fn follow_languages(course: &Course, progress: &mut Progress) {
    progress.warm_up &= progress.languages.accepts(warm_up_language(course));
    let current = progress.current.as_ref().and_then(|it| course.exercise(it));
    if current.is_some_and(|it| is_optional(progress, it)) {
        restart_sequence(course, progress);
    }
}

/// Adds the warm-up to the sequence or removes it, and moves the current exercise accordingly.
/// The learner has to accept [its language](warm_up_language) first.
pub fn set_warm_up(course: &Course, progress: &mut Progress, wanted: bool) {
    progress.warm_up = wanted;
    if wanted {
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

    // During a review, a skip moves the place that the learner returns to.
    if skip
        && progress.is_at_review()
        && let Some(place) = progress.return_to.clone()
        && changed.contains(&place)
    {
        let mut sequence = Sequence::of(course, progress);
        sequence.done.extend(changed.clone());
        progress.return_to = sequence.next(Some(&place)).map(|it| it.exercise.clone());
    }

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

//! Applies a learner's choice of languages, warm-up or skips, and moves their current exercise to match.

use backlings_course::{Course, Exercise, Language};
use backlings_progress::Progress;

use crate::{Sequence, follow_sequence, is_optional, restart_sequence};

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

    let before = Sequence::of(course, progress);
    for name in &changed {
        progress.set_skipped(name, skip);
    }

    // The search begins where the current exercise was. It runs after the skip, because the stage that
    // follows a skipped one keeps its turn.
    if let Some(current) = progress.current.clone()
        && skip
        && changed.contains(&current)
    {
        let sequence = Sequence::of(course, progress);
        let earlier = &before.steps()[..before.position(&current).unwrap_or(0)];
        let previous = earlier.iter().rfind(|it| sequence.contains(&it.exercise));
        if let Some(next) = sequence.next(previous.map(|it| it.exercise.as_str())) {
            progress.set_current(&next.exercise);
        }
    }
    changed
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn skipping_a_stage_leads_to_the_one_that_builds_on_it() {
        let mut progress = Progress::default();
        progress.set_roadmap("junior");
        progress.set_current("chat_echo");

        set_skipped(
            crate::fixture::course(),
            &mut progress,
            &["chat_echo".into()],
            true,
        );
        assert_eq!(progress.current.as_deref(), Some("chat_broadcast"));
    }
}

//! Keeps the old answer from counting as a review, for example after `git restore`.

use backlings_base::logging::LogError;
use backlings_judge::Sources;
use backlings_progress::{Event, StateError, Store};
use backlings_study::{activity, resume_sequence};
use jiff::Timestamp;

use crate::interviews::Mocks;
use crate::{WorkingCopy, files};

/// Returns whether a review's first attempt is exactly code that the learner had before it. After other
/// attempts, they may well have written the same code again.
pub(super) fn is_old_answer(copy: WorkingCopy<'_>, sources: &Sources, store: &Store) -> bool {
    let name = &copy.exercise.name;
    if !store.progress().in_review(name) {
        return false;
    }
    // A mock interview is scored by its recorded passes.
    if Mocks::new(copy.workspace, copy.course)
        .live_coding()
        .is_some()
    {
        return false;
    }

    let is_old = || -> Result<bool, StateError> {
        Ok(!has_attempts(copy, store)? && was_answer(copy, sources, store)?)
    };
    is_old().log_error("reading the history") == Some(true)
}

fn has_attempts(copy: WorkingCopy<'_>, store: &Store) -> Result<bool, StateError> {
    let activity = activity(copy.course, store)?;
    let effort = activity.exercises.get(&copy.exercise.name);
    let round = effort.and_then(|effort| effort.open_round());
    Ok(round.is_some_and(|round| round.attempts > 0))
}

/// Returns whether the code has passed before, or was replaced by the start of a review.
fn was_answer(copy: WorkingCopy<'_>, sources: &Sources, store: &Store) -> Result<bool, StateError> {
    let exercise = copy.exercise;
    let hashes = files::hashes(exercise, sources);
    let is_own_name =
        |name: &str| exercise.name == name || exercise.aliases.iter().any(|alias| alias == name);

    let mut was_answer = false;
    store.history(|entry| {
        was_answer |= is_own_name(&entry.exercise)
            && (entry.passed() || entry.is(Event::Review))
            && hashes.iter().any(|hash| *hash == entry.hash);
    })?;
    Ok(was_answer)
}

/// Ends a review without a rating, as restoring the old answer does, and returns the learner to their
/// place.
pub(super) fn give_up_review(copy: WorkingCopy<'_>, store: &mut Store) -> Result<(), StateError> {
    let name = &copy.exercise.name;
    let before = store.progress().clone();
    store.restore(name, before.done.get(name), Timestamp::now())?;

    if before.current.as_ref() == Some(name)
        && let Some(place) = before.place_before_review()
    {
        store.update(|progress| resume_sequence(copy.course, progress, place))?;
    }
    Ok(())
}

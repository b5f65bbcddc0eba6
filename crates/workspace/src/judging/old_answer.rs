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

#[cfg(test)]
mod tests {
    use std::fs;

    use backlings_judge::{Verdict, VerdictKind};
    use backlings_study::note::Note;

    use super::*;
    use crate::judging::{Occasion, record};
    use crate::{Context, fixture, rewind};

    fn save(context: &Context, code: &str) {
        let path = context.course.exercises()[0].main_path();
        backlings_base::fs_util::write(&context.workspace.root().join(path), code).unwrap();
    }

    fn attempt(context: &mut Context, code: &str, kind: VerdictKind) -> Option<Note> {
        save(context, code);
        let exercise = &context.course.exercises()[0];
        let sources = context.sources(exercise).unwrap();
        let mut verdict = Verdict::empty(&exercise.name, sources.hash);
        verdict.kind = kind;

        let copy = WorkingCopy::new(&context.workspace, &context.course, exercise);
        record(
            copy,
            &verdict,
            &sources,
            Occasion::Change,
            &mut context.store,
        )
        .note
    }

    /// Starts a review of an answer that passed twice, and was then edited once more.
    fn in_review() -> (tempfile::TempDir, Context) {
        let (dir, mut context) = fixture::context();
        attempt(&mut context, "// first", VerdictKind::Passed);
        attempt(&mut context, "// tidied", VerdictKind::Passed);
        save(&context, "// untested");

        let exercise = context.course.exercises()[0].clone();
        rewind::reset_for_review(&mut context, &exercise).unwrap();
        let stub = fs::read(context.workspace.root().join(exercise.main_path()));
        assert_eq!(stub.unwrap(), b"// empty\n");
        (dir, context)
    }

    fn reviews_done(context: &Context) -> usize {
        context.activity().unwrap().exercises["hello"].repetitions()
    }

    #[test]
    fn any_old_answer_ends_the_review_without_counting() {
        for code in ["// first", "// tidied", "// untested"] {
            let (_dir, mut context) = in_review();
            let note = attempt(&mut context, code, VerdictKind::Passed);

            assert!(matches!(note, Some(Note::OldAnswer { .. })), "{code}");
            assert!(!context.store.progress().awaits_pass("hello"));
            assert_eq!(reviews_done(&context), 0);
        }
    }

    #[test]
    fn a_new_answer_counts() {
        let (_dir, mut context) = in_review();
        assert_eq!(attempt(&mut context, "// new", VerdictKind::Passed), None);
        assert_eq!(reviews_done(&context), 1);
    }

    #[test]
    fn the_same_answer_counts_after_another_attempt() {
        let (_dir, mut context) = in_review();
        attempt(&mut context, "// fi", VerdictKind::TestsFailed);
        assert_eq!(attempt(&mut context, "// first", VerdictKind::Passed), None);
        assert_eq!(reviews_done(&context), 1);
    }
}

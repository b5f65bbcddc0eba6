//! Changes to an exercise's status: resetting, reopening, reviewing, renaming, and restoring a pass.

use jiff::Timestamp;

use super::Store;
use crate::error::StateError;
use crate::history::{self, Entry, Event};
use crate::model::done::Done;
use crate::model::{Names, Progress};

/// An exercise whose code was reset.
pub struct WasReset {
    pub exercise: String,
    /// The hash of the code that it had.
    pub hash: String,
}

impl Store {
    /// Logs that exercises were reset, which removes their passes and passed parts. The hints of a
    /// completed exercise are hidden again, so that they count toward the rating of its next pass.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn reset(&mut self, exercises: &[WasReset], at: Timestamp) -> Result<(), StateError> {
        self.transact(|transaction, _| {
            for WasReset { exercise, hash } in exercises {
                let mut reset = Entry::event(at, exercise, Event::Reset);
                reset.hash = hash.into();
                transaction.log(&reset);

                // A reset during a review only restarts the review, so the exercise stays done.
                if !transaction.progress().awaits_pass(exercise) {
                    transaction.log(&Entry::event(at, exercise, Event::Reopen));
                    transaction.change(|progress| {
                        progress.hints.remove(exercise);
                        progress.skipped.remove(exercise);
                    });
                }
            }
            Ok(())
        })
    }

    /// Marks a completed exercise as pending again and logs the event.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn reopen(&mut self, exercise: &str, at: Timestamp) -> Result<(), StateError> {
        self.record(&Entry::event(at, exercise, Event::Reopen))
    }

    /// Starts a review of a completed exercise and hides its hints. `hash` identifies the files that
    /// the review replaces.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn review(&mut self, exercise: &str, hash: &str, at: Timestamp) -> Result<(), StateError> {
        let mut entry = Entry::event(at, exercise, Event::Review);
        entry.hash = hash.into();

        self.transact(|transaction, _| {
            transaction.log(&entry);
            transaction.change(|progress| progress.hints.remove(exercise));
            Ok(())
        })
    }

    /// Logs that a snapshot was restored, and restores its passing result, if it has one.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn restore(
        &mut self,
        exercise: &str,
        done: Option<&Done>,
        at: Timestamp,
    ) -> Result<(), StateError> {
        self.record(&Entry::restored(at, exercise, done))
    }

    /// Makes a stage wait for the rest of its tests, because the code with this hash has passed its own.
    /// `change` sees the stage as waiting.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn pass_own_tests(
        &mut self,
        stage: &str,
        hash: &str,
        at: Timestamp,
        change: impl FnOnce(&mut Progress),
    ) -> Result<(), StateError> {
        self.transact(|transaction, _| {
            transaction.log(&Entry::event(at, stage, Event::OwnTestsPassed));
            transaction.change(|progress| {
                progress.skipped.remove(stage);
                progress.waiting.insert(stage.into(), hash.into());
                change(progress);
            });
            Ok(())
        })
    }

    /// Marks an exercise as done because its tests passed along with another exercise's. This
    /// doesn't count as an attempt.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn credit(&mut self, exercise: &str, hash: &str, at: Timestamp) -> Result<(), StateError> {
        self.restore(exercise, Some(&Done::new(at, hash)), at)
    }

    /// Moves progress from former exercise names to the current ones.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn rename(&mut self, names: &Names) -> Result<(), StateError> {
        log::info!(
            "moving the progress of {} former exercise names",
            names.len()
        );
        self.update(|progress| {
            for (old, new) in names {
                progress.rename(old, new);
            }
        })
    }

    /// Returns the pass that exactly this code has had since the learner last started the course over.
    /// `hashes` has its hash under each name of the exercise.
    ///
    /// # Errors
    /// Fails if the history is unreadable.
    pub fn earlier_pass(
        &self,
        exercise: &str,
        hashes: &[String],
        names: &Names,
    ) -> Result<Option<Done>, StateError> {
        let mut passes = Vec::new();
        let mut fresh_start = None;

        let path = &self.paths.history;
        history::read_from(&*self.disk, path, 0, |line| {
            let entry = line.entry.with_current_name(names);
            if entry.exercise != exercise {
                return;
            }

            if hashes.iter().any(|hash| *hash == entry.hash) {
                passes.extend(entry.pass());
            }
            if entry.is(Event::Reset) && line.details().is_some_and(|it| it.fresh_start().is_some())
            {
                fresh_start = fresh_start.max(entry.time());
            }
        })
        .map_err(StateError::io("read", path))?;

        passes.retain(|pass| Some(pass.at) > fresh_start);
        Ok(passes.into_iter().min_by_key(|pass| pass.at))
    }
}

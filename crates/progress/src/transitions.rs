//! Changes to an exercise's status: reopening, reviewing, renaming, and restoring a snapshot's
//! passing result.

use jiff::Timestamp;

use super::done::Done;
use super::error::StateError;
use super::history::{Entry, Event, Names};
use super::state::{Progress, Replay};
use super::store::Store;

impl Store {
    /// Marks a completed exercise as pending again and logs the event.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn reopen(&mut self, exercise: &str, at: Timestamp) -> Result<(), StateError> {
        let entry = Entry::event(at, exercise, Event::Reopen);
        self.log_and_apply(&entry, |progress| progress.reopen(exercise))
    }

    /// Starts a review of a completed exercise and logs the event. `hash` identifies the files that
    /// the review replaces.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn review(&mut self, exercise: &str, hash: &str, at: Timestamp) -> Result<(), StateError> {
        let mut entry = Entry::event(at, exercise, Event::Review);
        entry.hash = hash.into();
        self.log_and_apply(&entry, |progress| progress.begin_review(exercise, at))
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
        self.log_and_apply(&Entry::restored(at, exercise, done), |progress| {
            if let Some(done) = done {
                progress.restore_pass(exercise, done.clone());
            }
        })
    }

    /// Logs that an unfinished snapshot was restored, with the parts that had passed when its files
    /// were last tested or reset. `hashes` is as for [`Self::pass_with`].
    ///
    /// # Errors
    /// See [`Self::record`].
    pub fn restore_parts(&mut self, exercise: &str, hashes: &[String]) -> Result<(), StateError> {
        let mut restored = Entry::restored(Timestamp::now(), exercise, None);
        let mut replayed = Progress::default();
        self.history(|entry| {
            if entry.exercise == exercise && hashes.iter().any(|hash| *hash == entry.hash) {
                restored.parts = replayed.parts.get(exercise).copied().max(entry.parts);
            }
            replayed.follow_parts(entry);
        })?;
        self.record(&restored)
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
        self.change(|loaded| {
            for (old, new) in names {
                loaded.progress.rename(old, new);
            }
            // Checkpoint the history, because replaying it would reintroduce the former names.
            loaded.progress.history_bytes = loaded.seen.history;
        })
    }

    /// Finds the passing result for a given revision of an exercise's files. That revision either
    /// passed, or was created by editing a passing revision and later replaced. `hashes` lists every
    /// hash that the files may have been recorded under.
    ///
    /// # Errors
    /// Fails if the history is unreadable.
    pub fn pass_with(
        &self,
        exercise: &str,
        hashes: &[String],
        names: &Names,
    ) -> Result<Option<Done>, StateError> {
        let (mut replayed, mut replay) = (Progress::default(), Replay::default());
        let mut found = None;
        self.history(|entry| {
            let entry = entry.with_current_name(names);
            if entry.exercise != exercise {
                return;
            }
            let matches = hashes.iter().any(|hash| *hash == entry.hash);
            let mut check = |replayed: &Progress| {
                if matches && !replayed.in_review(exercise) {
                    found = replayed.done.get(exercise).cloned().or(found.take());
                }
            };
            // These events carry the hash of the files that they replaced.
            if entry.is(Event::Reset) || entry.is(Event::Review) || entry.is(Event::Update) {
                check(&replayed);
            }
            replay.apply(&mut replayed, &entry);
            if entry.passed() {
                check(&replayed);
            }
        })?;
        Ok(found)
    }
}

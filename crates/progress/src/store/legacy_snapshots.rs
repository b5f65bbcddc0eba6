//! Works out which results belonged to a snapshot of a release up to 0.14, which didn't log them.

use jiff::Timestamp;

use super::Store;
use crate::error::StateError;
use crate::history::record::Record;
use crate::history::{Entry, Event};
use crate::model::done::Done;
use crate::model::{Names, Progress};

impl Store {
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
        let mut replayed = Progress::default();
        let mut pass = None;

        self.history(|entry| {
            let entry = entry.with_current_name(names);
            if entry.exercise != exercise {
                return;
            }

            // These events carry the hash of the files that they replaced, so the earlier pass counts.
            let replaces_files =
                entry.is(Event::Reset) || entry.is(Event::Review) || entry.is(Event::Update);
            let has_same_files = hashes.iter().any(|hash| *hash == entry.hash);
            if has_same_files && replaces_files && !replayed.awaits_pass(exercise) {
                pass = replayed.done.get(exercise).cloned();
            }

            replayed.apply(&Record::from(&entry));
            if has_same_files && entry.passed() && !replayed.awaits_pass(exercise) {
                pass = replayed.done.get(exercise).cloned();
            }
        })?;
        Ok(pass)
    }
}

//! What each record of the history does to the progress.

use super::record::Record;
use super::{Entry, Event};
use crate::model::Progress;
use crate::model::passed_parts::{exercise_of, raise};

impl Progress {
    /// Applies a record of the history, whether it is new or replayed.
    pub(crate) fn apply(&mut self, record: &Record) {
        let entry = &record.entry;
        let name: &str = &entry.exercise;

        self.follow_parts(entry);
        if let Some(done) = entry.pass() {
            self.pass(name, done.at, &done.hash);
        } else if let Some(done) = entry.restored_pass() {
            self.restore_pass(name, done);
        } else if entry.is(Event::Reopen) {
            self.reopen(name);
        } else if entry.is(Event::Review) {
            if let Some(at) = entry.time()
                && self.is_done(name)
            {
                self.begin_review(name, at);
            }
        } else if entry.is(Event::Hint)
            && let Some(hints_shown) = entry.shown
            && hints_shown > self.hints_shown(name)
        {
            self.hints.insert(name.to_string(), hints_shown);
        }

        if entry.affects_progress() || entry.is(Event::Reset) {
            self.stop_waiting(name);
        }
        self.set_all(&record.details.changes);
    }

    /// Applies a history entry to the passed parts.
    pub(crate) fn follow_parts(&mut self, entry: &Entry<'_>) {
        if entry.affects_progress() || entry.is(Event::Reset) {
            self.parts
                .retain(|key, _| exercise_of(key) != entry.exercise);
        } else if let Some(passed @ 1..) = entry.parts {
            raise(&mut self.parts, [(entry.exercise.to_string(), passed)]);
        }
    }
}

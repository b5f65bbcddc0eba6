//! Records the use of one part's solution.

use jiff::Timestamp;

use crate::history::record::Record;
use crate::{Entry, Event, PartNumber, StateError, Store};

impl Store {
    /// Records that the learner has seen the solution to one part.
    ///
    /// # Errors
    /// Fails if the history can't be written.
    pub fn record_part_solution(
        &mut self,
        exercise: &str,
        part: PartNumber,
    ) -> Result<(), StateError> {
        self.record_for_part(
            &Entry::event(Timestamp::now(), exercise, Event::Solution),
            part,
        )
    }

    /// Records that the reference's code as of a part, which has this `hash`, has replaced the project.
    ///
    /// # Errors
    /// Fails if the history can't be written.
    pub fn record_part_take(
        &mut self,
        stage: &str,
        part: PartNumber,
        hash: &str,
    ) -> Result<(), StateError> {
        let mut entry = Entry::event(Timestamp::now(), stage, Event::Take);
        entry.hash = hash.into();
        self.record_for_part(&entry, part)
    }

    fn record_for_part(&mut self, entry: &Entry<'_>, part: PartNumber) -> Result<(), StateError> {
        let mut record = Record::from(entry);
        record.entry.shown = Some(1);
        record.details.shown_part = Some(part);
        self.transact(|transaction, _| {
            transaction.log(record);
            Ok(())
        })
    }
}

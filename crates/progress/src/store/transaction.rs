//! Collects the records of one write to the history.

use serde_json::Value;

use crate::history::operation::Scope;
use crate::history::order::Unlinked;
use crate::history::record::{Details, Record};
use crate::history::{Entry, Event};
use crate::model::Progress;
use crate::model::change::{Change, diff};
use crate::progress_file::recover::Loaded;

/// New records, and the progress that they lead to.
pub(super) struct Transaction {
    pub(super) progress: Progress,
    /// The ID of the record that the next one builds on.
    pub(super) head: String,
    pub(super) records: Vec<Record>,
    /// How many of the records only bring the history up to date with what was loaded.
    inherited: usize,
    scope: Option<Scope>,
    /// The last line, if it has no ID.
    unlinked: Option<Unlinked>,
}

impl Transaction {
    /// Begins with whatever was loaded that the history doesn't have yet.
    pub(super) fn begin(loaded: &Loaded, unlinked: Option<Unlinked>, scope: Option<Scope>) -> Self {
        let mut transaction = Self {
            progress: loaded.recorded.clone(),
            head: loaded.heads.first().cloned().unwrap_or_default(),
            records: Vec::new(),
            inherited: 0,
            scope: None,
            unlinked,
        };

        let other_heads: Vec<String> = loaded.heads.iter().skip(1).cloned().collect();
        if !other_heads.is_empty() || !loaded.unrecorded.is_empty() {
            transaction.log(Record::catch_up(other_heads, loaded.unrecorded.clone()));
        }
        transaction.log_changes(loaded.browsing.changes.clone());
        if let Some(opened) = &loaded.browsing.opened {
            transaction.log(&Entry::event(opened.at, &opened.exercise, Event::Open));
        }

        // The records so far aren't steps of the operation, so `undo` leaves them alone.
        transaction.inherited = transaction.records.len();
        transaction.scope = scope;
        transaction
    }

    pub(super) fn progress(&self) -> &Progress {
        &self.progress
    }

    /// Returns whether anything has been logged since the beginning.
    pub(super) fn has_news(&self) -> bool {
        self.records.len() > self.inherited
    }

    /// Adds a record, and applies it to the progress.
    pub(super) fn log(&mut self, record: impl Into<Record>) {
        let mut record: Record = record.into();
        record.details.after = Some(self.head.clone());
        match self.scope.clone() {
            Some(Scope::Performing(operation)) => record.details.operation = Some(operation),
            Some(Scope::Undoing(operation)) => record.details.undoing = Some(operation),
            None => {}
        }
        if let Some(previous) = self.unlinked.take()
            && record.entry.time() <= Some(previous.at)
        {
            record.details.follows = previous.hash;
        }

        let has_changed_progress = self.apply(&mut record);
        if has_changed_progress || record.details.is_needed_later() {
            record.assign_id();
            self.head.clone_from(&record.details.id);
        } else if let Ok(line) = serde_json::to_string(&record) {
            self.unlinked = Unlinked::parse(&line);
        }
        self.records.push(record);
    }

    /// Applies a record, and leaves it with the changes that the history should store. Returns whether
    /// the progress has changed.
    fn apply(&mut self, record: &mut Record) -> bool {
        // Most records are failed attempts, which aren't worth a copy of the progress.
        if !record.entry.may_change_progress() && record.details.changes.is_empty() {
            return false;
        }

        let before = self.progress.clone();
        self.progress.apply(record);

        if self.scope.is_some() {
            record.details.changes = diff(&before, &self.progress);
        } else {
            // Only `undo` needs the old values, and that of an interview plan is large.
            for change in &mut record.details.changes {
                change.from = Value::Null;
            }
        }
        self.progress != before
    }

    /// Logs whatever `change` does to the progress.
    pub(super) fn change<T>(&mut self, change: impl FnOnce(&mut Progress) -> T) -> T {
        let mut changed = self.progress.clone();
        let value = change(&mut changed);
        self.log_changes(diff(&self.progress, &changed));
        value
    }

    fn log_changes(&mut self, changes: Vec<Change>) {
        if !changes.is_empty() {
            self.log(Record::change(Details {
                changes,
                ..Details::default()
            }));
        }
    }
}

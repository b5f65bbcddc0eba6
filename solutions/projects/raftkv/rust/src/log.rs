//! The replicated log, with one storage key per entry. Indexes start at 1, as in the paper.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::kv::Store;
use crate::protocol::Request;

#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct Entry {
    pub term: u64,
    pub request: Request,
}

impl Entry {
    pub fn stored_size(&self) -> usize {
        json!(self).to_string().len()
    }
}

/// Identifies an entry. The derived order compares terms first, which is how the paper decides
/// which of two logs is more up to date (section 5.4.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
pub struct EntryId {
    pub term: u64,
    pub index: usize,
}

/// The state machine as it was after the entry `last`.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub struct Snapshot {
    pub last: EntryId,
    pub store: Store,
}

#[derive(Debug, Default)]
pub struct Log {
    /// Replaces everything before `entries`.
    snapshot: Snapshot,
    entries: Vec<Entry>,
    /// The changes to storage that haven't been written yet.
    unsaved: BTreeMap<String, Option<String>>,
}

impl Log {
    pub fn load(storage: &BTreeMap<String, String>) -> Self {
        let mut log = Self::default();
        if let Some(text) = storage.get("snapshot") {
            log.snapshot = serde_json::from_str(text).expect("the stored snapshot is valid");
        }
        while let Some(text) = storage.get(&entry_key(log.last().index + 1)) {
            log.entries
                .push(serde_json::from_str(text).expect("a stored entry is valid"));
        }
        log
    }

    pub fn take_unsaved(&mut self) -> BTreeMap<String, Option<String>> {
        std::mem::take(&mut self.unsaved)
    }

    /// Returns what comes just before the first entry.
    pub fn base(&self) -> EntryId {
        self.snapshot.last
    }

    /// Converts a log index to a position in `entries`.
    fn position(&self, index: usize) -> usize {
        index - self.base().index - 1
    }

    pub fn entry(&self, index: usize) -> &Entry {
        &self.entries[self.position(index)]
    }

    pub fn id_at(&self, index: usize) -> EntryId {
        if index == self.base().index {
            return self.base();
        }
        EntryId {
            term: self.entry(index).term,
            index,
        }
    }

    pub fn last(&self) -> EntryId {
        self.id_at(self.base().index + self.entries.len())
    }

    pub fn contains(&self, id: EntryId) -> bool {
        id.index <= self.last().index && self.id_at(id.index) == id
    }

    pub fn entries_from(&self, index: usize) -> &[Entry] {
        &self.entries[self.position(index)..]
    }

    pub fn append(&mut self, entry: Entry) {
        let key = entry_key(self.last().index + 1);
        self.unsaved.insert(key, Some(json!(entry).to_string()));
        self.entries.push(entry);
    }

    /// Adds the leader's entries after `index`, and returns the index of the last one.
    pub fn merge(&mut self, mut index: usize, entries: Vec<Entry>) -> usize {
        for entry in entries {
            index += 1;
            // Only a conflict truncates the log. A delayed message must not remove entries that
            // this node has acknowledged since.
            if !self.contains(EntryId {
                term: entry.term,
                index,
            }) {
                self.truncate(index);
                self.append(entry);
            }
        }
        index
    }

    /// Deletes the entry at `index` and all that follow it.
    fn truncate(&mut self, index: usize) {
        for deleted in index..=self.last().index {
            self.unsaved.insert(entry_key(deleted), None);
        }
        self.entries.truncate(self.position(index));
    }

    pub fn snapshot(&self) -> &Snapshot {
        &self.snapshot
    }

    /// Replaces the entries that a newer snapshot covers.
    pub fn compact(&mut self, snapshot: Snapshot) {
        let first = self.base().index + 1;
        if self.contains(snapshot.last) {
            for deleted in first..=snapshot.last.index {
                self.unsaved.insert(entry_key(deleted), None);
            }
            self.entries.drain(..=self.position(snapshot.last.index));
        } else {
            // Any entries after the snapshot are from a history that lost.
            self.truncate(first);
        }
        self.unsaved
            .insert("snapshot".into(), Some(json!(snapshot).to_string()));
        self.snapshot = snapshot;
    }
}

fn entry_key(index: usize) -> String {
    format!("log/{index}")
}

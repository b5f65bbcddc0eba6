pub mod storage;

use storage::{Entry, SaveError, Snapshot, Storage};

#[derive(Clone, Debug, PartialEq)]
pub enum Message {
    Append {
        prev_index: u64,
        prev_term: u64,
        entries: Vec<Entry>,
    },
    InstallSnapshot(Snapshot),
}

#[derive(Clone, Debug, Default)]
pub struct Node {
    pub storage: Storage,
    pub snapshot: Snapshot,
    /// The entries after the snapshot.
    pub entries: Vec<Entry>,
    /// The index of the last entry that was applied to `state`.
    pub applied: u64,
    /// The state machine: all applied commands, concatenated.
    pub state: String,
}

impl Node {
    pub fn last_index(&self) -> u64 {
        self.snapshot.index + self.entries.len() as u64
    }

    /// The tests call this when entries are committed.
    pub fn apply_through(&mut self, commit: u64) {
        while self.applied < commit.min(self.last_index()) {
            let position = (self.applied - self.snapshot.index) as usize;
            self.state.push(self.entries[position].command);
            self.applied += 1;
        }
    }

    pub fn term_at(&self, index: u64) -> Option<u64> {
        // The snapshot keeps the term of its last entry, which the next append is checked against.
        if index == self.snapshot.index {
            return Some(self.snapshot.term);
        }

        let position = index.checked_sub(self.snapshot.index + 1)?;
        self.entries.get(position as usize).map(|entry| entry.term)
    }

    pub fn compact(&mut self) -> Result<(), SaveError> {
        // `state` reflects only the applied entries, so the later ones must stay in the log.
        let index = self.applied;
        let term = self
            .term_at(index)
            .expect("the last applied entry has a term");

        self.adopt(Snapshot {
            index,
            term,
            state: self.state.clone(),
        });
        self.save()
    }

    pub fn message_for(&self, next: u64) -> Message {
        let prev_index = next - 1;
        match self.term_at(prev_index) {
            Some(prev_term) => Message::Append {
                prev_index,
                prev_term,
                entries: self.entries[(prev_index - self.snapshot.index) as usize..].to_vec(),
            },
            // The follower needs entries that compaction has discarded.
            None => Message::InstallSnapshot(self.snapshot.clone()),
        }
    }

    pub fn on_append(
        &mut self,
        prev_index: u64,
        prev_term: u64,
        entries: &[Entry],
    ) -> Result<bool, SaveError> {
        // Entries inside the snapshot are committed, so they always count as matching.
        let is_compacted = prev_index < self.snapshot.index;
        if !is_compacted && self.term_at(prev_index) != Some(prev_term) {
            return Ok(false);
        }

        // Truncate only at a conflict. An old message may repeat part of the log, and must not
        // erase the entries after it.
        for (index, entry) in (prev_index + 1..).zip(entries) {
            if index > self.snapshot.index && self.term_at(index) != Some(entry.term) {
                let position = (index - self.snapshot.index - 1) as usize;
                self.entries.truncate(position);
                self.entries.push(*entry);
            }
        }

        // The leader counts an acknowledged entry as durable, so save before returning.
        self.storage.save_log(self.snapshot.index, &self.entries)?;
        Ok(true)
    }

    pub fn on_install(&mut self, snapshot: Snapshot) -> Result<(), SaveError> {
        // A delayed snapshot must not roll the state machine back.
        if snapshot.index <= self.applied {
            return Ok(());
        }

        self.adopt(snapshot);
        self.save()
    }

    pub fn recover(storage: Storage) -> Self {
        let snapshot = storage.snapshot();
        let (prev_index, saved) = storage.log();

        // After a crash between the two saves, the log is older than the snapshot and may overlap
        // it.
        let entries = entries_after(&snapshot, prev_index, &saved);
        Self {
            storage,
            entries,
            applied: snapshot.index,
            state: snapshot.state.clone(),
            snapshot,
        }
    }

    /// Replaces the state with a snapshot, and keeps the entries that continue it.
    fn adopt(&mut self, snapshot: Snapshot) {
        self.entries = entries_after(&snapshot, self.snapshot.index, &self.entries);
        self.applied = snapshot.index;
        self.state.clone_from(&snapshot.state);
        self.snapshot = snapshot;
    }

    /// Saves the snapshot first, because until then the old log is the only copy of its entries.
    fn save(&mut self) -> Result<(), SaveError> {
        self.storage.save_snapshot(&self.snapshot)?;
        self.storage.save_log(self.snapshot.index, &self.entries)
    }
}

/// Returns the part of a log that continues the snapshot. The log starts after `prev_index`.
fn entries_after(snapshot: &Snapshot, prev_index: u64, log: &[Entry]) -> Vec<Entry> {
    let overlap = snapshot.index.saturating_sub(prev_index) as usize;

    // If the snapshot's last entry has a different term here, the log has diverged from the
    // committed history.
    let continues_snapshot = overlap == 0
        || log
            .get(overlap - 1)
            .is_some_and(|last| last.term == snapshot.term);
    if continues_snapshot {
        log[overlap..].to_vec()
    } else {
        Vec::new()
    }
}

#[cfg(test)]
mod tests;

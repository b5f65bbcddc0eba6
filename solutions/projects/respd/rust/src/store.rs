//! The keys, with their values, deadlines and LRU order.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::time::UNIX_EPOCH;

use crate::resp::Bytes;

struct Entry {
    value: Bytes,
    deadline: Option<i64>,
    last_used: u64,
}

/// A key's new state, which doesn't depend on its old one.
pub enum Change {
    Put {
        key: Bytes,
        value: Bytes,
        deadline: Option<i64>,
    },
    Delete {
        key: Bytes,
    },
}

#[derive(Default)]
pub struct Store {
    entries: HashMap<Bytes, Entry>,
    /// The keys that have a TTL, earliest first. All times are Unix times in milliseconds.
    deadlines: BTreeSet<(i64, Bytes)>,
    now: i64,
    /// The keys by `last_used`. This is O(log n), but much simpler than a linked list in Rust.
    recency: BTreeMap<u64, Bytes>,
    /// Counts uses.
    clock: u64,
    usage: usize,
    limit: Option<usize>,
    changes: Vec<Change>,
}

impl Store {
    pub fn new(limit: Option<usize>) -> Self {
        Self {
            limit,
            ..Self::default()
        }
    }

    pub fn len(&self) -> usize {
        self.entries.len()
    }

    pub fn contains(&self, key: &[u8]) -> bool {
        self.entries.contains_key(key)
    }

    pub fn get(&mut self, key: &[u8]) -> Option<Bytes> {
        let entry = self.entries.get_mut(key)?;
        let key = self
            .recency
            .remove(&entry.last_used)
            .expect("every key is listed");
        self.clock += 1;
        entry.last_used = self.clock;
        self.recency.insert(self.clock, key);
        Some(entry.value.clone())
    }

    /// Stores pairs whose keys are distinct.
    pub fn put(
        &mut self,
        pairs: &[(&Bytes, &Bytes)],
        deadline: Option<i64>,
    ) -> Result<(), &'static str> {
        let size: usize = pairs
            .iter()
            .map(|(key, value)| key.len() + value.len())
            .sum();
        if self.limit.is_some_and(|limit| size > limit) {
            return Err("OOM the data is larger than MAXMEMORY");
        }
        for &(key, value) in pairs {
            self.insert(key.clone(), value.clone(), deadline);
            self.changes.push(Change::Put {
                key: key.clone(),
                value: value.clone(),
                deadline,
            });
        }
        // The new keys are the most recently used, and they fit, so they aren't evicted.
        self.evict();
        Ok(())
    }

    pub fn delete(&mut self, key: &[u8]) -> bool {
        let Some(key) = self.remove(key) else {
            return false;
        };
        self.changes.push(Change::Delete { key });
        true
    }

    pub fn deadline(&self, key: &[u8]) -> Option<i64> {
        self.entries.get(key)?.deadline
    }

    pub fn now(&self) -> i64 {
        self.now
    }

    /// Advances `now`, and removes every key that is overdue. This runs before each command, so a
    /// command never sees an expired key, and no key expires in the middle of a command.
    pub fn expire(&mut self) {
        self.now = UNIX_EPOCH.elapsed().unwrap_or_default().as_millis() as i64;
        while let Some((deadline, key)) = self.deadlines.first()
            && *deadline < self.now
        {
            // This needs no record, because the deadline already has one.
            self.remove(&key.clone());
        }
    }

    pub fn evict(&mut self) {
        while self.limit.is_some_and(|limit| self.usage > limit)
            && let Some((_, key)) = self.recency.first_key_value()
        {
            self.delete(&key.clone());
        }
    }

    /// Returns what `put` and `delete` have changed since the last call.
    pub fn take_changes(&mut self) -> Vec<Change> {
        std::mem::take(&mut self.changes)
    }

    /// Repeats recorded changes, without evicting or recording anything.
    pub fn apply(&mut self, changes: Vec<Change>) {
        for change in changes {
            match change {
                Change::Put {
                    key,
                    value,
                    deadline,
                } => self.insert(key, value, deadline),
                Change::Delete { key } => {
                    self.remove(&key);
                }
            }
        }
    }

    pub fn snapshot(&self) -> Vec<Change> {
        let changes = self.entries.iter().map(|(key, entry)| Change::Put {
            key: key.clone(),
            value: entry.value.clone(),
            deadline: entry.deadline,
        });
        changes.collect()
    }

    fn insert(&mut self, key: Bytes, value: Bytes, deadline: Option<i64>) {
        self.remove(&key);
        if let Some(deadline) = deadline {
            self.deadlines.insert((deadline, key.clone()));
        }
        self.usage += key.len() + value.len();
        self.clock += 1;
        self.recency.insert(self.clock, key.clone());
        let entry = Entry {
            value,
            deadline,
            last_used: self.clock,
        };
        self.entries.insert(key, entry);
    }

    /// Returns the key if it existed.
    fn remove(&mut self, key: &[u8]) -> Option<Bytes> {
        let (key, entry) = self.entries.remove_entry(key)?;
        if let Some(deadline) = entry.deadline {
            self.deadlines.remove(&(deadline, key.clone()));
        }
        self.usage -= key.len() + entry.value.len();
        self.recency.remove(&entry.last_used);
        Some(key)
    }
}

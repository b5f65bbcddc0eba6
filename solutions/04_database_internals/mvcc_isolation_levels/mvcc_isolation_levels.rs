use std::collections::{BTreeMap, BTreeSet};

pub type Key = u32;
/// A transaction ID.
pub type TxId = u64;
/// A commit number: 1, 2, 3 ...
pub type Commit = u64;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    ReadCommitted,
    Snapshot,
    Serializable,
}

/// Why a call was rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refused {
    /// Another open transaction has written the row. Retry after that transaction ends.
    WouldBlock,
    /// The transaction can't continue. After a rejected write, the caller must abort it.
    Conflict,
}

/// A current or past version of a row.
struct Version {
    /// The row's value, or `None` if the row was deleted.
    value: Option<i64>,
    by: TxId,
    /// The commit that made this version visible, or `None` while its transaction is open.
    at: Option<Commit>,
}

/// An open transaction.
struct Open {
    level: Level,
    /// The latest commit when the transaction began.
    began: Commit,
    wrote: bool,
    /// The read set: the keys it read with `get` or found with `scan`, and its scan predicates.
    keys: BTreeSet<Key>,
    predicates: Vec<Box<dyn Fn(Key, i64) -> bool>>,
}

/// A transactional table of integers.
#[derive(Default)]
pub struct Mvcc {
    /// The versions of each row, oldest first. Only the last one can be uncommitted.
    rows: BTreeMap<Key, Vec<Version>>,
    open: BTreeMap<TxId, Open>,
    last_commit: Commit,
    last_tx: TxId,
}

impl Mvcc {
    /// Begins a transaction.
    pub fn begin(&mut self, level: Level) -> TxId {
        self.last_tx += 1;
        let open = Open {
            level,
            began: self.last_commit,
            wrote: false,
            keys: BTreeSet::new(),
            predicates: Vec::new(),
        };
        self.open.insert(self.last_tx, open);
        self.last_tx
    }

    /// Returns the value of a row that is visible to a transaction.
    fn visible(&self, tx: TxId, versions: &[Version]) -> Option<i64> {
        let open = &self.open[&tx];

        // Read committed takes a new snapshot for each call. The other levels keep their first one.
        let horizon = match open.level {
            Level::ReadCommitted => self.last_commit,
            Level::Snapshot | Level::Serializable => open.began,
        };

        // A transaction sees its own uncommitted version, but nobody else's.
        let is_visible = |version: &&Version| match version.at {
            Some(commit) => commit <= horizon,
            None => version.by == tx,
        };
        let newest = versions.iter().rev().find(is_visible)?;
        newest.value
    }

    /// Returns the value of a row.
    pub fn get(&mut self, tx: TxId, key: Key) -> Option<i64> {
        // Record the key even if the row doesn't exist, because a later insert makes this read
        // stale.
        self.open.get_mut(&tx)?.keys.insert(key);
        self.visible(tx, self.rows.get(&key)?)
    }

    /// Returns the rows that match the predicate, in ascending key order.
    pub fn scan(
        &mut self,
        tx: TxId,
        predicate: impl Fn(Key, i64) -> bool + 'static,
    ) -> Vec<(Key, i64)> {
        let mut found = Vec::new();
        for (&key, versions) in &self.rows {
            if let Some(value) = self.visible(tx, versions)
                && predicate(key, value)
            {
                found.push((key, value));
            }
        }

        // Keep the predicate as well as the keys, so that `commit` can detect phantoms.
        if let Some(open) = self.open.get_mut(&tx) {
            open.keys.extend(found.iter().map(|(key, _)| *key));
            open.predicates.push(Box::new(predicate));
        }
        found
    }

    /// Given: inserts or updates a row.
    pub fn put(&mut self, tx: TxId, key: Key, value: i64) -> Result<(), Refused> {
        self.write(tx, key, Some(value))
    }

    /// Given: deletes a row, whether or not it exists.
    pub fn delete(&mut self, tx: TxId, key: Key) -> Result<(), Refused> {
        self.write(tx, key, None)
    }

    /// Adds a version to a row, or updates the transaction's own version.
    fn write(&mut self, tx: TxId, key: Key, value: Option<i64>) -> Result<(), Refused> {
        let versions = self.rows.entry(key).or_default();
        let open = self.open.get_mut(&tx).expect("the transaction is open");

        match versions.last_mut() {
            // An uncommitted version (`at` is `None`) acts as its transaction's row lock.
            Some(last) if last.at.is_none() && last.by != tx => return Err(Refused::WouldBlock),
            Some(last) if last.at.is_none() => last.value = value,
            // The first updater wins. Overwriting a version that this snapshot can't see could
            // cause a lost update.
            Some(last) if last.at > Some(open.began) && open.level != Level::ReadCommitted => {
                return Err(Refused::Conflict);
            }
            _ => versions.push(Version {
                value,
                by: tx,
                at: None,
            }),
        }
        open.wrote = true;
        Ok(())
    }

    /// Makes a transaction's writes visible, unless its isolation level forbids the commit.
    pub fn commit(&mut self, tx: TxId) -> Result<(), Refused> {
        if !self.reads_still_hold(tx) {
            self.abort(tx);
            return Err(Refused::Conflict);
        }

        self.open.remove(&tx);
        // All of the versions get the same commit number, so they become visible atomically.
        self.last_commit += 1;
        let versions = self.rows.values_mut().flatten();
        for version in versions.filter(|version| version.at.is_none() && version.by == tx) {
            version.at = Some(self.last_commit);
        }
        Ok(())
    }

    /// Returns whether everything that a serializable transaction read is still unchanged.
    fn reads_still_hold(&self, tx: TxId) -> bool {
        let open = &self.open[&tx];

        // A read-only transaction is serializable as of its snapshot, so it needs no validation.
        if open.level != Level::Serializable || !open.wrote {
            return true;
        }

        for (&key, versions) in &self.rows {
            for version in versions {
                let is_newer = version.at.is_some_and(|commit| commit > open.began);
                if !is_newer {
                    continue;
                }

                if open.keys.contains(&key) {
                    return false;
                }

                // A phantom is a row that one of the transaction's scans would now find.
                if let Some(value) = version.value
                    && open.predicates.iter().any(|matches| matches(key, value))
                {
                    return false;
                }
            }
        }
        true
    }

    /// Rolls back a transaction as if it had never run.
    pub fn abort(&mut self, tx: TxId) {
        self.open.remove(&tx);
        for versions in self.rows.values_mut() {
            // Removing the uncommitted versions also releases the row locks.
            versions.retain(|version| version.at.is_some() || version.by != tx);
        }
    }
}

#[cfg(test)]
mod tests;

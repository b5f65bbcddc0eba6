use std::collections::BTreeMap;

pub type Key = u32;
/// A commit number.
pub type Commit = u64;

/// One version of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Version {
    /// The row's value, or `None` if the row was deleted.
    pub value: Option<i64>,
    /// The commit that wrote this version.
    pub at: Commit,
}

/// A multi-version table.
#[derive(Default)]
pub struct Table {
    /// The versions of each row, oldest first.
    rows: BTreeMap<Key, Vec<Version>>,
    last_commit: Commit,
    /// The reference count of each open snapshot.
    snapshots: BTreeMap<Commit, usize>,
}

impl Table {
    /// Given: commits a set of writes, at most one per row. `None` deletes the row.
    pub fn commit(&mut self, writes: &[(Key, Option<i64>)]) {
        self.last_commit += 1;
        let at = self.last_commit;
        for (key, value) in writes {
            let value = *value;
            self.rows
                .entry(*key)
                .or_default()
                .push(Version { value, at });
        }
    }

    /// Opens a snapshot of the table's current state.
    pub fn open(&mut self) -> Commit {
        *self.snapshots.entry(self.last_commit).or_default() += 1;
        self.last_commit
    }

    /// Closes an open snapshot.
    pub fn close(&mut self, snapshot: Commit) {
        if let Some(ref_count) = self.snapshots.get_mut(&snapshot) {
            *ref_count -= 1;
            if *ref_count == 0 {
                self.snapshots.remove(&snapshot);
            }
        }
    }

    /// Returns the value of a row at an open snapshot or at the latest commit.
    pub fn read(&self, key: Key, snapshot: Commit) -> Option<i64> {
        let versions = self.rows.get(&key)?;
        let index = visible_index(versions, snapshot)?;
        versions[index].value
    }

    /// Removes the versions that are no longer visible to any reader.
    pub fn vacuum(&mut self) {
        // A future reader starts at the latest commit, so that counts as a snapshot too.
        let mut readers: Vec<Commit> = self.snapshots.keys().copied().collect();
        readers.push(self.last_commit);

        self.rows.retain(|_, versions| {
            // Each reader needs at most one version of a row. The readers are sorted, so duplicate
            // indexes are adjacent.
            let mut kept: Vec<usize> = readers
                .iter()
                .filter_map(|snapshot| visible_index(versions, *snapshot))
                .collect();
            kept.dedup();

            // A tombstone is only needed while there is an older version for it to hide.
            let kept = kept.into_iter().map(|i| versions[i]);
            *versions = kept.skip_while(|oldest| oldest.value.is_none()).collect();
            !versions.is_empty()
        });
    }
}

/// Returns the index of the version that is visible at a snapshot.
fn visible_index(versions: &[Version], snapshot: Commit) -> Option<usize> {
    versions
        .partition_point(|version| version.at <= snapshot)
        .checked_sub(1)
}

#[cfg(test)]
mod tests;

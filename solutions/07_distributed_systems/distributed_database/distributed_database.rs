use std::collections::BTreeMap;

pub type Key = u8;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Command {
    Get {
        at: u64,
    },
    Prewrite {
        start: u64,
        primary: Key,
        value: i64,
    },
    Commit {
        start: u64,
        at: u64,
    },
    Rollback {
        start: u64,
    },
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Reply {
    Value(Option<i64>),
    Locked {
        start: u64,
        primary: Key,
    },
    Prepared,
    /// Carries the commit timestamp.
    Committed(u64),
    Aborted,
}

#[derive(Debug, PartialEq)]
pub struct Dead;

pub trait Cluster {
    /// The timestamp oracle. Returns a number greater than any it has returned before.
    fn timestamp(&mut self) -> u64;
    /// Appends the command to the log of the key's shard and returns the result of `Shard::apply`.
    fn call(&mut self, key: Key, command: Command) -> Result<Reply, Dead>;
}

/// An uncommitted write. As in Percolator, its fate is decided on the `primary` key.
#[derive(Clone, Copy)]
struct Lock {
    start: u64,
    primary: Key,
    value: i64,
}

#[derive(Default)]
struct Row {
    lock: Option<Lock>,
    /// Keyed by commit timestamp.
    versions: BTreeMap<u64, i64>,
    /// Transaction outcomes, keyed by start timestamp.
    outcomes: BTreeMap<u64, Reply>,
}

impl Row {
    /// Commits the transaction on this key, or rolls it back if `commit_at` is `None`.
    fn finish(&mut self, start: u64, commit_at: Option<u64>) -> Reply {
        let own_lock = self.lock.take_if(|lock| lock.start == start);
        let reply = match (own_lock, commit_at) {
            (Some(lock), Some(at)) => {
                self.versions.insert(at, lock.value);
                Reply::Committed(at)
            }
            _ => Reply::Aborted,
        };

        // The first outcome is final, which settles a race between a commit and a rollback. A
        // rollback is recorded even without a lock, so that a late prewrite can't take one.
        *self.outcomes.entry(start).or_insert(reply)
    }
}

/// Add any fields you need.
#[derive(Default)]
pub struct Shard {
    rows: BTreeMap<Key, Row>,
}

impl Shard {
    pub fn apply(&mut self, key: Key, command: Command) -> Reply {
        let row = self.rows.entry(key).or_default();
        let locked = |Lock { start, primary, .. }| Reply::Locked { start, primary };

        match command {
            Command::Get { at } => match row.lock {
                // That transaction may have a commit timestamp below `at`, so the latest version
                // here may not be the right one.
                Some(lock) if lock.start < at => locked(lock),
                _ => {
                    let latest = row.versions.range(..at).next_back();
                    Reply::Value(latest.map(|(_, &value)| value))
                }
            },
            Command::Prewrite {
                start,
                primary,
                value,
            } => {
                if let Some(&reply) = row.outcomes.get(&start) {
                    return reply;
                }

                // A write-write conflict. The first committer wins, which prevents lost updates.
                if row.versions.range(start + 1..).next().is_some() {
                    return Reply::Aborted;
                }

                // Take the lock if it is free. A repeated prewrite finds its own lock, and
                // succeeds.
                let lock = *row.lock.get_or_insert(Lock {
                    start,
                    primary,
                    value,
                });
                if lock.start == start {
                    Reply::Prepared
                } else {
                    locked(lock)
                }
            }
            Command::Commit { start, at } => row.finish(start, Some(at)),
            Command::Rollback { start } => row.finish(start, None),
        }
    }
}

pub struct Txn {
    start: u64,
    writes: BTreeMap<Key, i64>,
}

impl Txn {
    /// Given.
    pub fn begin(cluster: &mut dyn Cluster) -> Self {
        Self {
            start: cluster.timestamp(),
            writes: BTreeMap::new(),
        }
    }

    /// Given: writes are buffered in the client until it commits.
    pub fn put(&mut self, key: Key, value: i64) {
        self.writes.insert(key, value);
    }

    pub fn get(&self, key: Key, cluster: &mut dyn Cluster) -> Result<Option<i64>, Dead> {
        if let Some(&value) = self.writes.get(&key) {
            return Ok(Some(value));
        }

        match call_resolving_locks(key, Command::Get { at: self.start }, cluster)? {
            Reply::Value(value) => Ok(value),
            other => unreachable!("a Get returned {other:?}"),
        }
    }

    pub fn commit(self, cluster: &mut dyn Cluster) -> Result<bool, Dead> {
        let start = self.start;
        let Some(&primary) = self.writes.keys().next() else {
            return Ok(true);
        };

        // Phase 1: lock every key.
        for (&key, &value) in &self.writes {
            let prewrite = Command::Prewrite {
                start,
                primary,
                value,
            };
            if call_resolving_locks(key, prewrite, cluster)? == Reply::Aborted {
                return self.abort(cluster);
            }
        }

        // Take the timestamp only after all locks are held, so that a reader with a later snapshot
        // finds either a lock or the new version on every key.
        let at = cluster.timestamp();

        // Phase 2. The first key is the primary, and its commit is the commit point. After that, no
        // other key can abort, and other clients finish the work if this one dies.
        for &key in self.writes.keys() {
            if cluster.call(key, Command::Commit { start, at })? == Reply::Aborted {
                return self.abort(cluster);
            }
        }
        Ok(true)
    }

    /// Rolls back every key, and returns `false` as the result of the commit.
    fn abort(&self, cluster: &mut dyn Cluster) -> Result<bool, Dead> {
        for &key in self.writes.keys() {
            cluster.call(key, Command::Rollback { start: self.start })?;
        }
        Ok(false)
    }
}

/// Sends a command, and retries it after resolving each lock that is in its way.
fn call_resolving_locks(
    key: Key,
    command: Command,
    cluster: &mut dyn Cluster,
) -> Result<Reply, Dead> {
    loop {
        let reply = cluster.call(key, command)?;
        let Reply::Locked { start, primary } = reply else {
            return Ok(reply);
        };

        // Only the primary knows the outcome. A rollback there either aborts the lock's transaction
        // or reports that it has already committed.
        let resolution = match cluster.call(primary, Command::Rollback { start })? {
            Reply::Committed(at) => Command::Commit { start, at },
            _ => Command::Rollback { start },
        };
        cluster.call(key, resolution)?;
    }
}

#[cfg(test)]
mod tests;

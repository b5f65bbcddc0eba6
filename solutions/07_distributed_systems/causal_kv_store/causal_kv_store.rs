use std::collections::BTreeMap;

/// A write to be sent to the other replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Write {
    pub key: String,
    pub value: String,
    /// The replica where the write was made.
    pub origin: usize,
    /// The number of writes from each replica that the origin had applied, including this one.
    pub seen: Vec<u64>,
    /// The write's Lamport timestamp.
    pub stamp: u64,
}

/// The state that a client carries from one replica to the next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session {
    /// The number of writes from each replica that the client may have seen. All zeros in a new
    /// session.
    pub seen: Vec<u64>,
}

/// This replica is missing a write that the session has seen. Retry later or at another replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotYet;

/// Given: returns whether a write is the next one from its origin and all its dependencies are
/// applied.
fn ready(write: &Write, applied: &[u64]) -> bool {
    let mut others = (0..applied.len()).filter(|&r| r != write.origin);
    write.seen[write.origin] == applied[write.origin] + 1
        && others.all(|r| write.seen[r] <= applied[r])
}

/// One replica of the store. You may change the fields.
pub struct Replica {
    id: usize,
    /// The number of writes from each replica that have been applied here.
    applied: Vec<u64>,
    /// The highest timestamp applied so far.
    clock: u64,
    /// The current winning write for each key.
    winners: BTreeMap<String, Write>,
    /// Buffered writes that arrived before their dependencies.
    early: Vec<Write>,
}

impl Replica {
    /// Given: creates an empty replica with the ID `id`, out of `replicas` in total.
    pub fn new(id: usize, replicas: usize) -> Self {
        Self {
            id,
            applied: vec![0; replicas],
            clock: 0,
            winners: BTreeMap::new(),
            early: Vec::new(),
        }
    }

    /// Given: returns the number of writes that are waiting for their dependencies.
    pub fn waiting(&self) -> usize {
        self.early.len()
    }

    /// Reads a key.
    pub fn get(&self, key: &str, session: &mut Session) -> Result<Option<String>, NotYet> {
        self.check_caught_up(session)?;

        // The client may act on what it reads, so its later requests depend on these writes.
        session.seen.clone_from(&self.applied);
        Ok(self.winners.get(key).map(|write| write.value.clone()))
    }

    /// Writes a key and returns the write to send to the other replicas.
    pub fn put(&mut self, key: &str, value: &str, session: &mut Session) -> Result<Write, NotYet> {
        self.check_caught_up(session)?;

        // The write depends on everything applied here, including other replicas' writes.
        let mut seen = self.applied.clone();
        seen[self.id] += 1;
        let write = Write {
            key: key.to_string(),
            value: value.to_string(),
            origin: self.id,
            seen,
            stamp: self.clock + 1,
        };

        self.apply(write.clone());
        session.seen.clone_from(&self.applied);
        Ok(write)
    }

    /// Handles an incoming write. Returns the number of writes applied as a result.
    pub fn on_replicate(&mut self, write: Write) -> usize {
        // Each origin's writes are applied in order, so its counter identifies a duplicate.
        let is_applied = write.seen[write.origin] <= self.applied[write.origin];
        if is_applied || self.early.contains(&write) {
            return 0;
        }

        // Applying one write can unblock others, so search the buffer again after each one.
        self.early.push(write);
        let mut applied_count = 0;
        while let Some(index) = self.early.iter().position(|w| ready(w, &self.applied)) {
            let write = self.early.swap_remove(index);
            self.apply(write);
            applied_count += 1;
        }
        applied_count
    }

    /// Rejects a session that has seen a write that is missing here. Serving it would break
    /// read-your-writes or monotonic reads.
    fn check_caught_up(&self, session: &Session) -> Result<(), NotYet> {
        let is_ahead = session
            .seen
            .iter()
            .zip(&self.applied)
            .any(|(seen, applied)| seen > applied);
        if is_ahead { Err(NotYet) } else { Ok(()) }
    }

    fn apply(&mut self, write: Write) {
        self.applied[write.origin] = write.seen[write.origin];
        self.clock = self.clock.max(write.stamp);

        // Last writer wins, by an order that doesn't depend on arrival, so all replicas converge.
        let winner = self.winners.get(&write.key);
        if winner.is_none_or(|winner| (winner.stamp, winner.origin) < (write.stamp, write.origin)) {
            self.winners.insert(write.key.clone(), write);
        }
    }
}

#[cfg(test)]
mod tests;

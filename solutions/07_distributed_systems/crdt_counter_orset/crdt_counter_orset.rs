use std::collections::{BTreeMap, BTreeSet};

pub type ReplicaId = u32;

/// One count per replica that only grows: a G-Counter, or a version vector.
#[derive(Clone, Debug, Default)]
struct Counts(BTreeMap<ReplicaId, u64>);

impl Counts {
    /// Adds to a replica's count, and returns the new count.
    fn increase(&mut self, replica: ReplicaId, amount: u64) -> u64 {
        let count = self.0.entry(replica).or_default();
        *count += amount;
        *count
    }

    fn merge(&mut self, other: &Self) {
        for (&replica, &count) in &other.0 {
            let own = self.0.entry(replica).or_default();
            // Unlike a sum, the maximum is idempotent, so a state that arrives twice counts once.
            *own = count.max(*own);
        }
    }

    fn total(&self) -> i64 {
        self.0.values().sum::<u64>() as i64
    }

    /// Returns whether this version vector has seen the add.
    fn has_seen(&self, (replica, number): Dot) -> bool {
        self.0.get(&replica).is_some_and(|&count| count >= number)
    }
}

/// Identifies an add by its replica and that replica's count of adds.
type Dot = (ReplicaId, u64);

#[derive(Clone, Debug, Default)]
pub struct PnCounter {
    increments: Counts,
    decrements: Counts,
}

impl PnCounter {
    pub fn add(&mut self, replica: ReplicaId, amount: i64) {
        // Merging keeps the higher count, so a count must never go down. Decrements therefore have
        // counts of their own.
        let counts = if amount < 0 {
            &mut self.decrements
        } else {
            &mut self.increments
        };
        counts.increase(replica, amount.unsigned_abs());
    }

    pub fn value(&self) -> i64 {
        self.increments.total() - self.decrements.total()
    }

    pub fn merge(&mut self, other: &Self) {
        self.increments.merge(&other.increments);
        self.decrements.merge(&other.decrements);
    }
}

#[derive(Clone, Debug, Default)]
pub struct LwwRegister {
    /// The winning write. Tuples compare field by field: the timestamp, and then the replica ID.
    latest: Option<(u64, ReplicaId, String)>,
}

impl LwwRegister {
    pub fn set(&mut self, replica: ReplicaId, timestamp: u64, value: &str) {
        // Treat a local write like a remote one, so that it loses if the clock has gone backward.
        self.merge(&Self {
            latest: Some((timestamp, replica, value.into())),
        });
    }

    pub fn value(&self) -> Option<&str> {
        self.latest.as_ref().map(|(_, _, value)| value.as_str())
    }

    pub fn merge(&mut self, other: &Self) {
        if other.latest > self.latest {
            self.latest.clone_from(&other.latest);
        }
    }
}

#[derive(Clone, Debug, Default)]
pub struct OrSet {
    /// The adds that haven't been canceled.
    adds: BTreeMap<Dot, String>,
    /// Every add that this replica has seen, canceled or not. This replaces tombstones.
    seen: Counts,
}

impl OrSet {
    pub fn add(&mut self, replica: ReplicaId, element: &str) {
        // The new add supersedes the earlier ones, so repeating an add doesn't use more memory.
        self.remove(element);

        let count = self.seen.increase(replica, 1);
        self.adds.insert((replica, count), element.into());
    }

    pub fn remove(&mut self, element: &str) {
        self.adds.retain(|_, added| added != element);
    }

    pub fn value(&self) -> BTreeSet<String> {
        self.adds.values().cloned().collect()
    }

    pub fn merge(&mut self, other: &Self) {
        // If a replica has seen an add but doesn't have it, the add was canceled. If it hasn't seen
        // the add, the add survives.
        let canceled_by_other =
            |dot: &Dot| other.seen.has_seen(*dot) && !other.adds.contains_key(dot);
        self.adds.retain(|dot, _| !canceled_by_other(dot));

        for (&dot, element) in &other.adds {
            if !self.seen.has_seen(dot) {
                self.adds.insert(dot, element.clone());
            }
        }

        // Merge these last, because the checks above need what each side had seen before.
        self.seen.merge(&other.seen);
    }
}

#[cfg(test)]
mod tests;

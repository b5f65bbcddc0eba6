use std::collections::{BTreeMap, BTreeSet, VecDeque};

pub type TxId = u64;
pub type Key = char;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mode {
    Shared,
    Exclusive,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Granted,
    Waiting,
    /// The request is part of a cycle and waits until the victim is released.
    Deadlock {
        victim: TxId,
    },
}

/// The lock table: the holders and waiters for each key.
#[derive(Default)]
pub struct LockManager {
    table: BTreeMap<Key, Lock>,
}

#[derive(Default)]
struct Lock {
    holders: BTreeMap<TxId, Mode>,
    /// The waiting requests, next in line first.
    queue: VecDeque<(TxId, Mode)>,
}

/// Given: returns whether two transactions can hold locks in these modes at the same time.
fn compatible(a: Mode, b: Mode) -> bool {
    a == Mode::Shared && b == Mode::Shared
}

impl Lock {
    /// Returns whether a request is compatible with all current holders.
    fn admits(&self, tx: TxId, mode: Mode) -> bool {
        // Ignore the transaction's own lock, or an upgrade would wait for itself.
        let mut others = self.holders.iter().filter(|(holder, _)| **holder != tx);
        others.all(|(_, held)| compatible(*held, mode))
    }

    /// Returns the transactions that this transaction is waiting for on this key.
    fn blockers(&self, tx: TxId) -> Vec<TxId> {
        let Some(position) = self.queue.iter().position(|(other, _)| *other == tx) else {
            return Vec::new();
        };
        let (_, mode) = self.queue[position];

        // No request jumps the queue, so those ahead of it can block it just as holders do.
        let holders = self.holders.iter().map(|(tx, mode)| (*tx, *mode));
        let queued_ahead = self.queue.iter().take(position).copied();
        holders
            .chain(queued_ahead)
            .filter(|(other, other_mode)| *other != tx && !compatible(*other_mode, mode))
            .map(|(other, _)| other)
            .collect()
    }
}

impl LockManager {
    /// Returns the youngest transaction that is in a cycle with this one, including this one
    /// itself.
    fn youngest_in_a_circle(&self, tx: TxId) -> Option<TxId> {
        // A transaction is in a cycle with `tx` if each of them can reach the other.
        let reachable = self.reachable_from(tx).into_iter();
        let in_cycle = reachable.filter(|other| self.reachable_from(*other).contains(&tx));
        in_cycle.max()
    }

    /// Returns all transactions that this one is waiting for, directly or transitively.
    fn reachable_from(&self, tx: TxId) -> BTreeSet<TxId> {
        let mut seen = BTreeSet::new();
        let mut stack = vec![tx];
        while let Some(next) = stack.pop() {
            for blocker in self.table.values().flat_map(|lock| lock.blockers(next)) {
                if seen.insert(blocker) {
                    stack.push(blocker);
                }
            }
        }
        seen
    }

    /// Requests a lock, or returns the current status of a waiting request.
    pub fn lock(&mut self, tx: TxId, key: Key, mode: Mode) -> Outcome {
        let lock = self.table.entry(key).or_default();
        let held = lock.holders.get(&tx);

        // `Exclusive` compares greater than `Shared`, so a held lock covers any weaker request.
        if held.is_some_and(|held| *held >= mode) {
            return Outcome::Granted;
        }

        let is_upgrade = held.is_some();
        let is_queued = lock.queue.iter().any(|(other, _)| *other == tx);

        // Waiting behind the queue keeps a stream of readers from starving a writer. An upgrade
        // can't wait there, because the queue is waiting for the lock that it already holds.
        let is_first_in_line = is_upgrade || lock.queue.is_empty();
        if !is_queued && is_first_in_line && lock.admits(tx, mode) {
            lock.holders.insert(tx, mode);
            return Outcome::Granted;
        }

        // A repeated request keeps its place in the queue.
        if !is_queued {
            if is_upgrade {
                lock.queue.push_front((tx, mode));
            } else {
                lock.queue.push_back((tx, mode));
            }
        }

        match self.youngest_in_a_circle(tx) {
            Some(victim) => Outcome::Deadlock { victim },
            None => Outcome::Waiting,
        }
    }

    /// Ends a transaction and returns the requests that are granted as a result.
    pub fn release_all(&mut self, tx: TxId) -> Vec<(TxId, Key)> {
        let mut granted = Vec::new();
        self.table.retain(|key, lock| {
            lock.holders.remove(&tx);
            lock.queue.retain(|(other, _)| *other != tx);

            // Grant from the front, and stop at the first conflict so that no request jumps the
            // queue. Removing a waiting request can unblock others too.
            while let Some((next, mode)) = lock.queue.front().copied()
                && lock.admits(next, mode)
            {
                lock.queue.pop_front();
                lock.holders.insert(next, mode);
                granted.push((next, *key));
            }

            // Remove a lock that has no holders. Its queue is then empty too, because the loop
            // would have granted the first request.
            !lock.holders.is_empty()
        });
        granted
    }

    /// Given: returns whether there are no holders and no waiters.
    pub fn is_empty(&self) -> bool {
        self.table.is_empty()
    }
}

#[cfg(test)]
mod tests;

use std::collections::{HashMap, HashSet};

pub type ThreadId = usize;
pub type LockId = usize;

#[derive(Debug, Default)]
pub struct WaitGraph {
    holder: HashMap<LockId, ThreadId>,
    waits_for: HashMap<ThreadId, LockId>,
}

impl WaitGraph {
    /// Records that `thread` now holds `lock`, which was free.
    pub fn acquired(&mut self, thread: ThreadId, lock: LockId) {
        self.waits_for.remove(&thread);
        self.holder.insert(lock, thread);
    }

    /// Records that `lock` is free. Threads that were waiting for it are still blocked.
    pub fn released(&mut self, lock: LockId) {
        self.holder.remove(&lock);
    }

    /// Records that `thread` is waiting for `lock`, which is held.
    pub fn block(&mut self, thread: ThreadId, lock: LockId) -> Option<Vec<ThreadId>> {
        self.waits_for.insert(thread, lock);

        // A thread waits for at most one lock, and a lock has at most one holder, so there is only
        // one path to follow. It ends without a cycle at a running thread or a free lock.
        let mut path = vec![thread];
        loop {
            let waiter = path.last()?;
            let wanted = self.waits_for.get(waiter)?;
            let holder = *self.holder.get(wanted)?;
            if let Some(cycle_start) = path.iter().position(|&seen| seen == holder) {
                // The earlier threads are stuck behind the cycle but aren't part of it.
                return Some(path.split_off(cycle_start));
            }
            path.push(holder);
        }
    }
}

/// A lock order inversion: an acquisition that could deadlock under a different interleaving.
#[derive(Debug, PartialEq, Eq)]
pub struct Inversion;

/// Each thread's calls are independent. `LockOrder` doesn't check that a lock is free.
#[derive(Debug, Default)]
pub struct LockOrder {
    held: HashMap<ThreadId, Vec<LockId>>,
    /// For each lock, the locks that have been acquired while it was held.
    later: HashMap<LockId, HashSet<LockId>>,
}

impl LockOrder {
    pub fn acquire(&mut self, thread: ThreadId, lock: LockId) -> Result<(), Inversion> {
        let held = self.held.entry(thread).or_default();

        // The order is transitive, so search every lock that comes after this one (DFS). The search
        // starts at `lock` itself, which also catches acquiring it twice.
        let mut stack = vec![lock];
        let mut seen = HashSet::new();
        while let Some(next) = stack.pop() {
            if held.contains(&next) {
                return Err(Inversion);
            }
            if seen.insert(next)
                && let Some(later) = self.later.get(&next)
            {
                stack.extend(later);
            }
        }

        // Record the new edges only now, so that a failed call changes nothing.
        for &earlier in held.iter() {
            self.later.entry(earlier).or_default().insert(lock);
        }
        held.push(lock);
        Ok(())
    }

    /// Releases a lock that `thread` holds.
    pub fn release(&mut self, thread: ThreadId, lock: LockId) {
        // Keep the edges in `later`, because an inversion is a bug even if the two orders never
        // overlap in time.
        let held = self.held.entry(thread).or_default();
        held.retain(|&other| other != lock);
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    Granted,
    ExceedsClaim,
    Wait,
    Unsafe,
}

/// Every list of amounts has one entry per resource.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Banker {
    pub available: Vec<u32>,
    /// The amounts that each process holds.
    pub allocation: Vec<Vec<u32>>,
    /// The amounts that each process may still request.
    pub need: Vec<Vec<u32>>,
}

/// Returns whether every amount is within its limit.
fn is_within(amounts: &[u32], limits: &[u32]) -> bool {
    amounts
        .iter()
        .zip(limits)
        .all(|(amount, limit)| amount <= limit)
}

impl Banker {
    pub fn safe_order(&self) -> Option<Vec<usize>> {
        let mut free = self.available.clone();
        let mut order = Vec::new();
        while order.len() < self.need.len() {
            // A greedy choice is safe, because a process that finishes only ever adds to `free`.
            let can_finish = |process: usize| is_within(&self.need[process], &free);
            let mut unfinished = (0..self.need.len()).filter(|process| !order.contains(process));
            let next = unfinished.find(|&process| can_finish(process))?;

            for (free, held) in free.iter_mut().zip(&self.allocation[next]) {
                *free += held;
            }
            order.push(next);
        }
        Some(order)
    }

    pub fn request(&mut self, process: usize, amounts: &[u32]) -> Decision {
        if !is_within(amounts, &self.need[process]) {
            return Decision::ExceedsClaim;
        }
        if !is_within(amounts, &self.available) {
            return Decision::Wait;
        }

        // Try the request on a copy, so that an unsafe one leaves the state unchanged.
        let mut trial = self.clone();
        for (resource, amount) in amounts.iter().enumerate() {
            trial.available[resource] -= amount;
            trial.allocation[process][resource] += amount;
            trial.need[process][resource] -= amount;
        }
        if trial.safe_order().is_none() {
            return Decision::Unsafe;
        }

        *self = trial;
        Decision::Granted
    }
}

#[cfg(test)]
mod tests;

//! What the simulator knows about one node.

use std::collections::BTreeSet;

use seeded::Rng;

use crate::process::NodeProcess;
use crate::protocol::{Output, RequestId, Role, Storage};

/// If storage shrinks by less than this, it has only lost something like a vote.
const MIN_ENTRY_BYTES: usize = 10;

/// A node's clock, which only advances while it isn't stalled.
#[derive(Default)]
pub(super) struct Clock {
    /// How far it is behind the simulated time, not counting the current stall.
    lag: u64,
    stalled_since: Option<u64>,
}

impl Clock {
    pub fn read(&self, time: u64) -> u64 {
        self.stalled_since.unwrap_or(time) - self.lag
    }

    pub fn is_running(&self) -> bool {
        self.stalled_since.is_none()
    }

    pub fn set_running(&mut self, is_running: bool, time: u64) {
        self.lag = time - self.read(time);
        self.stalled_since = (!is_running).then_some(time);
    }
}

/// Counts what a node's current process has done.
#[derive(Clone, Copy, Default)]
pub(super) struct Activity {
    /// The elections that it has won.
    pub wins: u32,
    /// The lines that wrote to its storage, and those that made it smaller.
    pub stores: u32,
    pub shrinks: u32,
}

pub(super) struct Member {
    /// `None` while the node is down.
    pub process: Option<NodeProcess>,
    /// The number of the current process, and of the lines that it has read.
    pub life: usize,
    pub lines: usize,
    pub storage: Storage,
    pub activity: Activity,
    pub clock: Clock,
    pub rng: Rng,
    pub wake: Option<u64>,
    /// The number of consecutive timer events that asked for a `wake` that was already due.
    pub spins: usize,
    /// Whether the node is killed in the middle of its next line that stores something.
    pub is_doomed: bool,
    pub term: u64,
    /// The step that first reported `term`.
    pub term_step: usize,
    pub role: Role,
    /// The highest index that this process has applied, and the step that did.
    pub last_applied: Option<(u64, usize)>,
    /// The requests that this process has applied.
    pub applied: BTreeSet<RequestId>,
}

impl Member {
    pub fn new(rng: Rng) -> Self {
        Self {
            process: None,
            life: 0,
            lines: 0,
            storage: Storage::new(),
            activity: Activity::default(),
            clock: Clock::default(),
            rng,
            wake: None,
            spins: 0,
            is_doomed: false,
            term: 0,
            term_step: 0,
            role: Role::Follower,
            last_applied: None,
            applied: BTreeSet::new(),
        }
    }

    /// Makes a line's changes to the storage.
    pub fn store(&mut self, output: &Output) {
        let size = |storage: &Storage| -> usize {
            let values = output.store.keys().filter_map(|key| storage.get(key));
            values.map(String::len).sum()
        };
        let before = size(&self.storage);
        output.write_to(&mut self.storage);
        self.activity.stores += 1;
        self.activity.shrinks += u32::from(size(&self.storage) + MIN_ENTRY_BYTES <= before);
    }

    /// Kills the process, and forgets what it had in memory.
    pub fn kill(&mut self) {
        self.process = None;
        self.activity = Activity::default();
        self.wake = None;
        self.spins = 0;
        self.is_doomed = false;
        self.role = Role::Follower;
        self.last_applied = None;
        self.applied.clear();
    }

    /// Returns the time until the timer fires, unless it never will as things are.
    pub fn timer(&self, time: u64) -> Option<u64> {
        let left = self.wake?.saturating_sub(self.clock.read(time));
        (left == 0 || self.clock.is_running()).then_some(left)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stalled_clock_resumes_where_it_stopped() {
        let mut clock = Clock::default();
        clock.set_running(false, 10);
        clock.set_running(false, 30);
        assert_eq!(clock.read(50), 10);
        clock.set_running(true, 50);
        assert_eq!(clock.read(55), 15);
    }
}

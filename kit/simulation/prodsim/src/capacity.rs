//! A first-in, first-out queue in front of a fixed number of workers.

use std::time::Duration;

use tokio::time::Instant;

/// Schedules a server's work. Accepted work is always done, even if the caller has given up, which
/// is why an overloaded server is slow to recover.
pub(crate) struct Capacity {
    /// When each worker will have finished the work assigned to it.
    free_at: Vec<Instant>,
}

impl Capacity {
    pub(crate) fn new(workers: usize) -> Self {
        Self {
            free_at: vec![Instant::now(); workers.max(1)],
        }
    }

    /// Queues `work` and returns when it will be finished.
    pub(crate) fn schedule(&mut self, work: Duration) -> Instant {
        let worker = self.free_at.iter_mut().min().expect("there is a worker");
        *worker = Instant::now().max(*worker) + work;
        *worker
    }

    /// Returns how long new work would wait for a worker.
    pub(crate) fn queue_delay(&self) -> Duration {
        let first = self.free_at.iter().min().expect("there is a worker");
        first.saturating_duration_since(Instant::now())
    }
}

//! Lets the runs that the learner is waiting for go before those in the background.
//!
//! A background run gives way between two stages. Suspending its tests or lowering their priority
//! could make them time out.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use backlings_base::supervise::Cancel;

/// A background run holds its project's lock, so it can't give way forever.
const MAX_WAIT: Duration = Duration::from_secs(30);
const POLL_INTERVAL: Duration = Duration::from_millis(25);

/// Counts the runs in the foreground.
#[derive(Default)]
pub(crate) struct Foreground {
    runs: AtomicUsize,
}

impl Foreground {
    pub(crate) fn run<T>(&self, work: impl FnOnce() -> T) -> T {
        self.runs.fetch_add(1, Ordering::Relaxed);
        let result = work();
        self.runs.fetch_sub(1, Ordering::Relaxed);
        result
    }

    /// Waits until nothing is running in the foreground.
    pub(crate) fn give_way(&self, cancel: &Cancel) {
        let started = Instant::now();
        while self.runs.load(Ordering::Relaxed) > 0
            && !cancel.is_cancelled()
            && started.elapsed() < MAX_WAIT
        {
            thread::sleep(POLL_INTERVAL);
        }
    }
}

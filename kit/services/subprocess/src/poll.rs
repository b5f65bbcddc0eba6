//! Waits for a condition.

use std::thread;
use std::time::{Duration, Instant};

const MIN_POLL_INTERVAL: Duration = Duration::from_millis(2);
const MAX_POLL_INTERVAL: Duration = Duration::from_millis(25);

/// Calls `check` until it returns a value or `limit` has passed. The calls become less frequent.
pub fn poll<T>(limit: Duration, mut check: impl FnMut() -> Option<T>) -> Option<T> {
    let start = Instant::now();
    loop {
        // Read the clock first, so that the last check happens after the deadline.
        let is_last = start.elapsed() >= limit;
        let value = check();
        if value.is_some() || is_last {
            return value;
        }
        thread::sleep((start.elapsed() / 25).clamp(MIN_POLL_INTERVAL, MAX_POLL_INTERVAL));
    }
}

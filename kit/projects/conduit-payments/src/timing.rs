//! How long the tests wait.

use std::fmt::Display;
use std::thread;
use std::time::{Duration, Instant};

use http_tests::{EXPECTED_STATE, PATIENCE, Wait};

/// How long to watch for something that must not happen. This is several polling intervals.
pub const QUIET: Duration = Duration::from_millis(100);

/// A duration in milliseconds that doesn't end during a test.
pub const NEVER: &str = "600000";

/// How long a request that overlaps a paused one gets to finish or to wait for a database lock. A
/// service that makes them take turns in memory does neither.
pub const HEAD_START: Duration = Duration::from_millis(300);

/// Calls `check` until it returns a value, for up to [`PATIENCE`]. The pauses grow, so that a check
/// that sends requests doesn't take much CPU time from the service.
pub fn eventually<T>(check: impl FnMut() -> Option<T>) -> Option<T> {
    wait_for(EXPECTED_STATE, check)
}

/// Like [`eventually`]. If it takes a while, the learner sees "Waiting for `expected`".
pub(crate) fn wait_for<T>(
    expected: impl Display,
    mut check: impl FnMut() -> Option<T>,
) -> Option<T> {
    let _wait = Wait::begin(expected, PATIENCE);
    let start = Instant::now();
    loop {
        let elapsed = start.elapsed();
        let value = check();
        if value.is_some() || elapsed >= PATIENCE {
            return value;
        }
        thread::sleep(Duration::from_millis(5) + elapsed / 8);
    }
}

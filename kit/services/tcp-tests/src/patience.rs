//! How long the tests wait.

use std::fmt::Display;
use std::thread;
use std::time::{Duration, Instant};

use subprocess::{EXPECTED_STATE, has_timed_out, poll_for, record_timeout};

use crate::transcript::{Event, Recorder};

const AFTER_A_TIMEOUT: Duration = Duration::from_millis(1500);

/// Returns how long to wait for something that a server should do right away. The time is shorter after
/// the first timeout, because the run has failed by then, and other tests often hang in the same way.
pub fn patience() -> Duration {
    if has_timed_out() {
        AFTER_A_TIMEOUT
    } else {
        subprocess::PATIENCE
    }
}

/// Calls `check` until it returns a value. `None` means that it timed out, and the test must then fail.
pub fn eventually<T>(check: impl FnMut() -> Option<T>) -> Option<T> {
    wait_for(EXPECTED_STATE, check)
}

/// Like [`eventually`]. If it takes a while, the learner sees "Waiting for `expected`".
pub fn wait_for<T>(expected: impl Display, check: impl FnMut() -> Option<T>) -> Option<T> {
    let value = poll_for(expected, patience(), check);
    if value.is_none() {
        record_timeout();
    }
    value
}

/// Sleeps until `duration` has passed since `start`. Reports show the wait, and replay scripts repeat it,
/// even if the test was so slow that nothing was left of it.
pub fn sleep_since(start: Instant, duration: Duration) {
    thread::sleep(duration.saturating_sub(start.elapsed()));
    Recorder::for_this_test().record(Event::Sleep(start, duration));
}

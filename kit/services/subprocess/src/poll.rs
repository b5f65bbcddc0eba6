//! Waits for a condition.

use std::fmt::Display;
use std::thread;
use std::time::{Duration, Instant};

use test_events::Wait;

const MIN_POLL_INTERVAL: Duration = Duration::from_millis(2);
const MAX_POLL_INTERVAL: Duration = Duration::from_millis(25);

/// Describes a wait for a condition that the test hasn't described.
pub const EXPECTED_STATE: &str = "the service to reach the expected state";

/// Calls `check` until it returns a value or `limit` has passed. The calls become less frequent.
pub fn poll<T>(limit: Duration, check: impl FnMut() -> Option<T>) -> Option<T> {
    poll_for(EXPECTED_STATE, limit, check)
}

/// Like [`poll`]. If it takes a while, the learner sees "Waiting for `expected`".
pub fn poll_for<T>(
    expected: impl Display,
    limit: Duration,
    check: impl FnMut() -> Option<T>,
) -> Option<T> {
    let _wait = Wait::begin(expected, limit);
    poll_silently(limit, check)
}

/// Like [`poll`], for a caller that has its own [`Wait`] or expects the time to run out.
pub fn poll_silently<T>(limit: Duration, mut check: impl FnMut() -> Option<T>) -> Option<T> {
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

/// Turns a failure message such as "the call must end" into the description "the call to end".
pub fn awaited(requirement: &str) -> String {
    let Some((subject, predicate)) = requirement.split_once(" must ") else {
        return EXPECTED_STATE.into();
    };

    // A circumstance such as "after SIGTERM, " can't follow "Waiting for ".
    let subject = subject.rsplit(", ").next().unwrap_or(subject);
    let subject = subject.rsplit(": ").next().unwrap_or(subject);
    match predicate.strip_prefix("not ") {
        Some(predicate) => format!("{subject} not to {predicate}"),
        None => format!("{subject} to {predicate}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_requirement_becomes_a_noun_phrase() {
        for (requirement, expected) in [
            ("RecordScan must respond", "RecordScan to respond"),
            ("a call must not block", "a call not to block"),
            ("with ROLE=a, the program must exit", "the program to exit"),
            ("expected a response", EXPECTED_STATE),
        ] {
            assert_eq!(awaited(requirement), expected);
        }
    }
}

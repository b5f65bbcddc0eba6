//! Waits that allow for a Kafka client's backoff and for rebalances.

use std::time::Duration;

use subprocess::{has_timed_out, record_received, record_timeout};

use crate::report::{fail, poll_until};

/// By default, librdkafka waits up to 10 seconds before it reconnects.
const PATIENCE: Duration = Duration::from_secs(25);

/// Once a test has timed out, the run has failed, and the others often hang in the same way.
const SHORT_PATIENCE: Duration = Duration::from_secs(10);

/// Calls `attempt` until it succeeds. Otherwise, the test fails and shows the last error.
#[track_caller]
pub fn wait_for_kafka<T>(expected: &str, mut attempt: impl FnMut() -> Result<T, String>) -> T {
    let limit = if has_timed_out() {
        SHORT_PATIENCE
    } else {
        PATIENCE
    };
    let check = || attempt().map_err(|actual| record_received(|| actual)).ok();
    if let Some(value) = poll_until(expected, limit, check) {
        return value;
    }

    match attempt() {
        Ok(value) => value,
        Err(actual) => {
            record_timeout();
            fail(expected, actual)
        }
    }
}

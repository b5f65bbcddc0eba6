//! Waits that allow for a Kafka client's backoff and for rebalances.

use std::time::Duration;

use subprocess::has_timed_out;

use crate::report::eventually_within;

/// By default, librdkafka waits up to 10 seconds before it reconnects.
const PATIENCE: Duration = Duration::from_secs(25);

/// Once a test has timed out, the run has failed, and the others often hang in the same way.
const SHORT_PATIENCE: Duration = Duration::from_secs(10);

/// Calls `attempt` until it succeeds. Otherwise, the test fails and shows the last error.
#[track_caller]
pub fn wait_for_kafka<T>(expected: &str, attempt: impl FnMut() -> Result<T, String>) -> T {
    let limit = if has_timed_out() {
        SHORT_PATIENCE
    } else {
        PATIENCE
    };
    eventually_within(limit, expected, attempt)
}

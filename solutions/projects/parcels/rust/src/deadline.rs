//! Reads and enforces deadlines.

use std::time::Duration;

use tokio::time::{Instant, timeout_at};
use tonic::Status;
use tonic::metadata::MetadataMap;

/// Parses `grpc-timeout`, such as `250m`, because tonic has no method that returns it.
pub fn of_caller(metadata: &MetadataMap) -> Option<Duration> {
    let header = metadata.get("grpc-timeout")?.to_str().ok()?;
    let (digits, unit) = header.split_at(header.len().checked_sub(1)?);

    let unit = match unit {
        "H" => Duration::from_hours(1),
        "M" => Duration::from_mins(1),
        "S" => Duration::from_secs(1),
        "m" => Duration::from_millis(1),
        "u" => Duration::from_micros(1),
        "n" => Duration::from_nanos(1),
        _ => return None,
    };
    unit.checked_mul(digits.parse().ok()?)
}

/// Fails with `DEADLINE_EXCEEDED` if a call takes too long. tonic's own timer leaves out the time
/// to connect, and reports `CANCELLED`.
pub async fn enforce<T>(
    timeout: Duration,
    call: impl Future<Output = Result<T, Status>>,
) -> Result<T, Status> {
    let deadline = Instant::now() + timeout;

    match timeout_at(deadline, call).await {
        // The two timers expire together, so check the clock in case tonic's came first.
        Ok(result) if Instant::now() < deadline => result,
        _ => Err(Status::deadline_exceeded("the deadline has passed")),
    }
}

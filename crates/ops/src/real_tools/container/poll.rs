//! Waits for something that can only be observed by asking again.

use std::time::{Duration, Instant};

use backlings_base::supervise::Cancel;

use crate::real_tools::stop::Stop;

/// Repeats `attempt` until it has a result. Returns `None` after `timeout`.
pub(super) fn poll<T>(
    timeout: Duration,
    cancel: &Cancel,
    mut attempt: impl FnMut() -> Result<Option<T>, Stop>,
) -> Result<Option<T>, Stop> {
    const MAX_PAUSE: Duration = Duration::from_millis(250);

    let start = Instant::now();
    while !cancel.is_cancelled() {
        let result = attempt()?;
        if result.is_some() || start.elapsed() > timeout {
            return Ok(result);
        }
        std::thread::sleep((start.elapsed() / 4).min(MAX_PAUSE));
    }

    Err(Stop::Cancelled)
}

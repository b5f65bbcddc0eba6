//! Converts a deadline for the `poll` system call.

use std::time::Instant;

use rustix::event::Timespec;

/// Returns the timeout that makes `poll` wait until `deadline`.
pub(super) fn time_until(deadline: Instant) -> Option<Timespec> {
    Timespec::try_from(deadline.saturating_duration_since(Instant::now())).ok()
}

//! Lets the remaining tests wait less once one has timed out, because they often hang in the same way.

use std::sync::atomic::{AtomicBool, Ordering};

static HAS_TIMED_OUT: AtomicBool = AtomicBool::new(false);

/// Records that a test has waited for the program in vain.
pub fn record_timeout() {
    HAS_TIMED_OUT.store(true, Ordering::Relaxed);
}

/// Returns whether any test in this process has called [`record_timeout`].
pub fn has_timed_out() -> bool {
    HAS_TIMED_OUT.load(Ordering::Relaxed)
}

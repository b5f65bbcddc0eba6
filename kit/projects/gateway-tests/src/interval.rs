//! Runs the few tests in which a configured interval has to end, so that a busy machine can't fail them.

use std::cell::Cell;
use std::panic::{self, AssertUnwindSafe};
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

const INTERVALS_MS: [u64; 4] = [200, 600, 2400, 9600];

/// A start that takes longer suggests an overloaded machine.
const SLOW_START: Duration = Duration::from_secs(1);

static IS_OVERLOADED: AtomicBool = AtomicBool::new(false);
static HAS_FAILED: AtomicBool = AtomicBool::new(false);

thread_local! {
    static CURRENT_MS: Cell<Option<u64>> = const { Cell::new(None) };
}

/// The panic payload that starts a test over.
struct Repeat;

/// Calls `test` with a short interval in milliseconds. If it fails, the gateway or the test may only have
/// been slow, so it's repeated with longer intervals. Don't use this for races, which it would hide.
pub fn with_interval(test: impl Fn(u64)) {
    for ms in INTERVALS_MS {
        CURRENT_MS.set(Some(ms));
        let result = panic::catch_unwind(AssertUnwindSafe(|| test(ms)));
        CURRENT_MS.set(None);
        match result {
            Ok(()) => return,
            Err(payload) if payload.is::<Repeat>() => {}
            Err(payload) => panic::resume_unwind(payload),
        }
    }
}

/// Sleeps until `ms` milliseconds after `start`.
pub fn sleep_until(start: Instant, ms: u64) {
    thread::sleep(Duration::from_millis(ms).saturating_sub(start.elapsed()));
}

/// Returns how long to wait for something that the gateway should do, at the latest when an interval ends.
pub(crate) fn patience() -> Duration {
    tcp_tests::patience() + Duration::from_millis(2 * CURRENT_MS.get().unwrap_or(0))
}

/// Starts the test over if there is a longer interval to try.
pub(crate) fn repeat_if_possible() {
    // Once the verdict is certain, longer intervals would only delay it.
    let [_, long, longer, longest] = INTERVALS_MS;
    let last = if HAS_FAILED.load(Ordering::Relaxed) {
        long
    } else if is_overloaded() {
        longest
    } else {
        longer
    };
    if CURRENT_MS.get().is_some_and(|ms| ms < last) {
        panic::resume_unwind(Box::new(Repeat));
    }
}

pub(crate) fn is_overloaded() -> bool {
    IS_OVERLOADED.load(Ordering::Relaxed)
}

pub(crate) fn record_start(duration: Duration) {
    IS_OVERLOADED.fetch_or(duration > SLOW_START, Ordering::Relaxed);
}

pub(crate) fn record_failure() {
    HAS_FAILED.store(true, Ordering::Relaxed);
}

//! Makes `std::time::Instant` and `SystemTime` follow the virtual clock during a simulation.
//!
//! Both call the C library's `clock_gettime`, and the linker prefers the definition here. Other
//! threads and other clocks, such as those for CPU time, are unaffected.

#![expect(unsafe_code, reason = "this wraps a system call")]

use std::cell::Cell;
use std::time::Duration;

use libc::{CLOCK_MONOTONIC, CLOCK_REALTIME, c_int, clockid_t, timespec};

#[derive(Clone, Copy)]
struct Origin {
    start: tokio::time::Instant,
    /// The real monotonic time at `start`.
    monotonic: Duration,
}

thread_local! {
    static ORIGIN: Cell<Option<Origin>> = const { Cell::new(None) };
}

/// Keeps this thread's clocks virtual until it is dropped.
pub(crate) struct VirtualClocks(());

impl VirtualClocks {
    /// Call this inside a runtime whose clock is paused.
    pub(crate) fn enable() -> Self {
        ORIGIN.set(Some(Origin {
            start: tokio::time::Instant::now(),
            monotonic: real_time(CLOCK_MONOTONIC).expect("Linux has a monotonic clock"),
        }));
        Self(())
    }
}

impl Drop for VirtualClocks {
    fn drop(&mut self) {
        ORIGIN.set(None);
    }
}

fn real_time(clock: clockid_t) -> Option<Duration> {
    let mut time = timespec {
        tv_sec: 0,
        tv_nsec: 0,
    };
    // SAFETY: the call only writes to `time`, which has the kernel's layout on 64-bit Linux.
    let status = unsafe { libc::syscall(libc::SYS_clock_gettime, clock, &raw mut time) };
    (status == 0).then(|| Duration::new(time.tv_sec as u64, time.tv_nsec as u32))
}

fn virtual_time(clock: clockid_t) -> Option<Duration> {
    // Taking the origin ends the recursion if tokio itself reads the real clock.
    let origin = ORIGIN.take()?;
    let elapsed = origin.start.elapsed();
    ORIGIN.set(Some(origin));
    match clock {
        CLOCK_MONOTONIC => Some(origin.monotonic + elapsed),
        // This one also keeps ticking, because services derive jitter and IDs from its nanoseconds.
        CLOCK_REALTIME => Some(real_time(clock)? + elapsed),
        _ => None,
    }
}

/// # Safety
///
/// `result` must be valid for a write.
#[unsafe(no_mangle)]
unsafe extern "C" fn clock_gettime(clock: clockid_t, result: *mut timespec) -> c_int {
    let Some(time) = virtual_time(clock).or_else(|| real_time(clock)) else {
        // The system call has set `errno`.
        return -1;
    };
    let (tv_sec, tv_nsec) = (time.as_secs() as i64, time.subsec_nanos().into());
    // SAFETY: the caller guarantees that `result` is valid.
    unsafe { result.write(timespec { tv_sec, tv_nsec }) };
    0
}

#[cfg(test)]
mod tests {
    use std::time::{Instant, SystemTime};

    use super::*;

    #[test]
    fn the_standard_clocks_advance_with_a_simulation_until_it_ends() {
        let span = Duration::from_secs(1500);
        let end = crate::run(1, async |sim| {
            let (monotonic, wall) = (Instant::now(), SystemTime::now());
            sim.at(span.as_secs()).await;
            assert_eq!(monotonic.elapsed(), span);
            assert!(wall.elapsed().unwrap() >= span);
            Instant::now()
        });
        assert!(Instant::now() < end);
    }

    #[test]
    fn another_thread_has_the_real_time_during_a_simulation() {
        crate::run(1, async |sim| {
            sim.at(1500).await;
            let now = || (Instant::now(), SystemTime::now());
            let (simulated, real) = (now(), std::thread::spawn(now).join().unwrap());
            assert!(real.0 < simulated.0 && real.1 < simulated.1);
        });
    }
}

//! Runs code on a thread with a small or large stack.

use crate::deadline::Work;
use crate::{alloc, counts};

/// Runs `f` on a thread with a stack of `kib` KiB and returns its result. A panic in `f`
/// propagates. The thread's operations and allocations are added to the caller's counters. Spawning
/// the thread also allocates a little, so measure inside `f` if that matters.
///
/// A stack overflow aborts the whole process without a panic or a test message, so put such a test
/// last in its file.
pub fn small_stack<R: Send>(kib: usize, f: impl FnOnce() -> R + Send) -> R {
    let name = std::thread::current()
        .name()
        .unwrap_or("small stack")
        .to_string();

    let work = Work::of_this_test();
    let body = || {
        if let Some(work) = work {
            work.join();
        }
        alloc::measure(|| counts::counts(f))
    };

    let outcome = std::thread::scope(|scope| {
        std::thread::Builder::new()
            .name(name)
            .stack_size(kib * 1024)
            .spawn_scoped(scope, body)
            .expect("failed to spawn a thread")
            .join()
    });

    match outcome {
        Ok(((result, counted), allocated)) => {
            counts::add(counted);
            alloc::add(allocated);
            result
        }
        Err(panic) => std::panic::resume_unwind(panic),
    }
}

/// Like [`small_stack`], but with a 256 MiB stack, which is enough to recurse through 100,000
/// nodes.
pub fn big_stack<R: Send>(f: impl FnOnce() -> R + Send) -> R {
    small_stack(256 * 1024, f)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Probe, allocations, counts};

    fn depth(n: u32) -> u32 {
        let frame = std::hint::black_box([n; 64]);
        if n == 0 { 0 } else { 1 + depth(frame[0] - 1) }
    }

    #[test]
    fn a_loop_fits_and_returns_its_result_and_counts() {
        let xs = [2, 1, 3].map(Probe::new);
        let ((max, did), heap) = allocations(|| {
            counts(|| small_stack(64, || (xs.iter().max().copied(), vec![0_u8; 1 << 20].len())))
        });
        assert_eq!(max.0.map(|m| *m.inner()), Some(3));
        assert_eq!(did.comparisons, 2);
        assert!(heap.peak >= 1 << 20, "{heap:?}");
        assert_eq!(small_stack(64, || depth(20)), 20);
    }

    #[test]
    fn deep_recursion_fits_on_a_big_stack() {
        assert_eq!(big_stack(|| depth(100_000)), 100_000);
    }

    #[test]
    #[should_panic(expected = "from inside")]
    fn a_panic_propagates() {
        small_stack(64, || panic!("from inside"));
    }

    #[cfg(unix)]
    #[test]
    fn catches_deep_recursion() {
        use std::os::unix::process::ExitStatusExt;
        use std::process::{Command, Stdio};
        if std::env::var_os("COUNTED_OVERFLOW").is_some() {
            small_stack(64, || depth(100_000));
        }
        let this = std::env::current_exe().expect("the test binary has a path");
        let status = Command::new(this)
            .args(["--exact", "stack::tests::catches_deep_recursion"])
            .env("COUNTED_OVERFLOW", "1")
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .status()
            .expect("the test binary starts");
        assert!(
            status.signal().is_some(),
            "the process exited with {status}"
        );
    }
}

//! A timeout for infinite loops that perform no counted operations.

use std::cell::RefCell;
use std::panic::resume_unwind;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use test_events::{Facts, Kind};

use crate::expect::is_case;
use crate::thread_clock::ThreadClock;

/// The CPU time limit for a test. Correct solutions need far less, and CPU time does not depend on
/// machine load.
const LIMIT: Duration = Duration::from_secs(2);

/// The limit for the remaining tests once one has timed out. It is lower because the timed-out test
/// keeps running, and all tests share the judge's CPU limit.
const SHORT: Duration = Duration::from_secs(1);

/// How long a test may be blocked, in wall-clock time.
pub(crate) const STILL: Duration = Duration::from_secs(5);

/// The polling interval.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

static GIVEN_UP: AtomicBool = AtomicBool::new(false);

/// Describes what a test is doing, for the message shown if it panics or times out.
#[derive(Clone, Default)]
pub struct Doing(Arc<Mutex<String>>);

impl Doing {
    /// Records what the test is about to do.
    pub fn note(&self, what: impl Fn() -> String) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = what();
    }

    fn text(&self) -> String {
        self.0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }
}

/// Runs a test on its own thread. The test fails if it uses two seconds of CPU time or is blocked
/// for five seconds, and the message says what it was doing.
///
/// This is a guard against infinite loops, not a performance check.
///
/// # Panics
/// Panics if the test panics (with the same message), if it times out, or if the thread cannot be
/// spawned.
#[track_caller]
pub fn ends(test: impl FnOnce(&Doing) + Send + 'static) {
    ends_within(exceeds_limit, STILL, test);
}

/// Returns whether a test's CPU time is over the fixed limit.
pub(crate) fn exceeds_limit(cpu_time: Duration) -> bool {
    let has_given_up = GIVEN_UP.load(Ordering::Relaxed);
    cpu_time >= if has_given_up { SHORT } else { LIMIT }
}

#[track_caller]
fn ends_within(
    is_over: impl Fn(Duration) -> bool,
    still: Duration,
    test: impl FnOnce(&Doing) + Send + 'static,
) {
    let doing = Doing::default();
    let worker_doing = doing.clone();
    if let Err(message) = supervise(&doing, is_over, still, move || test(&worker_doing)) {
        GIVEN_UP.store(true, Ordering::Relaxed);
        panic!("{message}");
    }
}

/// Unwinds a test whose result is no longer needed.
pub(crate) struct Abandoned;

/// Runs a test on its own thread, and passes on its panic. Returns the message of a timeout if its CPU
/// time `is_over` the limit, or if it has made no progress for `still`. The thread then keeps running.
pub(crate) fn supervise(
    doing: &Doing,
    is_over: impl Fn(Duration) -> bool,
    still: Duration,
    test: impl FnOnce() + Send + 'static,
) -> Result<(), String> {
    let work = Work::default();
    let (done, finished) = channel();

    let worker_work = work.clone();
    let body = move || {
        worker_work.join();
        test();
        done.send(()).ok();
    };
    let name = thread::current().name().unwrap_or("test").to_string();
    let worker = thread::Builder::new()
        .name(name)
        .spawn(body)
        .expect("failed to spawn a thread");

    match wait(&finished, &work, is_over, still) {
        Ending::Returned => Ok(()),
        Ending::TimedOut(timeout, time) => Err(timeout.describe(time, &doing.text())),
        Ending::Panicked => match worker.join() {
            Err(panic) if !panic.is::<Abandoned>() => {
                let doing = doing.text();
                let message = panic.downcast_ref::<String>().map_or("", String::as_str);
                if !is_case(message) && !message.contains(doing.as_str()) {
                    report_input(&doing);
                }
                resume_unwind(panic)
            }
            _ => Ok(()),
        },
    }
}

/// Names the input of a test that is panicking, below the panic's message.
pub(crate) fn report_input(input: &str) {
    Facts::about_this_test().input(input).report();
    eprintln!("while testing: {input}");
}

/// How waiting for a test ended.
enum Ending {
    Returned,
    Panicked,
    TimedOut(Timeout, Duration),
}

#[derive(Clone, Copy)]
enum Timeout {
    Cpu,
    Blocked,
    /// Without CPU times, a busy test looks the same as a blocked one.
    BusyOrBlocked,
}

impl Timeout {
    /// Reports the timeout, and returns its message.
    fn describe(self, time: Duration, input: &str) -> String {
        let (kind, measure, cause) = match self {
            Self::Cpu => (Kind::CpuLimit, " of CPU time", "Is there an infinite loop"),
            Self::Blocked => (
                Kind::Blocked,
                " without progress",
                "Is the code blocked or deadlocked",
            ),
            Self::BusyOrBlocked => (Kind::Timeout, "", "Is there an infinite loop"),
        };
        let seconds = time.as_secs_f32();
        let message =
            format!("timed out after {seconds:.1} s{measure}. {cause}? While testing: {input}");

        let facts = Facts::about(&message).kind(kind).input(input);
        facts.ends_run().report();
        message
    }
}

/// Waits until the test ends, `is_over` its CPU time limit, or has made no progress for `still`.
fn wait(
    finished: &Receiver<()>,
    work: &Work,
    is_over: impl Fn(Duration) -> bool,
    still: Duration,
) -> Ending {
    let mut cpu_time = Duration::ZERO;
    let mut last_progress = Instant::now();
    loop {
        match finished.recv_timeout(POLL_INTERVAL) {
            Ok(()) => return Ending::Returned,
            Err(RecvTimeoutError::Disconnected) => return Ending::Panicked,
            Err(RecvTimeoutError::Timeout) => {}
        }

        let now = work.time().unwrap_or_default();
        if now > cpu_time {
            cpu_time = now;
            last_progress = Instant::now();
        }

        if is_over(cpu_time) {
            return Ending::TimedOut(Timeout::Cpu, cpu_time);
        }
        let time = last_progress.elapsed();
        if time >= still {
            let timeout = match work.time() {
                Some(_) => Timeout::Blocked,
                None => Timeout::BusyOrBlocked,
            };
            return Ending::TimedOut(timeout, time);
        }
    }
}

/// The CPU time of a test's threads, readable from another thread.
#[derive(Clone, Default)]
pub(crate) struct Work(Arc<Mutex<Vec<ThreadClock>>>);

thread_local! {
    static WORK: RefCell<Option<Work>> = const { RefCell::new(None) };
}

impl Work {
    /// Returns the tracker of the current test, if this thread runs inside [`ends`].
    pub(crate) fn of_this_test() -> Option<Self> {
        WORK.with_borrow(Clone::clone)
    }

    /// Counts this thread's CPU time toward the test.
    pub(crate) fn join(&self) {
        self.threads().extend(ThreadClock::of_this_thread());
        WORK.set(Some(self.clone()));
    }

    pub(crate) fn time(&self) -> Option<Duration> {
        let mut threads = self.threads();
        if threads.is_empty() {
            return None;
        }
        Some(threads.iter_mut().map(ThreadClock::time).sum())
    }

    fn threads(&self) -> std::sync::MutexGuard<'_, Vec<ThreadClock>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::panic::catch_unwind;

    fn message(panic: Box<dyn std::any::Any + Send>) -> String {
        *panic.downcast::<String>().expect("the panic has a message")
    }

    #[test]
    fn a_terminating_test_runs_once() {
        let (tell, hear) = channel();
        ends(move |_| tell.send(7).expect("the receiver is alive"));
        assert_eq!(hear.iter().collect::<Vec<_>>(), [7]);
    }

    #[test]
    fn a_blocked_test_times_out_and_reports_its_case() {
        let given_up = catch_unwind(|| {
            ends_within(exceeds_limit, Duration::from_millis(50), |doing| {
                doing.note(|| "the third case".into());
                loop {
                    thread::park();
                }
            });
        });
        let message = message(given_up.expect_err("expected a timeout"));
        assert!(message.contains("without progress"), "{message}");
        assert!(
            message.contains("timed out after")
                && message.contains("While testing: the third case"),
            "{message}"
        );
    }

    #[test]
    fn a_busy_loop_times_out_on_cpu_time() {
        let limit = Duration::from_millis(100);
        let far = Duration::from_secs(600);
        let over = Arc::new(AtomicBool::new(false));
        let stop = over.clone();
        let given_up = catch_unwind(|| {
            ends_within(
                |time| time >= limit,
                far,
                move |_| while !stop.load(Ordering::Relaxed) {},
            );
        });
        over.store(true, Ordering::Relaxed);
        let message = message(given_up.expect_err("expected a timeout"));
        assert!(message.contains("s of CPU time"), "{message}");
    }

    #[test]
    fn cpu_time_on_a_helper_thread_counts_as_progress() {
        let still = Duration::from_millis(300);
        ends_within(
            |_| false,
            still,
            move |_| {
                crate::small_stack(64, || {
                    let start = Instant::now();
                    while start.elapsed() < 3 * still {}
                });
            },
        );
    }

    #[test]
    fn a_panic_propagates() {
        let failed = catch_unwind(|| ends(|_| std::panic::panic_any(String::from("2 of 3"))));
        assert_eq!(message(failed.expect_err("expected a panic")), "2 of 3");
    }
}

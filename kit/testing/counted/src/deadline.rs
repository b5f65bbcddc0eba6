//! A timeout for infinite loops that perform no counted operations.

use std::cell::RefCell;
use std::fs::File;
use std::io::{Read as _, Seek as _};
use std::panic::resume_unwind;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use crate::expect::is_case;

/// The CPU time limit for a test. Correct solutions need far less, and CPU time does not depend on
/// machine load.
const LIMIT: Duration = Duration::from_secs(2);

/// The limit for the remaining tests once one has timed out. It is lower because the timed-out test
/// keeps running, and all tests share the judge's CPU limit.
const SHORT: Duration = Duration::from_secs(1);

/// How long a test may be blocked, in wall-clock time.
const STILL: Duration = Duration::from_secs(5);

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
    ends_within(LIMIT, STILL, test);
}

#[track_caller]
fn ends_within(limit: Duration, still: Duration, test: impl FnOnce(&Doing) + Send + 'static) {
    let doing = Doing::default();
    let work = Work::default();
    let (done, finished) = channel();

    let worker_doing = doing.clone();
    let worker_work = work.clone();
    let body = move || {
        worker_work.join();
        test(&worker_doing);
        done.send(()).ok();
    };
    let name = thread::current().name().unwrap_or("test").to_string();
    let worker = thread::Builder::new()
        .name(name)
        .spawn(body)
        .expect("failed to spawn a thread");

    match wait(&finished, &work, limit, still) {
        Ending::Returned => {}
        Ending::TimedOut(timeout) => {
            GIVEN_UP.store(true, Ordering::Relaxed);
            let doing = doing.text();
            let Timeout { time, what, why } = timeout;
            let seconds = time.as_secs_f32();
            panic!("timed out after {seconds:.1} s{what}. {why}? While testing: {doing}")
        }
        Ending::Panicked => {
            if let Err(panic) = worker.join() {
                let doing = doing.text();
                let message = panic.downcast_ref::<String>().map_or("", String::as_str);
                if !is_case(message) && !message.contains(doing.as_str()) {
                    eprintln!("while testing: {doing}");
                }
                resume_unwind(panic);
            }
        }
    }
}

/// How waiting for a test ended.
enum Ending {
    Returned,
    Panicked,
    TimedOut(Timeout),
}

/// The parts of a timeout's message.
struct Timeout {
    time: Duration,
    /// The words that say what `time` measures.
    what: &'static str,
    /// The likely cause, as a question.
    why: &'static str,
}

/// Waits until the test ends, has used `limit` of CPU time, or has made no progress for `still`.
fn wait(finished: &Receiver<()>, work: &Work, mut limit: Duration, still: Duration) -> Ending {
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
        if GIVEN_UP.load(Ordering::Relaxed) {
            limit = limit.min(SHORT);
        }

        if cpu_time >= limit {
            return Ending::TimedOut(Timeout {
                time: cpu_time,
                what: " of CPU time",
                why: "Is there an infinite loop",
            });
        }
        let time = last_progress.elapsed();
        if time >= still {
            // Without CPU times, a busy test looks the same as a blocked one.
            let (what, why) = match work.time() {
                Some(_) => (" without progress", "Is the code blocked or deadlocked"),
                None => ("", "Is there an infinite loop"),
            };
            return Ending::TimedOut(Timeout { time, what, why });
        }
    }
}

/// The CPU time of a test's threads, readable from another thread. Only available on Linux.
#[derive(Clone, Default)]
pub(crate) struct Work(Arc<Mutex<Vec<Thread>>>);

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
        // Once opened, the file always refers to the thread that opened it.
        if let Ok(file) = File::open("/proc/thread-self/stat") {
            let time = Duration::ZERO;
            self.threads().push(Thread { file, time });
        }
        WORK.set(Some(self.clone()));
    }

    fn time(&self) -> Option<Duration> {
        let mut threads = self.threads();
        if threads.is_empty() {
            return None;
        }
        Some(threads.iter_mut().map(Thread::time).sum())
    }

    fn threads(&self) -> std::sync::MutexGuard<'_, Vec<Thread>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

struct Thread {
    file: File,
    /// The CPU time at the last poll.
    time: Duration,
}

impl Thread {
    fn time(&mut self) -> Duration {
        let mut stat = String::new();
        // Reading fails once the thread has exited, but then its CPU time no longer grows.
        let _ = self
            .file
            .rewind()
            .and_then(|()| self.file.read_to_string(&mut stat));

        // utime and stime are fields 14 and 15, in hundredths of a second. The thread name before
        // them may contain spaces and parentheses.
        let (_, fields) = stat.rsplit_once(')').unwrap_or_default();
        let ticks = fields.split_whitespace().skip(11).take(2);
        let ticks: u64 = ticks.filter_map(|ticks| ticks.parse::<u64>().ok()).sum();
        self.time = self.time.max(Duration::from_millis(10 * ticks));
        self.time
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
            ends_within(LIMIT, Duration::from_millis(50), |doing| {
                doing.note(|| "the third case".into());
                loop {
                    thread::park();
                }
            });
        });
        let message = message(given_up.expect_err("expected a timeout"));
        // Telling a blocked thread from a busy one requires /proc.
        assert_eq!(
            message.contains("without progress"),
            cfg!(target_os = "linux"),
            "{message}"
        );
        assert!(
            message.contains("timed out after")
                && message.contains("While testing: the third case"),
            "{message}"
        );
    }

    #[cfg(target_os = "linux")]
    #[test]
    fn a_busy_loop_times_out_on_cpu_time() {
        let limit = Duration::from_millis(100);
        let far = Duration::from_secs(600);
        let over = Arc::new(AtomicBool::new(false));
        let stop = over.clone();
        let given_up = catch_unwind(|| {
            ends_within(limit, far, move |_| while !stop.load(Ordering::Relaxed) {});
        });
        over.store(true, Ordering::Relaxed);
        let message = message(given_up.expect_err("expected a timeout"));
        assert!(message.contains("s of CPU time"), "{message}");
    }

    #[cfg(target_os = "linux")]
    #[test]
    fn cpu_time_on_a_helper_thread_counts_as_progress() {
        let still = Duration::from_millis(300);
        ends_within(Duration::from_secs(600), still, move |_| {
            crate::small_stack(64, || {
                let start = Instant::now();
                while start.elapsed() < 3 * still {}
            });
        });
    }

    #[test]
    fn a_panic_propagates() {
        let failed = catch_unwind(|| ends(|_| std::panic::panic_any(String::from("2 of 3"))));
        assert_eq!(message(failed.expect_err("expected a panic")), "2 of 3");
    }
}

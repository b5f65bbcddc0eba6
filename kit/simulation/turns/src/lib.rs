//! A deterministic thread scheduler that runs one thread at a time, in interleavings chosen by
//! fixed seeds.
//!
//! The code under test must use the threads and locks from `shuttle`. Everything except [`same`]
//! and [`boom`] must be called inside [`explore`].

use seeded::Rng;
use shuttle::scheduler::{Schedule, Scheduler, Task, TaskId};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::panic::{self, AssertUnwindSafe};
use std::sync::{Arc, Mutex, Once};
use test_events::Kind;

// Shuttle runs all of its threads on the test's single OS thread, so they share these
// thread-locals.
thread_local! {
    static SEED: Cell<u64> = const { Cell::new(0) };
    static SETTLING: Cell<bool> = const { Cell::new(false) };
    static REPORTED: Cell<bool> = const { Cell::new(false) };
    static EXPLORING: Cell<bool> = const { Cell::new(false) };
}

struct Turns {
    runs: u64,
    rng: Rng,
    ranks: BTreeMap<TaskId, i64>,
    lowest: i64,
}

impl Scheduler for Turns {
    fn new_execution(&mut self) -> Option<Schedule> {
        SEED.set(seed() + 1);
        SETTLING.set(false);
        self.rng = Rng::new(seed());
        self.ranks.clear();
        (seed() <= self.runs).then(|| Schedule::new(seed()))
    }

    fn next_task(
        &mut self,
        tasks: &[&Task],
        current: Option<TaskId>,
        yields: bool,
    ) -> Option<TaskId> {
        let mut ready: Vec<_> = tasks
            .iter()
            .filter(|task| task.runnable())
            .map(|task| task.id())
            .collect();
        if SETTLING.get() && ready.len() > 1 {
            ready.retain(|id| usize::from(*id) != 0);
        }
        if let Some(id) = current {
            // Don't switch threads during a panic, because the other threads would appear to be
            // panicking too.
            if std::thread::panicking() && ready.contains(&id) {
                return current;
            }
            if yields || self.rng.below(8) == 0 {
                self.lowest -= 1;
                self.ranks.insert(id, self.lowest);
            }
        }
        // One out of every three runs switches threads at random. The other runs starve one thread
        // for a long time.
        if seed().is_multiple_of(3) {
            return Some(*self.rng.pick(&ready));
        }
        ready
            .into_iter()
            .max_by_key(|id| *self.ranks.entry(*id).or_insert(self.rng.range(0..1000)))
    }

    fn next_u64(&mut self) -> u64 {
        self.rng.next_u64()
    }
}

fn plain(message: &str) -> Option<&'static str> {
    if message.starts_with("deadlock! blocked") {
        Some("expected all threads to finish, but a thread is blocked forever (deadlock)")
    } else if message.starts_with("exceeded max_steps") {
        Some(
            "expected all threads to block or finish, but a thread keeps running (busy-wait or \
             livelock)",
        )
    } else {
        None
    }
}

/// Runs `scenario` under `runs` different interleavings. `story` describes the scenario in failure
/// messages.
#[track_caller]
pub fn explore(runs: u64, story: &str, scenario: impl Fn() + Send + Sync + 'static) {
    run(runs, story, Box::new(scenario));
}

#[track_caller]
fn run(runs: u64, story: &str, scenario: Box<dyn Fn() + Send + Sync>) {
    let runner = |runs| {
        let mut config = shuttle::Config::new();
        config.stack_size = 1 << 20;
        config.silence_warnings = true;
        config.failure_persistence = shuttle::FailurePersistence::None;
        config.max_steps = shuttle::MaxSteps::FailAfter(10_000);
        SEED.set(0);
        REPORTED.set(false);
        shuttle::Runner::new(
            Turns {
                runs,
                rng: Rng::new(0),
                ranks: BTreeMap::new(),
                lowest: 0,
            },
            config,
        )
    };
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        // Shuttle installs a verbose panic hook on its first run. Replace it with one that prints
        // only a scenario's first failure. The hook is global, so it leaves other panics alone.
        let usual = panic::take_hook();
        runner(1).run(|| ());
        panic::set_hook(Box::new(move |info| {
            if !EXPLORING.get()
                || (info.payload_as_str().and_then(plain).is_none() && !REPORTED.replace(true))
            {
                usual(info);
            }
        }));
    });
    EXPLORING.set(true);
    let result = panic::catch_unwind(AssertUnwindSafe(|| runner(runs).run(scenario)));
    EXPLORING.set(false);
    let Err(payload) = result else {
        return;
    };
    if REPORTED.get() {
        println!("in: {story} (seed {})", seed());
        panic::resume_unwind(payload);
    }
    let fault = payload
        .downcast_ref::<String>()
        .and_then(|text| plain(text));
    println!("seed {}", seed());
    match fault {
        Some(fault) => panic!("{}", Kind::Blocked.of(format!("{story}: {fault}"))),
        None => panic!(
            "{story}: expected the test's deliberate panic to be caught, but it killed a thread"
        ),
    }
}

/// Returns the seed of the current run.
pub fn seed() -> u64 {
    SEED.get()
}

/// Waits until all other threads are blocked or finished. Call it from the scenario's main thread.
pub fn settle() {
    SETTLING.set(true);
    shuttle::thread::yield_now();
    SETTLING.set(false);
}

/// Panics on purpose with the payload "boom", without printing a message.
pub fn boom<T>() -> T {
    panic::resume_unwind(Box::new("boom"))
}

/// Asserts that two values are equal. `what` names the value in the failure message.
#[track_caller]
pub fn same<T: PartialEq<U> + Debug, U: Debug>(what: &str, got: T, expected: U) {
    assert!(
        got == expected,
        "{what}: expected {expected:?}, got {got:?}"
    );
}

/// An event log that threads can append to and wait on. Clones share the same entries.
#[derive(Clone, Default)]
pub struct Log {
    notes: Arc<Mutex<Vec<usize>>>,
    waiting: Arc<Mutex<Vec<shuttle::sync::mpsc::Sender<()>>>>,
}

impl Log {
    /// Appends an entry and wakes all waiting threads.
    pub fn add(&self, note: usize) {
        self.notes.lock().unwrap().push(note);
        let waiting = std::mem::take(&mut *self.waiting.lock().unwrap());
        drop(waiting);
    }

    /// Blocks until the log contains this entry.
    pub fn wait_for(&self, note: usize) {
        loop {
            let (sender, receiver) = shuttle::sync::mpsc::channel();
            if self.all().contains(&note) {
                return;
            }
            self.waiting.lock().unwrap().push(sender);
            receiver.recv().ok();
        }
    }

    /// Returns the entries, oldest first.
    pub fn all(&self) -> Vec<usize> {
        self.notes.lock().unwrap().clone()
    }

    /// Returns the entries in ascending order.
    pub fn sorted(&self) -> Vec<usize> {
        let mut all = self.all();
        all.sort();
        all
    }
}

/// A call running on its own thread.
pub struct Call<T>(Arc<Mutex<Option<T>>>);

/// Starts a call on a new thread.
pub fn start<T: Send + 'static>(call: impl FnOnce() -> T + Send + 'static) -> Call<T> {
    let slot = Arc::new(Mutex::new(None));
    let theirs = slot.clone();
    let body: Box<dyn FnOnce() + Send> = Box::new(move || {
        let value = call();
        *theirs.lock().unwrap() = Some(value);
    });
    shuttle::thread::spawn(body);
    Call(slot)
}

impl<T> Call<T> {
    /// Lets the other threads [`settle`], then asserts that the call is still blocked.
    #[track_caller]
    pub fn waits(&self, what: &str) {
        settle();
        let waits = self.0.lock().unwrap().is_none();
        assert!(waits, "{what}: expected it to block, but it returned");
    }

    /// Lets the other threads [`settle`], then returns the call's result. Panics if the call is
    /// still blocked.
    #[track_caller]
    pub fn result(self, what: &str) -> T {
        settle();
        let value = self.0.lock().unwrap().take();
        let Some(value) = value else {
            panic!("{what}: expected it to return, but it is still blocked")
        };
        value
    }

    /// Asserts that the [`result`](Self::result) equals the expected value.
    #[track_caller]
    pub fn gives(self, what: &str, expected: T)
    where
        T: PartialEq + Debug,
    {
        same(what, self.result(what), expected);
    }
}

#[cfg(test)]
mod tests;

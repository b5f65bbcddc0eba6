//! Keeps track of what the tests are waiting for.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use serde::Deserialize;

use super::is_named_after;
use crate::{CpuUse, Wait};

#[derive(Debug, Deserialize)]
pub(super) struct WaitEvent {
    id: u64,
    /// The name of the thread.
    test: Option<String>,
    expected: String,
    received: Option<String>,
    remaining_ms: u32,
    program: Option<CpuUse>,
    stacks: Option<String>,
}

#[derive(Default)]
pub(in crate::runner) struct Waits {
    /// The tests' names in a verdict.
    tests: Vec<String>,
    /// The waits, by their IDs, each with the time of its latest event.
    open: BTreeMap<u64, (Instant, Wait)>,
}

impl Waits {
    pub(super) fn of(tests: Vec<String>) -> Self {
        Self {
            tests,
            open: BTreeMap::new(),
        }
    }

    pub(super) fn begin(&mut self, event: WaitEvent) {
        let wait = Wait {
            test: event.test.and_then(|thread| self.test_of_thread(&thread)),
            expected: event.expected,
            received: event.received,
            remaining: Duration::from_millis(event.remaining_ms.into()),
            cpu_use: event.program,
            stacks: event.stacks,
        };
        self.open.insert(event.id, (Instant::now(), wait));
    }

    pub(super) fn end(&mut self, id: u64) {
        if !self.open.get(&id).is_some_and(has_run_out) {
            self.open.remove(&id);
        }
    }

    /// Returns the waits that haven't succeeded, oldest first, each with the time at which it was reported.
    pub(in crate::runner) fn open(&self) -> impl Iterator<Item = &(Instant, Wait)> {
        self.open.values()
    }

    fn test_of_thread(&self, thread: &str) -> Option<String> {
        let mut tests = self.tests.iter();
        tests.find(|test| is_named_after(thread, test)).cloned()
    }
}

/// Such a wait stays until its test ends, because writing the failure's report takes a moment.
fn has_run_out((reported, wait): &(Instant, Wait)) -> bool {
    const TOLERANCE: Duration = Duration::from_millis(100);
    wait.test.is_some() && reported.elapsed() + TOLERANCE >= wait.remaining
}

//! Marks the time in which a test waits, and reports it from another thread.

use std::fmt::Display;
use std::sync::{Arc, Mutex, MutexGuard, Once, PoisonError};
use std::thread::{self, ThreadId};
use std::time::{Duration, Instant};

use crate::file::{self, reports_waits};
use crate::open_waits::{OpenWait, OpenWaits};
use crate::wait_event::Inspection;

/// A wait with at most this limit is never reported. It would end soon after its report, and tests use
/// such limits to check that something doesn't happen.
const SHORT_LIMIT: Duration = Duration::from_secs(3);

/// How often the reporting thread looks for waits that are due.
const TICK: Duration = Duration::from_millis(100);

/// Events are written while this is locked, so that no report follows the end of its wait.
static WAITS: Mutex<OpenWaits> = Mutex::new(OpenWaits::new());

/// The current thread is waiting until this value is dropped. It only describes the wait, and neither
/// blocks nor enforces the limit.
#[must_use = "a wait ends when it's dropped"]
pub struct Wait {
    /// `None` if the wait is never reported.
    id: Option<u64>,
}

impl Wait {
    /// `expected` is a noun phrase that follows "Waiting for ". The test gives up after `limit`.
    pub fn begin(expected: impl Display, limit: Duration) -> Self {
        static REPORTER: Once = Once::new();

        if !reports_waits() || limit <= SHORT_LIMIT {
            return Self { id: None };
        }

        REPORTER.call_once(|| drop(thread::Builder::new().spawn(report_forever)));
        let expected = expected.to_string();
        let id = waits().begin(&expected, limit, Instant::now());
        Self { id: Some(id) }
    }

    /// Calls `inspect` on the reporting thread before the first report, while the test keeps waiting. It's
    /// called again when the deadline has moved, because the program is then doing something else.
    pub fn inspecting(
        self,
        inspect: impl Fn() -> Option<Inspection> + Send + Sync + 'static,
    ) -> Self {
        self.update(|wait| wait.inspect = Some(Arc::new(inspect)));
        self
    }

    /// Moves the deadline, for a wait whose limit depends on the program's progress.
    pub fn set_remaining(&self, remaining: Duration) {
        self.update(|wait| wait.set_remaining(remaining, Instant::now()));
    }

    fn update(&self, change: impl FnOnce(&mut OpenWait)) {
        if let Some(id) = self.id {
            waits().get(id).map(change);
        }
    }
}

impl Drop for Wait {
    fn drop(&mut self) {
        let Some(id) = self.id else {
            return;
        };

        let mut waits = waits();
        if let Some(event) = waits.end(id) {
            file::append(event.to_json());
        }
    }
}

/// Says in one line what has arrived so far, for the innermost wait of the current thread. `describe` is
/// only called if there is such a wait.
pub fn record_received(describe: impl FnOnce() -> String) {
    if !reports_waits() {
        return;
    }
    let Some(id) = waits().current() else {
        return;
    };

    let received = describe();
    if let Some(wait) = waits().get(id) {
        wait.set_received(received);
    }
}

/// Returns whether `thread` is in a wait that has been reported, and not for a program that was busy.
pub fn has_stalled(thread: ThreadId) -> bool {
    waits().has_stalled(thread)
}

fn report_forever() {
    loop {
        thread::sleep(TICK);
        let due = waits().due(Instant::now());
        due.into_iter().for_each(report);
    }
}

fn report(id: u64) {
    // An inspection takes a while, in which the tests must not block.
    let inspect = waits()
        .get(id)
        .filter(|wait| wait.has_new_deadline())
        .and_then(|wait| wait.inspect.clone());
    if let Some(inspect) = inspect {
        let inspection = inspect();
        if let Some(wait) = waits().get(id) {
            wait.inspection = inspection;
        }
    }

    let mut waits = waits();
    if let Some(event) = waits.report(id, Instant::now()) {
        file::append(event.to_json());
    }
}

fn waits() -> MutexGuard<'static, OpenWaits> {
    WAITS.lock().unwrap_or_else(PoisonError::into_inner)
}

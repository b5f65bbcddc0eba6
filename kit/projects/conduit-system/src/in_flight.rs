//! Sends a request while the test does something else.

use std::panic::resume_unwind;
use std::thread::{Scope, ScopedJoinHandle};
use std::time::Duration;

use fault_injection::hold::Hold;
use http_tests::{PATIENCE, Request, Response, poll_for};

/// A request that is being sent on another thread.
pub struct InFlight<'scope>(ScopedJoinHandle<'scope, Response>);

impl<'scope> InFlight<'scope> {
    pub fn send(scope: &'scope Scope<'scope, '_>, request: Request<'scope>) -> Self {
        Self(scope.spawn(|| request.send()))
    }

    pub fn is_done(&self) -> bool {
        self.0.is_finished()
    }

    /// Returns whether the response arrives without any further help from the test.
    pub fn finishes(&self) -> bool {
        self.finishes_within(PATIENCE)
    }

    pub fn finishes_within(&self, limit: Duration) -> bool {
        poll_for("a request in flight to finish", limit, || {
            self.is_done().then_some(())
        })
        .is_some()
    }

    /// Waits until `hold` pauses a connection. Returns false if the request ends first.
    pub fn reaches(&self, hold: &Hold) -> bool {
        while !hold.wait(Duration::from_millis(1)) && !self.is_done() {}
        hold.is_reached()
    }

    pub fn response(self) -> Response {
        self.0.join().unwrap_or_else(|panic| resume_unwind(panic))
    }
}

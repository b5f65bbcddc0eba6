//! Simulates a server from SIGTERM until it exits, using its own virtual clock.

use std::cell::Cell;

/// A handler that makes more calls than this is assumed to be in an infinite loop.
const CALLS: u32 = 10_000;

/// A request's timing, in seconds since SIGTERM.
#[derive(Clone, Copy, Debug)]
pub struct Request {
    /// When the request arrives. Negative values are before SIGTERM.
    pub arrives: i64,
    /// When the request completes, provided that the server accepts it and is still running.
    pub ends: i64,
}

/// The outcome of a SIGTERM handler, in seconds since SIGTERM.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Exit {
    /// When the server stopped accepting requests. A request that arrives in that same second is
    /// still accepted.
    pub closed: i64,
    /// When the handler returned.
    pub exited: i64,
}

/// The server that a SIGTERM handler controls.
#[derive(Debug)]
pub struct Server {
    requests: Vec<Request>,
    now: i64,
    closed: Option<i64>,
    calls: Cell<u32>,
}

impl Server {
    /// Sends SIGTERM to a server that receives these requests. Panics if the handler does not
    /// return.
    pub fn terminate(handler: fn(&mut Server), requests: &[Request]) -> Exit {
        let mut server = Self {
            requests: requests.to_vec(),
            now: 0,
            closed: None,
            calls: Cell::new(0),
        };
        handler(&mut server);
        Exit {
            closed: server.closed.unwrap_or(server.now),
            exited: server.now,
        }
    }

    /// Advances the clock while the server keeps handling requests.
    pub fn wait(&mut self, seconds: u32) {
        self.count_call();
        self.now += i64::from(seconds);
    }

    /// Closes the listening socket. New requests are refused, and in-flight requests continue.
    pub fn stop_accepting(&mut self) {
        self.count_call();
        self.closed.get_or_insert(self.now);
    }

    /// Returns the number of requests that have been accepted but not yet completed.
    pub fn in_flight(&self) -> usize {
        self.count_call();
        let accepted_until = self.closed.unwrap_or(self.now);
        self.requests
            .iter()
            .filter(|request| request.arrives <= accepted_until && request.ends > self.now)
            .count()
    }

    fn count_call(&self) {
        self.calls.set(self.calls.get() + 1);
        assert!(
            self.calls.get() <= CALLS,
            "expected on_sigterm to return, but it has made {CALLS} calls in {} s; time only \
             advances in `wait`",
            self.now
        );
    }
}

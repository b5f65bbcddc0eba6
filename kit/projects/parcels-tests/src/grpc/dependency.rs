//! A service that the learner's service calls.

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};

use rustls::ServerConfig;
use subprocess::{Port, lock};

use super::Rpc;
use super::call::Call;
use super::incoming::Incoming;
use super::server::Server;
use crate::report::{fail, note, wait};

/// A gRPC server that holds each call until the test replies to it.
pub struct Dependency<R> {
    server: Server,
    calls: Arc<Mutex<VecDeque<Incoming<R>>>>,
}

impl<R: Rpc> Dependency<R> {
    /// Starts a server without TLS.
    pub fn start() -> Self {
        Self::listen(0, None)
    }

    /// Starts a server on a port that has refused connections so far.
    pub fn start_on(port: &Port) -> Self {
        Self::listen(port.number(), None)
    }

    /// Starts a server that only accepts TLS.
    pub fn start_secure(tls: ServerConfig) -> Self {
        Self::listen(0, Some(tls))
    }

    fn listen(port: u16, tls: Option<ServerConfig>) -> Self {
        let calls = Arc::new(Mutex::new(VecDeque::new()));
        let queue = calls.clone();
        let server = Server::start(port, tls, move |call| lock(&queue).push_back(call));
        Self { server, calls }
    }

    /// Returns the server's address.
    pub fn address(&self) -> SocketAddr {
        self.server.address
    }

    /// Takes the oldest call, if one has arrived.
    pub fn try_call(&self) -> Option<Incoming<R>> {
        let call = lock(&self.calls).pop_front()?;
        note(format!("The service calls {call}"));
        Some(call)
    }

    /// Waits for a call. If none arrives, the test fails with `expected`.
    #[track_caller]
    pub fn next_call(&self, expected: &str) -> Incoming<R> {
        wait(expected, || self.try_call())
    }

    /// Waits for a call, and returns `None` if `cause` ends without one.
    #[track_caller]
    pub fn call_unless_ended<C: Rpc>(
        &self,
        cause: &Call<C>,
        expected: &str,
    ) -> Option<Incoming<R>> {
        wait(expected, || {
            let has_ended = cause.has_ended();
            let call = self.try_call();
            (has_ended || call.is_some()).then_some(call)
        })
    }

    /// Waits for the call that the service has to make while it handles `cause`.
    #[track_caller]
    pub fn call_for<C: Rpc>(&self, cause: &Call<C>) -> Incoming<R> {
        let expected = format!("{} must call {}", C::method(), R::method());
        match self.call_unless_ended(cause, &expected) {
            Some(call) => call,
            None => fail(
                &expected,
                format!("It returned {}", cause.status(&expected)),
            ),
        }
    }

    pub(crate) fn clear(&self) {
        lock(&self.calls).clear();
    }
}

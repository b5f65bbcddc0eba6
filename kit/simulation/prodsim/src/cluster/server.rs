//! A service's HTTP server, which handles each request in a task of its own.

use std::pin::Pin;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};

use tokio::sync::watch;
use tokio::task::{AbortHandle, JoinHandle};
use tracing::Instrument;

use crate::http::{Request, Response};
use crate::lock;

pub(super) type Handler =
    Box<dyn Fn(Request) -> Pin<Box<dyn Future<Output = Response> + Send>> + Send + Sync>;

pub(super) struct Listener {
    handler: Handler,
    accepting: AtomicBool,
    in_flight: watch::Sender<usize>,
    tasks: Mutex<Vec<AbortHandle>>,
}

/// Counts a request as in flight until it is dropped.
struct InFlight(Arc<Listener>);

impl Drop for InFlight {
    fn drop(&mut self) {
        self.0.in_flight.send_modify(|count| *count -= 1);
    }
}

impl Listener {
    pub(super) fn new(handler: Handler) -> Arc<Self> {
        Arc::new(Self {
            handler,
            accepting: AtomicBool::new(true),
            in_flight: watch::Sender::new(0),
            tasks: Mutex::default(),
        })
    }

    pub(super) fn is_accepting(&self) -> bool {
        self.accepting.load(Ordering::Relaxed)
    }

    pub(super) fn in_flight(&self) -> usize {
        *self.in_flight.borrow()
    }

    /// Starts handling a request. Returns `None` if the connection is refused.
    pub(super) fn accept(self: Arc<Self>, request: Request) -> Option<JoinHandle<Response>> {
        if !self.is_accepting() {
            return None;
        }
        self.in_flight.send_modify(|count| *count += 1);
        let in_flight = InFlight(Arc::clone(&self));
        let handling = async move {
            let response = (in_flight.0.handler)(request).await;
            drop(in_flight);
            response
        };
        let task = tokio::spawn(handling.in_current_span());
        let mut tasks = lock(&self.tasks);
        if tasks.len() > 2 * self.in_flight() {
            tasks.retain(|task| !task.is_finished());
        }
        tasks.push(task.abort_handle());
        Some(task)
    }

    /// Stops accepting connections and resets the open ones.
    pub(super) fn close(&self) {
        self.accepting.store(false, Ordering::Relaxed);
        lock(&self.tasks).drain(..).for_each(|task| task.abort());
    }
}

/// A running HTTP server. Dropping it closes the port and resets the open connections.
#[must_use = "the server stops when this is dropped"]
pub struct Server(pub(super) Arc<Listener>);

impl Server {
    /// Stops accepting connections, then waits for the requests in flight to finish.
    pub async fn graceful_shutdown(&self) {
        self.0.accepting.store(false, Ordering::Relaxed);
        let mut in_flight = self.0.in_flight.subscribe();
        let _ = in_flight.wait_for(|count| *count == 0).await;
    }

    /// Returns the number of requests that are being handled.
    pub fn in_flight(&self) -> usize {
        self.0.in_flight()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.0.close();
    }
}

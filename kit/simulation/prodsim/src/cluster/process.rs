//! One run of a service's program, from its start until it exits or is killed.

use std::future::pending;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};

use super::server::Listener;
use crate::lock;

/// The network latency of a call to a dependency.
const ROUND_TRIP: Duration = Duration::from_millis(1);

pub(crate) struct Process {
    /// The name of the pod that the process runs in.
    pub(crate) pod: String,
    alive: AtomicBool,
    pub(super) ready: AtomicBool,
    pub(super) sigterm: watch::Sender<bool>,
    pub(super) listener: Mutex<Option<Arc<Listener>>>,
}

impl Process {
    pub(super) fn new(pod: &str) -> Arc<Self> {
        Arc::new(Self {
            pod: pod.into(),
            alive: AtomicBool::new(true),
            ready: AtomicBool::new(true),
            sigterm: watch::Sender::new(false),
            listener: Mutex::default(),
        })
    }

    pub(crate) fn is_alive(&self) -> bool {
        self.alive.load(Ordering::Relaxed)
    }

    pub(super) fn listener(&self) -> Option<Arc<Listener>> {
        lock(&self.listener).clone()
    }

    pub(super) fn exit(&self) {
        self.alive.store(false, Ordering::Relaxed);
        if let Some(listener) = self.listener() {
            listener.close();
        }
    }

    /// Never returns if the process has exited. Tasks that the service spawned can't be killed, so
    /// this stops them at their next call to a dependency.
    pub(crate) async fn stop_if_exited(&self) {
        if !self.is_alive() {
            pending::<()>().await;
        }
    }

    /// Waits for a dependency's response, which is sent at `sent`.
    pub(crate) async fn receive(&self, sent: Instant) {
        sleep_until(sent + ROUND_TRIP).await;
        self.stop_if_exited().await;
    }

    /// Calls a dependency that responds immediately.
    pub(crate) async fn round_trip<T>(&self, call: impl FnOnce() -> T) -> T {
        self.stop_if_exited().await;
        let result = call();
        self.receive(Instant::now()).await;
        result
    }
}

//! A service's view of its environment.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use super::Process;
use super::server::{Listener, Server};
use crate::broker::{Consumer, Producer};
use crate::cache::Cache;
use crate::database::{Pool, PoolOptions};
use crate::http::{Request, Response};
use crate::lock;
use crate::simulation::Dependencies;
use crate::upstream::Client;

/// The pod that a service runs in. The methods that take a name panic if no dependency has that
/// name.
#[derive(Clone)]
pub struct Pod {
    pub(super) process: Arc<Process>,
    pub(super) dependencies: Arc<Dependencies>,
    pub(super) is_rolled_back: bool,
}

impl Pod {
    /// Returns the pod's name, as in `checkout-2`.
    pub fn name(&self) -> &str {
        &self.process.pod
    }

    /// Returns whether the pod was created after a rollback, and so should run the previous version.
    pub fn is_rolled_back(&self) -> bool {
        self.is_rolled_back
    }

    /// Returns the current value of a feature flag.
    #[track_caller]
    pub fn flag(&self, name: &str) -> bool {
        self.dependencies.controls.flag(name)
    }

    /// Starts an HTTP server that calls `handler` for each request.
    pub fn serve<F>(&self, handler: impl Fn(Request) -> F + Send + Sync + 'static) -> Server
    where
        F: Future<Output = Response> + Send + 'static,
    {
        let listener = Listener::new(Box::new(move |request| Box::pin(handler(request))));
        *lock(&self.process.listener) = Some(Arc::clone(&listener));
        Server(listener)
    }

    /// Sets the result of the readiness probe, which passes by default once the server is running.
    /// The ingress sees the change at the next probe, within a second.
    pub fn set_ready(&self, ready: bool) {
        self.process.ready.store(ready, Ordering::Relaxed);
    }

    /// Waits until the process receives SIGTERM.
    pub async fn sigterm(&self) {
        let mut signal = self.process.sigterm.subscribe();
        let _ = signal.wait_for(|received| *received).await;
    }

    /// Creates a connection pool for a database.
    #[track_caller]
    pub fn database(&self, name: &str, options: PoolOptions) -> Pool {
        let server = self.dependencies.databases.get(name);
        Pool::new(server, &self.process, options)
    }

    /// Creates a client for a cache.
    #[track_caller]
    pub fn cache(&self, name: &str) -> Cache {
        Cache::new(self.dependencies.caches.get(name), &self.process)
    }

    /// Creates an HTTP client for another service.
    #[track_caller]
    pub fn client(&self, name: &str) -> Client {
        Client::new(self.dependencies.upstreams.get(name), &self.process)
    }

    /// Creates a consumer that reads all of a topic's partitions from their committed offsets.
    #[track_caller]
    pub fn consumer(&self, topic: &str) -> Consumer {
        Consumer::new(self.dependencies.topics.get(topic), &self.process)
    }

    /// Creates a producer for a topic.
    #[track_caller]
    pub fn producer(&self, topic: &str) -> Producer {
        Producer::new(self.dependencies.topics.get(topic), &self.process)
    }
}

//! A key-value cache with expiration, like Redis.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use serde_json::Value;
use tokio::time::Instant;
use tracing::{Instrument, info_span};

use crate::cluster::Process;
use crate::context::Context;
use crate::lock;

/// A test's handle on a cache.
#[derive(Clone)]
pub struct CacheServer(Arc<Inner>);

struct Inner {
    context: Arc<Context>,
    name: String,
    /// Each key's value and the time at which it expires.
    entries: Mutex<BTreeMap<String, (Value, Instant)>>,
}

impl CacheServer {
    pub(crate) fn new(context: &Arc<Context>, name: &str) -> Self {
        Self(Arc::new(Inner {
            context: Arc::clone(context),
            name: name.into(),
            entries: Mutex::default(),
        }))
    }

    /// Returns a key's value, unless it has expired.
    pub fn get(&self, key: &str) -> Option<Value> {
        let entries = lock(&self.0.entries);
        let (value, expires) = entries.get(key)?;
        (*expires > Instant::now()).then(|| value.clone())
    }

    /// Stores a value that expires after `ttl`.
    pub fn set(&self, key: &str, value: Value, ttl: Duration) {
        let ttl = ttl.min(Duration::from_secs(u32::MAX.into()));
        lock(&self.0.entries).insert(key.into(), (value, Instant::now() + ttl));
    }

    /// Deletes every key.
    pub fn flush(&self) {
        lock(&self.0.entries).clear();
    }

    pub(crate) fn update_gauges(&self) {
        let mut entries = lock(&self.0.entries);
        entries.retain(|_, (_, expires)| *expires > Instant::now());
        let labels = [("cache", self.0.name.as_str())];
        let keys = entries.len() as f64;
        self.0.context.gauge("cache_keys", &labels, keys);
    }
}

/// A service's client for a cache. All pods see the same keys.
#[derive(Clone)]
pub struct Cache {
    server: CacheServer,
    process: Arc<Process>,
}

impl Cache {
    pub(crate) fn new(server: CacheServer, process: &Arc<Process>) -> Self {
        let process = Arc::clone(process);
        Self { server, process }
    }

    /// Returns a key's value (`GET`).
    pub async fn get(&self, key: &str) -> Option<Value> {
        let span = info_span!("cache GET", key, result = tracing::field::Empty);
        let get = self.process.round_trip(|| self.server.get(key));
        let value = get.instrument(span.clone()).await;
        let result = if value.is_some() { "hit" } else { "miss" };
        span.record("result", result);
        let Inner { context, name, .. } = &*self.server.0;
        let labels = [("cache", name.as_str()), ("result", result)];
        context.count("cache_requests_total", &labels, 1.0);
        value
    }

    /// Stores a value that expires after `ttl` (`SET … PX`).
    pub async fn set(&self, key: &str, value: Value, ttl: Duration) {
        let set = self.process.round_trip(|| self.server.set(key, value, ttl));
        let ttl_seconds = ttl.as_secs_f64();
        set.instrument(info_span!("cache SET", key, ttl_seconds))
            .await;
    }

    /// Stores a value only if the key doesn't exist, and returns whether it did so (`SET … NX PX`).
    pub async fn set_if_absent(&self, key: &str, value: Value, ttl: Duration) -> bool {
        let set = self.process.round_trip(|| {
            let absent = self.server.get(key).is_none();
            if absent {
                self.server.set(key, value, ttl);
            }
            absent
        });
        set.instrument(info_span!("cache SET NX", key)).await
    }

    /// Deletes a key (`DEL`).
    pub async fn delete(&self, key: &str) {
        let entries = &self.server.0.entries;
        let delete = self.process.round_trip(|| lock(entries).remove(key));
        delete.instrument(info_span!("cache DEL", key)).await;
    }
}

pub mod catalog;

use async_graphql::{Request, Response};
use catalog::{Catalog, Database, Fetch, Key, Row};
use std::collections::HashMap;
use std::sync::{Arc, Mutex};
use tokio::sync::oneshot;

pub type Loaded = Result<Option<Row>, String>;

const MAX_BATCH: usize = 100;

/// Clones share the same queue and cache.
#[derive(Clone)]
pub struct Loader {
    fetch: Fetch,
    max_batch: usize,
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
struct State {
    /// The keys of the open batch.
    queue: Vec<Key>,
    /// The callers that are waiting for each key that is queued or being fetched.
    loading: HashMap<Key, Vec<oneshot::Sender<Loaded>>>,
    cache: HashMap<Key, Loaded>,
}

impl Loader {
    /// Given. `max_batch` is at least 1.
    pub fn new(fetch: Fetch, max_batch: usize) -> Self {
        Self {
            fetch,
            max_batch,
            state: Arc::default(),
        }
    }

    pub async fn load(&self, key: Key) -> Loaded {
        let (sender, receiver) = oneshot::channel();
        {
            let mut state = self.state.lock().unwrap();
            if let Some(loaded) = state.cache.get(&key) {
                return loaded.clone();
            }

            if !state.loading.contains_key(&key) {
                // The first key opens a batch. It runs in its own task, so canceling this caller
                // doesn't affect the others.
                if state.queue.is_empty() {
                    tokio::spawn(self.clone().dispatch());
                }
                state.queue.push(key);
            }
            state.loading.entry(key).or_default().push(sender);
        }
        receiver.await.expect("the batch task panicked")
    }

    pub fn clear(&self, key: Key) {
        self.state.lock().unwrap().cache.remove(&key);
    }

    /// Waits until no more keys arrive, and then fetches the queued keys.
    async fn dispatch(self) {
        let mut previous_len = 0;
        let queue = loop {
            // Yielding lets the other resolvers add their keys, without the latency of a timer.
            tokio::task::yield_now().await;
            let mut state = self.state.lock().unwrap();
            if state.queue.len() == previous_len {
                break std::mem::take(&mut state.queue);
            }
            previous_len = state.queue.len();
        };

        for keys in queue.chunks(self.max_batch) {
            tokio::spawn(self.clone().run_batch(keys.to_vec()));
        }
    }

    async fn run_batch(self, keys: Vec<Key>) {
        let result = (self.fetch)(keys.clone()).await;
        // Match rows by key, because they come in any order and some may be missing.
        let mut rows = result.map(HashMap::<_, _>::from_iter);

        let mut state = self.state.lock().unwrap();
        for key in keys {
            let loaded = match &mut rows {
                Ok(rows) => rows.remove(&key).transpose(),
                Err(error) => Err(error.clone()),
            };
            for sender in state.loading.remove(&key).unwrap_or_default() {
                // The caller may have been canceled.
                let _ = sender.send(loaded.clone());
            }
            // Don't cache errors, so that the next load tries again.
            if loaded.is_ok() {
                state.cache.insert(key, loaded);
            }
        }
    }
}

pub struct Server {
    schema: Catalog,
    database: Database,
}

impl Server {
    /// Given.
    pub fn new(schema: Catalog, database: Database) -> Self {
        Self { schema, database }
    }

    /// Use a `max_batch` of 100. `Request::new(query).data(value)` puts a value in the context.
    pub async fn execute(&self, user: &str, query: &str) -> Response {
        // A shared loader's cache could show one user the rows that were loaded for another.
        let loader = Loader::new((self.database)(user), MAX_BATCH);
        self.schema.execute(Request::new(query).data(loader)).await
    }
}

#[cfg(test)]
mod tests;

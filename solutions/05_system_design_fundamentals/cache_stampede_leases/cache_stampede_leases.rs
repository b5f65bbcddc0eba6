use shuttle::sync::{Arc, Condvar, Mutex};
use std::collections::HashMap;
use std::panic::{AssertUnwindSafe, catch_unwind};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LoadError {
    Failed(String),
    Panicked,
}

pub type Loaded = Result<u32, LoadError>;

/// One load in progress. Its address identifies its lease.
#[derive(Default)]
struct Flight {
    result: Mutex<Option<Loaded>>,
    done: Condvar,
}

impl Flight {
    fn wait(&self) -> Loaded {
        let mut result = self.result.lock().unwrap();
        loop {
            if let Some(result) = &*result {
                return result.clone();
            }
            result = self.done.wait(result).unwrap();
        }
    }

    fn finish(&self, result: Loaded) {
        *self.result.lock().unwrap() = Some(result);
        // Every follower is waiting for this one result.
        self.done.notify_all();
    }
}

#[derive(Clone)]
enum Entry {
    Cached(u32),
    Leased(Arc<Flight>),
}

#[derive(Default)]
pub struct Cache {
    entries: Mutex<HashMap<String, Entry>>,
}

impl Cache {
    pub fn get_or_load(&self, key: &str, loader: impl FnOnce() -> Result<u32, String>) -> Loaded {
        let mut entries = self.entries.lock().unwrap();
        match entries.get(key).cloned() {
            Some(Entry::Cached(value)) => return Ok(value),
            Some(Entry::Leased(flight)) => {
                // Wait without the cache's lock, which the leader needs in order to finish.
                drop(entries);
                return flight.wait();
            }
            None => {}
        }

        // The miss and the new lease share one critical section, so only one caller becomes the
        // leader. The loader then runs without the lock.
        let flight = Arc::new(Flight::default());
        entries.insert(key.into(), Entry::Leased(flight.clone()));
        drop(entries);

        // An uncaught panic would leave the followers waiting forever.
        let result = match catch_unwind(AssertUnwindSafe(loader)) {
            Ok(result) => result.map_err(LoadError::Failed),
            Err(_) => Err(LoadError::Panicked),
        };

        // If the lease was revoked, the value may be stale, and the entry may belong to a newer
        // load.
        let mut entries = self.entries.lock().unwrap();
        if let Some(Entry::Leased(lease)) = entries.get(key)
            && Arc::ptr_eq(lease, &flight)
        {
            match result {
                Ok(value) => entries.insert(key.into(), Entry::Cached(value)),
                Err(_) => entries.remove(key),
            };
        }

        // Wake the followers last, so that one that retries doesn't find this load's lease again.
        flight.finish(result.clone());
        result
    }

    pub fn invalidate(&self, key: &str) {
        // Removing a lease revokes it, so later callers start a new load instead of following.
        self.entries.lock().unwrap().remove(key);
    }
}

#[cfg(test)]
mod tests;

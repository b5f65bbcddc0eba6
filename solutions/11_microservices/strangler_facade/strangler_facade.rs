use std::collections::{HashMap, HashSet};
use std::pin::Pin;
use std::sync::{Arc, Mutex};
use tokio::time::{Duration, timeout};

const SHADOW_TIMEOUT: Duration = Duration::from_secs(1);

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Request {
    pub method: &'static str,
    pub route: &'static str,
    pub tenant: u64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Down;

/// Name-value pairs. The names are unique.
pub type Fields = Vec<(&'static str, i64)>;
pub type Reply = Pin<Box<dyn Future<Output = Result<Fields, Down>> + Send>>;
/// `(self.new)(request).await` calls a backend.
pub type Side = Arc<dyn Fn(Request) -> Reply + Send + Sync>;

#[derive(Clone, Copy, Debug, Default)]
pub struct Rollout {
    pub percent: u64,
    pub shadow: bool,
}

/// The tests access the public fields, including between requests.
pub struct Facade {
    pub rollouts: HashMap<&'static str, Rollout>,
    pub killed: bool,
    pub differences: Arc<Mutex<Vec<Request>>>,
    legacy: Side,
    new: Side,
    moved: Mutex<HashSet<(&'static str, u64)>>,
}

/// Given: a hash that is the same in every process.
pub fn stable_hash(text: &str) -> u64 {
    text.bytes().fold(0, |hash, byte| {
        let mixed = (hash ^ u64::from(byte)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        mixed ^ (mixed >> 32)
    })
}

pub fn bucket(route: &str, tenant: u64) -> u64 {
    // A stable hash keeps a tenant on one backend. Including the route means that the same tenants
    // don't go first in every migration.
    stable_hash(&format!("{route}:{tenant}")) % 100
}

/// Removes the differences that are expected: the time and the order of the fields.
fn comparable(mut fields: Fields) -> Fields {
    fields.retain(|(name, _)| *name != "time");
    fields.sort_unstable();
    fields
}

impl Facade {
    /// Given: creates a facade that sends everything to the legacy backend.
    pub fn new(legacy: Side, new: Side) -> Self {
        Self {
            rollouts: HashMap::new(),
            killed: false,
            differences: Arc::default(),
            legacy,
            new,
            moved: Mutex::default(),
        }
    }

    pub async fn handle(&self, request: Request) -> Result<Fields, Down> {
        let key = (request.route, request.tenant);
        let is_pinned = self.moved.lock().unwrap().contains(&key);
        if self.killed && is_pinned {
            // The legacy backend lacks this tenant's latest writes, so an error is better than
            // stale data.
            return Err(Down);
        }

        // The kill switch selects the default rollout, which is 0 percent with shadowing off.
        let rollout = match self.rollouts.get(request.route) {
            Some(&rollout) if !self.killed => rollout,
            _ => Rollout::default(),
        };
        let is_safe = matches!(request.method, "GET" | "HEAD" | "OPTIONS" | "TRACE");
        if is_pinned || bucket(request.route, request.tenant) < rollout.percent {
            if !is_safe {
                // Pin before the call, because even a write that returns an error may take effect.
                self.moved.lock().unwrap().insert(key);
            }
            return (self.new)(request).await;
        }

        let response = (self.legacy)(request).await?;
        // Mirror only safe requests, because a write would happen twice.
        if rollout.shadow && is_safe {
            let (call, differences) = ((self.new)(request), self.differences.clone());
            let expected = comparable(response.clone());
            let compare = async move {
                let actual = timeout(SHADOW_TIMEOUT, call).await.unwrap_or(Err(Down));
                if actual.map(comparable) != Ok(expected) {
                    differences.lock().unwrap().push(request);
                }
            };
            // Compare in the background, so that the new backend can't slow down the caller.
            tokio::spawn(compare);
        }
        Ok(response)
    }
}

#[cfg(test)]
mod tests;

pub mod api;

use api::{Api, ApiError, Phase, Pod, ReplicaSet, Status};
use std::cmp::Reverse;

/// In seconds, like `now`.
pub const EXPECTATION_TIMEOUT: u64 = 300;

/// A write, by pod ID, that the cache may not show yet.
enum Expectation {
    Created(u64),
    Deleted(u64),
}

impl Expectation {
    fn is_observed(&self, cache: &[Pod]) -> bool {
        match *self {
            Self::Created(id) => cache.iter().any(|pod| pod.id == id),
            Self::Deleted(id) => cache.iter().all(|pod| pod.id != id || pod.terminating),
        }
    }
}

fn is_active(pod: &Pod) -> bool {
    matches!(pod.phase, Phase::Pending | Phase::Running) && !pod.terminating
}

fn selects(set: &ReplicaSet, pod: &Pod) -> bool {
    set.selector
        .iter()
        .all(|(key, value)| pod.labels.get(key) == Some(value))
}

#[derive(Default)]
pub struct Controller {
    /// Each unobserved write, with its time.
    expectations: Vec<(Expectation, u64)>,
}

impl Controller {
    /// `cache` has all the pods in the namespace, in any order.
    pub fn reconcile(
        &mut self,
        set: &ReplicaSet,
        cache: &[Pod],
        now: u64,
        api: &mut dyn Api,
    ) -> Result<(), ApiError> {
        // Expectations expire, because the cache can miss a short-lived pod entirely.
        self.expectations.retain(|(expectation, written_at)| {
            !expectation.is_observed(cache) && now - written_at < EXPECTATION_TIMEOUT
        });

        // Labels only decide which orphans to adopt. Any other pod counts by its owner, because
        // another set's pods may match the selector too.
        let mut pods = Vec::new();
        for pod in cache.iter().filter(|pod| is_active(pod)) {
            if pod.owner.is_none() && selects(set, pod) {
                api.adopt(set, pod)?;
                pods.push(pod);
            } else if pod.owner == Some(set.uid) {
                pods.push(pod);
            }
        }

        // While the cache lags behind our own writes, the count is wrong, and acting on it would
        // create or delete too many pods.
        if self.expectations.is_empty() {
            for _ in pods.len()..set.replicas {
                let id = api.create_pod(set)?;
                self.expectations.push((Expectation::Created(id), now));
            }

            // Delete the least useful pods first. `false` sorts before `true`, so the order is
            // pending, not ready and ready, with the newest first in each group.
            pods.sort_by_key(|pod| (pod.phase != Phase::Pending, pod.ready, Reverse(pod.id)));
            let surplus = pods.len().saturating_sub(set.replicas);
            for pod in &pods[..surplus] {
                match api.delete_pod(pod.id) {
                    // A pod that is already gone is the result that we wanted.
                    Ok(()) | Err(ApiError::NotFound) => {
                        self.expectations.push((Expectation::Deleted(pod.id), now))
                    }
                    Err(error) => return Err(error),
                }
            }
        }

        let status = Status {
            replicas: pods.len(),
            ready_replicas: pods.iter().filter(|pod| pod.ready).count(),
        };

        // Every write causes a watch event, so a needless one could trigger reconciles forever.
        if status != set.status {
            api.update_status(set, status)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;

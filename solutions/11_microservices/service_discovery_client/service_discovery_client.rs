use seeded::Rng;
use std::sync::Arc;

const FAILURES_TO_EJECT: u32 = 5;
const BASE_EJECTION_SECONDS: u64 = 30;

/// An in-flight call. The tests use only `address()`.
pub struct Guard {
    address: Arc<str>,
}

impl Guard {
    /// Given: returns the address to send the call to.
    pub fn address(&self) -> &str {
        &self.address
    }
}

#[derive(Default)]
struct Instance {
    /// Each `Guard` holds a clone, so the reference count tracks the calls in flight, and dropping
    /// a guard ends its call.
    address: Arc<str>,
    /// The number of consecutive failures.
    failures: u32,
    ejections: u64,
    ejected_until: u64,
}

impl Instance {
    fn in_flight(&self) -> usize {
        // One reference is the instance's own.
        Arc::strong_count(&self.address) - 1
    }
}

/// The tests create this with `Resolver::default()`.
#[derive(Default)]
pub struct Resolver {
    index: Option<u64>,
    instances: Vec<Instance>,
}

impl Resolver {
    pub fn on_update(&mut self, index: u64, addresses: &[&str]) {
        let is_stale = self.index.is_some_and(|current| index <= current);
        // An empty list is more likely a registry failure than the loss of every instance.
        if addresses.is_empty() || is_stale {
            return;
        }
        self.index = Some(index);

        // Update the list in place, so that the remaining instances keep their state.
        self.instances
            .retain(|instance| addresses.contains(&instance.address.as_ref()));
        for &address in addresses {
            let is_known = self.instances.iter().any(|it| *it.address == *address);
            if !is_known {
                self.instances.push(Instance {
                    address: address.into(),
                    ..Instance::default()
                });
            }
        }
    }

    /// `rng.below(n)` returns a random number from 0 to `n - 1`.
    pub fn pick(&mut self, now: u64, rng: &mut Rng) -> Option<Guard> {
        let mut candidates: Vec<_> = self.instances.iter().collect();
        candidates.retain(|instance| instance.ejected_until <= now);
        // Panic mode: with more than half ejected, the full load would overwhelm the rest.
        if candidates.len() * 2 < self.instances.len() {
            candidates = self.instances.iter().collect();
        }

        // Power of two choices: draw two different candidates, and take the less busy one. Calls
        // pile up on a slow instance, so it gets fewer new ones.
        let mut drawn = Vec::new();
        while drawn.len() < 2 && !candidates.is_empty() {
            drawn.push(candidates.swap_remove(rng.below(candidates.len())));
        }
        let least_busy = drawn.into_iter().min_by_key(|it| it.in_flight())?;
        Some(Guard {
            address: Arc::clone(&least_busy.address),
        })
    }

    pub fn report(&mut self, guard: Guard, success: bool, now: u64) {
        // Compare pointers, because an address that was removed and added again is a new instance.
        let mut instances = self.instances.iter_mut();
        let Some(instance) = instances.find(|it| Arc::ptr_eq(&it.address, &guard.address)) else {
            return;
        };
        if now < instance.ejected_until {
            return;
        }

        // Outlier detection: each ejection lasts longer than the one before.
        instance.failures = if success { 0 } else { instance.failures + 1 };
        if instance.failures == FAILURES_TO_EJECT {
            instance.failures = 0;
            instance.ejections += 1;
            instance.ejected_until = now + BASE_EJECTION_SECONDS * instance.ejections;
        }
    }
}

#[cfg(test)]
mod tests;

use seeded::Rng;

pub const FAILURES_TO_EJECT: u32 = 5;
pub const FIRST_EJECTION_MS: u64 = 30_000;
pub const LONGEST_EJECTION_MS: u64 = 300_000;

/// How a request ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Success,
    Error,
    Timeout,
    /// The client gave up. This says nothing about the backend's health.
    Cancelled,
}

#[derive(Clone, Default)]
struct Backend {
    load: usize,
    failures: u32,
    /// When the most recent ejection ends, or 0 if the backend has never been ejected.
    back_at: u64,
    /// The duration of the most recent ejection, or 0 if the backend has never been ejected.
    ejected_for: u64,
}

pub struct Balancer {
    backends: Vec<Backend>,
}

impl Balancer {
    /// Given: creates `count` backends, numbered from 0.
    pub fn new(count: usize) -> Self {
        Self {
            backends: vec![Backend::default(); count],
        }
    }

    /// Given: returns a backend's number of in-flight requests.
    pub fn load(&self, backend: usize) -> usize {
        self.backends[backend].load
    }

    /// Returns whether the backend is ejected at time `now`.
    pub fn is_ejected(&self, backend: usize, now: u64) -> bool {
        now < self.backends[backend].back_at
    }

    /// Returns the backend for a new request. `rng.below(n)` returns a random number in `0..n`.
    pub fn pick(&mut self, now: u64, rng: &mut Rng) -> Option<usize> {
        let mut live = self.live(now);
        if live.is_empty() {
            return None;
        }

        // Compare only two random backends. Always taking the least loaded one would make balancers
        // herd onto it. Removing the first sample keeps the two distinct.
        let mut chosen = live.swap_remove(rng.below(live.len()));
        if !live.is_empty() {
            let second = live[rng.below(live.len())];
            if self.load(second) < self.load(chosen) {
                chosen = second;
            }
        }

        self.backends[chosen].load += 1;
        Some(chosen)
    }

    /// Records that a request has finished. Called once per pick.
    pub fn finish(&mut self, backend: usize, outcome: Outcome, now: u64) {
        self.backends[backend].load -= 1;

        // Requests that were in flight at the ejection must not count toward the next one.
        if self.is_ejected(backend, now) {
            return;
        }

        match outcome {
            Outcome::Success => self.backends[backend].failures = 0,
            Outcome::Error | Outcome::Timeout => self.count_failure(backend, now),
            Outcome::Cancelled => {}
        }
    }

    /// Counts a failure, and ejects the backend if it has had too many in a row.
    fn count_failure(&mut self, backend: usize, now: u64) {
        // If most backends are failing, ejecting them all would only overload the rest.
        let ejected = self.backends.len() - self.live(now).len();
        let is_below_cap = ejected < self.backends.len() / 2;

        let backend = &mut self.backends[backend];
        backend.failures = backend.failures.saturating_add(1);
        if backend.failures >= FAILURES_TO_EJECT && is_below_cap {
            backend.failures = 0;

            // The duration doubles each time. It starts at 0, which `clamp` raises to the minimum.
            let doubled = backend.ejected_for * 2;
            backend.ejected_for = doubled.clamp(FIRST_EJECTION_MS, LONGEST_EJECTION_MS);
            backend.back_at = now + backend.ejected_for;
        }
    }

    /// Returns the backends that aren't ejected.
    fn live(&self, now: u64) -> Vec<usize> {
        (0..self.backends.len())
            .filter(|&backend| !self.is_ejected(backend, now))
            .collect()
    }
}

#[cfg(test)]
mod tests;

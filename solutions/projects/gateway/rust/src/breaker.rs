//! Stops calling a service that keeps failing.

use std::sync::Mutex;
use std::time::{Duration, Instant};

use serde::Deserialize;

use crate::lock;

#[derive(Deserialize)]
pub struct BreakerConfig {
    failures: u64,
    open_ms: u64,
}

/// A circuit breaker. Without a configuration, it never opens.
pub struct Breaker {
    config: Option<BreakerConfig>,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    failures: u64,
    /// `None` while the breaker is closed.
    open_until: Option<Instant>,
    has_trial: bool,
    /// How often the breaker has opened.
    generation: u64,
}

impl Breaker {
    pub fn new(config: Option<BreakerConfig>) -> Self {
        Self {
            config,
            state: Mutex::default(),
        }
    }

    pub fn admit(&self) -> Option<Admission<'_>> {
        let mut state = lock(&self.state);
        if let Some(open_until) = state.open_until {
            if state.has_trial || Instant::now() < open_until {
                return None;
            }
            state.has_trial = true;
        }
        Some(Admission {
            breaker: self,
            generation: state.generation,
            succeeded: None,
        })
    }
}

/// An admitted request. It reports to the breaker on drop, so a canceled trial also ends.
pub struct Admission<'a> {
    breaker: &'a Breaker,
    generation: u64,
    succeeded: Option<bool>,
}

impl Admission<'_> {
    pub fn record(mut self, succeeded: bool) {
        self.succeeded = Some(succeeded);
    }
}

impl Drop for Admission<'_> {
    fn drop(&mut self) {
        let mut state = lock(&self.breaker.state);
        if self.generation != state.generation {
            return;
        }
        state.has_trial = false;
        match self.succeeded {
            None => {}
            Some(true) => (state.failures, state.open_until) = (0, None),
            Some(false) => {
                // Only a success resets the count, so a failed trial reopens the breaker.
                state.failures += 1;
                if let Some(config) = &self.breaker.config
                    && state.failures >= config.failures
                {
                    state.open_until = Some(Instant::now() + Duration::from_millis(config.open_ms));
                    state.generation += 1;
                }
            }
        }
    }
}

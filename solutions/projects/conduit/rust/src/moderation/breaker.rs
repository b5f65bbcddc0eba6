//! A circuit breaker, which stops calls to a service that keeps failing.

use std::sync::{Mutex, MutexGuard};
use std::time::{Duration, Instant};

pub struct Breaker {
    threshold: u32,
    cooldown: Duration,
    state: Mutex<State>,
}

#[derive(Clone, Copy)]
enum State {
    Closed {
        failures: u32,
    },
    Open {
        until: Instant,
    },
    /// A probe is in flight.
    HalfOpen,
}

/// Permission for one call. Dropping it records a failure unless `succeed` was called, so even a
/// probe that is canceled or panics can't leave the breaker half-open.
pub struct Permit<'a> {
    breaker: &'a Breaker,
    is_probe: bool,
    succeeded: bool,
}

impl Breaker {
    pub fn new(threshold: u32, cooldown: Duration) -> Self {
        let state = Mutex::new(State::Closed { failures: 0 });
        Self {
            threshold,
            cooldown,
            state,
        }
    }

    /// Returns `None` if the call must not be made.
    pub fn permit(&self) -> Option<Permit<'_>> {
        let mut state = self.state();
        let is_probe = match *state {
            State::Closed { .. } => false,
            State::Open { until } if Instant::now() >= until => true,
            State::Open { .. } | State::HalfOpen => return None,
        };
        if is_probe {
            *state = State::HalfOpen;
        }
        Some(Permit {
            breaker: self,
            is_probe,
            succeeded: false,
        })
    }

    fn record(&self, is_probe: bool, succeeded: bool) {
        let mut state = self.state();
        let failures = match *state {
            State::Closed { failures } => failures + 1,
            State::HalfOpen if is_probe => self.threshold,
            // This call began before the breaker opened, so its outcome is out of date.
            State::Open { .. } | State::HalfOpen => return,
        };
        *state = if succeeded {
            State::Closed { failures: 0 }
        } else if failures < self.threshold {
            State::Closed { failures }
        } else {
            tracing::warn!("the circuit breaker opened");
            State::Open {
                until: Instant::now() + self.cooldown,
            }
        };
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state
            .lock()
            .expect("no code panics while it holds the lock")
    }
}

impl Permit<'_> {
    pub fn succeed(mut self) {
        self.succeeded = true;
    }
}

impl Drop for Permit<'_> {
    fn drop(&mut self) {
        self.breaker.record(self.is_probe, self.succeeded);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOUR: Duration = Duration::from_secs(3600);

    #[test]
    fn only_consecutive_failures_open_the_breaker() {
        let breaker = Breaker::new(2, HOUR);
        drop(breaker.permit().unwrap());
        breaker.permit().unwrap().succeed();
        drop(breaker.permit().unwrap());
        drop(breaker.permit().unwrap());
        assert!(breaker.permit().is_none());
    }

    #[test]
    fn one_probe_runs_at_a_time_and_its_success_closes_the_breaker() {
        let breaker = Breaker::new(1, Duration::ZERO);
        drop(breaker.permit().unwrap());

        let probe = breaker.permit().unwrap();
        assert!(breaker.permit().is_none());
        probe.succeed();

        let concurrent = [breaker.permit(), breaker.permit()];
        assert!(concurrent.iter().all(Option::is_some));
    }
}

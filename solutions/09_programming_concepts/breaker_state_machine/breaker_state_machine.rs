use shuttle::sync::{Mutex, MutexGuard, PoisonError};
use std::collections::VecDeque;

/// Times are in seconds. Every value is at least 1, and `pause` is at most `max_pause`.
#[derive(Clone, Copy, Debug)]
pub struct Config {
    pub window: u64,
    pub min_calls: usize,
    pub percent: usize,
    pub pause: u64,
    pub max_pause: u64,
    pub trials: usize,
}

/// Returns the current time, which never goes backward.
pub type Clock = Box<dyn Fn() -> u64 + Send + Sync>;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Outcome {
    Success,
    Failure,
    /// A client error, such as an invalid card number, which says nothing about the provider's
    /// health.
    Ignored,
}

#[derive(Debug, PartialEq)]
pub enum Refused {
    Open { retry_at: u64 },
    Busy,
}

#[derive(Debug, PartialEq)]
pub enum CallError<E> {
    Refused(Refused),
    Failed(E),
}

pub struct Breaker {
    config: Config,
    clock: Clock,
    state: Mutex<State>,
}

/// This is only a suggestion. Change it as you like.
#[derive(Default)]
struct State {
    /// Incremented each time the breaker opens or closes.
    generation: u64,
    /// `None` while the breaker is closed.
    retry_at: Option<u64>,
    last_pause: u64,
    trials_out: usize,
    notes: VecDeque<(u64, Outcome)>,
    failures: usize,
}

/// Permission to make one call.
pub struct Permit<'a> {
    breaker: &'a Breaker,
    generation: u64,
    /// What `drop` reports. It starts as a failure, which covers a panic or a forgotten permit.
    outcome: Outcome,
}

impl Breaker {
    pub fn new(config: Config, clock: Clock) -> Self {
        Self {
            config,
            clock,
            state: Mutex::default(),
        }
    }

    /// Given. Locks the state until the returned guard is dropped.
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn permit(&self) -> Result<Permit<'_>, Refused> {
        let mut state = self.state();
        if let Some(retry_at) = state.retry_at {
            if (self.clock)() < retry_at {
                return Err(Refused::Open { retry_at });
            }

            // Half-open. The check and the increment share one lock, so racing callers can't exceed
            // the limit.
            if state.trials_out >= self.config.trials {
                return Err(Refused::Busy);
            }
            state.trials_out += 1;
        }

        Ok(Permit {
            breaker: self,
            generation: state.generation,
            outcome: Outcome::Failure,
        })
    }

    /// Runs `f` if a permit is available, without holding a lock during the call. `Ok` is a
    /// success. An error is a failure if `counts` returns true for it, and `Ignored` otherwise.
    pub fn call<T, E>(
        &self,
        f: impl FnOnce() -> Result<T, E>,
        counts: impl FnOnce(&E) -> bool,
    ) -> Result<T, CallError<E>> {
        let permit = self.permit().map_err(CallError::Refused)?;
        let result = f();

        let outcome = match &result {
            Ok(_) => Outcome::Success,
            Err(error) if counts(error) => Outcome::Failure,
            Err(_) => Outcome::Ignored,
        };
        permit.finish(outcome);
        result.map_err(CallError::Failed)
    }
}

impl State {
    /// Closes the breaker, forgets all outcomes and makes every outstanding permit stale.
    fn reset(&mut self) {
        *self = Self {
            generation: self.generation + 1,
            ..Self::default()
        };
    }

    fn open(&mut self, now: u64, pause: u64) {
        self.reset();
        self.retry_at = Some(now.saturating_add(pause));
        self.last_pause = pause;
    }

    fn record(&mut self, outcome: Outcome, now: u64, config: &Config) {
        if self.retry_at.is_some() {
            // Only a half-open breaker issued permits in this generation, so this was a trial call.
            match outcome {
                Outcome::Success => self.reset(),
                Outcome::Failure => {
                    // Exponential backoff gives a provider that is still down more time.
                    self.open(now, self.last_pause.saturating_mul(2).min(config.max_pause))
                }
                Outcome::Ignored => self.trials_out -= 1,
            }
        } else if outcome != Outcome::Ignored {
            // Slide the window first, so that old outcomes don't count toward the failure rate.
            while let Some(&(reported_at, old_outcome)) = self.notes.front()
                && now - reported_at >= config.window
            {
                self.notes.pop_front();
                self.failures -= usize::from(old_outcome == Outcome::Failure);
            }

            self.notes.push_back((now, outcome));
            self.failures += usize::from(outcome == Outcome::Failure);

            // Without a minimum number of calls, a single failure would be a rate of 100%.
            let calls = self.notes.len();
            if calls >= config.min_calls && self.failures * 100 >= calls * config.percent {
                self.open(now, config.pause);
            }
        }
    }
}

impl Permit<'_> {
    pub fn finish(mut self, outcome: Outcome) {
        // `self` is dropped here, and `drop` reports the outcome.
        self.outcome = outcome;
    }
}

impl Drop for Permit<'_> {
    fn drop(&mut self) {
        let mut state = self.breaker.state();
        // A slow call from before the last transition must not be mistaken for a trial.
        if state.generation == self.generation {
            state.record(self.outcome, (self.breaker.clock)(), &self.breaker.config);
        }
    }
}

#[cfg(test)]
mod tests;

use seeded::Rng;

const BASE_DELAY_MS: u64 = 100;
const MAX_DELAY_MS: u64 = 10_000;
const FREE_RETRY_INTERVAL_MS: u64 = 1_000;
/// The budget is counted in tenths of a retry, which avoids floating point.
const TENTHS_PER_RETRY: u32 = 10;
const MAX_BUDGET_TENTHS: u32 = 10 * TENTHS_PER_RETRY;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Outcome {
    NotConnected,
    TimedOut,
    Status(u16),
}

/// An attempt that has just finished.
#[derive(Clone, Copy, Debug)]
pub struct Attempt {
    pub method: &'static str,
    pub has_key: bool,
    /// 0 for the first attempt, 1 for the first retry, and so on, with no upper bound.
    pub retries: u32,
    pub outcome: Outcome,
    /// The `Retry-After` header, in milliseconds. The server can send any value.
    pub retry_after: Option<u64>,
    pub deadline: u64,
}

/// The tests create this with `RetryPolicy::default()`. The fields are only a suggestion.
#[derive(Default)]
pub struct RetryPolicy {
    tenths: u32,
    next_free: u64,
}

impl Attempt {
    fn may_be_retried(&self) -> bool {
        let idempotent = matches!(
            self.method,
            "GET" | "HEAD" | "OPTIONS" | "TRACE" | "PUT" | "DELETE"
        );
        match self.outcome {
            // The server didn't process the request, so even a POST is safe to repeat.
            Outcome::NotConnected | Outcome::Status(429) => true,
            // The request may have taken effect, so retry only if repeating it is harmless.
            Outcome::TimedOut | Outcome::Status(500 | 502..=504) => idempotent || self.has_key,
            Outcome::Status(_) => false,
        }
    }
}

impl RetryPolicy {
    /// `rng.range(0..=n)` returns a random number from 0 to `n`.
    pub fn decide(&mut self, attempt: &Attempt, now: u64, rng: &mut Rng) -> Option<u64> {
        // If retries made deposits too, they would help to pay for more retries during an outage.
        if attempt.retries == 0 {
            self.tenths = (self.tenths + 1).min(MAX_BUDGET_TENTHS);
        }

        // Exponential backoff with full jitter keeps clients that failed together from retrying
        // together. The arithmetic saturates, because `retries` and `retry_after` can be huge.
        let growth = 2_u64.saturating_pow(attempt.retries);
        let backoff = BASE_DELAY_MS.saturating_mul(growth).min(MAX_DELAY_MS);
        let jittered = rng.range(0..=backoff);
        let delay = jittered.saturating_add(attempt.retry_after.unwrap_or(0));

        let in_time = now.saturating_add(delay) < attempt.deadline;
        if !attempt.may_be_retried() || !in_time {
            return None;
        }

        // Withdraw last, so that a retry that doesn't happen costs nothing.
        self.withdraw(now).then_some(delay)
    }

    /// Pays for a retry from the budget, or else from the reserve. Returns `false` if neither can.
    fn withdraw(&mut self, now: u64) -> bool {
        if self.tenths >= TENTHS_PER_RETRY {
            self.tenths -= TENTHS_PER_RETRY;
        } else if now >= self.next_free {
            self.next_free = now + FREE_RETRY_INTERVAL_MS;
        } else {
            return false;
        }
        true
    }
}

#[cfg(test)]
mod tests;

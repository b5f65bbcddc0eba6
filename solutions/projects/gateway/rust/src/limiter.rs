//! A token bucket for each user.

use std::collections::HashMap;
use std::sync::Mutex;
use std::time::Instant;

use serde::Deserialize;

use crate::lock;

#[derive(Deserialize)]
pub struct RateLimit {
    burst: f64,
    refill_ms: f64,
}

pub struct Limiter {
    limit: RateLimit,
    /// Each user's tokens, and when they were counted.
    buckets: Mutex<HashMap<String, (f64, Instant)>>,
}

impl Limiter {
    pub fn new(limit: RateLimit) -> Self {
        Self {
            limit,
            buckets: Mutex::default(),
        }
    }

    /// Takes a token, or returns the number of seconds until there is one.
    pub fn take(&self, user: &str) -> Result<(), u64> {
        let (burst, refill) = (self.limit.burst, self.limit.refill_ms / 1000.0);
        let mut buckets = lock(&self.buckets);
        let now = Instant::now();
        let (tokens, updated) = buckets.entry(user.into()).or_insert((burst, now));
        *tokens = burst.min(*tokens + (now - *updated).as_secs_f64() / refill);
        *updated = now;
        if *tokens < 1.0 {
            return Err(((1.0 - *tokens) * refill).ceil() as u64);
        }
        *tokens -= 1.0;
        Ok(())
    }
}

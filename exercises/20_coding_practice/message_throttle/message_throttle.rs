//! # Logger Rate Limiter
//!
//! A database is down, and ten thousand tasks log the same line every second. A throttle in front
//! of the logger lets each message through once and then suppresses it for a while. Implement
//! `Throttle`.
//!
//! 1. `allow(now, message)` returns whether the message is allowed. A message that was allowed at
//!    time `t` is rejected while `now` is less than `t + window`, and is allowed again once `now`
//!    reaches that time.
//! 2. A rejected attempt changes nothing. In particular, it doesn't extend the wait.
//! 3. Different messages are independent of each other. With a window of 0, every message is
//!    allowed. `now` never decreases. Windows and timestamps are at most 10^12.
//! 4. `allow` takes O(1) time on average, so it must not scan all stored messages.
//!
//! Example: with a window of 10, "disk full" is allowed at 100, rejected at 105 and 109, allowed at
//! 110 and rejected at 119.
//!
//! How it's tested: the tests cover examples for each rule, as well as 200 random sequences of 300
//! calls checked against a full list of allowed messages. The time per call must stay about the
//! same as the number of distinct messages grows to 40,000.

use std::collections::HashMap;

/// Allows each message at most once every `window` seconds.
pub struct Throttle {
    window: u64,
    // What other state do you need?
}

impl Throttle {
    /// Creates a throttle with no recorded messages.
    pub fn new(window: u64) -> Self {
        todo!("step 1: what is the initial state?")
    }

    /// Returns whether the message is allowed at time `now`, in seconds. Timestamps never decrease.
    pub fn allow(&mut self, now: u64, message: &str) -> bool {
        todo!("step 2: when was this message last allowed? Record the time if you allow it")
    }
}

#[cfg(test)]
mod tests;

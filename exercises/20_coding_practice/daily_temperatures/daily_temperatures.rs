//! # Daily Temperatures
//!
//! A weather app shows, for each day of its forecast, how long you have to wait for warmer weather.
//! Implement `days_until_warmer`.
//!
//! 1. For each day, in order, return the number of days until the next one with a strictly higher
//!    temperature. An equal temperature doesn't count.
//! 2. If no later day is warmer, the entry is 0.
//! 3. A temperature can be any `i32`, and the list may be empty.
//! 4. Take O(n) time.
//!
//! Example: for `[14, 12, 13, 16, 16]`, the result is `[3, 1, 1, 0, 0]`.
//!
//! How it's tested: the tests cover examples and random lists, checked against a brute-force
//! solution. The time for 128,000 days is compared with the time for a short forecast.

/// Returns the number of days from each day to the next warmer one.
pub fn days_until_warmer(temperatures: &[i32]) -> Vec<usize> {
    todo!("step 1: track the days that are still waiting for a warmer one")
}

#[cfg(test)]
mod tests;

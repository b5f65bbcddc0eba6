//! # Time Based Key-Value Store
//!
//! During an incident review, you need to know which value a setting had at a given time. Implement
//! `TimeMap`, a key-value store that keeps every version.
//!
//! 1. `set` stores a value for a key at a timestamp. For any one key, the timestamps never
//!    decrease. They are at most 2⁶⁰. A second write at the same timestamp replaces the first.
//! 2. `get` returns the key's value with the greatest timestamp that is less than or equal to the
//!    requested one. It returns `None` if there is no such value.
//! 3. Both operations take O(log n) time or less for n versions.
//!
//! Example: `"mode"` is set to `"fast"` at time 10 and to `"safe"` at time 20. `get` returns `None`
//! for time 9, `"fast"` for times 10 to 19, and `"safe"` from time 20 on.
//!
//! How it's tested: the tests cover examples; random sequences of calls, checked against a list of
//! all writes; and how the time per call grows, up to 60,000 versions of one key or 30,000 keys.

/// A key-value store that can return past values.
#[derive(Debug, Default)]
pub struct TimeMap {
    // Add your fields here.
}

impl TimeMap {
    /// Creates an empty store.
    pub fn new() -> Self {
        Self::default()
    }

    /// Stores a value that applies from `timestamp` on.
    pub fn set(&mut self, key: &str, value: &str, timestamp: u64) {
        todo!("step 1: store the new version")
    }

    /// Returns the value that the key had at `timestamp`.
    pub fn get(&self, key: &str, timestamp: u64) -> Option<&str> {
        todo!("step 2: find the version that applied at that time")
    }
}

#[cfg(test)]
mod tests;

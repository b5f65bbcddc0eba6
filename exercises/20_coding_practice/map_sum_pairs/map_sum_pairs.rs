//! # Map Sum Pairs
//!
//! A storage dashboard shows how much space each part of a bucket uses, such as all objects whose
//! names start with `logs/`. Implement `MapSum`.
//!
//! 1. `insert` sets the value of a key. If the key already exists, the new value replaces the old
//!    one. Values may be negative, and no sum comes close to overflowing an `i64`.
//! 2. `sum` returns the total of the values of all keys that start with `prefix`, or 0 if there are
//!    none. A key is a prefix of itself, and the empty string is a prefix of every key.
//! 3. Keys are case-sensitive. They may be empty and may contain any characters.
//! 4. The time for a call may depend on the length of its argument, but not on the number of keys.
//!
//! Example: after `insert("log", 5)` and `insert("logo", 2)`, `sum("log")` is 7. After a further
//! `insert("log", 1)`, it is 3.
//!
//! How it's tested: the tests cover examples; random sequences of calls, checked against a list;
//! and the time per call, which must stay about the same as the map grows to 20,000 keys.

/// A map from strings to numbers that can sum the values under a prefix.
#[derive(Debug, Default)]
pub struct MapSum {
    // Add your fields here.
}

impl MapSum {
    /// Creates an empty map.
    pub fn new() -> Self {
        Self::default()
    }

    /// Sets the value of a key, replacing any previous value.
    pub fn insert(&mut self, key: &str, value: i64) {
        todo!("step 1: store the value")
    }

    /// Returns the total of the values of all keys that start with `prefix`.
    pub fn sum(&self, prefix: &str) -> i64 {
        todo!("step 2: sum the values under the prefix")
    }
}

#[cfg(test)]
mod tests;

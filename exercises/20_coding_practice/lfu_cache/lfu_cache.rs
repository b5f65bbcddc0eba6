//! # LFU Cache
//!
//! A nightly job reads every product once, which flushes the popular products out of an LRU cache.
//! A least frequently used (LFU) cache keeps them. Implement `LfuCache`.
//!
//! 1. `get` returns the value for a key, or `None`. `put` inserts a key or replaces its value.
//! 2. Each entry has a use count, which starts at 1. Every `get` or `put` of a key that is already
//!    in the cache increments it. An evicted key's count is forgotten.
//! 3. If the cache is full, `put` of a new key first evicts the entry with the lowest count. If
//!    there is a tie, it evicts the least recently used of those entries.
//! 4. A cache with a capacity of 0 stores nothing.
//! 5. Aim for O(1) time per operation. The tests allow an average of 32 hash computations and
//!    comparisons of keys per operation. They accept O(log n), but not a scan of the entries.
//!
//! Example, with a capacity of 2:
//!
//! ```text
//! put(a), put(b), get(a)    counts: a = 2, b = 1
//! put(c)                    evicts b, which has the lowest count
//! get(c)                    counts: a = 2, c = 2
//! put(d)                    evicts a, which was used less recently than c
//! ```
//!
//! How it's tested: the tests cover examples; random sequences of operations, checked against a
//! simple model; operation counts for a cache of 15,000 entries; and the time per operation, which
//! must stay about the same as the cache grows to 50,000 entries.

use std::collections::HashMap;
use std::fmt::Debug;
use std::hash::Hash;

/// A cache that evicts the least frequently used entry.
#[derive(Debug)]
pub struct LfuCache<K, V> {
    // Add or replace fields as needed.
    capacity: usize,
    entries: HashMap<K, V>,
}

impl<K: Eq + Hash + Clone + Debug, V: Debug> LfuCache<K, V> {
    /// Creates an empty cache that holds up to `capacity` entries.
    pub fn new(capacity: usize) -> Self {
        todo!("step 1: choose the fields and create an empty cache")
    }

    /// Returns the value for `key` and counts the use.
    pub fn get(&mut self, key: &K) -> Option<&V> {
        todo!("step 2: look up the key and count the use")
    }

    /// Inserts or updates an entry, and evicts another one if necessary.
    pub fn put(&mut self, key: K, value: V) {
        todo!("step 3: update the entry, or make room and insert it")
    }
}

#[cfg(test)]
mod tests;

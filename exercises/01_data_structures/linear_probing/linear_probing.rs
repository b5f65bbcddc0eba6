//! # Implement a hash map with linear probing
//!
//! Backends use hash maps more than any other data structure: sessions by token, prices by product,
//! counters by tenant. The fastest ones use open addressing, which keeps all entries in one flat
//! array. A key's hash determines its home slot. If that slot is taken, linear probing tries the
//! next one, wrapping around from the last slot to the first. The optional exercise
//! `open_addressing_map` adds removal.
//!
//! Use the provided `Slots` type as the array. `Slots::new(n)` allocates n empty slots. `get(i)`
//! reads slot i and returns `None` if it is empty, and `get_mut(i)` lets you modify the entry; each
//! counts as one read. `put(i, entry)` fills an empty slot, and `take(i)` empties a full slot and
//! returns its entry. `self.hash_of(key)` hashes a key.
//!
//! 1. `insert(key, value)` stores the value. If the key is already present, it returns the old
//!    value and the length doesn't change. `get(&key)` finds the value even if other keys have the
//!    same home slot or the same hash.
//! 2. At least one slot is always empty, so that a lookup for a missing key terminates.
//! 3. The table grows early enough that a miss reads at most 16 slots on average, at any length. It
//!    doesn't waste space either: the capacity is at most 6 * len + 16.
//! 4. When the table grows, each entry is placed in the new table according to its hash. In total,
//!    n inserts put at most 6n entries into slots.
//! 5. An operation hashes the key it was given at most twice and never hashes any other key,
//!    because each entry stores its hash.
//!
//! Example, with 8 slots and each key as its own hash: 3 goes in slot 3. The home slot of 11 is
//! also 3, so it goes in slot 4, and then 4 goes in slot 5. A lookup for 19 probes slots 3, 4, 5
//! and 6, then stops.
//!
//! How it's tested: random operations are checked against a reference map using three hash
//! functions: SipHash, the identity function, and one that returns the same hash for every key. The
//! tests count reads and hashes, and a limit on reads stops a lookup that loops forever.

use counted::Slots;
use std::hash::{BuildHasher, Hash};

#[derive(Debug)]
struct Entry<K, V> {
    hash: u64,
    key: K,
    value: V,
}

/// A hash map. `S` provides the hash function.
#[derive(Debug)]
pub struct ProbeMap<K, V, S> {
    slots: Slots<Entry<K, V>>,
    len: usize,
    hasher: S,
}

/// Returns the home slot for `hash` in a table with `capacity` slots.
fn home(hash: u64, capacity: usize) -> usize {
    (hash % capacity as u64) as usize
}

impl<K: Hash + Eq + std::fmt::Debug, V: std::fmt::Debug, S: BuildHasher> ProbeMap<K, V, S> {
    /// Creates an empty map with room for a few entries.
    pub fn with_hasher(hasher: S) -> Self {
        ProbeMap {
            slots: Slots::new(8),
            len: 0,
            hasher,
        }
    }

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the number of slots, including empty ones.
    pub fn capacity(&self) -> usize {
        self.slots.capacity()
    }

    /// Provided. Returns the hash of a key.
    fn hash_of(&self, key: &K) -> u64 {
        self.hasher.hash_one(key)
    }

    /// Returns `Ok(slot)` with the slot that holds the key, or `Err(slot)` with the empty slot
    /// where probing stopped.
    fn find(&self, hash: u64, key: &K) -> Result<usize, usize> {
        todo!("step 1: probe from the home slot until you reach the key or an empty slot")
    }

    /// Returns the value for `key`, if any.
    pub fn get(&self, key: &K) -> Option<&V> {
        todo!("step 2: hash the key with `self.hash_of`, find its slot, and read the value")
    }

    /// Stores a value and returns the key's previous value, if any.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        todo!("step 3: grow if needed, then replace the key's value or add a new entry")
    }

    /// Moves all entries to a table twice as large.
    fn grow(&mut self) {
        todo!("step 4: allocate a larger table and find a slot in it for each entry")
    }
}

/// `Slots` doesn't drop the entries left in it.
impl<K, V, S> Drop for ProbeMap<K, V, S> {
    fn drop(&mut self) {
        for i in 0..self.slots.capacity() {
            if self.slots.get(i).is_some() {
                drop(self.slots.take(i));
            }
        }
    }
}

#[cfg(test)]
mod tests;

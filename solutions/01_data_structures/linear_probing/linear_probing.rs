use counted::Slots;
use std::hash::{BuildHasher, Hash};

struct Entry<K, V> {
    hash: u64,
    key: K,
    value: V,
}

/// A hash map. `S` provides the hash function.
pub struct ProbeMap<K, V, S> {
    slots: Slots<Entry<K, V>>,
    len: usize,
    hasher: S,
}

/// Returns the home slot for `hash` in a table with `capacity` slots.
fn home(hash: u64, capacity: usize) -> usize {
    (hash % capacity as u64) as usize
}

impl<K: Hash + Eq, V, S: BuildHasher> ProbeMap<K, V, S> {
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
        let mut i = home(hash, self.capacity());
        while let Some(entry) = self.slots.get(i) {
            // Comparing the hashes first avoids most of the more expensive key comparisons.
            if entry.hash == hash && entry.key == *key {
                return Ok(i);
            }
            i = (i + 1) % self.capacity();
        }
        Err(i)
    }

    /// Returns the value for `key`, if any.
    pub fn get(&self, key: &K) -> Option<&V> {
        let i = self.find(self.hash_of(key), key).ok()?;
        self.slots.get(i).map(|entry| &entry.value)
    }

    /// Stores a value and returns the key's previous value, if any.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        // Keep the load factor at or below 3/4. Probe sequences then stay short, and `find` always
        // reaches an empty slot.
        if (self.len + 1) * 4 > self.capacity() * 3 {
            self.grow();
        }

        let hash = self.hash_of(&key);
        match self.find(hash, &key) {
            Ok(i) => {
                let entry = self.slots.get_mut(i)?;
                Some(std::mem::replace(&mut entry.value, value))
            }
            Err(i) => {
                self.slots.put(i, Entry { hash, key, value });
                self.len += 1;
                None
            }
        }
    }

    /// Moves all entries to a table twice as large.
    fn grow(&mut self) {
        let capacity = self.capacity() * 2;
        let mut larger = Slots::new(capacity);
        for i in 0..self.capacity() {
            if self.slots.get(i).is_some() {
                let entry = self.slots.take(i);
                // The home slot depends on the capacity, so each entry is placed again.
                let mut free = home(entry.hash, capacity);
                while larger.get(free).is_some() {
                    free = (free + 1) % capacity;
                }
                larger.put(free, entry);
            }
        }
        self.slots = larger;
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

pub type Key = u32;
pub type Value = u64;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StoreError;

/// The backing store. A failed write has no effect. Writes are applied in the order they are sent.
pub trait Store {
    fn read(&mut self, key: Key) -> Result<Option<Value>, StoreError>;
    fn write(&mut self, key: Key, value: Value) -> Result<(), StoreError>;
}

/// Given: a small LRU cache with a capacity of at least one entry.
struct Lru {
    capacity: usize,
    /// Ordered from least to most recently used.
    entries: Vec<(Key, Value)>,
}

impl Lru {
    fn new(capacity: usize) -> Self {
        Self {
            capacity,
            entries: Vec::new(),
        }
    }

    /// Returns the key's value and marks the key as most recently used.
    fn get(&mut self, key: Key) -> Option<Value> {
        let &(_, value) = self.entries.iter().find(|entry| entry.0 == key)?;
        self.insert(key, value);
        Some(value)
    }

    /// Returns the key that inserting `key` would evict, without modifying the cache.
    fn victim(&self, key: Key) -> Option<Key> {
        let is_new = self.entries.iter().all(|entry| entry.0 != key);
        (is_new && self.entries.len() == self.capacity).then(|| self.entries[0].0)
    }

    /// Caches a value, evicting the victim if there is one, and marks the key as most recently
    /// used.
    fn insert(&mut self, key: Key, value: Value) {
        let leaving = self.victim(key).unwrap_or(key);
        self.entries.retain(|entry| entry.0 != leaving);
        self.entries.push((key, value));
    }
}

pub struct WriteThrough {
    lru: Lru,
}

impl WriteThrough {
    /// Given.
    pub fn new(capacity: usize) -> Self {
        Self {
            lru: Lru::new(capacity),
        }
    }

    pub fn get(&mut self, store: &mut impl Store, key: Key) -> Result<Option<Value>, StoreError> {
        if let Some(value) = self.lru.get(key) {
            return Ok(Some(value));
        }

        let found = store.read(key)?;
        if let Some(value) = found {
            self.lru.insert(key, value);
        }
        Ok(found)
    }

    pub fn put(
        &mut self,
        store: &mut impl Store,
        key: Key,
        value: Value,
    ) -> Result<(), StoreError> {
        // Write to the store first, so that the cache never serves a value that the store rejected.
        store.write(key, value)?;
        self.lru.insert(key, value);
        Ok(())
    }
}

/// A value that still has to be written to the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Write {
    pub key: Key,
    pub value: Value,
    /// You choose this number. It is passed back unchanged to `confirm`.
    pub number: u64,
}

pub struct WriteBack {
    lru: Lru,
    /// One pending write per dirty key, ordered as in rule 5.
    dirty: Vec<Write>,
    /// The number of puts so far.
    puts: u64,
}

impl WriteBack {
    /// Given.
    pub fn new(capacity: usize) -> Self {
        Self {
            lru: Lru::new(capacity),
            dirty: Vec::new(),
            puts: 0,
        }
    }

    /// Given: returns the number of dirty keys.
    pub fn dirty_len(&self) -> usize {
        self.dirty.len()
    }

    pub fn put(
        &mut self,
        store: &mut impl Store,
        key: Key,
        value: Value,
    ) -> Result<(), StoreError> {
        self.cache(store, key, value)?;

        self.puts += 1;
        let write = Write {
            key,
            value,
            number: self.puts,
        };

        // Replace a pending write in place. If it moved to the back, a key that is written often
        // might never be flushed.
        match self.dirty.iter_mut().find(|older| older.key == key) {
            Some(older) => *older = write,
            None => self.dirty.push(write),
        }
        Ok(())
    }

    pub fn get(&mut self, store: &mut impl Store, key: Key) -> Result<Option<Value>, StoreError> {
        if let Some(value) = self.lru.get(key) {
            return Ok(Some(value));
        }

        let found = store.read(key)?;
        if let Some(value) = found {
            // A read can evict a dirty key too.
            self.cache(store, key, value)?;
        }
        Ok(found)
    }

    /// Returns the write that a background flusher should send to the store next, or `None` if no
    /// key is dirty.
    pub fn next_write(&mut self) -> Option<Write> {
        // The key stays dirty until `confirm`, because the write may still fail.
        self.dirty.first().copied()
    }

    /// Records that the store has accepted a write returned by `next_write`. This is never called
    /// for a failed write.
    pub fn confirm(&mut self, write: Write) {
        // Match on the number, not the key or the value. A later `put` has a new number, so a late
        // acknowledgment leaves its key dirty.
        self.dirty.retain(|dirty| dirty.number != write.number);
    }

    /// Caches a value, first flushing any dirty entry that it would evict.
    fn cache(&mut self, store: &mut impl Store, key: Key, value: Value) -> Result<(), StoreError> {
        let victim = self.lru.victim(key);
        if let Some(&write) = self.dirty.iter().find(|write| Some(write.key) == victim) {
            // The cache has the only copy of this value, so a failed write must prevent the
            // eviction.
            store.write(write.key, write.value)?;
            self.confirm(write);
        }
        self.lru.insert(key, value);
        Ok(())
    }
}

#[cfg(test)]
mod tests;

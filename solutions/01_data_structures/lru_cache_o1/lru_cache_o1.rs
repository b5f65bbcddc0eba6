use counted::{CountedVec, Probe};
use std::collections::HashMap;
use std::hash::Hash;

/// A bounded cache that evicts the least recently used entry.
pub struct LruCache<K, V> {
    capacity: usize,
    /// The slot of each key's entry. The map and the list always hold the same keys.
    slots: HashMap<K, Slot>,
    entries: RecencyList<(K, V)>,
}

impl<K: Hash + Eq + Clone, V> LruCache<K, V> {
    /// Creates an empty cache that holds at most `capacity` entries.
    pub fn new(capacity: usize) -> Self {
        Self {
            capacity,
            slots: HashMap::new(),
            entries: RecencyList::new(),
        }
    }

    /// Returns the value for `key` without changing the order of the entries.
    pub fn peek(&self, key: &K) -> Option<&V> {
        let slot = *self.slots.get(key)?;
        let (_, value) = self.entries.get(slot)?;
        Some(value)
    }

    /// Returns the value for `key` and marks its entry as most recently used.
    pub fn get(&mut self, key: &K) -> Option<&V> {
        let slot = *self.slots.get(key)?;
        self.entries.touch(slot);
        let (_, value) = self.entries.get(slot)?;
        Some(value)
    }

    /// Evicts and returns the least recently used entry.
    fn evict(&mut self) -> Option<(K, V)> {
        let (key, value) = self.entries.pop_oldest()?;
        // The list stores the key too, so that eviction can remove the map entry in O(1) time.
        self.slots.remove(&key);
        Some((key, value))
    }

    /// Inserts or updates an entry and marks it as most recently used. Returns the entry that was
    /// evicted or replaced, if any.
    pub fn put(&mut self, key: K, value: V) -> Option<(K, V)> {
        if let Some(&slot) = self.slots.get(&key) {
            self.entries.touch(slot);
            let (_, old) = self.entries.get_mut(slot)?;
            return Some((key, std::mem::replace(old, value)));
        }

        if self.capacity == 0 {
            return Some((key, value));
        }

        // Evict first, so that the new entry reuses the freed slot.
        let evicted = if self.slots.len() == self.capacity {
            self.evict()
        } else {
            None
        };

        let slot = self.entries.push((key.clone(), value));
        self.slots.insert(key, slot);
        evicted
    }

    /// Removes the entry for `key` and returns its value.
    pub fn remove(&mut self, key: &K) -> Option<V> {
        let slot = self.slots.remove(key)?;
        let (_, value) = self.entries.remove(slot)?;
        Some(value)
    }

    /// Sets the capacity and returns the entries evicted as a result, least recently used first.
    pub fn resize(&mut self, capacity: usize) -> Vec<(K, V)> {
        self.capacity = capacity;
        let excess = self.slots.len().saturating_sub(capacity);
        (0..excess).filter_map(|_| self.evict()).collect()
    }

    /// Returns an iterator over the entries, from most to least recently used.
    pub fn iter(&self) -> impl Iterator<Item = (&K, &V)> {
        self.entries.iter().map(|(key, value)| (key, value))
    }
}

/// Given: the location of a value in the list. The tests count comparisons between slots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Slot(Probe<usize>);

impl Slot {
    fn new(index: usize) -> Self {
        Slot(Probe::new(index))
    }

    fn index(self) -> usize {
        *self.0.inner()
    }
}

/// Given: a list of values ordered by last use, as in `recency_list`. Every operation
/// takes O(1) time, and the tests count node accesses.
struct RecencyList<T> {
    nodes: CountedVec<Node<T>>,
    newest: Option<Slot>,
    oldest: Option<Slot>,
    free: Vec<Slot>,
}

struct Node<T> {
    value: Option<T>,
    newer: Option<Slot>,
    older: Option<Slot>,
}

impl<T> RecencyList<T> {
    fn new() -> Self {
        Self {
            nodes: CountedVec::new(),
            newest: None,
            oldest: None,
            free: Vec::new(),
        }
    }

    /// Returns the value in `slot`, if any.
    fn get(&self, slot: Slot) -> Option<&T> {
        self.nodes.get(slot.index())?.value.as_ref()
    }

    /// Returns a mutable reference to the value in `slot`, if any.
    fn get_mut(&mut self, slot: Slot) -> Option<&mut T> {
        self.nodes.get_mut(slot.index())?.value.as_mut()
    }

    /// Adds a value as the newest and returns its slot, reusing a freed slot if there is one.
    fn push(&mut self, value: T) -> Slot {
        let slot = self.free.pop().unwrap_or(Slot::new(self.nodes.len()));
        if slot.index() == self.nodes.len() {
            self.nodes.push(Node {
                value: None,
                newer: None,
                older: None,
            });
        }
        self.nodes[slot.index()].value = Some(value);
        self.link_newest(slot);
        slot
    }

    /// Makes the value in `slot` the newest. The slot must hold a value.
    fn touch(&mut self, slot: Slot) {
        self.unlink(slot);
        self.link_newest(slot);
    }

    /// Removes and returns the value in `slot`.
    fn remove(&mut self, slot: Slot) -> Option<T> {
        let value = self.nodes.get_mut(slot.index())?.value.take()?;
        self.unlink(slot);
        self.free.push(slot);
        Some(value)
    }

    /// Removes and returns the oldest value.
    fn pop_oldest(&mut self) -> Option<T> {
        self.remove(self.oldest?)
    }

    /// Returns an iterator over the values, from newest to oldest.
    fn iter(&self) -> impl Iterator<Item = &T> {
        std::iter::successors(self.newest, |slot| self.nodes[slot.index()].older)
            .filter_map(|slot| self.get(slot))
    }

    fn link_newest(&mut self, slot: Slot) {
        let second = self.newest.replace(slot);
        self.nodes[slot.index()].newer = None;
        self.nodes[slot.index()].older = second;
        match second {
            Some(second) => self.nodes[second.index()].newer = Some(slot),
            None => self.oldest = Some(slot),
        }
    }

    fn unlink(&mut self, slot: Slot) {
        let node = &self.nodes[slot.index()];
        let (newer, older) = (node.newer, node.older);
        match newer {
            Some(newer) => self.nodes[newer.index()].older = older,
            None => self.newest = older,
        }
        match older {
            Some(older) => self.nodes[older.index()].newer = newer,
            None => self.oldest = newer,
        }
    }
}

#[cfg(test)]
mod tests;

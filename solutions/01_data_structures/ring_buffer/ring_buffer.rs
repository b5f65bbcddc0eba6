use counted::Slots;

/// A bounded FIFO queue.
pub struct Ring<T> {
    slots: Slots<T>,
    /// The slot that holds the oldest value, if any. Newer values follow it, wrapping around from
    /// the last slot to the first.
    head: usize,
    len: usize,
}

impl<T> Ring<T> {
    /// Creates an empty ring that can hold `capacity` values.
    pub fn with_capacity(capacity: usize) -> Self {
        Ring {
            slots: Slots::new(capacity),
            head: 0,
            len: 0,
        }
    }

    pub fn capacity(&self) -> usize {
        self.slots.capacity()
    }

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the index of the slot `i` places after the head. `i` must not exceed the capacity.
    fn slot(&self, i: usize) -> usize {
        (self.head + i) % self.capacity()
    }

    /// Appends a value, or returns it as an error if the ring is full.
    pub fn push_back(&mut self, value: T) -> Result<(), T> {
        // `head` and the next free slot coincide both when the ring is empty and when it is full,
        // so only `len` can tell the two apart.
        if self.len == self.capacity() {
            return Err(value);
        }

        self.slots.put(self.slot(self.len), value);
        self.len += 1;
        Ok(())
    }

    /// Removes and returns the oldest value.
    pub fn pop_front(&mut self) -> Option<T> {
        if self.len == 0 {
            return None;
        }

        let value = self.slots.take(self.head);
        // Advance the head instead of shifting the values, so popping takes O(1) time.
        self.head = self.slot(1);
        self.len -= 1;
        Some(value)
    }

    /// Appends a value and returns the value evicted to make room for it, if any.
    pub fn push_overwrite(&mut self, value: T) -> Option<T> {
        let Err(value) = self.push_back(value) else {
            return None;
        };

        // With a capacity of 0, there is nothing to evict but the new value.
        let Some(oldest) = self.pop_front() else {
            return Some(value);
        };

        let pushed = self.push_back(value);
        assert!(pushed.is_ok(), "the eviction made room");
        Some(oldest)
    }

    /// Returns the value at index `i`, counting from the oldest.
    pub fn get(&self, i: usize) -> Option<&T> {
        // Check `i` first, because a larger index would wrap around to another value.
        if i < self.len {
            self.slots.get(self.slot(i))
        } else {
            None
        }
    }

    /// Returns an iterator that empties the ring, oldest value first.
    pub fn drain(&mut self) -> Drain<'_, T> {
        Drain { ring: self }
    }
}

/// An iterator that removes the values from a ring.
pub struct Drain<'a, T> {
    ring: &'a mut Ring<T>,
}

impl<T> Iterator for Drain<'_, T> {
    type Item = T;

    fn next(&mut self) -> Option<T> {
        self.ring.pop_front()
    }
}

impl<T> Drop for Drain<'_, T> {
    fn drop(&mut self) {
        // The ring must end up empty even if the caller stops iterating early.
        while self.next().is_some() {}
    }
}

impl<T> Drop for Ring<T> {
    fn drop(&mut self) {
        // `Slots` doesn't drop its values, but dropping a `Drain` does.
        drop(self.drain());
    }
}

#[cfg(test)]
mod tests;

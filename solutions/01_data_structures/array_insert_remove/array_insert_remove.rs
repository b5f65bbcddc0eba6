use counted::Slots;

/// A growable array. The first `len` slots are full and the rest are empty.
pub struct DynArray<T> {
    slots: Slots<T>,
    len: usize,
}

impl<T> DynArray<T> {
    /// Inserts `value` at index `i`, before the value that is currently there.
    pub fn insert(&mut self, i: usize, value: T) {
        if i > self.len {
            self.out_of_range(i);
        }
        self.make_room();

        // Shift from the back, so that each value moves into a slot that is already empty.
        for j in (i..self.len).rev() {
            let value = self.slots.take(j);
            self.slots.put(j + 1, value);
        }
        self.slots.put(i, value);
        self.len += 1;
    }

    /// Removes and returns the value at index `i`, preserving the order of the others.
    pub fn remove(&mut self, i: usize) -> T {
        if i >= self.len {
            self.out_of_range(i);
        }

        // Shift from the front this time, because the empty slot is at `i`.
        let removed = self.slots.take(i);
        for j in i + 1..self.len {
            let value = self.slots.take(j);
            self.slots.put(j - 1, value);
        }
        self.len -= 1;
        removed
    }

    /// Removes and returns the value at index `i`, replacing it with the last value.
    pub fn swap_remove(&mut self, i: usize) -> T {
        if i >= self.len {
            self.out_of_range(i);
        }
        let removed = self.slots.take(i);
        self.len -= 1;

        // If the removed value was the last one, there is no gap to fill.
        if i < self.len {
            let value = self.slots.take(self.len);
            self.slots.put(i, value);
        }
        removed
    }

    /// Creates an empty array with zero capacity.
    pub fn new() -> Self {
        DynArray {
            slots: Slots::new(0),
            len: 0,
        }
    }

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the value at index `i`, or `None` if `i` is out of bounds.
    pub fn get(&self, i: usize) -> Option<&T> {
        if i < self.len {
            self.slots.get(i)
        } else {
            None
        }
    }

    /// Appends a value.
    pub fn push(&mut self, value: T) {
        self.make_room();
        self.slots.put(self.len, value);
        self.len += 1;
    }

    /// Removes and returns the last value.
    pub fn pop(&mut self) -> Option<T> {
        self.len = self.len.checked_sub(1)?;
        Some(self.slots.take(self.len))
    }

    /// Ensures that there is capacity for one more value.
    fn make_room(&mut self) {
        let capacity = self.slots.capacity();
        if self.len == capacity {
            let mut larger = Slots::new((capacity * 2).max(4));
            for i in 0..self.len {
                larger.put(i, self.slots.take(i));
            }
            self.slots = larger;
        }
    }

    #[track_caller]
    fn out_of_range(&self, i: usize) -> ! {
        panic!("index {i} is out of range for length {}", self.len);
    }
}

impl<T> Drop for DynArray<T> {
    fn drop(&mut self) {
        while self.pop().is_some() {}
    }
}

impl<T> Default for DynArray<T> {
    fn default() -> Self {
        Self::new()
    }
}

#[cfg(test)]
mod tests;

use counted::Slots;

/// A growable array.
pub struct DynArray<T> {
    slots: Slots<T>,
    len: usize,
}

impl<T> DynArray<T> {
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

    /// Returns the number of values the array can hold before it must grow.
    pub fn capacity(&self) -> usize {
        self.slots.capacity()
    }

    /// Moves all values to a new buffer with `capacity` slots, which must be enough to hold them.
    fn move_to(&mut self, capacity: usize) {
        let mut slots = Slots::new(capacity);
        for i in 0..self.len {
            slots.put(i, self.slots.take(i));
        }
        self.slots = slots;
    }

    /// Appends a value.
    pub fn push(&mut self, value: T) {
        if self.len == self.capacity() {
            // Doubling makes a push amortized O(1), because n pushes move fewer than 2n values.
            // The minimum lets an empty array grow, and skips the smallest sizes.
            self.move_to((self.capacity() * 2).max(4));
        }
        self.slots.put(self.len, value);
        self.len += 1;
    }

    /// Returns the value at index `i`, or `None` if `i` is out of bounds.
    pub fn get(&self, i: usize) -> Option<&T> {
        if i < self.len {
            self.slots.get(i)
        } else {
            None
        }
    }

    /// Removes and returns the last value.
    pub fn pop(&mut self) -> Option<T> {
        if self.len == 0 {
            return None;
        }

        self.len -= 1;
        Some(self.slots.take(self.len))
    }

    /// Releases unused capacity.
    pub fn shrink_to_fit(&mut self) {
        self.move_to(self.len);
    }

    /// Appends everything that `values` yields.
    pub fn extend_from(&mut self, values: impl IntoIterator<Item = T>) {
        // `push` already knows when to grow, and by how much.
        for value in values {
            self.push(value);
        }
    }
}

/// Provided. `Slots` doesn't drop the values that are left in it.
impl<T> Drop for DynArray<T> {
    fn drop(&mut self) {
        for i in 0..self.len {
            drop(self.slots.take(i));
        }
    }
}

impl<T> Default for DynArray<T> {
    fn default() -> Self {
        Self::new()
    }
}

#[cfg(test)]
mod tests;

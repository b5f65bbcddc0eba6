//! # Array insert, remove and swap_remove
//!
//! Reading element i of an array takes O(1) time, but keeping the elements contiguous is more
//! expensive. When you insert a row into a sorted page or remove a closed connection from a list,
//! every element after it has to shift. If you shift in the wrong direction, you overwrite elements
//! that you haven't moved yet.
//!
//! This is the dynamic array again, with `push`, `pop`, `get`, growth and `Drop` already
//! implemented. It is built on `Slots<T>`, a buffer of individual slots: `put(i, value)` fills an
//! empty slot and `take(i)` empties a full one. Both panic if the slot is in the wrong state.
//! Implement three more operations.
//!
//! 1. `insert(i, value)` stores the value at index i and shifts the values from i onward one slot
//!    to the right. If `i == len`, it appends. If the array is full, it grows first.
//! 2. `remove(i)` returns the value at index i and shifts the values after it one slot to the left.
//! 3. `swap_remove(i)` returns the value at index i and moves the last value into its place.
//! 4. Move only the values that have to move, and move each one once. When there is spare capacity,
//!    `insert` puts len - i + 1 values into slots, `remove` puts len - i - 1, and `swap_remove`
//!    puts at most one.
//! 5. If the index is out of range (i > len for `insert`, i >= len for the others), call
//!    `out_of_range`, which panics. The array must be left unchanged.
//! 6. Each value is dropped exactly once.
//!
//! Example: on [a, b, c, d], `remove(1)` returns b and leaves [a, c, d], whereas `swap_remove(1)`
//! returns b and leaves [a, d, c].
//!
//! How it's tested: `Slots` counts moves, and the elements count their drops. The tests also run
//! 300 random sequences of operations and compare the results with `Vec`.

use counted::Slots;

/// A growable array. The first `len` slots are full and the rest are empty.
#[derive(Debug)]
pub struct DynArray<T: std::fmt::Debug> {
    slots: Slots<T>,
    len: usize,
}

impl<T: std::fmt::Debug> DynArray<T> {
    /// Inserts `value` at index `i`, before the value that is currently there.
    pub fn insert(&mut self, i: usize, value: T) {
        todo!(
            "step 1: check i, grow if needed, shift values right to free slot i, store the \
             value, update len"
        )
    }

    /// Removes and returns the value at index `i`, preserving the order of the others.
    pub fn remove(&mut self, i: usize) -> T {
        todo!("step 2: check i, take the value, close the gap, update len")
    }

    /// Removes and returns the value at index `i`, replacing it with the last value.
    pub fn swap_remove(&mut self, i: usize) -> T {
        todo!(
            "step 3: check i, take the value, and fill the gap with the last value unless i was \
             the last index"
        )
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

impl<T: std::fmt::Debug> Drop for DynArray<T> {
    fn drop(&mut self) {
        while self.pop().is_some() {}
    }
}

impl<T: std::fmt::Debug> Default for DynArray<T> {
    fn default() -> Self {
        Self::new()
    }
}

#[cfg(test)]
mod tests;

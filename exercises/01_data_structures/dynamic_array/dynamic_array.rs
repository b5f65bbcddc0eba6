//! # Implement a dynamic array with amortized O(1) push
//!
//! You rarely know the size of a response body, a batch of rows or a list of open connections in
//! advance, so you store them in a dynamic array. An array can't grow in place, so when it fills
//! up, its values move to a larger buffer. How much larger you make that buffer determines whether
//! a million pushes take two million moves or 500 billion.
//!
//! Build the array on top of `Slots<T>`, which simulates raw memory. It is a fixed-size buffer in
//! which each slot is either empty or holds one value. `Slots::new(n)` allocates n empty slots,
//! `put(i, value)` fills an empty slot, `take(i)` empties a full slot and returns its value, and
//! `get(i)` reads a slot, returning `None` if it is empty. Unlike raw memory, it panics if you take
//! from an empty slot, put into a full one or use an out-of-bounds index.
//!
//! 1. The first `len` slots hold the values in order, and all other slots are empty. `get(i)`
//!    returns `None` if i is `len` or greater, and `pop` returns `None` if the array is empty.
//! 2. Growth is geometric: n pushes allocate O(log n) buffers and put at most 5n values into slots,
//!    including moves between buffers. Unused space is limited too: as long as nothing has been
//!    popped, the capacity after a push is at most 2 * len + 8. These limits also apply to values
//!    appended by `extend_from`, whether in one call or many.
//! 3. Alternating pushes and pops must not allocate a new buffer every time, at any length.
//! 4. After `shrink_to_fit`, the capacity equals the length.
//! 5. `extend_from` appends the values in order. You can loop over them with `for`.
//!
//! Example: push 1, 2 and 3, then pop. The pop returns `Some(3)`, `len()` is 2, and `get(2)` is
//! `None`.
//!
//! How it's tested: `Slots` counts moves and buffer allocations. The tests also run 300 random
//! sequences of operations and compare every result with `Vec`.

use counted::Slots;

/// A growable array.
#[derive(Debug)]
pub struct DynArray<T: std::fmt::Debug> {
    slots: Slots<T>,
    len: usize,
}

impl<T: std::fmt::Debug> DynArray<T> {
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
        todo!(
            "step 1: allocate the new buffer, move the values over one by one, and replace the \
             old buffer"
        )
    }

    /// Appends a value.
    pub fn push(&mut self, value: T) {
        todo!(
            "step 2: if the buffer is full, choose a new capacity and move to it; then store \
             the value"
        )
    }

    /// Returns the value at index `i`, or `None` if `i` is out of bounds.
    pub fn get(&self, i: usize) -> Option<&T> {
        todo!("step 3: read slot i if i is less than `len`")
    }

    /// Removes and returns the last value.
    pub fn pop(&mut self) -> Option<T> {
        todo!("step 4: take the last value and update the length")
    }

    /// Releases unused capacity.
    pub fn shrink_to_fit(&mut self) {
        todo!("step 5: move to a buffer of exactly the right size")
    }

    /// Appends everything that `values` yields.
    pub fn extend_from(&mut self, values: impl IntoIterator<Item = T>) {
        todo!("step 6: append each value")
    }
}

/// Provided. `Slots` doesn't drop the values that are left in it.
impl<T: std::fmt::Debug> Drop for DynArray<T> {
    fn drop(&mut self) {
        for i in 0..self.len {
            drop(self.slots.take(i));
        }
    }
}

impl<T: std::fmt::Debug> Default for DynArray<T> {
    fn default() -> Self {
        Self::new()
    }
}

#[cfg(test)]
mod tests;

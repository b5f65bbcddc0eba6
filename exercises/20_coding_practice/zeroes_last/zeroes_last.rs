//! # Move Zeroes
//!
//! Deleting elements one at a time from the middle of a large array shifts all later elements each
//! time. It is faster to overwrite deleted records with empty ones and then move all the empty
//! records to the end in one pass. Write `zeroes_last`. An element is empty if it equals
//! `T::default()`, which is 0 for numbers.
//!
//! 1. All empty elements must end up after all non-empty ones.
//! 2. The non-empty elements keep their relative order.
//! 3. Work in place, without allocating.
//! 4. Take O(n) time, with at most `3 n` comparisons for `n` elements.
//!
//! Example: `[0, 5, 0, 0, 3, 8]` becomes `[5, 3, 8, 0, 0, 0]`.
//!
//! How it's tested: the tests cover examples for each rule, as well as all 9,841 slices of up to
//! eight elements drawn from 0, 1 and 2, checked against a reference that uses two lists.
//! Comparisons are counted for 10,000 elements. The tests also measure how the time grows, and
//! count the allocations for a million numbers.

/// Moves all elements that equal the default to the end, preserving the order of the others.
pub fn zeroes_last<T: Copy + Default + PartialEq + std::fmt::Debug>(xs: &mut [T]) {
    todo!("step 1: use one index to read and another to mark where the next non-empty element goes")
}

#[cfg(test)]
mod tests;

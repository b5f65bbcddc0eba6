//! # Find First and Last Position of Element in Sorted Array
//!
//! An index holds the timestamps of log entries in ascending order, and many entries can share a
//! timestamp. Implement `find_range`, which locates all entries with a given timestamp.
//!
//! 1. Return the half-open range of the indexes whose value equals `target`. The array may be
//!    empty.
//! 2. If there are none, return the empty range `i..i`, where `i` is the index at which `target`
//!    would be inserted.
//! 3. The values and the target are between -10⁹ and 10⁹.
//! 4. Take O(log n) time, even if all elements are equal.
//!
//! Unlike the well-known problem, this version returns a half-open range instead of two inclusive
//! indexes or -1.
//!
//! Example: in `[2, 5, 5, 5, 9]`, the range of 5 is `1..4`, and the range of 7 is `4..4`.
//!
//! How it's tested: the tests cover examples and all sorted lists of up to six elements with three
//! possible values, checked against a linear scan. The time to search 256,000 elements is compared
//! with the time to search a short array.

use std::ops::Range;

/// Returns the indexes at which `target` occurs, or an empty range at its insertion point.
pub fn find_range(sorted: &[i64], target: i64) -> Range<usize> {
    todo!("step 1: find both ends of the range")
}

#[cfg(test)]
mod tests;

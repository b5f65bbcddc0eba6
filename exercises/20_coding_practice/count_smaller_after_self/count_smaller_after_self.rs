//! # Count of Smaller Numbers After Self
//!
//! Packets carry sequence numbers and may arrive out of order. For each packet, you want to know
//! how many packets with a lower number arrived after it. Implement `count_smaller`.
//!
//! 1. For each element, return the number of strictly smaller elements to its right. The counts are
//!    in the same order as the input.
//! 2. The list may be empty or contain duplicates.
//! 3. Take O(n log n) time: at most `64 n` comparisons for 10,000 elements. Moving elements takes
//!    time too, even if it needs no comparisons.
//!
//! Example: the result for `[4, 7, 4, 1, 6]` is `[1, 3, 1, 0, 0]`.
//!
//! How it's tested: the tests cover all lists of up to seven elements with three possible values,
//! and comparison counts for 10,000 elements in four different orders. The time for 200,000
//! elements is compared with the time for a short list.

use std::fmt::Debug;

/// Returns, for each element, the number of smaller elements to its right.
pub fn count_smaller<T: Ord + Debug>(items: &[T]) -> Vec<usize> {
    todo!("step 1: count the smaller elements after each element")
}

#[cfg(test)]
mod tests;

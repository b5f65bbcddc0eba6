//! # Kth Largest Element in an Array
//!
//! A dashboard shows a latency percentile, which is a single element of the sorted samples. Sorting
//! all of them does more work than necessary. Implement `kth_largest`.
//!
//! 1. Return the `k`th largest element, where `k = 1` is the maximum. Duplicates count separately.
//!    You may rearrange `items`.
//! 2. Return `None` if `k` is 0 or greater than the number of elements.
//! 3. Take O(n) expected time for every input, including sorted input and equal elements. The limit
//!    is `14 n` comparisons, averaged over four runs, and sorting or a heap may exceed it. If you
//!    need randomness, `random(n)` returns a random number in `0..n`.
//!
//! Example: in `[7, 2, 9, 7, 4]`, the second and third largest elements are both 7, and the fourth
//! largest is 4.
//!
//! How it's tested: the tests cover all lists of up to six elements with three possible values, and
//! comparison counts for 20,000 elements in five different orders.
//!
//! The standard library's `select_nth_unstable` passes the tests, but an interviewer will expect
//! you to write the algorithm yourself.

use std::fmt::Debug;

/// Returns the `k`th largest element, counting from 1.
pub fn kth_largest<T: Ord + Copy + Debug>(
    items: &mut [T],
    k: usize,
    mut random: impl FnMut(usize) -> usize,
) -> Option<T> {
    todo!("step 1: find the element without sorting everything")
}

#[cfg(test)]
mod tests;

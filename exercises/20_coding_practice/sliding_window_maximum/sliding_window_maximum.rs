//! # Sliding Window Maximum
//!
//! An autoscaler sizes a service for the highest load among the last `k` samples. Implement
//! `window_maximums`, which computes that value for every position of the window.
//!
//! 1. A window is `k` consecutive elements. Return a reference to the maximum of each window, from
//!    left to right.
//! 2. Elements may be equal. If a window has several maximums, any of them will do.
//! 3. If `k` is 0 or greater than the number of elements, return an empty list.
//! 4. Take O(n) time for any `k`: make at most `3 n` comparisons. O(n log k) is not enough.
//!
//! Example: for `[6, 2, 4, 4, 1, 3, 9]` and `k = 3`, the result is `[6, 4, 4, 4, 9]`.
//!
//! How it's tested: the tests cover examples; 1,500 random lists with many duplicates, checked
//! against a scan of each window; comparison counts for rising, falling, sawtooth and constant
//! lists of 20,000 elements; and how the time grows when the window is half of a long list.

use std::fmt::Debug;

/// Returns the maximum of every `k` consecutive elements.
pub fn window_maximums<T: Ord + Debug>(items: &[T], k: usize) -> Vec<&T> {
    todo!("step 1: find each maximum in amortized O(1) time")
}

#[cfg(test)]
mod tests;

//! # Subarrays with K Different Integers
//!
//! A log lists the customer behind each request. For a report on how traffic is interleaved, you
//! need to count the stretches of the log that involve exactly `k` customers. Implement
//! `count_subarrays`.
//!
//! 1. Count the nonempty contiguous subarrays that contain exactly `k` distinct elements. The list
//!    may be empty.
//! 2. Subarrays at different positions count separately, even if their contents are equal.
//! 3. If `k` is 0 or greater than the number of distinct elements, return 0.
//! 4. The count may not fit in a `u32`.
//! 5. Take O(n) time for any `k`: make at most `40 n` hash computations and comparisons for a large
//!    `n`.
//!
//! Example: for `xxyz` and `k = 2`, the result is 3. The subarrays are `xxy`, `xy` and `yz`.
//!
//! How it's tested: the tests cover examples; all strings of up to six letters from `a`, `b` and
//! `c`, checked against all subarrays; operation counts for up to 93,000 elements; and how the time
//! grows when `k` is half of `n`.

use std::fmt::Debug;
use std::hash::Hash;

/// Returns the number of subarrays that contain exactly `k` distinct elements.
pub fn count_subarrays<T: Eq + Hash + Debug>(items: &[T], k: usize) -> u64 {
    todo!("step 1: count the subarrays without enumerating them")
}

#[cfg(test)]
mod tests;

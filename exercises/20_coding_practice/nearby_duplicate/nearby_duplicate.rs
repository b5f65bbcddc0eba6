//! # Contains Duplicate II
//!
//! When a payment service sees the same order ID twice within a few messages, it assumes that an
//! impatient client has retried. When the same ID appears much later, it is a new order that reuses
//! an old number. Write `has_nearby_duplicate`.
//!
//! 1. Return whether two equal elements are at most `k` indexes apart. A distance of exactly `k`
//!    counts.
//! 2. An element is not a duplicate of itself, so return false if `k` is 0.
//! 3. If several elements are equal, any two of them can form the pair, including the last two.
//! 4. `k` is at most 100,000, and may be greater than the length of the slice.
//! 5. Elements support only `==` and hashing. For `n` elements, use at most `16 n` comparisons and
//!    hash computations in total, regardless of `k`.
//!
//! Example: in `[7, 4, 9, 7]`, the two 7s are three apart, so the result is true for `k` = 3 and
//! false for `k` = 2.
//!
//! How it's tested: the tests cover examples for each rule, as well as 3,000 random slices checked
//! by trying every pair. Comparisons and hash computations are counted for 10,000 distinct elements
//! with a `k` of 5,000.

use std::collections::HashMap;
use std::hash::Hash;

/// Returns whether two equal elements are at most `k` indexes apart.
pub fn has_nearby_duplicate<T: Eq + Hash + std::fmt::Debug>(xs: &[T], k: usize) -> bool {
    todo!("step 1: what do you need to know about the elements before this one?")
}

#[cfg(test)]
mod tests;

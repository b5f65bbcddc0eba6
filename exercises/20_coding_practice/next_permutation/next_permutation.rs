//! # Next Permutation
//!
//! A test runner tries every ordering of a list of events, and it has to compute each ordering from
//! the previous one. Implement `next_permutation`.
//!
//! 1. Permutations are ordered lexicographically, like words in a dictionary: the first position at
//!    which two of them differ decides which is greater. `items` may be empty.
//! 2. Rearrange `items` into the smallest permutation that is greater than the current one, and
//!    return `true`. The list may contain duplicates.
//! 3. If there is no greater permutation, rearrange `items` into ascending order and return
//!    `false`.
//! 4. Use O(n) time and O(1) space: at most `3 n + 64` comparisons, and no heap allocations.
//!
//! Example: `[2, 5, 4, 1]` becomes `[4, 1, 2, 5]`. `[7, 7, 3]` is the last permutation of its
//! elements, so it becomes `[3, 7, 7]` and the result is `false`.
//!
//! How it's tested: the tests cover examples; all lists of up to six elements with three possible
//! values, checked against a sorted list of permutations; and comparison and allocation counts for
//! several lists of about 20,000 elements.

use std::fmt::Debug;

/// Advances to the next permutation, or wraps around to the first one and returns `false`.
pub fn next_permutation<T: Ord + Debug>(items: &mut [T]) -> bool {
    todo!("step 1: rearrange the items into the next permutation")
}

#[cfg(test)]
mod tests;

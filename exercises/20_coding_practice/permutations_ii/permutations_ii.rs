//! # Permutations II
//!
//! A test replays a list of events in every possible order. Some events are identical, and swapping
//! two of those doesn't make a new test. Implement `permutations`.
//!
//! 1. Return every distinct permutation of `items` exactly once. `items` isn't sorted and may
//!    contain duplicates. An empty list has one permutation, the empty one.
//! 2. The permutations may be in any order.
//! 3. Don't generate duplicates and remove them later. For 14 items, the tests allow 100
//!    comparisons and clones per element of the output.
//!
//! Example:
//!
//! ```text
//! [8, 3, 8]   ->   [3, 8, 8]   [8, 3, 8]   [8, 8, 3]
//! ```
//!
//! How it's tested: the tests cover examples; random lists of up to 7 items, checked against a
//! brute-force solution; and operation counts for 14 items, 12 of which are equal.

use std::fmt::Debug;

/// Returns all distinct permutations .
pub fn permutations<T: Ord + Clone + Debug>(items: &[T]) -> Vec<Vec<T>> {
    todo!("step 1: return each distinct permutation once")
}

#[cfg(test)]
mod tests;

//! # Subsets II
//!
//! A store wants to list every bundle that it could make from the items on a shelf. Some items are
//! identical, so it doesn't matter which of them goes into a bundle. Implement `subsets`.
//!
//! 1. Return every subset of `items`, including the empty one. `items` isn't sorted and may contain
//!    duplicates. A subset may contain a value as many times as `items` does. `items` may be empty.
//! 2. Each subset appears exactly once. The subsets, and the values in each, may be in any order.
//! 3. The work must be proportional to the size of the output. The tests allow 40 comparisons and
//!    clones per element of the input and the output.
//!
//! Example: for `[7, 4, 7]`, the subsets are `[]`, `[4]`, `[4, 7]`, `[4, 7, 7]`, `[7]` and
//! `[7, 7]`.
//!
//! How it's tested: the tests cover examples; random lists of up to 10 items, checked against a
//! brute-force solution; 16 distinct items; and operation counts for up to 1,000 equal items.

use std::fmt::Debug;

/// Returns all distinct subsets.
pub fn subsets<T: Ord + Clone + Debug>(items: &[T]) -> Vec<Vec<T>> {
    todo!("step 1: return each distinct subset once")
}

#[cfg(test)]
mod tests;

//! # Longest Common Subsequence
//!
//! A diff tool compares two versions of a file line by line. The more lines it can treat as
//! unchanged, the shorter the diff. Implement `longest_shared`.
//!
//! 1. A subsequence omits any number of elements and keeps the rest in order. It doesn't have to be
//!    contiguous.
//! 2. Return the length of the longest common subsequence (LCS) of `a` and `b`. Elements may
//!    repeat, and either list may be empty.
//! 3. Take O(n m) time: at most `2 n m` comparisons for lists of `n` and `m` elements.
//!
//! Example: the LCS of `stone` and `longest` is `one`, so the result is 3.
//!
//! Before you start: look at the last element of each list. What can you conclude if they are
//! equal, and what if they aren't?
//!
//! How it's tested: the tests cover examples; all pairs of lists of up to four elements drawn from
//! two values, and longer random lists, checked against all subsequences; and comparison counts for
//! two lists of 300 elements.

/// Returns the length of the longest common subsequence.
pub fn longest_shared<T: PartialEq + std::fmt::Debug>(a: &[T], b: &[T]) -> usize {
    todo!(
        "step 1: fill the table row by row for the first i elements of `a` and the first j of `b`"
    )
}

#[cfg(test)]
mod tests;

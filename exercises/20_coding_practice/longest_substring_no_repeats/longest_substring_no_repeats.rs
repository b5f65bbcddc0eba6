//! # Longest Substring Without Repeating Characters
//!
//! A radio station wants to know the longest stretch of its playlist in which no song was played
//! twice. Implement `longest_unique`. The elements may be songs or the characters of a string.
//!
//! 1. Return the longest range of indexes in which all elements are different.
//! 2. If there is a tie, return any of the longest.
//! 3. If `items` is empty, return `0..0`.
//! 4. Take O(n) time, with at most `16 n` hash computations and comparisons in total for a large
//!    `n`.
//!
//! Unlike the well-known problem, this version returns the range instead of its length.
//!
//! Example: for `teammate`, the result is `0..4`, which is `team`. `4..8`, which is `mate`, is
//! correct too.
//!
//! How it's tested: the tests cover examples; all strings of up to seven letters from `a`, `b` and
//! `c`, checked against all ranges; operation counts for 4,000 elements; and the time for up to
//! 100,000 elements, compared with the time for a short list.

use std::fmt::Debug;
use std::hash::Hash;
use std::ops::Range;

/// Returns a longest range in which no element repeats.
pub fn longest_unique<T: Eq + Hash + Debug>(items: &[T]) -> Range<usize> {
    todo!("step 1: find the longest range without a repeated element")
}

#[cfg(test)]
mod tests;

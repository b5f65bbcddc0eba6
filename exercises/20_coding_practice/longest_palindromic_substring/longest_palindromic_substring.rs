//! # Longest Palindromic Substring
//!
//! A palindrome reads the same forward and backward. Implement `longest_palindrome`, which finds
//! the longest one inside a sequence, such as the characters of a string.
//!
//! 1. Return the longest contiguous part of `items` that is a palindrome. Its length may be odd or
//!    even.
//! 2. If there is a tie, return any of the longest.
//! 3. A single element is a palindrome. If `items` is empty, return an empty slice.
//! 4. Take at most O(n²) time: make no more than `n * n` comparisons for a large `n`.
//!
//! Example: the longest palindrome in `afternoons` is `noon`. In `dadmom`, both `dad` and `mom` are
//! correct.
//!
//! How it's tested: the tests cover examples; all strings of up to ten letters from `a` and `b`,
//! checked against all substrings; and comparison counts for about 600 elements.

use std::fmt::Debug;

/// Returns a longest palindrome in `items`.
pub fn longest_palindrome<T: Eq + Debug>(items: &[T]) -> &[T] {
    todo!("step 1: find the longest palindrome")
}

#[cfg(test)]
mod tests;

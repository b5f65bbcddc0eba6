//! # Longest Consecutive Sequence
//!
//! Packets arrive out of order, and some arrive twice. You want to know the longest range of
//! sequence numbers that has no gaps. Implement `longest_consecutive`.
//!
//! 1. Return the length of the longest sequence `v, v + 1, v + 2, ...` whose values all appear in
//!    `nums`. Their positions in `nums` don't matter.
//! 2. Duplicates count once. If `nums` is empty, return 0.
//! 3. The values are between -10⁹ and 10⁹.
//! 4. Aim for O(n) time. The tests also accept O(n log n), but not O(n²).
//!
//! Example: `[31, 8, 6, 30, 7, 8, 5]` contains 5, 6, 7 and 8, so the result is 4.
//!
//! How it's tested: the tests cover examples; 1,000 random lists, checked by counting upward from
//! every value; and lists of up to 40,000 numbers in several orders, timed against short ones.

/// Returns the length of the longest sequence of consecutive integers that all appear in `nums`.
pub fn longest_consecutive(nums: &[i64]) -> usize {
    todo!("step 1: find the longest sequence of consecutive values")
}

#[cfg(test)]
mod tests;

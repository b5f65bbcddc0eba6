//! # Split Array Largest Sum
//!
//! A migration divides a sequence of files among several workers. Each worker gets a contiguous
//! range of files, and the migration ends when the busiest worker finishes. Implement
//! `min_largest_sum`.
//!
//! 1. Split `sizes` into at most `parts` contiguous parts so that the largest sum of any part is as
//!    small as possible, and return that sum. `parts` is at least 1 and may exceed the number of
//!    elements.
//! 2. Sizes may be 0. For an empty list, return 0.
//! 3. The sum of all sizes is at most 10¹⁸.
//! 4. Take O(n log s) time, where s is the sum of the sizes, regardless of the number of parts.
//!
//! Example: the best way to split `[6, 1, 4, 9, 3]` into three parts is `[6, 1, 4]`, `[9]` and
//! `[3]`. The largest sum is 11.
//!
//! How it's tested: the tests cover examples; random lists of up to eight elements, checked against
//! all possible splits; and how the time grows with the number of elements, when there are half as
//! many parts.

/// Returns the smallest possible sum of the largest part.
pub fn min_largest_sum(sizes: &[u64], parts: usize) -> u64 {
    todo!("step 1: minimize the sum of the largest part")
}

#[cfg(test)]
mod tests;

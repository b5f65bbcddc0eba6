//! # Longest Repeating Character Replacement
//!
//! Each slot in a factory's schedule is labeled with the product that it makes. You may reassign a
//! few slots to get one long run of the same product. Implement `longest_run`.
//!
//! 1. `text` consists of the letters `A` to `Z`. You may replace at most `k` of its letters with
//!    any other letters.
//! 2. Return the length of the longest substring of identical letters that you can produce.
//! 3. `text` may be empty, and `k` is between 0 and 10⁶, so it may exceed the length of `text`.
//! 4. Take O(n) time. Trying every substring is too slow.
//!
//! Example: for `BCACCAB` and `k = 1`, the result is 4, because replacing the first `A` produces
//! `CCCC`. For `k = 2`, the result is 5.
//!
//! How it's tested: the tests cover examples; 2,000 random cases, checked against all substrings;
//! and strings of up to about 70,000 letters. One test measures how the time grows with the length.

/// Returns the length of the longest run of one letter after at most `k` replacements.
pub fn longest_run(text: &str, k: usize) -> usize {
    todo!("step 1: find the longest substring that needs at most k replacements")
}

#[cfg(test)]
mod tests;

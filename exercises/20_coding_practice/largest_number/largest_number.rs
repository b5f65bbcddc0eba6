//! # Largest Number
//!
//! In a puzzle game, each tile shows a number. You place all the tiles in a row, and your score is
//! the number that their digits form. Implement `largest_number`, which returns the best score.
//!
//! 1. Return the largest number that you can form by concatenating all the numbers in some order.
//!    You can't rearrange the digits within a number.
//! 2. Each number is below 10⁹, but the result may be much longer, so return it as a decimal
//!    string.
//! 3. The result has no leading zeros, so it is `"0"` if all numbers are 0. For an empty list,
//!    return an empty string.
//! 4. Take O(n log n) time.
//!
//! Unlike the well-known problem, this version allows an empty list.
//!
//! Example: `[52, 8, 5, 57]` forms `"857552"`, in the order 8, 57, 5, 52.
//!
//! How it's tested: the tests cover examples; random lists of up to five numbers, checked against
//! all permutations; and up to 20,000 shuffled, sorted or equal numbers, timed against short lists.

/// Returns the largest concatenation of all the numbers.
pub fn largest_number(numbers: &[u64]) -> String {
    todo!("step 1: order the numbers and concatenate them")
}

#[cfg(test)]
mod tests;

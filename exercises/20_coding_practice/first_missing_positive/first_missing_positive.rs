//! # First Missing Positive
//!
//! A service assigns each new worker the smallest positive ID that isn't in use. The list of used
//! IDs is unsorted and contains some invalid entries. Implement `first_missing_positive`.
//!
//! Each value is wrapped in a `Probe`, which lets the tests count accesses. Use `*ids[i]` to read
//! or write the `i64`.
//!
//! 1. Return the smallest positive integer that doesn't occur in `ids`. `ids` may be empty.
//! 2. The values can be any `i64`, including zero, negative numbers and duplicates.
//! 3. You may rearrange or overwrite the values.
//! 4. Use O(n) time and O(1) space: at most `15 n` accesses and comparisons in total for a large
//!    list, and no heap allocations. Swaps aren't counted.
//!
//! Example: the result for `[2, -6, 5, 1, 2]` is 3, and the result for `[2, 1]` is also 3.
//!
//! How it's tested: the tests cover examples; random short lists, checked against a simple search;
//! and operation and allocation counts for 200,000 values.

use counted::Probe;

/// Returns the smallest positive integer that is not in `ids`.
pub fn first_missing_positive(ids: &mut [Probe<i64>]) -> i64 {
    todo!("step 1: find the smallest missing positive integer")
}

#[cfg(test)]
mod tests;

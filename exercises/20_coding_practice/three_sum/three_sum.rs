//! # 3Sum
//!
//! An auditor is looking for three ledger entries that cancel each other out. Implement
//! `three_sum`.
//!
//! 1. Find all triplets of values that come from three different indexes and add up to 0. The list
//!    may be empty.
//! 2. Report each combination of values only once, even if several sets of indexes produce it.
//! 3. The triplets, and the values within each triplet, may be in any order.
//! 4. The values are between -100,000 and 100,000.
//! 5. Take O(n²) time.
//!
//! Example: `[3, -2, 5, -2, 4, -1, -3]` produces
//! `[[-3, -2, 5], [-3, -1, 4], [-2, -2, 4], [-2, -1, 3]]`.
//!
//! How it's tested: the tests cover examples; 1,000 random lists, checked against all triplets; and
//! how the time grows from 20 numbers to about a thousand.

/// Returns the distinct triplets that add up to 0.
pub fn three_sum(nums: &[i32]) -> Vec<[i32; 3]> {
    todo!("step 1: find each triplet once")
}

#[cfg(test)]
mod tests;

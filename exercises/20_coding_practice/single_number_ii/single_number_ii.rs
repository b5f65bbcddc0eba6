//! # Single Number II
//!
//! A storage system keeps three replicas of every block. After a failure, one block is down to a
//! single replica. Implement `single_number`, which finds that block in a list with one block ID
//! per replica.
//!
//! 1. Every value in `ids` appears exactly three times, except for one that appears once. Return
//!    that one. The list isn't sorted.
//! 2. An ID may be any `i64`, including 0 and negative values.
//! 3. Take O(n) time and O(1) space, without heap allocations.
//!
//! Examples:
//!
//! ```text
//! [6, -2, 6, 6]              ->   -2
//! [4, 9, 0, 9, 4, 4, 9]      ->    0
//! ```
//!
//! How it's tested: the tests cover examples; the extreme values; random lists; and lists of up to
//! 128,000 IDs, where they count allocations and measure how the time grows.

/// Returns the value that appears once. All other values appear three times.
pub fn single_number(ids: &[i64]) -> i64 {
    todo!("step 1: find the value that appears once")
}

#[cfg(test)]
mod tests;

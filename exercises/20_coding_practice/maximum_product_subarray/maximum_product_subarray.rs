//! # Maximum Product Subarray
//!
//! Each stage of a signal pipeline multiplies its input by a gain. A negative gain inverts the
//! signal, and a gain of 0 mutes it. Implement `max_product`, which finds the highest combined gain
//! of consecutive stages.
//!
//! 1. Return the largest product of any nonempty contiguous subarray, or `None` if `gains` is
//!    empty.
//! 2. Gains may be negative or 0, and so may the result.
//! 3. The product of every subarray fits in an `i64`.
//! 4. Take O(n) time.
//!
//! Examples:
//!
//! ```text
//! [3, -1, 4]              ->   Some(4)
//! [-2, 5, -3, 0, 7]       ->   Some(30)
//! ```
//!
//! How it's tested: the tests cover examples; random lists, checked against all subarrays; and
//! about 128,000 values, timed against a short list.

/// Returns the largest product of a nonempty contiguous subarray.
pub fn max_product(gains: &[i64]) -> Option<i64> {
    todo!("step 1: find the largest product")
}

#[cfg(test)]
mod tests;

//! # Subarray Sum Equals K
//!
//! An account is off by exactly `k` cents, and you suspect that a batch of consecutive transactions
//! was applied twice. Implement `subarray_sum`, which counts the candidates.
//!
//! 1. Return the number of nonempty contiguous subarrays whose sum is exactly `k`. Subarrays may
//!    overlap. The list may be empty.
//! 2. The values and `k` may be positive, negative or 0.
//! 3. There are at most 60,000 values between -1,000 and 1,000, and `k` is between -10⁷ and 10⁷, so
//!    every sum fits in an `i32`.
//! 4. Aim for O(n) time. Trying every subarray is too slow.
//!
//! Example: for `[4, -1, 1, 3, 1]` and `k = 4`, the result is 5. The subarrays are `[4]`,
//! `[4, -1, 1]`, `[-1, 1, 3, 1]`, `[1, 3]` and `[3, 1]`.
//!
//! How it's tested: the tests cover examples; 1,500 random lists, checked against all subarrays;
//! and how the time grows, up to 60,000 values.

/// Returns the number of nonempty subarrays whose sum is `k`.
pub fn subarray_sum(nums: &[i32], k: i32) -> u64 {
    todo!("step 1: count the subarrays without enumerating them")
}

#[cfg(test)]
mod tests;

//! # Top K Frequent Elements
//!
//! A dashboard shows the error codes that occurred most often in the last hour. Implement
//! `top_k_frequent`.
//!
//! 1. Return the `k` values that occur most often, each once and in any order.
//! 2. `k` is at least 1 and at most the number of distinct values.
//! 3. The answer is unique: each value in it occurs more often than every value that isn't.
//! 4. Take O(n log n) time or less. Aim for O(n log k) or O(n).
//!
//! Example: for `[7, 9, 7, 3, 3, 7]` and `k = 2`, the result is `[7, 3]` or `[3, 7]`.
//!
//! Before you start: do you need all the values in order of frequency to find the top k?
//!
//! How it's tested: the tests cover examples; random lists; and how the time grows, with both a
//! small and a large `k`. Your result is sorted before it is compared.

/// Returns the `k` most frequent values.
pub fn top_k_frequent(values: &[i32], k: usize) -> Vec<i32> {
    todo!("step 1: count the values and select the top k")
}

#[cfg(test)]
mod tests;

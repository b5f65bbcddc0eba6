//! # Top K Frequent Words
//!
//! A search page shows the most popular queries of the last hour. The list must not flicker between
//! refreshes, so ties need a fixed order. Implement `top_k_frequent`.
//!
//! 1. Return the `k` most frequent words with their counts, from the highest count to the lowest.
//!    Words are case-sensitive. The list may be empty.
//! 2. Order words with equal counts in ascending order, as `str` compares them. The same order
//!    decides which words make the cut.
//! 3. If there are fewer than `k` distinct words, return all of them. `k` is at most 10⁶.
//! 4. Take O(n log n) time or less. Aim for O(n log k).
//!
//! Example: for `["tea", "rye", "oat", "rye", "fig"]` and `k = 2`, the result is
//! `[("rye", 2), ("fig", 1)]`.
//!
//! How it's tested: the tests cover examples; random lists, checked against a brute-force solution;
//! and how the time grows, with both a small and a large `k`.

/// Returns the `k` most frequent words and their counts.
pub fn top_k_frequent<'a>(words: &[&'a str], k: usize) -> Vec<(&'a str, usize)> {
    todo!("step 1: count the words and select the top k")
}

#[cfg(test)]
mod tests;

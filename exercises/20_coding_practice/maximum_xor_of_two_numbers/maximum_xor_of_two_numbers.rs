//! # Maximum XOR of Two Numbers in an Array
//!
//! In some peer-to-peer networks, the distance between two nodes is the XOR of their IDs. Implement
//! `max_xor`, which finds the largest distance in a network.
//!
//! 1. Return the largest value of `ids[i] ^ ids[j]` for two different indexes `i` and `j`.
//! 2. Return `None` if there are fewer than two IDs. The list may contain duplicates.
//! 3. An ID may be any `u64`.
//! 4. Don't try all pairs. Aim for O(n) time, counting the 64 bits as a constant.
//!
//! Example: for `[12, 9, 2, 6]`, the result is `Some(15)`.
//!
//! ```text
//! 9        1001
//! 6        0110
//! 9 ^ 6    1111
//! ```
//!
//! How it's tested: the tests cover examples; random lists of small and large numbers, checked
//! against all pairs; and up to 25,000 IDs, on which the time must grow about linearly.

/// Returns the largest XOR of two IDs at different indexes.
pub fn max_xor(ids: &[u64]) -> Option<u64> {
    todo!("step 1: find the largest XOR of two IDs")
}

#[cfg(test)]
mod tests;

//! # Find a key's owner on a consistent hash ring
//!
//! A cache is sharded across three nodes. Each node has a position on a hash ring, and so does each
//! key. For every request, you need to find the node that owns the key.
//!
//! Implement `owner`. `ring` holds (position, node name) pairs. It is sorted by position, and the
//! positions are unique.
//!
//! 1. The owner is the node at the first position that is greater than or equal to `hash`.
//! 2. If every position is less than `hash`, the ring wraps around and the owner is the node at the
//!    first position. An empty ring has no owner.
//! 3. Use binary search, which takes O(log n) time. The tests allow at most 30 comparisons for
//!    4,096 positions. You may use the standard library's implementation.
//!
//! Example with A at 20, B at 50 and C at 80: hashes 21 and 50 belong to B, 51 belongs to C, and 81
//! belongs to A.
//!
//! How it's tested: the tests try every hash from 0 to 99, on small rings and on 300 random rings.
//! `P` can be any ordered type, which lets the tests use one that counts comparisons.

/// Returns the name of the node that owns a key with this hash.
pub fn owner<P: Ord + Copy + std::fmt::Debug>(ring: &[(P, char)], hash: P) -> Option<char> {
    todo!("step 1: find the first position that is not less than the hash")
}

#[cfg(test)]
mod tests;

//! # Range assignment of partitions to consumers
//!
//! A new member has joined a consumer group, and the group leader has to reassign the partitions.
//! Any member can be the leader, so the assignment must not depend on the order in which the
//! members joined.
//!
//! `shares` assigns the partitions `0..partitions`. The names in `members` are unique.
//!
//! 1. The result lists every member, sorted by name in Rust's `str` order. If there are no members,
//!    it is empty.
//! 2. Each member gets a contiguous range of partitions in ascending order. The first range starts
//!    at 0, and each later range starts where the previous one ended.
//! 3. Every member gets the same number of partitions, which may be 0. If any partitions are left
//!    over, the first members get one extra each.
//!
//! Example: with five partitions, m1 gets 0 and 1, m2 gets 2 and 3, and m3 gets 4.
//!
//! How it's tested: the tests check examples, then 0 to 12 partitions with up to five members.

/// The range assignor: returns each member with its assigned partitions.
pub fn shares(members: &[&str], partitions: u32) -> Vec<(String, Vec<u32>)> {
    todo!("step 1: sort the members and assign each one a range")
}

#[cfg(test)]
mod tests;

//! # Compute the Raft commit index
//!
//! A Raft leader may acknowledge a write only when no future leader can remove its log entry. Work
//! out the last entry for which that is true.
//!
//! `terms` holds the term of each entry in the leader's log, oldest first. Log indexes start at 1.
//! `has` says how many of these entries each node has, including the leader. There is at least one
//! node. `term` is the leader's current term.
//!
//! Return the index of the last entry that satisfies both rules, or 0 if there is none.
//!
//! 1. More than half of the nodes have the entry.
//! 2. The entry is from the leader's current term.
//!
//! Example: the terms are `[1, 1, 2, 3, 3]`, and the leader is in term 3. With `has = [5, 5, 3]`,
//! the result is 5. With `[5, 3, 3]`, it is 0: every node has entry 3, but that entry is from term
//! 2.
//!
//! Before you start: if you sort `has`, where is the highest index that a majority has reached?
//!
//! How it's tested: the tests check examples, then all clusters of one to five nodes with logs of
//! up to four entries.

/// Returns the leader's commit index. `has` holds each node's match index (Raft's `matchIndex`).
pub fn committed(has: &[usize], terms: &[u64], term: u64) -> usize {
    todo!("step 1: find the last entry that a majority has, and check its term")
}

#[cfg(test)]
mod tests;

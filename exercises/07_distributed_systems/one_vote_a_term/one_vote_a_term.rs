//! # Raft voting: one vote per term
//!
//! For two candidates to both win a majority, at least one node would have to vote for both. Write
//! a voter that never does that, even when vote requests are delayed, duplicated or reordered.
//!
//! Implement `Voter::asked`, which returns whether the vote is granted to the candidate. A new
//! voter is in term 0 and hasn't voted. Candidates request votes in term 1 or later.
//!
//! 1. The voter grants every request that the other rules allow, because an unnecessary rejection
//!    can leave the cluster without a leader.
//! 2. It never votes for two different candidates in the same term.
//! 3. Once it has heard of a term, it grants no request from an earlier one.
//!
//! Example: in term 1, A asks (yes), B asks (no), and A asks again (yes). B asks in term 2 (yes). A
//! delayed duplicate of A's request from term 1 arrives (no).
//!
//! Before you start: why would A ask a second time if the vote was granted?
//!
//! How it's tested: the tests cover examples of each rule and every sequence of five requests from
//! two candidates across three terms.

pub type NodeId = usize;

/// The tests create it with `Voter::default()`.
#[derive(Debug, Default)]
pub struct Voter {
    /// The highest term that this voter has seen.
    term: u64,
    /// The candidate that it voted for in this term.
    voted_for: Option<NodeId>,
}

impl Voter {
    /// Handles Raft's `RequestVote` from `candidate` in `term`. Returns whether it gets the vote.
    pub fn asked(&mut self, term: u64, candidate: NodeId) -> bool {
        todo!("step 1: grant the vote if that is safe")
    }
}

#[cfg(test)]
mod tests;

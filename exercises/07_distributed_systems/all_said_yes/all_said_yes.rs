//! # Two-phase commit: count the votes
//!
//! A coordinator has asked each participant whether it can commit. The votes may arrive in any
//! order, twice, or not at all. There is at least one participant, and participants are numbered
//! from 0.
//!
//! 1. The decision starts as `Wait`. It becomes `Commit` when every participant has voted yes.
//! 2. It becomes `Abort` when any participant votes no or the timeout expires.
//! 3. `Commit` and `Abort` are final. No later event changes them.
//!
//! Example with two participants: participant 0 votes yes, and that vote arrives twice. The
//! decision is still `Wait`. Then participant 1 votes yes, and the decision becomes `Commit`. When
//! the timeout expires afterward, it stays `Commit`.
//!
//! Before you start: a majority was enough for Raft. Why isn't it enough here?
//!
//! How it's tested: the tests cover examples and all sequences of five events for one to three
//! participants.

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Decision {
    Wait,
    Commit,
    Abort,
}

/// Add any fields you need.
pub struct Tally {}

impl Tally {
    pub fn new(participants: usize) -> Self {
        todo!("step 1: start with no votes")
    }

    pub fn vote(&mut self, participant: usize, yes: bool) {
        todo!("step 2: count the vote")
    }

    /// Handles the coordinator's timeout.
    pub fn time_is_up(&mut self) {
        todo!("step 3: handle the timeout")
    }

    pub fn decision(&self) -> Decision {
        todo!("step 4: return the current decision")
    }
}

#[cfg(test)]
mod tests;

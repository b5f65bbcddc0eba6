//! # Two-phase commit with presumed abort
//!
//! Node 0 coordinates transactions across the participants `1..=participants`. Each transaction has
//! a new ID and locks one key on each participant. A handler returns a list of effects, which are
//! executed in order. A crash can interrupt that list and lose any record that wasn't synced.
//! Messages can be lost, delayed or duplicated.
//!
//! Implement both roles so that every transaction commits either everywhere or nowhere.
//!
//! Effects: the rules define the messages and the log records, and a handler has no other effects
//! except `Sync`. Ignore any message that no rule covers. You decide the order of the effects and
//! where to sync. Syncing is slow, so the tests allow it only for a new record whose loss could let
//! two nodes reach different outcomes.
//!
//! The coordinator:
//!
//! 1. `begin` sends `Prepare` to all participants. The transaction commits once they have all voted
//!    `Yes`, and aborts if a `No` arrives or the timer fires first. All participants are sent the
//!    decision. A commit is logged as `Committed`, but an abort is forgotten without being logged.
//! 2. Whenever the timer fires, it resends `Commit` to each participant that isn't known to have
//!    committed, also after a restart. As soon as it is safe to forget a commit, it logs `Ended`
//!    and forgets the transaction.
//! 3. A `Yes` for a transaction that isn't collecting votes is a request for the outcome. Its
//!    sender always gets `Commit` or `Abort`, even if the coordinator doesn't remember the
//!    transaction.
//!
//! A participant:
//!
//! 4. A `Prepare` for an unknown transaction gets `No` if the key is locked, and the transaction is
//!    not remembered. Otherwise, the participant votes `Yes`, logs `Prepared` and is in doubt.
//!    While in doubt, it holds the lock, and repeats its vote whenever the timer fires or the
//!    `Prepare` is repeated.
//! 5. A decision ends the doubt, and is logged once, as `Committed` or `Aborted`. Every `Commit`
//!    for a transaction that is now committed gets an `Ack`. An `Abort` gets no response.
//! 6. Decisions are final. A restart restores the locks and decisions that are in the log. An
//!    `Abort` is logged as a decision even if it overtakes its `Prepare`. A `Commit` for an unknown
//!    transaction is ignored, and so is a `Prepare` for a decided one.
//!
//! Example: the coordinator crashes before it decides. A participant's timer fires, and it resends
//! its `Yes`. The restarted coordinator has no record of the transaction, so it responds with
//! `Abort`.
//!
//! Before you start: why can the coordinator forget an abort immediately, but not a commit?
//!
//! How it's tested: the tests include scripted scenarios, a crash before each effect on each node,
//! and 30 simulations with faults. At the end, each transaction must be committed either everywhere
//! or nowhere, and no locks may remain.

use netsim::NodeId;

/// A transaction ID.
pub type Tx = u64;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Message {
    Prepare { key: u8 },
    Yes,
    No,
    Commit,
    Abort,
    Ack,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Record {
    Prepared { key: u8 },
    Committed,
    Aborted,
    Ended,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Effect {
    Write(Tx, Record),
    Sync,
    Send(NodeId, Tx, Message),
}

/// Add any fields you need, here and in `Participant`.
pub struct Coordinator {}

impl Coordinator {
    /// The log is empty on the first startup.
    pub fn recover(participants: usize, log: &[(Tx, Record)]) -> Self {
        todo!("step 1: resume the work that a crash interrupted")
    }

    pub fn begin(&mut self, tx: Tx, key: u8) -> Vec<Effect> {
        todo!("step 2: send Prepare to all participants")
    }

    pub fn on_message(&mut self, from: NodeId, tx: Tx, message: Message) -> Vec<Effect> {
        todo!("step 3: handle Yes, No and Ack")
    }

    /// All transactions share one timer.
    pub fn on_timer(&mut self) -> Vec<Effect> {
        todo!("step 4: handle the transactions that are still waiting")
    }
}

pub struct Participant {}

impl Participant {
    pub fn recover(log: &[(Tx, Record)]) -> Self {
        todo!("step 5: restore the state of each transaction")
    }

    pub fn is_locked(&self, key: u8) -> bool {
        todo!("step 6: return whether a transaction holds this key")
    }

    pub fn on_message(&mut self, tx: Tx, message: Message) -> Vec<Effect> {
        todo!("step 7: handle Prepare, Commit and Abort")
    }

    pub fn on_timer(&mut self) -> Vec<Effect> {
        todo!("step 8: try to resolve the in-doubt transactions")
    }
}

#[cfg(test)]
mod tests;

//! # Single-decree Paxos
//!
//! Three machines each want to sell the last seat to a different customer, and there is no leader
//! to ask. Implement the acceptor and proposer roles of Paxos (Lamport, "Paxos Made Simple",
//! section 2.2) so that all of them learn the same value. The tests deliver messages late, twice or
//! never, and call `start` again after a timeout.
//!
//! The acceptor:
//!
//! 1. Once it has promised or accepted a ballot, it never promises or accepts a lower one. Such a
//!    request changes nothing, and gets a `Nack` with the highest ballot that it has taken part in.
//! 2. It grants every other request, whichever messages it has missed or already seen. `Reply`
//!    describes the responses.
//! 3. A crash never makes it forget anything that it has told a proposer. If the given `save`
//!    fails, return its error. The acceptor is then dropped and reopened.
//!
//! The proposer:
//!
//! 4. `start` begins a ballot with the proposer's ID, in the first round (from 1) that is above
//!    every round that it has used or seen in a `Nack`. It then works only on that ballot until the
//!    next `start`, even after a `Nack`.
//! 5. `on_promise` returns the value to propose once per ballot, as soon as a majority of the
//!    acceptors have promised. That value must never contradict one that may already have been
//!    chosen. It is a value that this ballot's promises report, or the proposer's own if they
//!    report none.
//! 6. A value is chosen when a majority have accepted it in the same ballot. `on_accepted` returns
//!    it as soon as the proposer knows this, also once per ballot.
//!
//! Example with three acceptors: proposer 1 wants 77 and starts ballot (1, 1). Acceptor 2 promises
//! and has accepted nothing, so `on_promise` returns `None`. Acceptor 0 promises and has accepted
//! 55 in ballot (1, 0), so it returns `Some(55)`. Once two acceptors accept that proposal, 55 is
//! chosen.
//!
//! Before you start: only one acceptor reported 55. Could that value have been chosen already? If
//! the promises report different values, which one is always safe to propose?
//!
//! How it's tested: the tests run scripted scenarios for each rule, send an acceptor every sequence
//! of three messages, and inject a power failure at each step. They also run 60 simulations of five
//! acceptors and three proposers, injecting message loss, duplicates, partitions and crashes. Their
//! histories must be linearizable for a write-once register.

use crashdisk::Disk;
use std::collections::{BTreeMap, BTreeSet};
use std::io;

pub type NodeId = usize;
pub type Value = u64;

/// The saved state is five `u64` words: the promised ballot, the accepted ballot and its value.
const STATE_BYTES: usize = 5 * size_of::<u64>();

/// `Ballot(round, proposer)`. Ballots are ordered by round, then by proposer. Round 0 means "none yet".
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ballot(pub u64, pub NodeId);

/// An acceptor's response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply {
    /// The promised ballot, and the most recently accepted ballot and value.
    Promise(Ballot, Option<(Ballot, Value)>),
    Accepted(Ballot),
    /// A rejection, with the higher ballot that the acceptor has promised.
    Nack(Ballot),
}

pub struct Acceptor {
    disk: Disk,
    promised: Ballot,
    accepted: Option<(Ballot, Value)>,
}

impl Acceptor {
    /// Handles a prepare request (phase 1).
    pub fn on_prepare(&mut self, ballot: Ballot) -> io::Result<Reply> {
        todo!("step 1: respond to a prepare request")
    }

    /// Handles an accept request (phase 2).
    pub fn on_accept(&mut self, ballot: Ballot, value: Value) -> io::Result<Reply> {
        todo!("step 2: respond to an accept request")
    }

    /// Given: atomically and durably writes `promised` and `accepted` to disk.
    fn save(&self) -> io::Result<()> {
        let Ballot(round, id) = self.promised;
        let (Ballot(accepted_round, accepted_id), value) = self.accepted.unwrap_or_default();
        let words = [round, id as u64, accepted_round, accepted_id as u64, value];

        // Renaming a complete file means that a crash leaves either the old state or the new one.
        if self.disk.exists("state.new")? {
            self.disk.remove("state.new")?;
        }
        let file = self.disk.create("state.new")?;
        file.append(&words.map(u64::to_le_bytes).concat())?;
        file.sync()?;
        self.disk.rename("state.new", "state")?;
        self.disk.sync_dir()
    }

    /// Given: restores the acceptor from the state last saved on this disk.
    pub fn open(disk: Disk) -> io::Result<Self> {
        let bytes = if disk.exists("state")? {
            disk.open("state")?.read_at(0, STATE_BYTES)?
        } else {
            vec![0; STATE_BYTES]
        };
        let (words, _) = bytes.as_chunks();
        let [round, id, accepted_round, accepted_id, value] =
            std::array::from_fn(|i| u64::from_le_bytes(words[i]));

        let accepted_ballot = Ballot(accepted_round, accepted_id as NodeId);
        Ok(Self {
            disk,
            promised: Ballot(round, id as NodeId),
            accepted: (accepted_round > 0).then_some((accepted_ballot, value)),
        })
    }
}

/// A proposer has no disk, so it gets a new ID after a crash. You may change the fields.
#[derive(Default)]
pub struct Proposer {
    id: NodeId,
    acceptors: usize,
    own: Value,
    /// The highest round that this proposer has used or seen in a `Nack`.
    round: u64,
    /// The latest ballot. The fields below belong to it.
    ballot: Ballot,
    promises: BTreeMap<NodeId, Option<(Ballot, Value)>>,
    proposed: Option<Value>,
    accepted_by: BTreeSet<NodeId>,
}

impl Proposer {
    /// Given: creates a proposer that wants `own` to be chosen. `acceptors` is the number of
    /// acceptors.
    pub fn new(id: NodeId, acceptors: usize, own: Value) -> Self {
        Self {
            id,
            acceptors,
            own,
            ..Self::default()
        }
    }

    /// Starts a new ballot. The tests send a prepare request for it to all acceptors.
    pub fn start(&mut self) -> Ballot {
        todo!("step 3: begin a new ballot")
    }

    /// Handles a rejection from an acceptor that has promised this ballot.
    pub fn on_nack(&mut self, promised: Ballot) {
        todo!("step 4: learn from the rejection")
    }

    /// Handles a promise. If it returns a value, the tests propose that value to all acceptors.
    pub fn on_promise(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        accepted: Option<(Ballot, Value)>,
    ) -> Option<Value> {
        todo!("step 5: decide whether to propose, and which value is safe")
    }

    /// Handles an acceptance. If it returns a value, that value is chosen.
    pub fn on_accepted(&mut self, from: NodeId, ballot: Ballot) -> Option<Value> {
        todo!("step 6: decide whether the value is chosen")
    }
}

#[cfg(test)]
mod tests;

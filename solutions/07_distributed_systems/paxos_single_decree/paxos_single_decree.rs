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
        if ballot < self.promised {
            return Ok(Reply::Nack(self.promised));
        }

        // Save before replying, or a restart could break a promise that a proposer relies on.
        self.promised = ballot;
        self.save()?;
        Ok(Reply::Promise(ballot, self.accepted))
    }

    /// Handles an accept request (phase 2).
    pub fn on_accept(&mut self, ballot: Ballot, value: Value) -> io::Result<Reply> {
        if ballot < self.promised {
            return Ok(Reply::Nack(self.promised));
        }

        // Accepting implies a promise, because this acceptor may have missed the prepare request.
        self.promised = ballot;
        self.accepted = Some((ballot, value));
        self.save()?;
        Ok(Reply::Accepted(ballot))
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

/// A proposer has no disk, so it gets a new ID after a crash.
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
        self.round += 1;
        self.ballot = Ballot(self.round, self.id);
        self.promises.clear();
        self.proposed = None;
        self.accepted_by.clear();
        self.ballot
    }

    /// Handles a rejection from an acceptor that has promised this ballot.
    pub fn on_nack(&mut self, promised: Ballot) {
        let Ballot(round, _) = promised;
        self.round = self.round.max(round);
    }

    /// Handles a promise. If it returns a value, the tests propose that value to all acceptors.
    pub fn on_promise(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        accepted: Option<(Ballot, Value)>,
    ) -> Option<Value> {
        if ballot != self.ballot || self.proposed.is_some() {
            return None;
        }

        // Promises are keyed by acceptor, so a duplicate doesn't count twice.
        self.promises.insert(from, accepted);
        if self.promises.len() == self.majority() {
            // Any two majorities overlap. So if an earlier ballot has chosen a value, these
            // promises report it, and it is the one with the highest ballot.
            let reported = self.promises.values().flatten();
            let newest = reported.max_by_key(|(ballot, _)| ballot);
            self.proposed = Some(newest.map_or(self.own, |&(_, value)| value));
        }
        self.proposed
    }

    /// Handles an acceptance. If it returns a value, that value is chosen.
    pub fn on_accepted(&mut self, from: NodeId, ballot: Ballot) -> Option<Value> {
        if ballot != self.ballot {
            return None;
        }

        // Only the acceptance that completes the majority reports the value.
        let is_new = self.accepted_by.insert(from);
        let just_chosen = is_new && self.accepted_by.len() == self.majority();
        if just_chosen { self.proposed } else { None }
    }

    fn majority(&self) -> usize {
        self.acceptors / 2 + 1
    }
}

#[cfg(test)]
mod tests;

use netsim::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// A transaction ID.
pub type Tx = u64;

const COORDINATOR: NodeId = 0;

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

pub struct Coordinator {
    participants: BTreeSet<NodeId>,
    /// The participants that haven't voted `Yes` yet.
    voting: BTreeMap<Tx, BTreeSet<NodeId>>,
    /// The participants that haven't sent `Ack` yet.
    committed: BTreeMap<Tx, BTreeSet<NodeId>>,
}

fn broadcast(to: &BTreeSet<NodeId>, tx: Tx, message: Message) -> Vec<Effect> {
    to.iter().map(|&id| Effect::Send(id, tx, message)).collect()
}

impl Coordinator {
    /// The log is empty on the first startup.
    pub fn recover(participants: usize, log: &[(Tx, Record)]) -> Self {
        let participants: BTreeSet<_> = (1..=participants).collect();

        // Acks aren't logged, so a commit without an `Ended` record waits for all of them again.
        let mut committed = BTreeMap::new();
        for &(tx, record) in log {
            if record == Record::Committed {
                committed.insert(tx, participants.clone());
            } else {
                committed.remove(&tx);
            }
        }

        Self {
            participants,
            voting: BTreeMap::new(),
            committed,
        }
    }

    pub fn begin(&mut self, tx: Tx, key: u8) -> Vec<Effect> {
        self.voting.insert(tx, self.participants.clone());
        broadcast(&self.participants, tx, Message::Prepare { key })
    }

    pub fn on_message(&mut self, from: NodeId, tx: Tx, message: Message) -> Vec<Effect> {
        match message {
            Message::Yes => self.on_yes(from, tx),
            Message::No => self.on_no(tx),
            Message::Ack => self.on_ack(from, tx),
            _ => Vec::new(),
        }
    }

    fn on_yes(&mut self, from: NodeId, tx: Tx) -> Vec<Effect> {
        if self.committed.contains_key(&tx) {
            return vec![Effect::Send(from, tx, Message::Commit)];
        }
        let Some(missing_votes) = self.voting.get_mut(&tx) else {
            // Presumed abort: a commit is remembered until nobody is in doubt about it, so it is
            // safe to report an unknown transaction as aborted.
            return vec![Effect::Send(from, tx, Message::Abort)];
        };

        missing_votes.remove(&from);
        if !missing_votes.is_empty() {
            return Vec::new();
        }
        self.voting.remove(&tx);
        self.committed.insert(tx, self.participants.clone());

        // The commit point. Sync before sending, or a restart could abort a transaction that a
        // participant has committed.
        let mut effects = vec![Effect::Write(tx, Record::Committed), Effect::Sync];
        effects.extend(broadcast(&self.participants, tx, Message::Commit));
        effects
    }

    fn on_no(&mut self, tx: Tx) -> Vec<Effect> {
        // An abort needs no log record, because forgetting the transaction means the same thing.
        match self.voting.remove(&tx) {
            Some(_) => broadcast(&self.participants, tx, Message::Abort),
            None => Vec::new(),
        }
    }

    fn on_ack(&mut self, from: NodeId, tx: Tx) -> Vec<Effect> {
        let Some(missing_acks) = self.committed.get_mut(&tx) else {
            return Vec::new();
        };
        missing_acks.remove(&from);
        if !missing_acks.is_empty() {
            return Vec::new();
        }

        // No sync is needed: losing `Ended` only causes `Commit` to be sent again.
        self.committed.remove(&tx);
        vec![Effect::Write(tx, Record::Ended)]
    }

    /// All transactions share one timer.
    pub fn on_timer(&mut self) -> Vec<Effect> {
        let mut effects = Vec::new();

        // An undecided transaction can still abort, but a commit is retried until it gets through.
        for tx in std::mem::take(&mut self.voting).into_keys() {
            effects.extend(broadcast(&self.participants, tx, Message::Abort));
        }

        for (&tx, missing_acks) in &self.committed {
            effects.extend(broadcast(missing_acks, tx, Message::Commit));
        }
        effects
    }
}

pub struct Participant {
    /// The last record for each transaction. A `Prepared` record represents the lock.
    states: BTreeMap<Tx, Record>,
}

impl Participant {
    pub fn recover(log: &[(Tx, Record)]) -> Self {
        let mut states = BTreeMap::new();
        states.extend(log.iter().copied());
        Self { states }
    }

    pub fn is_locked(&self, key: u8) -> bool {
        self.states
            .values()
            .any(|&state| state == Record::Prepared { key })
    }

    pub fn on_message(&mut self, tx: Tx, message: Message) -> Vec<Effect> {
        let reply = |message| Effect::Send(COORDINATOR, tx, message);
        match (message, self.states.get(&tx)) {
            (Message::Prepare { key }, None) if self.is_locked(key) => vec![reply(Message::No)],
            // `Yes` is a promise to commit on request, so it has to survive a crash.
            (Message::Prepare { key }, None) => vec![
                self.transition(tx, Record::Prepared { key }),
                Effect::Sync,
                reply(Message::Yes),
            ],
            (Message::Prepare { .. }, Some(Record::Prepared { .. })) => vec![reply(Message::Yes)],
            // Sync before the `Ack`, which allows the coordinator to forget the commit.
            (Message::Commit, Some(Record::Prepared { .. })) => vec![
                self.transition(tx, Record::Committed),
                Effect::Sync,
                reply(Message::Ack),
            ],
            (Message::Commit, Some(Record::Committed)) => vec![reply(Message::Ack)],
            // No sync is needed: if this record is lost, asking again yields `Abort` again.
            (Message::Abort, None | Some(Record::Prepared { .. })) => {
                vec![self.transition(tx, Record::Aborted)]
            }
            _ => Vec::new(),
        }
    }

    /// Asks for the outcome of each transaction in doubt. A participant that has voted `Yes` can't
    /// decide alone, which is why two-phase commit blocks while the coordinator is down.
    pub fn on_timer(&mut self) -> Vec<Effect> {
        self.states
            .iter()
            .filter(|(_, state)| matches!(state, Record::Prepared { .. }))
            .map(|(&tx, _)| Effect::Send(COORDINATOR, tx, Message::Yes))
            .collect()
    }

    /// Moves a transaction to a new state, and returns the effect that logs it.
    fn transition(&mut self, tx: Tx, record: Record) -> Effect {
        self.states.insert(tx, record);
        Effect::Write(tx, record)
    }
}

#[cfg(test)]
mod tests;

use netsim::{Context, Node, NodeId};
use std::collections::BTreeMap;
use std::time::Duration;

#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Entry {
    pub epoch: u64,
    /// `None` for the no-op entry that each leader appends at the start of its epoch.
    pub value: Option<u32>,
}

/// Identifies a log entry. Positions are ordered by epoch and then by number. The default (both
/// zero) is the position before the first entry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    pub epoch: u64,
    /// Entries are numbered from 1.
    pub number: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// Sent by a leader. The last entry in `log` always belongs to `epoch`.
    Append {
        epoch: u64,
        log: Vec<Entry>,
        confirmed: usize,
    },
    Stored {
        epoch: u64,
        len: usize,
    },
    Refused {
        epoch: u64,
    },
}

/// All of this state survives a crash. The tests read and set the public fields.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Replica {
    /// A `NodeId` is a `usize`.
    pub id: NodeId,
    /// The total number of replicas.
    pub replicas: usize,
    /// How many followers must store a write before it is committed. This is the same on every
    /// replica.
    pub acks: usize,
    /// The newest epoch that this replica has seen. Its log may still be from an older epoch.
    pub epoch: u64,
    pub leads: bool,
    pub log: Vec<Entry>,
    /// The number of entries at the start of the log that are known to be committed. Reads see only
    /// these.
    pub confirmed: usize,
    /// On a leader, the greatest log length that each follower has acknowledged in this epoch.
    stored: BTreeMap<NodeId, usize>,
}

impl Replica {
    /// Handles an `Append` and returns the response.
    pub fn on_append(&mut self, epoch: u64, log: Vec<Entry>, confirmed: usize) -> Message {
        // Fencing: a deposed leader gets no more acknowledgments, and learns of the newer epoch.
        if epoch < self.epoch {
            return Message::Refused { epoch: self.epoch };
        }
        self.on_epoch(epoch);

        // A log from an older epoch may end in entries that the new leader never had.
        if self.end().epoch < epoch {
            self.log.clear();
            self.confirmed = 0;
        }

        // The leader's log only grows within an epoch, so a shorter log means a delayed message.
        if log.len() > self.log.len() {
            self.log = log;
        }
        self.confirmed = self.confirmed.max(confirmed);

        Message::Stored {
            epoch,
            len: self.log.len(),
        }
    }

    /// Handles an epoch seen in a message, which may or may not be newer than this replica's.
    /// Called for `Refused`.
    pub fn on_epoch(&mut self, epoch: u64) {
        if epoch > self.epoch {
            self.epoch = epoch;
            self.leads = false;
        }
    }

    /// Handles a follower's `Stored` acknowledgment.
    pub fn on_stored(&mut self, from: NodeId, epoch: u64, len: usize) {
        self.on_epoch(epoch);
        if self.leads && epoch == self.epoch {
            // Acknowledgments can be reordered, so keep the greatest.
            let acknowledged = self.stored.entry(from).or_default();
            *acknowledged = len.max(*acknowledged);
            self.confirm();
        }
    }

    /// Advances a leader's `confirmed` as far as rule 4 allows.
    fn confirm(&mut self) {
        let mut lengths: Vec<usize> = self.stored.values().copied().collect();
        lengths.sort_unstable();

        // The `acks`-th greatest length is one that at least `acks` followers have reached.
        let replicated = match self.acks {
            0 => self.log.len(),
            acks => lengths.into_iter().nth_back(acks - 1).unwrap_or(0),
        };
        self.confirmed = self.confirmed.max(replicated);
    }
}

/// Promotes a leader for `epoch` and returns its `id`. `epoch` is newer than all previous epochs.
pub fn fail_over(reachable: &mut [Replica], epoch: u64) -> Option<NodeId> {
    let &Replica { replicas, acks, .. } = reachable.first()?;
    // A committed write is on `acks + 1` replicas, and at least one of them must be reachable.
    if acks > 0 && replicas - reachable.len() > acks {
        return None;
    }

    // Once a replica knows the new epoch, it rejects the old leader's appends.
    for replica in reachable.iter_mut() {
        replica.on_epoch(epoch);
    }

    // Compare positions, not lengths, because a longer log from an older epoch may lack committed
    // entries. `max_by_key` returns the last element on a tie, so iterate in reverse.
    let most_recent = reachable
        .iter_mut()
        .rev()
        .max_by_key(|replica| replica.end())?;
    most_recent.lead(epoch);
    Some(most_recent.id)
}

/// Returns the `id` of the replica that should serve a session's read. `seen` is the last position
/// that the session has written or read, or the default for a new session.
pub fn route_read(seen: &mut Position, replicas: &[Replica]) -> Option<NodeId> {
    // The number alone isn't enough, because a failover can put a different entry there.
    let chosen = replicas.iter().find(|replica| {
        seen.number <= replica.confirmed && replica.position(seen.number) == *seen
    })?;

    // Monotonic reads: the session's next read must be at least as recent as this one.
    *seen = chosen.position(chosen.confirmed);
    Some(chosen.id)
}

/// Returns the values that `old` has committed but `new` doesn't have at the same position, oldest
/// first. Entries in `new` count whether or not they are committed.
pub fn lost(old: &Replica, new: &Replica) -> Vec<u32> {
    let confirmed = old.log[..old.confirmed].iter().enumerate();
    confirmed
        .filter(|&(index, entry)| new.log.get(index) != Some(entry))
        .filter_map(|(_, entry)| entry.value)
        .collect()
}

// Everything below is given.

impl Replica {
    pub fn new(id: NodeId, replicas: usize, acks: usize) -> Self {
        Self {
            id,
            replicas,
            acks,
            ..Self::default()
        }
    }

    /// Returns the position of the entry with this number, which must be in the log. Returns the
    /// default for 0.
    pub fn position(&self, number: usize) -> Position {
        let epoch = self.log[..number].last().map_or(0, |entry| entry.epoch);
        Position { epoch, number }
    }

    /// Returns the position of the last entry.
    pub fn end(&self) -> Position {
        self.position(self.log.len())
    }

    /// Becomes the leader for `epoch` and appends a no-op entry to start it.
    pub fn lead(&mut self, epoch: u64) {
        (self.epoch, self.leads) = (epoch, true);
        self.stored.clear();
        self.log.push(Entry { epoch, value: None });
        self.confirm();
    }

    /// Accepts a write if this replica is the leader. The write is acknowledged to the client once
    /// its position is committed.
    pub fn write(&mut self, value: u32) -> Option<Position> {
        self.leads.then(|| {
            self.log.push(Entry {
                epoch: self.epoch,
                value: Some(value),
            });
            self.confirm();
            self.end()
        })
    }
}

impl Node for Replica {
    type Message = Message;

    fn on_start(&mut self, context: &mut Context<Message>) {
        context.set_timer(0, Duration::from_millis(50));
    }

    fn on_timer(&mut self, _: u64, context: &mut Context<Message>) {
        if self.leads {
            context.broadcast(Message::Append {
                epoch: self.epoch,
                log: self.log.clone(),
                confirmed: self.confirmed,
            });
        }
        self.on_start(context);
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<Message>) {
        match message {
            Message::Append {
                epoch,
                log,
                confirmed,
            } => context.send(from, self.on_append(epoch, log, confirmed)),
            Message::Stored { epoch, len } => self.on_stored(from, epoch, len),
            Message::Refused { epoch } => self.on_epoch(epoch),
        }
    }
}

/// A compact format for test messages: `7@2` is the value 7 from epoch 2, and `open@2` is that
/// epoch's no-op entry.
impl std::fmt::Debug for Entry {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.value {
            Some(value) => write!(f, "{value}@{}", self.epoch),
            None => write!(f, "open@{}", self.epoch),
        }
    }
}

#[cfg(test)]
mod tests;

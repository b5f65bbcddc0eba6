use netsim::{Context, Node, NodeId};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::time::Duration;

/// The name of the election timer. The tests inspect this timer.
pub const ELECTION: u64 = 0;
/// The name of the leader's heartbeat timer.
pub const HEARTBEAT: u64 = 1;
/// The election timeout, in milliseconds.
pub const TIMEOUT_MS: RangeInclusive<u64> = 150..=300;
/// The heartbeat interval.
pub const BEAT: Duration = Duration::from_millis(50);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Message {
    /// Carries the term of the candidate's last log entry and the log's length. Both are 0 for an
    /// empty log.
    RequestVote {
        term: u64,
        last_term: u64,
        length: usize,
    },
    Vote {
        term: u64,
        granted: bool,
    },
    Heartbeat {
        term: u64,
    },
    HeartbeatReply {
        term: u64,
    },
}

impl Message {
    /// Given: returns the sender's term.
    pub fn term(&self) -> u64 {
        match *self {
            Self::RequestVote { term, .. }
            | Self::Vote { term, .. }
            | Self::Heartbeat { term }
            | Self::HeartbeatReply { term } => term,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Follower,
    Candidate,
    Leader,
}

/// The persistent state, which survives a crash. The simulator saves it before any message is sent.
#[derive(Clone, Debug)]
pub struct Saved {
    pub term: u64,
    pub voted_for: Option<NodeId>,
    /// The term of each entry, oldest first.
    pub log: Vec<u64>,
}

/// One node. The tests read `saved` and `role`.
pub struct Raft {
    pub saved: Saved,
    pub role: Role,
    /// The nodes that have voted for this candidate.
    votes: BTreeSet<NodeId>,
}

impl Raft {
    /// Given: a node always starts as a follower, even after a crash.
    pub fn new(saved: Saved) -> Self {
        Self {
            saved,
            role: Role::Follower,
            votes: BTreeSet::new(),
        }
    }

    /// Returns the last term and the length. The log with the larger pair is more up to date.
    fn log_end(&self) -> (u64, usize) {
        (
            self.saved.log.last().copied().unwrap_or(0),
            self.saved.log.len(),
        )
    }

    fn reset_election_timer(&self, context: &mut Context<Message>) {
        // A random timeout makes it unlikely that two nodes become candidates at once and split the
        // vote.
        let timeout = context.rng().range(TIMEOUT_MS);
        context.set_timer(ELECTION, Duration::from_millis(timeout));
    }

    /// Becomes a follower in a higher term.
    fn enter_term(&mut self, term: u64, context: &mut Context<Message>) {
        // Only a leader needs a new election timer. If every higher term reset it, a candidate that
        // can't win could keep the others from starting an election.
        if self.role == Role::Leader {
            context.cancel_timer(HEARTBEAT);
            self.reset_election_timer(context);
        }

        self.saved.term = term;
        self.saved.voted_for = None;
        self.role = Role::Follower;
    }

    fn count_vote(&mut self, voter: NodeId, context: &mut Context<Message>) {
        // The set ignores duplicate votes. Any two majorities overlap, so a term has one leader at
        // most.
        self.votes.insert(voter);
        if self.votes.len() > context.nodes() / 2 {
            self.role = Role::Leader;
            context.cancel_timer(ELECTION);
            self.send_heartbeats(context);
        }
    }

    fn send_heartbeats(&self, context: &mut Context<Message>) {
        context.broadcast(Message::Heartbeat {
            term: self.saved.term,
        });
        context.set_timer(HEARTBEAT, BEAT);
    }
}

impl Node for Raft {
    type Message = Message;

    fn on_start(&mut self, context: &mut Context<Message>) {
        self.reset_election_timer(context);
    }

    fn on_timer(&mut self, name: u64, context: &mut Context<Message>) {
        if name == HEARTBEAT {
            return self.send_heartbeats(context);
        }

        // The election timeout has passed without a leader, so start an election.
        self.saved.term += 1;
        self.saved.voted_for = Some(context.id());
        self.role = Role::Candidate;
        self.votes.clear();
        self.reset_election_timer(context);

        let (last_term, length) = self.log_end();
        context.broadcast(Message::RequestVote {
            term: self.saved.term,
            last_term,
            length,
        });

        // In a cluster of one, this vote is already a majority.
        self.count_vote(context.id(), context);
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<Message>) {
        if message.term() > self.saved.term {
            self.enter_term(message.term(), context);
        }

        let term = self.saved.term;
        let is_current = message.term() == term;

        match message {
            Message::RequestVote {
                last_term, length, ..
            } => {
                let can_vote = self.saved.voted_for.is_none_or(|id| id == from);
                // The election restriction: only a candidate with all committed entries can win.
                let is_up_to_date = (last_term, length) >= self.log_end();
                let granted = is_current && can_vote && is_up_to_date;

                if granted {
                    self.saved.voted_for = Some(from);
                    self.reset_election_timer(context);
                }
                context.send(from, Message::Vote { term, granted });
            }
            Message::Vote { granted, .. } => {
                // A delayed vote from an earlier term says nothing about this election.
                if granted && is_current && self.role == Role::Candidate {
                    self.count_vote(from, context);
                }
            }
            Message::Heartbeat { .. } => {
                if is_current {
                    // Keep `voted_for`, or this node could vote twice in one term.
                    self.role = Role::Follower;
                    self.reset_election_timer(context);
                }
                context.send(from, Message::HeartbeatReply { term });
            }
            // Only the term matters here: it is how a deposed leader learns that it was replaced.
            Message::HeartbeatReply { .. } => {}
        }
    }
}

#[cfg(test)]
mod tests;

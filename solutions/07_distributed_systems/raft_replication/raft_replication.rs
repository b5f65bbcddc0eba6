use netsim::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// `C` is the command type. Raft treats commands as opaque.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry<C> {
    pub term: u64,
    pub command: C,
}

/// The paper's AppendEntries RPC. With no entries, it is a heartbeat.
#[derive(Clone, Debug, PartialEq)]
pub struct Append<C> {
    pub prev: usize,
    pub prev_term: u64,
    pub entries: Vec<Entry<C>>,
    pub commit: usize,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Reply {
    Matched(usize),
    Stale,
    /// Carries the length of the follower's log.
    Short {
        len: usize,
    },
    Conflict {
        term: u64,
        first: usize,
    },
}

/// What a leader knows about another node.
pub struct Peer {
    /// The index of the next entry to send (`nextIndex` in the paper). This is a guess.
    pub next: usize,
    /// The index up to which both logs are known to match (`matchIndex` in the paper).
    pub matched: usize,
}

pub struct Raft<C> {
    pub id: NodeId,
    pub nodes: usize,
    pub term: u64,
    pub voted_for: Option<NodeId>,
    pub log: Vec<Entry<C>>,
    pub commit: usize,
    pub leads: bool,
    /// All other nodes. Reinitialized when this node wins an election.
    pub peers: BTreeMap<NodeId, Peer>,
    /// Set when the election timer should be reset. The timer's owner clears it.
    pub heard: bool,
    votes: BTreeSet<NodeId>,
}

impl<C: Clone> Raft<C> {
    pub fn propose(&mut self, command: C) {
        if self.leads {
            self.log.push(Entry {
                term: self.term,
                command,
            });
            // In a cluster of one, the leader alone is a majority.
            self.advance_commit();
        }
    }

    /// `term` is the sender's term, here and in `on_reply`.
    pub fn on_append(&mut self, term: u64, append: Append<C>) -> Reply {
        if term < self.term {
            return Reply::Stale;
        }

        // The consistency check. If the logs have the same term at `prev`, they are identical up to
        // that index (the Log Matching Property).
        let Some(found) = self.term_at(append.prev) else {
            return Reply::Short {
                len: self.log.len(),
            };
        };
        if found != append.prev_term {
            let first = self.log.partition_point(|entry| entry.term < found) + 1;
            return Reply::Conflict { term: found, first };
        }

        let matched = append.prev + append.entries.len();
        for (index, entry) in (append.prev + 1..).zip(append.entries) {
            // Truncate only on a conflict. A delayed message must not remove entries that this node
            // has acknowledged since.
            if self.term_at(index) != Some(entry.term) {
                self.log.truncate(index - 1);
                self.log.push(entry);
            }
        }

        // Entries after `matched` may be left over from another leader, so don't commit them.
        self.commit = self.commit.max(append.commit.min(matched));
        Reply::Matched(matched)
    }

    pub fn on_reply(&mut self, from: NodeId, term: u64, reply: Reply) {
        // A reply from an earlier term describes a log that may have been overwritten since.
        if !self.leads || term != self.term {
            return;
        }
        let Some(peer) = self.peers.get_mut(&from) else {
            return;
        };

        let next = match reply {
            Reply::Stale => return,
            Reply::Matched(index) => {
                // Replies can be reordered, so progress never moves backward.
                peer.matched = peer.matched.max(index);
                peer.next = peer.next.max(index + 1);
                return self.advance_commit();
            }
            Reply::Short { len } => len + 1,
            Reply::Conflict { term, first } => {
                // Skip the whole conflicting term instead of one entry per round trip.
                let position = self.log.iter().rposition(|entry| entry.term == term);
                let last_index = position.map(|position| position + 1);
                last_index.map_or(first, |index| index + 1)
            }
        };

        // A delayed rejection must not send us back over entries that are known to match.
        peer.next = next.min(peer.next).max(peer.matched + 1);
    }

    fn advance_commit(&mut self) {
        let mut matched: Vec<_> = self.peers.values().map(|peer| peer.matched).collect();
        matched.push(self.log.len());
        matched.sort_unstable();

        // The lower median is the highest index that a majority has.
        let index = matched[(matched.len() - 1) / 2];

        // An entry from an earlier term can be overwritten even if a majority has it (Figure 8 of
        // the Raft paper). It only commits along with a later entry from this term.
        if self.term_at(index) == Some(self.term) {
            self.commit = self.commit.max(index);
        }
    }
}

// Everything from here on is given.

#[derive(Clone, Debug, PartialEq)]
pub enum Body<C> {
    RequestVote { last_term: u64, length: usize },
    Vote(bool),
    Append(Append<C>),
    Reply(Reply),
}

/// The sender's term and the message body.
pub type Message<C> = (u64, Body<C>);

#[derive(Clone, Debug)]
pub enum Input<C> {
    /// The election timer fired.
    Timeout,
    /// It is time for a leader to send entries or heartbeats.
    Beat,
    Propose(C),
    Message(NodeId, Message<C>),
}

impl<C: Clone> Raft<C> {
    /// Creates a follower in term 0 with an empty log.
    pub fn new(id: NodeId, nodes: usize) -> Self {
        Self {
            id,
            nodes,
            term: 0,
            voted_for: None,
            log: Vec::new(),
            commit: 0,
            leads: false,
            peers: BTreeMap::new(),
            heard: false,
            votes: BTreeSet::new(),
        }
    }

    /// Returns the term of the entry at this index, if the log has one.
    pub fn term_at(&self, index: usize) -> Option<u64> {
        match index {
            0 => Some(0),
            _ => self.log.get(index - 1).map(|entry| entry.term),
        }
    }

    /// Handles one input and returns the messages to send, with their recipients.
    pub fn step(&mut self, input: Input<C>) -> Vec<(NodeId, Message<C>)> {
        let mut out = Vec::new();
        match input {
            Input::Timeout if !self.leads => {
                self.term += 1;
                self.voted_for = Some(self.id);
                self.votes.clear();
                self.count_vote(self.id);
                let (last_term, length) = self.log_end();
                for to in self.others() {
                    out.push((to, (self.term, Body::RequestVote { last_term, length })));
                }
            }
            Input::Beat if self.leads => {
                for (&to, peer) in &self.peers {
                    let prev = peer.next - 1;
                    let append = Append {
                        prev,
                        prev_term: self
                            .term_at(prev)
                            .expect("`next` is past the end of the log"),
                        entries: self.log[prev..].to_vec(),
                        commit: self.commit,
                    };
                    out.push((to, (self.term, Body::Append(append))));
                }
            }
            Input::Timeout | Input::Beat => {}
            Input::Propose(command) => self.propose(command),
            Input::Message(from, message) => {
                let answer = self.receive(from, message);
                out.extend(answer.map(|body| (from, (self.term, body))));
            }
        }
        out
    }

    fn receive(&mut self, from: NodeId, (term, body): Message<C>) -> Option<Body<C>> {
        if term > self.term {
            (self.term, self.voted_for, self.leads) = (term, None, false);
            self.votes.clear();
        }
        let is_current = term == self.term;
        match body {
            Body::RequestVote { last_term, length } => {
                let is_free = self.voted_for.is_none_or(|id| id == from);
                let granted = is_current && is_free && (last_term, length) >= self.log_end();
                if granted {
                    (self.voted_for, self.heard) = (Some(from), true);
                }
                return Some(Body::Vote(granted));
            }
            Body::Append(append) => {
                if is_current {
                    self.heard = true;
                    self.votes.clear();
                }
                return Some(Body::Reply(self.on_append(term, append)));
            }
            // Only a candidate has votes.
            Body::Vote(true) if is_current && !self.votes.is_empty() => self.count_vote(from),
            Body::Vote(_) => {}
            Body::Reply(reply) => self.on_reply(from, term, reply),
        }
        None
    }

    fn count_vote(&mut self, voter: NodeId) {
        self.votes.insert(voter);
        if self.votes.len() > self.nodes / 2 {
            self.votes.clear();
            self.leads = true;
            let next = self.log.len() + 1;
            for id in self.others() {
                self.peers.insert(id, Peer { next, matched: 0 });
            }
        }
    }

    fn log_end(&self) -> (u64, usize) {
        (
            self.log.last().map_or(0, |entry| entry.term),
            self.log.len(),
        )
    }

    /// Returns all nodes except this one.
    pub fn others(&self) -> Vec<NodeId> {
        (0..self.nodes).filter(|&id| id != self.id).collect()
    }
}

#[cfg(test)]
mod tests;

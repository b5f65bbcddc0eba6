pub mod raft;

use netsim::NodeId;
use raft::Raft;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, PartialEq)]
pub enum Op {
    Get,
    Put(String),
    Append(String),
    /// Sets the value to `new` if it is `old`.
    Swap {
        old: String,
        new: String,
    },
}

#[derive(Clone, Debug, PartialEq)]
pub struct Request {
    pub client: usize,
    pub seq: u64,
    pub key: u8,
    pub op: Op,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Answer {
    Value(String),
    /// Retry the request, possibly on another server.
    Retry,
}

/// Add any fields you need, here and in `Server`.
#[derive(Clone, Default)]
pub struct Snapshot {
    applied: usize,
    values: BTreeMap<u8, String>,
    /// The sequence number and result of each client's last write. Every replica and snapshot has
    /// them, so that a new leader recognizes retries too.
    sessions: BTreeMap<usize, (u64, String)>,
}

impl Snapshot {
    fn execute(&mut self, request: &Request) -> Answer {
        let (last_seq, result) = self.sessions.entry(request.client).or_default();
        if request.seq < *last_seq {
            return Answer::Retry;
        }

        // An equal number is a retry, which gets the cached result without being executed again.
        if request.seq > *last_seq {
            let value = self.values.entry(request.key).or_default();
            *last_seq = request.seq;
            *result = value.clone();
            match &request.op {
                Op::Put(new) => value.clone_from(new),
                Op::Append(more) => value.push_str(more),
                Op::Swap { old, new } if old == value => value.clone_from(new),
                Op::Swap { .. } | Op::Get => {}
            }
        }
        Answer::Value(result.clone())
    }
}

/// A read that is waiting for the ReadIndex protocol (section 6.4 of the Raft dissertation).
struct Read {
    request: Request,
    read_index: usize,
    confirmed: BTreeSet<NodeId>,
}

#[derive(Default)]
pub struct Server {
    state: Snapshot,
    /// Keyed by log index. A node that is leader twice can reuse an index.
    writes: BTreeMap<usize, Vec<Request>>,
    /// Keyed by term and probe.
    reads: BTreeMap<(u64, u64), Read>,
    /// The number of the most recent probe.
    last_probe: u64,
    /// The responses that the next call to `answers` returns.
    ready: Vec<(Request, Answer)>,
}

impl Server {
    /// Returns the number of a probe to send, if one is needed.
    pub fn on_request(
        &mut self,
        request: Request,
        raft: &mut Raft<Option<Request>>,
    ) -> Option<u64> {
        if !raft.leads {
            self.ready.push((request, Answer::Retry));
            return None;
        }

        if request.op != Op::Get {
            raft.propose(Some(request.clone()));
            // Log indexes start at 1, so the length is the new entry's index.
            self.writes.entry(raft.log.len()).or_default().push(request);
            return None;
        }

        // Until a new leader commits an entry of its own term, its commit index may be too low.
        let commit_is_current = raft.term_at(raft.commit) == Some(raft.term);
        if !commit_is_current {
            self.ready.push((request, Answer::Retry));
            return None;
        }

        self.last_probe += 1;
        let read = Read {
            request,
            read_index: raft.commit,
            confirmed: BTreeSet::new(),
        };
        self.reads.insert((raft.term, self.last_probe), read);
        Some(self.last_probe)
    }

    pub fn on_apply(&mut self, index: usize, entry: Option<Request>) {
        self.state.applied = index;
        let result = entry.as_ref().map(|request| self.state.execute(request));

        for request in self.writes.remove(&index).unwrap_or_default() {
            // Another leader may have replaced the entry that was proposed at this index.
            let answer = match &result {
                Some(answer) if entry.as_ref() == Some(&request) => answer.clone(),
                _ => Answer::Retry,
            };
            self.ready.push((request, answer));
        }
    }

    /// A confirmation may be delayed or duplicated, and may even predate a restart.
    pub fn on_confirm(&mut self, from: NodeId, term: u64, probe: u64) {
        if let Some(read) = self.reads.get_mut(&(term, probe)) {
            read.confirmed.insert(from);
        }
    }

    pub fn answers(&mut self, raft: &Raft<Option<Request>>) -> Vec<(Request, Answer)> {
        self.reads.retain(|&(term, _), read| {
            // A majority, counting this node, proves that no newer leader had been elected when the
            // read arrived. Without that proof, a deposed leader would return stale values.
            let is_confirmed = read.confirmed.len() + 1 > raft.nodes / 2;
            let answer = if term != raft.term {
                Answer::Retry
            } else if is_confirmed && self.state.applied >= read.read_index {
                let value = self.state.values.get(&read.request.key);
                Answer::Value(value.cloned().unwrap_or_default())
            } else {
                // Keep the read until it is ready.
                return true;
            };
            self.ready.push((read.request.clone(), answer));
            false
        });

        std::mem::take(&mut self.ready)
    }

    pub fn snapshot(&self) -> Snapshot {
        self.state.clone()
    }

    pub fn restore(snapshot: Snapshot) -> Self {
        Self {
            state: snapshot,
            ..Self::default()
        }
    }
}

#[cfg(test)]
mod tests;

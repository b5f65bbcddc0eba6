//! Raft, after "In Search of an Understandable Consensus Algorithm" (Ongaro and Ousterhout, 2014).

mod election;
mod replication;

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use serde_json::json;

use self::replication::Progress;
use crate::log::Log;
use crate::message::{Message, Rpc};
use crate::protocol::{Envelope, Output, Role, Start};

/// The inputs and the effects of one event.
pub struct Context {
    pub now: u64,
    pub random: u64,
    pub out: Output,
}

/// A role, with the state that only this role has. The collections are ordered, so that iterating
/// over them is deterministic.
enum State {
    Follower {
        leader: Option<String>,
    },
    Candidate {
        votes: BTreeSet<String>,
    },
    Leader {
        followers: BTreeMap<String, Progress>,
    },
}

/// The current term, and the candidate that this node has voted for in it.
#[derive(Clone, Default, PartialEq, Deserialize, Serialize)]
struct Vote {
    term: u64,
    candidate: Option<String>,
}

pub struct Raft {
    id: String,
    peers: Vec<String>,
    vote: Vote,
    stored_vote: Vote,
    pub log: Log,
    commit_index: usize,
    state: State,
    /// When a leader's next broadcast is due, or any other node's election.
    deadline: u64,
}

impl Raft {
    pub fn new(start: &Start) -> Self {
        let vote = start
            .storage
            .get("vote")
            .map_or_else(Vote::default, |text| {
                serde_json::from_str(text).expect("the stored vote is valid")
            });
        let log = Log::load(&start.storage);
        let peers = start.nodes.iter().filter(|node| **node != start.id);
        Self {
            id: start.id.clone(),
            peers: peers.cloned().collect(),
            stored_vote: vote.clone(),
            vote,
            commit_index: log.base().index,
            log,
            state: State::Follower { leader: None },
            deadline: 0,
        }
    }

    pub fn role(&self) -> Role {
        match self.state {
            State::Follower { .. } => Role::Follower,
            State::Candidate { .. } => Role::Candidate,
            State::Leader { .. } => Role::Leader,
        }
    }

    /// Returns the node that this one follows.
    pub fn leader(&self) -> Option<String> {
        match &self.state {
            State::Follower { leader } => leader.clone(),
            _ => None,
        }
    }

    pub fn commit_index(&self) -> usize {
        self.commit_index
    }

    pub fn start(&mut self, cx: &mut Context) {
        self.reset_election_timer(cx);
        if self.peers.is_empty() {
            self.start_election(cx);
        }
    }

    pub fn tick(&mut self, cx: &mut Context) {
        if cx.now < self.deadline {
            return;
        }
        match self.role() {
            Role::Leader => self.broadcast(cx),
            Role::Follower | Role::Candidate => self.start_election(cx),
        }
    }

    pub fn receive(&mut self, cx: &mut Context, from: &str, Message { term, rpc }: Message) {
        if term < self.vote.term {
            if matches!(
                rpc,
                Rpc::RequestVote { .. } | Rpc::AppendEntries { .. } | Rpc::InstallSnapshot(_)
            ) {
                self.send(cx, from, Rpc::StaleTerm);
            }
            return;
        }
        if term > self.vote.term {
            // Only a leader has no election timer running.
            if self.role() == Role::Leader {
                self.reset_election_timer(cx);
            }
            self.vote = Vote {
                term,
                candidate: None,
            };
            self.state = State::Follower { leader: None };
        }
        match rpc {
            Rpc::RequestVote { last } => self.on_request_vote(cx, from, last),
            Rpc::Vote => self.count_vote(cx, from.into()),
            Rpc::AppendEntries {
                previous,
                entries,
                commit_index,
            } => {
                self.follow(cx, from);
                let response = self.append_entries(previous, entries, commit_index);
                self.send(cx, from, response);
            }
            Rpc::InstallSnapshot(snapshot) => {
                self.follow(cx, from);
                let response = self.install_snapshot(snapshot);
                self.send(cx, from, response);
            }
            Rpc::Accepted(index) => self.on_accepted(cx, from, index),
            Rpc::RetryFrom(index) => self.on_retry_from(cx, from, index),
            Rpc::StaleTerm => {}
        }
    }

    /// Completes an event's output. Saving every change here means that no handler can forget to.
    pub fn finish(&mut self, cx: Context) -> Output {
        let mut store = self.log.take_unsaved();
        if self.vote != self.stored_vote {
            store.insert("vote".into(), Some(json!(self.vote).to_string()));
            self.stored_vote = self.vote.clone();
        }
        Output {
            store,
            wake: Some(self.deadline),
            term: Some(self.vote.term),
            role: Some(self.role()),
            ..cx.out
        }
    }

    fn send(&self, cx: &mut Context, to: &str, rpc: Rpc) {
        let body = json!(Message {
            term: self.vote.term,
            rpc
        });
        cx.out.send.push(Envelope {
            to: to.into(),
            body,
        });
    }

    fn majority(&self) -> usize {
        let nodes = self.peers.len() + 1;
        nodes / 2 + 1
    }
}

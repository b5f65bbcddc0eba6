//! Leader election (section 5.2).

use std::collections::BTreeSet;

use super::{Context, Progress, Raft, State, Vote};
use crate::log::EntryId;
use crate::message::Rpc;

/// Each election timeout is between this and twice this.
const ELECTION_TIMEOUT_MS: u64 = 500;

impl Raft {
    pub(super) fn reset_election_timer(&mut self, cx: &Context) {
        self.deadline = cx.now + ELECTION_TIMEOUT_MS + cx.random % ELECTION_TIMEOUT_MS;
    }

    pub(super) fn start_election(&mut self, cx: &mut Context) {
        self.vote = Vote {
            term: self.vote.term + 1,
            candidate: Some(self.id.clone()),
        };
        self.state = State::Candidate {
            votes: BTreeSet::new(),
        };
        self.reset_election_timer(cx);
        let last = self.log.last();
        for peer in &self.peers {
            self.send(cx, peer, Rpc::RequestVote { last });
        }
        self.count_vote(cx, self.id.clone());
    }

    pub(super) fn on_request_vote(&mut self, cx: &mut Context, from: &str, last: EntryId) {
        let can_vote = self.vote.candidate.as_ref().is_none_or(|it| it == from);
        if can_vote && last >= self.log.last() {
            self.vote.candidate = Some(from.into());
            self.reset_election_timer(cx);
            self.send(cx, from, Rpc::Vote);
        }
    }

    pub(super) fn count_vote(&mut self, cx: &mut Context, voter: String) {
        let State::Candidate { votes } = &mut self.state else {
            return;
        };
        votes.insert(voter);
        if votes.len() >= self.majority() {
            self.become_leader(cx);
        }
    }

    /// There is no no-op, so the entries of earlier leaders commit with the next request.
    fn become_leader(&mut self, cx: &mut Context) {
        eprintln!("won term {}", self.vote.term);
        let progress = Progress::new(self.log.last().index + 1);
        let followers = self
            .peers
            .iter()
            .map(|peer| (peer.clone(), progress))
            .collect();
        self.state = State::Leader { followers };
        self.broadcast(cx);
    }

    pub(super) fn follow(&mut self, cx: &Context, leader: &str) {
        self.state = State::Follower {
            leader: Some(leader.into()),
        };
        self.reset_election_timer(cx);
    }
}

//! Log replication (section 5.3).

use super::{Context, Raft, State};
use crate::log::{Entry, EntryId, Snapshot};
use crate::message::Rpc;
use crate::protocol::Request;

const HEARTBEAT_INTERVAL_MS: u64 = 100;
/// A request waits this long for others to share its messages.
const BATCH_DELAY_MS: u64 = 5;
const MAX_ENTRIES_PER_MESSAGE: usize = 32;

/// What the leader knows about one follower.
#[derive(Clone, Copy)]
pub(super) struct Progress {
    next_index: usize,
    match_index: usize,
}

impl Progress {
    pub(super) fn new(next_index: usize) -> Self {
        Self {
            next_index,
            match_index: 0,
        }
    }
}

impl Raft {
    /// Appends a request to the leader's log, and brings the next broadcast forward.
    pub fn propose(&mut self, cx: &Context, request: Request) {
        let term = self.vote.term;
        self.log.append(Entry { term, request });
        self.deadline = self.deadline.min(cx.now + BATCH_DELAY_MS);
    }

    pub(super) fn broadcast(&mut self, cx: &mut Context) {
        self.deadline = cx.now + HEARTBEAT_INTERVAL_MS;
        if let State::Leader { followers } = &self.state {
            for (peer, progress) in followers.clone() {
                self.replicate(cx, &peer, progress.next_index);
            }
        }
        // A single node is its own majority, and gets no responses.
        self.advance_commit_index();
    }

    fn replicate(&mut self, cx: &mut Context, peer: &str, next_index: usize) {
        let base = self.log.base().index;
        if next_index <= base {
            // Send the snapshot once. If it is lost, the follower rejects the next entries.
            if let Some(progress) = self.progress(peer) {
                progress.next_index = base + 1;
            }
            return self.send(cx, peer, Rpc::InstallSnapshot(self.log.snapshot().clone()));
        }
        let entries = self.log.entries_from(next_index).iter();
        let rpc = Rpc::AppendEntries {
            previous: self.log.id_at(next_index - 1),
            entries: entries.take(MAX_ENTRIES_PER_MESSAGE).cloned().collect(),
            commit_index: self.commit_index,
        };
        self.send(cx, peer, rpc);
    }

    fn progress(&mut self, peer: &str) -> Option<&mut Progress> {
        match &mut self.state {
            State::Leader { followers } => followers.get_mut(peer),
            _ => None,
        }
    }

    pub(super) fn on_accepted(&mut self, cx: &mut Context, peer: &str, index: usize) {
        // Responses can be duplicated or reordered, so only progress counts.
        let Some(progress) = self.progress(peer).filter(|it| index > it.match_index) else {
            return;
        };
        progress.match_index = index;
        progress.next_index = index + 1;
        self.advance_commit_index();
        // A follower that is this far behind shouldn't wait a heartbeat for each batch.
        if self.log.last().index - index >= MAX_ENTRIES_PER_MESSAGE {
            self.replicate(cx, peer, index + 1);
        }
    }

    pub(super) fn on_retry_from(&mut self, cx: &mut Context, peer: &str, index: usize) {
        let Some(progress) = self.progress(peer) else {
            return;
        };
        let index = index.max(progress.match_index + 1);
        if index < progress.next_index {
            progress.next_index = index;
            self.replicate(cx, peer, index);
        }
    }

    fn advance_commit_index(&mut self) {
        let State::Leader { followers } = &self.state else {
            return;
        };
        let mut matches: Vec<_> = followers.values().map(|it| it.match_index).collect();
        matches.push(self.log.last().index);
        matches.sort_unstable();
        let index = matches[matches.len() - self.majority()];
        // An entry from an earlier term can be overwritten even though a majority has it
        // (Figure 8). It only commits along with an entry of this term.
        if index > self.commit_index && self.log.entry(index).term == self.vote.term {
            self.commit_index = index;
        }
    }

    /// Handles AppendEntries on a follower, and returns the response.
    pub(super) fn append_entries(
        &mut self,
        previous: EntryId,
        entries: Vec<Entry>,
        leader_commit: usize,
    ) -> Rpc {
        if previous.index < self.log.base().index {
            // Whatever the snapshot covers is committed, so the leader has it too.
            return Rpc::Accepted(self.log.base().index);
        }
        if !self.log.contains(previous) {
            return Rpc::RetryFrom(self.first_doubtful_index(previous.index));
        }
        let matched = self.log.merge(previous.index, entries);
        // Entries after `matched` may still differ from the leader's.
        self.commit_index = self.commit_index.max(leader_commit.min(matched));
        Rpc::Accepted(matched)
    }

    /// Backtracks over a whole term at once, instead of one entry per round trip.
    fn first_doubtful_index(&self, mismatch: usize) -> usize {
        if mismatch > self.log.last().index {
            return self.log.last().index + 1;
        }
        let term = self.log.entry(mismatch).term;
        let mut uncommitted = self.commit_index + 1..mismatch;
        uncommitted
            .find(|&index| self.log.entry(index).term == term)
            .unwrap_or(mismatch)
    }

    /// Handles InstallSnapshot on a follower (section 7), and returns the response.
    pub(super) fn install_snapshot(&mut self, snapshot: Snapshot) -> Rpc {
        let index = snapshot.last.index;
        // A delayed snapshot must not take the state machine back in time.
        if index > self.commit_index {
            self.log.compact(snapshot);
            self.commit_index = index;
        }
        Rpc::Accepted(index)
    }
}

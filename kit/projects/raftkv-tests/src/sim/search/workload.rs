//! Chooses the clients' requests.
//!
//! A `put` hides the loss of earlier writes, so each history has a key that is only appended to. A
//! client that sends a new request ignores the reply to its last one, so most clients keep waiting.

use std::collections::BTreeMap;

use super::Search;
use crate::protocol::{Node, Op, name};
use crate::sim::{Call, Stage};

/// The statements let a node be 200 entries behind, or have 100 that conflict. These leave some room for
/// no-op entries.
const MAX_ENTRIES: usize = 170;
const MAX_UNCOMMITTED: usize = 80;

/// These keep every value below 500 bytes.
const MAX_APPENDS: usize = 75;
const PADDING: usize = 490;

/// The client that sends bursts. The others have higher numbers.
const IMPATIENT: usize = 1;

#[derive(Default)]
pub(super) struct Workload {
    /// Whether there are few enough keys and clients for the storage limit to apply. Otherwise, a
    /// snapshot is large enough to need several chunks.
    pub is_small: bool,
    /// Each client's latest request, and the node that it last sent it to.
    pub latest: BTreeMap<usize, (Call, Node)>,
    /// The key of this history, and the requests for it.
    key: String,
    pub calls: Vec<Call>,
    appends: usize,
    /// How many entries this history may have added to the logs, and the index at which it began.
    entries: usize,
    first_index: u64,
}

impl Workload {
    pub fn new(is_small: bool) -> Self {
        Self {
            is_small,
            ..Self::default()
        }
    }

    pub fn begin_history(&mut self, number: usize, first_index: u64) {
        self.key = format!("x{number}");
        self.calls.clear();
        (self.appends, self.entries, self.first_index) = (0, 0, first_index);
    }
}

impl Search {
    /// Returns how many more requests this history may have.
    pub(super) fn room(&self) -> usize {
        let committed = (self.sim.highest_applied() - self.workload.first_index) as usize;
        let limit = MAX_ENTRIES.min(MAX_UNCOMMITTED.saturating_add(committed));
        limit.saturating_sub(self.workload.entries)
    }

    pub(super) fn has_waiting_client(&self, node: Node) -> bool {
        let mut latest = self.workload.latest.values();
        let is_waiting =
            |call| self.sim.reply(call).is_none() && self.workload.calls.contains(&call);
        latest.any(|&(call, at)| at == node && is_waiting(call))
    }

    /// Often reorders `nodes` so that the one that is furthest behind stays cut off while a client waits for it.
    pub(super) fn put_waiting_last(&mut self, nodes: &mut [Node]) {
        if !self.rng.chance(self.mix.regrouping) {
            let is_left = |node| self.has_waiting_client(node) && node == self.by_recency[0];
            nodes.sort_by_key(|&it| is_left(it));
        }
    }

    /// Sends some requests to a leader and its followers, and returns the leader's last write.
    pub(super) fn send_requests(&mut self, leader: Node, followers: &[Node]) -> Option<Call> {
        if self.sim.stage < Stage::Replication || self.room() == 0 {
            return None;
        }
        let group = [followers, &[leader]].concat();
        if self.sim.stage >= Stage::Clients {
            if self.rng.chance(0.4) {
                self.send_probe(leader);
            }
            for _ in 0..self.rng.below(3) {
                let anywhere = *self.rng.pick(&group);
                let node = *self.rng.pick(&[leader, anywhere]);
                self.retry(node);
            }
        }
        if self.rng.chance(0.3) {
            let node = *self.rng.pick(&group);
            self.send_probe(node);
        }
        if self.rng.chance(self.mix.burst) {
            // If the first messages are lost, even a leader that pipelines has to send batches.
            if self.rng.chance(0.8) {
                self.connect(&[]);
            }
            self.send_long_burst(leader);
            self.connect(&group);
        }
        let mut last = None;
        for _ in 0..self.room().min(*self.rng.pick(&[0, 0, 1, 1, 1, 2, 5])) {
            let client = self.choose_client();
            last = Some(self.send_write(client, leader));
        }
        last
    }

    /// Sends a request whose result would show that `node` is out of date.
    pub(super) fn send_probe(&mut self, node: Node) {
        if self.sim.stage < Stage::Replication || self.room() == 0 {
            return;
        }
        let client = self.choose_client();
        if self.sim.stage >= Stage::Clients && self.rng.chance(0.8) {
            self.send(client, node, Op::get(&self.workload.key));
        } else {
            self.send_write(client, node);
        }
    }

    pub(super) fn send_write(&mut self, client: usize, node: Node) -> Call {
        self.workload.appends += 1;
        let op = if self.workload.appends <= MAX_APPENDS {
            self.sim.append(&self.workload.key)
        } else {
            self.filler()
        };
        self.send(client, node, op)
    }

    pub(super) fn send_long_burst(&mut self, leader: Node) {
        let count = self.rng.range(8..=40).min(self.room());
        self.sim
            .note(format!("{} gets a burst of writes", name(leader)));
        self.send_burst(leader, count);
    }

    pub(super) fn send_burst(&mut self, leader: Node, count: usize) {
        for _ in 0..count {
            let op = self.filler();
            self.send(IMPATIENT, leader, op);
        }
    }

    fn filler(&mut self) -> Op {
        let (keys, padding) = match self.sim.stage {
            Stage::Snapshots if self.workload.is_small => (2, PADDING),
            Stage::Snapshots => (16, PADDING),
            _ => (1, 0),
        };
        self.sim.put(&format!("k{}", self.rng.below(keys)), padding)
    }

    /// Sends a request again. It may have succeeded already, and its client may have moved on.
    fn retry(&mut self, node: Node) {
        let calls = &self.workload.calls;
        let window = *self.rng.pick(&[2, 8, 40]);
        let recent = &calls[calls.len().saturating_sub(window)..];
        if !recent.is_empty() {
            self.workload.entries += 1;
            self.sim.resend(*self.rng.pick(recent), node);
        }
    }

    /// Picks a client that isn't waiting, or sometimes one that gives up on a recent request.
    pub(super) fn choose_client(&mut self) -> usize {
        let Workload { calls, latest, .. } = &self.workload;
        if !calls.is_empty() && self.rng.chance(0.15) {
            let call = *self.rng.pick(&calls[calls.len().saturating_sub(6)..]);
            return self.sim.clients[call].client;
        }
        let clients = IMPATIENT + 1..if self.workload.is_small { 10 } else { 30 };
        let is_idle = |client: &usize| {
            let call = latest.get(client).map(|it| it.0);
            call.is_none_or(|it| self.sim.reply(it).is_some() || !calls.contains(&it))
        };
        match &Vec::from_iter(clients.clone().filter(is_idle).take(6))[..] {
            [] => self.rng.range(clients),
            idle => *self.rng.pick(idle),
        }
    }

    fn send(&mut self, client: usize, node: Node, op: Op) -> Call {
        let is_tracked = op.key() == self.workload.key;
        let call = self.sim.send(client, node, op);
        self.workload.entries += 1;
        self.workload.calls.extend(is_tracked.then_some(call));
        self.workload.latest.insert(client, (call, node));
        call
    }
}

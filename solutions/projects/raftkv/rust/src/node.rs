//! One node: connects clients, Raft and the key-value store.

use std::collections::BTreeMap;

use crate::kv::Store;
use crate::log::Snapshot;
use crate::protocol::{Applied, Event, EventKind, Outcome, Output, Reply, Request, Role, Start};
use crate::raft::{Context, Raft};

/// The node takes a snapshot once the applied entries take up this much storage.
const SNAPSHOT_AFTER_BYTES: usize = 8 * 1024;

pub struct Node {
    raft: Raft,
    store: Store,
    last_applied: usize,
    /// The `seq` that each client is waiting for.
    waiting: BTreeMap<String, u64>,
    bytes_since_snapshot: usize,
}

impl Node {
    /// Creates the node from its first event, which `handle` then receives too.
    pub fn new(start: &Start) -> Self {
        Self {
            raft: Raft::new(start),
            store: Store::default(),
            last_applied: 0,
            waiting: BTreeMap::new(),
            bytes_since_snapshot: 0,
        }
    }

    /// Returns the node's output for one event.
    pub fn handle(&mut self, event: Event) -> Output {
        let mut cx = Context {
            now: event.now,
            random: event.random,
            out: Output::default(),
        };
        match event.kind {
            EventKind::Start(_) => self.raft.start(&mut cx),
            EventKind::Timer => self.raft.tick(&mut cx),
            EventKind::Message { from, body } => {
                let message = serde_json::from_value(body).expect("only nodes send messages");
                self.raft.receive(&mut cx, &from, message);
            }
            EventKind::Request(request) => self.on_request(&mut cx, request),
        }
        self.restore_snapshot();
        self.apply_committed(&mut cx.out);
        self.compact_log();
        self.raft.finish(cx)
    }

    fn on_request(&mut self, cx: &mut Context, request: Request) {
        // Any node can repeat a result, because only committed requests have one.
        if let Some(value) = self.store.cached_result(&request) {
            cx.out.reply.push(reply(&request, Outcome::Done { value }));
            return;
        }
        if self.raft.role() != Role::Leader {
            let leader = self.raft.leader();
            cx.out
                .reply
                .push(reply(&request, Outcome::NotLeader { leader }));
            return;
        }
        // A delayed copy of an old request must not displace the current one.
        let seq = self.waiting.entry(request.client.clone()).or_default();
        *seq = request.seq.max(*seq);
        // Reads go through the log too. A deposed leader can't commit one, so it never replies
        // with a stale value.
        self.raft.propose(cx, request);
    }

    fn apply_committed(&mut self, out: &mut Output) {
        while self.last_applied < self.raft.commit_index() {
            self.last_applied += 1;
            let entry = self.raft.log.entry(self.last_applied);
            let request = &entry.request;
            self.bytes_since_snapshot += entry.stored_size();
            // A retry can put a request in the log twice. Every node skips the same duplicates,
            // because the sessions are part of the replicated state.
            if self.store.execute_once(request) {
                out.applied.push(applied(self.last_applied, request));
            }
            // Match the request and not its index, which another leader may have reused.
            if self.waiting.get(&request.client) == Some(&request.seq)
                && let Some(value) = self.store.cached_result(request)
            {
                self.waiting.remove(&request.client);
                out.reply.push(reply(request, Outcome::Done { value }));
            }
        }
    }

    /// Loads a snapshot that is ahead of the store: from disk, or from a leader.
    fn restore_snapshot(&mut self) {
        let snapshot = self.raft.log.snapshot();
        if snapshot.last.index > self.last_applied {
            self.store = snapshot.store.clone();
            self.last_applied = snapshot.last.index;
            self.bytes_since_snapshot = 0;
        }
    }

    fn compact_log(&mut self) {
        if self.bytes_since_snapshot >= SNAPSHOT_AFTER_BYTES {
            let last = self.raft.log.id_at(self.last_applied);
            self.raft.log.compact(Snapshot {
                last,
                store: self.store.clone(),
            });
            self.bytes_since_snapshot = 0;
        }
    }
}

fn applied(index: usize, request: &Request) -> Applied {
    Applied {
        index,
        client: request.client.clone(),
        seq: request.seq,
    }
}

fn reply(request: &Request, outcome: Outcome) -> Reply {
    Reply {
        client: request.client.clone(),
        seq: request.seq,
        outcome,
    }
}

//! The checks that wait for the cluster to make progress.

use std::collections::BTreeSet;

use super::clients::quote;
use super::network::LATENCY;
use super::timeline::{Step, names};
use super::{Call, Mark, Simulation, Stage};
use crate::protocol::{Node, Op, Reply, Role, name};

const ELECTION_LIMIT: u64 = 10_000;
const REQUEST_LIMIT: u64 = 30_000;

/// The shortest election timeout that the statements allow.
const MIN_ELECTION_TIMEOUT: u64 = 150;

/// Long enough for a heartbeat and its response.
const SETTLING_TIME: u64 = 120;

/// How long a client waits for one attempt, and after a rejection.
const CLIENT_TIMEOUT: u64 = 2_000;
const BACKOFF: u64 = 100;

const STORAGE_LIMIT: usize = 32 * 1024;

impl Simulation {
    /// Waits until one node of `group` is the leader and the others have heard from it, and returns it.
    pub fn expect_leader(&mut self, group: &[Node]) -> Node {
        let deadline = self.network.now() + ELECTION_LIMIT;
        loop {
            // An election timer may still fire before the first heartbeat arrives.
            let leader = self.await_leader(group, deadline);
            if self
                .run_until(SETTLING_TIME, |sim| {
                    sim.agreed_leader(group) != Some(leader)
                })
                .is_none()
            {
                return leader;
            }
        }
    }

    /// Checks that a healthy cluster keeps its leader and its term for `ms`.
    pub(crate) fn expect_same_leader(&mut self, leader: Node, ms: u64) {
        let term = self.term(leader);
        let has_changed = |sim: &Self| {
            sim.role(leader) != Role::Leader || sim.members.iter().any(|it| it.term != term)
        };
        if self.run_until(ms, has_changed).is_some() {
            self.fail_unstable(leader, term);
        }
    }

    /// Checks the traffic of a cluster that has been idle for the 2 seconds since `start`.
    pub(crate) fn expect_few_messages(&mut self, start: Mark) {
        for from in self.nodes() {
            for to in self.others(from) {
                let count = self.count_messages(from, to, start..self.mark());
                if count > 101 {
                    let (from, to) = (name(from), name(to));
                    self.fail(
                        "an idle node sends more than 50 messages per second to another",
                        &format!("{from} sent {to} {count} messages in 2 seconds"),
                    );
                }
            }
        }
    }

    fn await_leader(&mut self, group: &[Node], deadline: u64) -> Node {
        let left = deadline.saturating_sub(self.network.now());
        self.run_until(left, |sim| sim.agreed_leader(group).is_some());
        self.agreed_leader(group).unwrap_or_else(|| {
            let guarantee = if self.is_split_vote(group) {
                "a connected majority didn't agree on a leader within 10 seconds, because all of its \
                 nodes become candidates at the same time"
            } else {
                "a connected majority didn't agree on a leader within 10 seconds"
            };
            let detail = format!(
                "{} should have one leader, and otherwise followers in its term",
                names(group)
            );
            self.fail_stuck(guarantee, &detail, group)
        })
    }

    /// Returns whether the nodes of `group` all timed out before any could get another's request.
    fn is_split_vote(&self, group: &[Node]) -> bool {
        let entered_term = |node: Node| self.timeline.steps[self.members[node].term_step].time;
        let first = group[0];
        group.len() > 1
            && group.iter().all(|&node| {
                let gap = entered_term(node).abs_diff(entered_term(first));
                self.role(node) == Role::Candidate
                    && self.term(node) == self.term(first)
                    && u128::from(gap) <= LATENCY.as_millis()
            })
    }

    /// Fails because the latest step has ended the term of `leader`.
    fn fail_unstable(&mut self, leader: Node, term: u64) -> ! {
        let steps = &self.timeline.steps;
        let node = steps.last().expect("a step has changed the term").node;
        let is_from_leader = |step: &&Step| step.source.is_some_and(|it| steps[it].node == leader);
        let heard = steps
            .iter()
            .filter(is_from_leader)
            .rfind(|step| step.node == node);
        let silence = self.network.now() - heard.map_or(0, |step| step.time);

        let (id, leader_id) = (name(node), name(leader));
        let timeout =
            format!("{id} times out {silence} ms after its last message from {leader_id}");
        let (guarantee, detail) = if node == leader {
            let detail = format!("{id} was the leader of term {term}");
            (
                "the leader or the term changed although nothing failed",
                detail,
            )
        } else if silence >= MIN_ELECTION_TIMEOUT {
            (
                "the leader's heartbeats stopped although nothing failed",
                timeout,
            )
        } else {
            (
                "a follower started an election although it gets heartbeats",
                timeout,
            )
        };
        let sections = self.describe_missing_timers(&[leader]) + &self.describe_nodes(&[]);
        self.fail_with_sections(guarantee, &detail, &sections)
    }

    fn agreed_leader(&self, group: &[Node]) -> Option<Node> {
        let leader = self.latest_leader(group)?;
        let follows =
            |node| self.role(node) == Role::Follower && self.term(node) == self.term(leader);
        group
            .iter()
            .all(|&node| node == leader || follows(node))
            .then_some(leader)
    }

    /// Returns the node of `group` that claims to be the leader of the highest term.
    pub(super) fn latest_leader(&self, group: &[Node]) -> Option<Node> {
        let leaders = group
            .iter()
            .copied()
            .filter(|&node| self.role(node) == Role::Leader);
        leaders.max_by_key(|&node| self.term(node))
    }

    /// Waits for the reply to a request that was just sent, and returns it.
    pub fn expect_reply(&mut self, call: Call) -> Reply {
        self.run_until(REQUEST_LIMIT, |sim| sim.reply(call).is_some());
        self.reply(call)
            .cloned()
            .unwrap_or_else(|| self.fail_request(call))
    }

    /// Sends a request to the leader of `group` until it succeeds. Until [`Stage::Clients`], each attempt
    /// is a new request.
    pub fn expect_success(&mut self, client: usize, group: &[Node], op: Op) -> Call {
        let deadline = self.network.now() + REQUEST_LIMIT;
        let node = self.find_leader(group);
        let mut call = self.send(client, node, op.clone());
        while !self.await_attempt(call, deadline) {
            let node = self.find_leader(group);
            if self.stage >= Stage::Clients {
                self.resend(call, node);
            } else {
                call = self.send(client, node, op.clone());
            }
        }
        call
    }

    /// Retries a client's latest request at the leader of `group` until it succeeds.
    pub fn expect_retry_to_succeed(&mut self, call: Call, group: &[Node]) {
        let deadline = self.network.now() + REQUEST_LIMIT;
        loop {
            let node = self.find_leader(group);
            self.resend(call, node);
            if self.await_attempt(call, deadline) {
                return;
            }
        }
    }

    fn find_leader(&mut self, group: &[Node]) -> Node {
        match group {
            [node] if self.stage < Stage::Election => *node,
            _ => self.await_leader(group, self.network.now() + ELECTION_LIMIT),
        }
    }

    /// Returns whether the latest attempt succeeds, and fails the test if it is too late for another.
    fn await_attempt(&mut self, call: Call, deadline: u64) -> bool {
        // A client that retried with a new `seq` could never get the reply of a slow leader.
        let waited = REQUEST_LIMIT.saturating_sub(deadline.saturating_sub(self.network.now()));
        self.run_until(CLIENT_TIMEOUT + waited / 2, |sim| sim.reply(call).is_some());
        if self
            .run_until(BACKOFF, |sim| sim.has_succeeded(call))
            .is_some()
        {
            return true;
        }
        if self.network.now() >= deadline {
            self.fail_request(call);
        }
        false
    }

    fn fail_request(&mut self, call: Call) -> ! {
        let record = &self.clients[call];
        let outcome = if record.reply.is_some() {
            "not_leader"
        } else {
            "no reply"
        };
        let detail = format!("{} got {outcome}", self.clients.describe(&record.id));

        // A node that the leader can't reach is expected to be behind.
        let mut nodes = self.nodes();
        if let Some(leader) = self.latest_leader(&nodes) {
            nodes.retain(|&node| self.is_up(node) && !self.network.cut.contains(&(leader, node)));
        }
        self.fail_stuck(
            "a request didn't succeed within 30 seconds",
            &detail,
            &nodes,
        )
    }

    /// Sends a request until it succeeds, and checks its result.
    pub fn expect_result(&mut self, client: usize, op: Op, expected: Option<&str>) {
        let call = self.expect_success(client, &self.nodes(), op);
        let record = &self.clients[call];
        let (result, _) = record.result.as_ref().expect("the request succeeded");
        if result.as_deref() != expected {
            let guarantee = format!("`{}` returned the wrong result", record.op.verb());
            let (request, result) = (self.clients.describe(&record.id), quote(result.as_deref()));
            let detail = format!(
                "{request} should return {}, but returned {result}",
                quote(expected)
            );
            self.fail_at_last_step(&guarantee, Some(detail));
        }
    }

    /// Checks that `group` commits a write, and that all of its nodes apply it.
    pub fn expect_progress(&mut self, group: &[Node]) {
        let deadline = self.network.now() + REQUEST_LIMIT;
        // A node that gets the write as part of a snapshot doesn't list it, so there may have to be more.
        loop {
            let op = self.put("sync", 0);
            let call = self.expect_success(0, group, op);
            let is_behind = |sim: &Self, node: Node| !sim.has_applied(node, call);
            let is_late = self.network.now() >= deadline;
            if self
                .run_until(1_000, |sim| !group.iter().any(|&node| is_behind(sim, node)))
                .is_some()
            {
                return;
            }
            if is_late {
                let behind: Vec<_> = group
                    .iter()
                    .copied()
                    .filter(|&node| is_behind(self, node))
                    .collect();
                let request = self.clients.describe(&self.clients[call].id);
                let detail = format!(
                    "{request} succeeded, but wasn't listed in `applied` by {}",
                    names(&behind)
                );
                self.fail_stuck(
                    "a connected node didn't catch up within 30 seconds",
                    &detail,
                    &behind,
                );
            }
        }
    }

    /// Checks the size of the storage of `nodes`, which must have caught up.
    pub fn expect_bounded_storage(&mut self, nodes: &[Node]) {
        let Some(&node) = nodes
            .iter()
            .find(|&&node| self.stored_bytes(node) > STORAGE_LIMIT)
        else {
            return;
        };
        let storage = &self.members[node].storage;
        let (key, value) = storage
            .iter()
            .max_by_key(|(_, value)| value.len())
            .expect("it isn't empty");
        let detail = format!(
            "{} stores {} bytes in {} keys. The largest value is that of {}, with {} bytes",
            name(node),
            self.stored_bytes(node),
            storage.len(),
            quote(Some(key)),
            value.len()
        );
        self.fail("a node stores more than 32 KiB", &detail);
    }

    /// Reads every key from the leader of `group`, so that the history shows what it has.
    pub fn read_all_keys(&mut self, group: &[Node]) {
        let keys = self.clients.records.iter().map(|record| record.op.key());
        let keys: BTreeSet<String> = keys
            .filter(|&key| key != "sync")
            .map(String::from)
            .collect();
        for key in keys {
            if self.stage >= Stage::Clients {
                self.expect_success(0, group, Op::Get(key));
                continue;
            }
            // A leader that has just acknowledged a write is established, and may read its own store.
            let op = self.put("sync", 0);
            self.expect_success(0, group, op);
            if let Some(leader) = self.latest_leader(group) {
                self.commit(0, leader, Op::Get(key));
            }
        }
    }

    /// Heals every fault, and checks that the cluster recovers with nothing lost.
    pub(super) fn finish(&mut self) {
        let nodes = self.nodes();
        self.heal();
        self.find_leader(&nodes);
        if self.stage >= Stage::Replication {
            self.expect_progress(&nodes);
            self.with_each_leader(Self::read_all_keys);
        }
        if self.stage >= Stage::Clients {
            self.with_each_leader(Self::retry_latest_requests);
        }
        self.report_violations();
        if self.stage == Stage::SingleNode {
            self.check_exit();
        }
    }

    /// Fails if the clients' history isn't linearizable, or a decision was made without a majority.
    pub(super) fn report_violations(&mut self) {
        if let Some(failure) = self.check_history() {
            self.fail_unsafe(failure);
        }
        if let Some(decision) = self.unsafe_decision.take() {
            self.report(decision);
        }
    }

    /// Runs `check` on a healthy cluster once for each node, whose state is only visible while it leads.
    fn with_each_leader(&mut self, check: fn(&mut Self, &[Node])) {
        let nodes = self.nodes();
        self.heal();
        check(self, &nodes);
        let leader = self.find_leader(&nodes);
        for node in self.others(leader) {
            if self.elect(node, &self.others(node)).is_some() {
                self.heal();
                check(self, &nodes);
            }
        }
    }

    /// Returns all nodes but one.
    pub fn others(&self, node: Node) -> Vec<Node> {
        self.nodes().into_iter().filter(|&it| it != node).collect()
    }
}

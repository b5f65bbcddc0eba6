//! What the search checks, besides the safety rules that hold after every event.

use super::Search;
use crate::protocol::{Node, name};
use crate::sim::Stage;
use crate::sim::clients::{Record, quote};

impl Search {
    /// Checks that each result includes the appends before it. Unlike the check for linearizability, this
    /// also notices the loss of a write that was applied but never acknowledged.
    pub(super) fn check_results(&mut self) {
        let sim = &self.sim;
        let checked = std::mem::replace(&mut self.checked_steps, sim.timeline.steps.len());
        let records = Vec::from_iter(self.workload.calls.iter().map(|&it| &sim.clients[it]));
        let omission = records.iter().find_map(|&later| {
            later.result.as_ref().filter(|it| it.1 >= checked)?;
            let find = |&write| Some((write, omitted_since(write, later)?));
            Some((
                records.iter().find_map(find)?,
                later,
                later.result.as_ref()?,
            ))
        });
        let Some(((write, since), later, (value, step))) = omission else {
            return;
        };
        let (guarantee, verb) = match later.op.value() {
            Some(_) => ("a write was lost after it had been applied", "applies"),
            None => (
                "stale read: a `get` lacks a write that was acknowledged before it was sent",
                "acknowledges",
            ),
        };
        let cite = |step: usize, text: String| {
            let node = name(sim.timeline.steps[step].node);
            sim.timeline.cite(step, &format!("{node} {text}"))
        };
        let (request, value) = (sim.clients.describe(&later.id), quote(value.as_deref()));
        let evidence = vec![
            cite(since, format!("{verb} {}", sim.clients.describe(&write.id))),
            cite(later.sent.1, format!("receives {request}")),
            cite(*step, format!("replies {value}, without that write")),
        ];
        let failure = sim.failure_in(*step, guarantee, evidence);
        self.sim.report(failure);
    }

    /// Checks that a bare majority that includes `required` makes progress from the current state, and
    /// then the whole cluster.
    pub(super) fn check_recovery(&mut self, required: &[Node]) {
        let nodes = self.sim.nodes();
        let mut majority = nodes.clone();
        self.rng.shuffle(&mut majority);
        majority.sort_by_key(|it| !required.contains(it));
        majority.truncate(self.sim.majority());
        for group in [&majority, &nodes] {
            self.sim.only(group);
            if self.sim.stage < Stage::Replication {
                self.sim.expect_leader(group);
            } else {
                self.sim.expect_progress(group);
            }
        }
        if self.workload.is_small {
            self.sim.expect_bounded_storage(&nodes);
        }
        if self.sim.stage >= Stage::Replication {
            let node = self.pick_eventful(&nodes);
            self.check_as_leader(node);
        }
        if self.sim.unsafe_decision.is_some() {
            self.sim.report_violations();
        }
    }

    /// Makes `node` show its values and sessions, and serve the clients that it has left waiting.
    fn check_as_leader(&mut self, node: Node) {
        let (nodes, others) = (self.sim.nodes(), self.sim.others(node));
        if self.sim.latest_leader(&nodes) != Some(node) {
            self.sim.elect(node, &others);
            self.sim.heal();
        }
        let leader = self.sim.expect_leader(&nodes);
        if self.sim.stage >= Stage::Snapshots {
            self.sim.read_all_keys(&nodes);
        }
        let mut clients = Vec::from_iter(self.workload.latest.clone());
        self.rng.shuffle(&mut clients);
        clients.sort_by_key(|&(_, (call, at))| at != leader || self.sim.has_succeeded(call));
        for (client, (call, _)) in clients.into_iter().take(4) {
            if self.sim.stage >= Stage::Clients {
                self.sim.expect_retry_to_succeed(call, &nodes);
            }
            let call = self.send_write(client, leader);
            self.sim.expect_reply(call);
        }
        self.check_results();
    }

    /// Checks that a cluster with a long history is as calm as a new one.
    pub(super) fn check_stability(&mut self) {
        let nodes = self.sim.nodes();
        self.sim.run_for(500);
        let leader = self.sim.expect_leader(&nodes);
        let start = self.sim.mark();
        self.sim.expect_same_leader(leader, 2_000);
        self.sim.expect_few_messages(start);
    }
}

/// Returns the step from which `write` had to be visible, if the result of `later` wrongly lacks it.
fn omitted_since(write: &Record, later: &Record) -> Option<usize> {
    let result = later.result.as_ref()?.0.as_deref().unwrap_or_default();
    let since = match later.op.value() {
        Some(_) => write.took_effect?,
        None => write.result.as_ref()?.1,
    };
    (since < later.sent.1 && !result.contains(write.op.value()?)).then_some(since)
}

//! The safety rules that are checked after every event.

use super::timeline::names;
use super::{Simulation, Stage};
use crate::protocol::{Node, Output, RequestId, Role, name};

impl Simulation {
    pub(super) fn check_election(&mut self, node: Node, output: &Output, step: usize) {
        if self.stage < Stage::Election {
            return;
        }
        let (Some(term), Some(role)) = (output.term, output.role) else {
            self.fail_at_last_step("every output line must have `term` and `role`", None);
        };
        let (id, member) = (name(node), &self.members[node]);
        if term < member.term {
            let guarantee = if member.lines == 1 {
                "a node restarted in an earlier term than it had reported"
            } else {
                "a node's term decreased"
            };
            let evidence = vec![
                self.timeline.cite(
                    member.term_step,
                    &format!("{id} reports term {}", member.term),
                ),
                self.timeline
                    .cite(step, &format!("{id} reports term {term}")),
            ];
            self.fail_with(guarantee, evidence);
        }
        let (was_leader, is_new_term) = (member.role == Role::Leader, term > member.term);
        let member = &mut self.members[node];
        member.role = role;
        if is_new_term {
            (member.term, member.term_step) = (term, step);
            self.knowledge[node].enter_term(node, term);
        }
        if role == Role::Leader && (is_new_term || !was_leader) {
            self.check_new_leader(node, term, step);
        } else if role != Role::Leader && was_leader {
            self.note(format!("{id} steps down, in term {term}"));
        }
    }

    fn check_new_leader(&mut self, node: Node, term: u64, step: usize) {
        let wins = |node| format!("{} becomes the leader of term {term}", name(node));
        let (first, first_step) = *self.leaders.entry(term).or_insert((node, step));
        let evidence = self.timeline.cite(step, &wins(node));
        if first != node {
            let earlier = self.timeline.cite(first_step, &wins(first));
            let guarantee = "election safety: a term has two leaders";
            self.fail_unsafe(self.failure(guarantee, vec![earlier, evidence]));
        }
        let voters = self.knowledge[node].possible_voters(term, self.members.len());
        let doubt = "in that term, it can only have the votes of";
        let guarantee = "a node became the leader without a majority of votes in its term";
        self.require_majority(&voters, guarantee, evidence, doubt);
        self.members[node].activity.wins += 1;
        self.note(wins(node));
    }

    /// Records an unsafe decision unless `nodes` are a majority.
    pub(super) fn require_majority(
        &mut self,
        nodes: &[Node],
        guarantee: &str,
        decision: String,
        doubt: &str,
    ) {
        if nodes.len() < self.majority() && self.unsafe_decision.is_none() {
            let (count, total) = (nodes.len(), self.members.len());
            let doubt = format!(
                "{:11}{doubt} {} ({count} of {total} nodes)",
                "",
                names(nodes)
            );
            self.unsafe_decision = Some(self.failure(guarantee, vec![decision, doubt]));
        }
    }

    pub(super) fn check_applied(&mut self, node: Node, applied: &[(u64, RequestId)], step: usize) {
        if self.stage < Stage::Replication {
            return;
        }
        // One entry may hold a batch of requests.
        for batch in applied.chunk_by(|a, b| a.0 == b.0) {
            let index = batch[0].0;
            let ids: Vec<_> = batch.iter().map(|(_, id)| id.clone()).collect();
            for id in &ids {
                self.check_committed(node, id, step);
            }
            let (first_ids, first_step) =
                self.log.entry(index).or_insert((ids.clone(), step)).clone();
            // A node may leave out the reads and duplicates of a batch.
            let includes = |a: &[RequestId], b: &[RequestId]| b.iter().all(|id| a.contains(id));
            if !includes(&ids, &first_ids) && !includes(&first_ids, &ids) {
                let evidence = vec![
                    self.cite_applied(first_step, index, &first_ids[0]),
                    self.cite_applied(step, index, &ids[0]),
                ];
                let guarantee =
                    "state machine safety: different requests were applied at one index";
                self.fail_unsafe(self.failure(guarantee, evidence));
            }
            if let Some((last, last_step)) = self.members[node].last_applied.replace((index, step))
                && last >= index
            {
                let evidence = vec![
                    self.cite_applied(last_step, last, &self.log[&last].0[0]),
                    self.cite_applied(step, index, &ids[0]),
                ];
                self.fail_with("the indexes that a process applies must increase", evidence);
            }
            self.members[node].applied.extend(ids);
        }
    }

    fn cite_applied(&self, step: usize, index: u64, id: &RequestId) -> String {
        let node = name(self.timeline.steps[step].node);
        let request = self.clients.describe(id);
        self.timeline
            .cite(step, &format!("{node} applies {request} at index {index}"))
    }

    /// Checks that a write which `node` applies can have been committed.
    fn check_committed(&mut self, node: Node, id: &RequestId, step: usize) {
        let Some(call) = self.clients.find(id) else {
            let detail = format!(
                "no request has client {:?} and seq {}. Is it a no-op entry, or did an entry lose \
                 its fields in a message?",
                id.client, id.seq
            );
            self.fail_at_last_step("`applied` lists an unknown request", Some(detail));
        };
        let was_applied = self.clients.mark_applied(call, step);
        let record = &self.clients[call];
        if was_applied || record.op.value().is_none() {
            return;
        }
        let aware = self.knowledge[node].aware_of(&record.arrivals);
        let stored = self.knowledge[node].stored_after(&record.arrivals);
        let decision = format!("{} applies {}", name(node), self.clients.describe(id));
        let decision = self.timeline.cite(step, &decision);
        let guarantee = "a write was applied before a majority had acknowledged it";
        self.require_majority(
            &aware,
            guarantee,
            decision.clone(),
            "it can only know that the write has reached",
        );
        if self.stage >= Stage::Recovery {
            let guarantee = "a write was applied before a majority had stored it";
            self.require_majority(
                &stored,
                guarantee,
                decision,
                "it can only know it to be stored on",
            );
        }
    }
}

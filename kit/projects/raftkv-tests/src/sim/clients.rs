//! Requests, and the replies to them.

use std::collections::BTreeMap;
use std::ops::{Index, IndexMut};

use super::causality::Moment;
use super::timeline::shorten;
use super::{Simulation, Stage};
use crate::protocol::{Event, Node, Op, Reply, RequestId, name};

/// A request that a client has made, however often it was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Call(usize);

#[derive(Clone)]
pub(super) struct Record {
    pub id: RequestId,
    pub client: usize,
    pub op: Op,
    /// The simulated time of the first attempt, and the number of steps before it.
    pub sent: (u64, usize),
    pub arrivals: Vec<Moment>,
    pub is_applied: bool,
    /// The step that first applied it, unless the client had moved on. A node may then list it but skip it.
    pub took_effect: Option<usize>,
    /// The reply to the latest attempt.
    pub reply: Option<Reply>,
    /// The first result, and the step that returned it.
    pub result: Option<(Option<String>, usize)>,
}

#[derive(Default)]
pub(super) struct Clients {
    pub records: Vec<Record>,
    calls: BTreeMap<RequestId, Call>,
    /// Each client's latest `seq`.
    latest: BTreeMap<usize, u64>,
    /// The number of unique values so far.
    values: usize,
}

impl Clients {
    pub fn find(&self, id: &RequestId) -> Option<Call> {
        self.calls.get(id).copied()
    }

    /// Returns the latest request of each of the first clients, except `c0`, which is the simulator's own.
    pub fn latest_calls(&self) -> Vec<Call> {
        let find = |(client, &seq)| {
            self.find(&RequestId {
                client: format!("c{client}"),
                seq,
            })
        };
        self.latest.range(1..10).filter_map(find).collect()
    }

    pub fn arrived(&mut self, id: &RequestId, moment: Moment) {
        let call = self.calls[id];
        self[call].arrivals.push(moment);
    }

    /// Records that `step` lists a request in `applied`, and returns whether an earlier one did.
    pub fn mark_applied(&mut self, call: Call, step: usize) -> bool {
        let record = &mut self.records[call.0];
        if self.latest[&record.client] == record.id.seq {
            record.took_effect.get_or_insert(step);
        }
        std::mem::replace(&mut record.is_applied, true)
    }

    /// Describes a known request, for example as `c1#7 put "x" "a"`.
    pub fn describe(&self, id: &RequestId) -> String {
        let op = &self[self.calls[id]].op;
        let value = op
            .value()
            .map_or(String::new(), |value| format!(" {}", quote(Some(value))));
        format!("{id} {} {}{value}", op.verb(), quote(Some(op.key())))
    }
}

impl Index<Call> for Clients {
    type Output = Record;

    fn index(&self, call: Call) -> &Record {
        &self.records[call.0]
    }
}

impl IndexMut<Call> for Clients {
    fn index_mut(&mut self, call: Call) -> &mut Record {
        &mut self.records[call.0]
    }
}

/// Formats a key, a value or a result for a report.
pub(super) fn quote(value: Option<&str>) -> String {
    value.map_or("null".into(), |value| format!("{:?}", shorten(value, 36)))
}

impl Simulation {
    /// Returns an `append` of a value that no other request has.
    pub(crate) fn append(&mut self, key: &str) -> Op {
        Op::Append(key.into(), self.unique_value(0))
    }

    /// Returns a `put` of a value that no other request has, padded with `padding` random letters.
    pub fn put(&mut self, key: &str, padding: usize) -> Op {
        Op::Put(key.into(), self.unique_value(padding))
    }

    fn unique_value(&mut self, padding: usize) -> String {
        self.clients.values += 1;
        format!("[{}]{}", self.clients.values, self.rng.word(padding))
    }

    /// Sends a new request to a node. The client gives up on its previous request.
    pub fn send(&mut self, client: usize, node: Node, op: Op) -> Call {
        let seq = self.clients.latest.entry(client).or_default();
        // A node can't count on consecutive numbers.
        *seq += if *seq % 5 == 4 { 3 } else { 1 };
        let id = RequestId {
            client: format!("c{client}"),
            seq: *seq,
        };
        let call = Call(self.clients.records.len());
        self.clients.calls.insert(id.clone(), call);
        self.clients.records.push(Record {
            id,
            client,
            op,
            sent: (self.network.now(), self.timeline.steps.len()),
            arrivals: Vec::new(),
            is_applied: false,
            took_effect: None,
            reply: None,
            result: None,
        });
        self.resend(call, node);
        call
    }

    /// Sends an `append` of a unique value to the key `x`.
    pub fn send_append(&mut self, client: usize, node: Node) -> Call {
        let op = self.append("x");
        self.send(client, node, op)
    }

    /// Sends a request again, as if any earlier reply had been lost.
    pub fn resend(&mut self, call: Call, node: Node) {
        let record = &mut self.clients[call];
        record.reply = None;
        let (id, op) = (record.id.clone(), record.op.clone());
        if self.is_up(node) {
            self.step(node, &Event::Request(&id, &op));
        }
    }

    /// Sends `count` puts from one client, who doesn't wait for replies.
    pub fn send_burst(
        &mut self,
        client: usize,
        node: Node,
        count: usize,
        padding: usize,
    ) -> Vec<Call> {
        let writes = if count == 1 { "write" } else { "writes" };
        self.note(format!(
            "c{client} sends {count} {writes} to {}",
            name(node)
        ));
        let send = |_| {
            let op = self.put("burst", padding);
            self.send(client, node, op)
        };
        (0..count).map(send).collect()
    }

    /// Returns the reply to a request's latest attempt.
    pub fn reply(&self, call: Call) -> Option<&Reply> {
        self.clients[call].reply.as_ref()
    }

    /// Returns whether a node's current process has listed a request in `applied`.
    pub fn has_applied(&self, node: Node, call: Call) -> bool {
        self.members[node].applied.contains(&self.clients[call].id)
    }

    pub(crate) fn has_succeeded(&self, call: Call) -> bool {
        matches!(self.reply(call), Some(Reply::Value(_)))
    }

    pub(super) fn receive_reply(&mut self, node: Node, id: &RequestId, reply: Reply, step: usize) {
        let Some(call) = self.clients.find(id) else {
            let detail = format!("no client sent {id}");
            self.fail_at_last_step("a node replied to an unknown request", Some(detail));
        };
        let record = &self.clients[call];
        if self.clients.latest[&record.client] != id.seq {
            return;
        }
        match &reply {
            Reply::Value(value) => self.receive_result(node, call, value, step),
            Reply::NotLeader(_) if self.has_succeeded(call) => return,
            Reply::NotLeader(_) => {}
        }
        self.clients[call].reply = Some(reply);
    }

    fn receive_result(&mut self, node: Node, call: Call, value: &Option<String>, step: usize) {
        let record = &self.clients[call];
        let is_write = record.op.value().is_some();
        let cite = |step: usize, value: &Option<String>| {
            let node = name(self.timeline.steps[step].node);
            let (request, value) = (self.clients.describe(&record.id), quote(value.as_deref()));
            self.timeline
                .cite(step, &format!("{node} replies {value} to {request}"))
        };
        let evidence = cite(step, value);
        if let Some((first, first_step)) = &record.result {
            if is_write && first != value {
                let evidence = vec![cite(*first_step, first), evidence];
                self.fail_with(
                    "exactly once: one write got two different results",
                    evidence,
                );
            } else if first != value {
                // A retried read may see a later value, so the history gets it as a read of its own.
                let result = Some((value.clone(), step));
                let retry = Record {
                    result,
                    ..record.clone()
                };
                self.clients.records.push(retry);
            }
            return;
        }
        if is_write && self.stage >= Stage::Replication && !record.is_applied {
            self.fail_with(
                "a write was acknowledged, but no node has listed it in `applied`",
                vec![evidence],
            );
        }
        if !is_write && self.stage >= Stage::Clients {
            let aware = self.knowledge[node].aware_of(&record.arrivals);
            let guarantee =
                "a node replied to a read without confirming with a majority that it is current";
            self.require_majority(
                &aware,
                guarantee,
                evidence,
                "since that request, it can only have had a confirmation from",
            );
        }
        self.clients[call].result = Some((value.clone(), step));
    }
}

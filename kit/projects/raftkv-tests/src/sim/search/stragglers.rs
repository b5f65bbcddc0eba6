//! Gives a turn to the nodes that a leader has left behind, and to old messages.

use std::rc::Rc;

use super::Search;
use super::terms::Until;
use crate::protocol::{Node, Role, name};
use crate::sim::timeline::names;
use crate::sim::{Mark, Message, Stage};

/// How many old messages arrive on a link at a time.
const BATCH: usize = 6;

impl Search {
    pub(super) fn run_stragglers(&mut self, leader: Node, followers: &[Node]) {
        let outsiders = self.except(&[followers, &[leader]].concat());
        self.run_deposed_leaders(leader);
        if self.sim.stage >= Stage::Clients && self.rng.chance(0.3) {
            let reader = *self.rng.pick(&self.by_recency);
            self.send_probe(reader);
        }
        // A node whose client is waiting hears from the leader that it knows, but gets no chance to catch up.
        let start = self.winners.last().map_or(self.start, |it| it.1);
        for node in outsiders {
            let known = self.sim.leaders.get(&self.sim.term(node));
            let is_tempted =
                self.has_waiting_client(node) && known.is_some_and(|it| it.0 == leader);
            if self.rng.chance(if is_tempted { 0.8 } else { 0.08 }) {
                let mut messages = self.undelivered(leader, node, start);
                messages.drain(..messages.len().saturating_sub(2 * BATCH));
                if self.rng.chance(0.5) {
                    messages.reverse();
                }
                self.sim.deliver_late(&messages);
            }
        }
        if self.rng.chance(self.mix.old_messages) {
            let node = *self.rng.pick(&self.except(&[leader]));
            self.deliver_old_requests(node);
        }
        if self.rng.chance(self.mix.old_messages / 2.0) {
            self.deliver_old_responses(leader);
        }
        self.run_candidates(leader, followers);
    }

    /// A leader that doesn't know of its successor gets requests, as do the followers that it has left.
    pub(super) fn run_deposed_leaders(&mut self, successor: Node) {
        for leader in self.with_role(Role::Leader) {
            if leader == successor || self.rng.chance(0.1) {
                continue;
            }
            let mut group = self.sim.nodes();
            group.retain(|&it| self.sim.term(it) <= self.sim.term(leader));
            let followers = Vec::from_iter(group.iter().copied().filter(|&it| it != leader));
            if !followers.is_empty() {
                let (id, ids) = (name(leader), names(&followers));
                self.sim.note(format!("{id} still leads {ids}"));
                self.exchange(&group, Until::Quiet);
            }
            self.connect(&group);
            group.iter().for_each(|&node| self.send_probe(node));
            self.sim.run_for(16);
            self.pause();
            if self.rng.chance(self.mix.old_messages) {
                self.deliver_old_responses(leader);
            }
        }
    }

    /// A candidate of the leader's term asks again, after something that must not free a vote.
    pub(super) fn run_candidates(&mut self, leader: Node, followers: &[Node]) {
        for candidate in self.with_role(Role::Candidate) {
            if self.sim.term(candidate) == self.sim.term(leader) && candidate != leader {
                let voter = *self.rng.pick(&[followers, &[leader]].concat());
                if self.rng.chance(self.mix.crash) {
                    self.sim.restart(&[voter]);
                } else if self.rng.chance(0.4) {
                    self.sim.note(format!("{} times out", name(voter)));
                    self.sim.expire(voter);
                }
                for voter in self.except(&[candidate]) {
                    self.ask_again(candidate, voter);
                }
            }
        }
    }

    /// Delivers a candidate's request for a vote, and usually the response.
    pub(super) fn ask_again(&mut self, candidate: Node, voter: Node) {
        let sim = &mut self.sim;
        let (end, since) = (sim.mark(), sim.members[candidate].term_step);
        let sent = sim.messages_on(candidate, voter, self.start..end);
        let request = sent.into_iter().find(|it| it.step >= since);
        sim.deliver_late(request.as_slice());
        if self.rng.chance(0.8) {
            sim.redeliver(voter, candidate, end..sim.mark());
        }
    }

    /// Delivers what was sent to `node` in one of the last two terms that it has led.
    pub(super) fn deliver_old_responses(&mut self, node: Node) {
        let mut terms = Vec::from_iter(0..self.winners.len());
        terms.retain(|&it| self.winners[it].0 == node);
        let back = *self.rng.pick(&[1, 2, 2]);
        let term = terms.get(terms.len().saturating_sub(back));
        let start = term.map_or(self.start, |&it| self.winners[it].1);
        let next = term.and_then(|it| self.winners.get(it + 1));
        let end = next.map_or(self.sim.mark(), |it| it.1);
        let mut messages = Vec::new();
        for other in self.except(&[node]) {
            messages.extend(self.sample(self.sim.messages_on(other, node, start..end)));
        }
        self.sim.deliver_late(&messages);
    }

    /// Delivers what the current leader or an earlier one has sent to `node`, and often the responses.
    pub(super) fn deliver_old_requests(&mut self, node: Node) {
        let back = *self.rng.pick(&[1, 1, 2, 3]);
        let (sender, start) = self.winners[self.winners.len().saturating_sub(back)];
        let end = self.sim.mark();
        let messages = self.sample(self.sim.messages_on(sender, node, start..end));
        self.sim.deliver_late(&messages);
        if self.rng.chance(0.6) {
            self.sim.redeliver(node, sender, end..self.sim.mark());
        }
    }

    /// Picks a few messages: the last, the largest, any or the first.
    fn sample(&mut self, mut messages: Vec<Rc<Message>>) -> Vec<Rc<Message>> {
        match self.rng.weighted(&[2, 1, 1, 1]) {
            0 => messages.reverse(),
            1 => messages.sort_by_key(|it| usize::MAX - it.body.len()),
            2 => self.rng.shuffle(&mut messages),
            _ => {}
        }
        messages.truncate(self.rng.range(1..=BATCH));
        messages
    }

    pub(super) fn undelivered(&self, from: Node, to: Node, start: Mark) -> Vec<Rc<Message>> {
        let mut messages = self.sim.messages_on(from, to, start..self.sim.mark());
        messages.retain(|it| it.loss_remark.get().is_some());
        messages
    }
}

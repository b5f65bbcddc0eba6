//! The faults that a test can inject: partitions, stalled clocks, crashes and old messages.

use std::collections::VecDeque;
use std::ops::Range;
use std::rc::Rc;

use super::timeline::names;
use super::{Message, Simulation};
use crate::protocol::{Node, name};

/// Delivering a message by hand takes no time, so a deadline alone might never be reached.
const MAX_TRICKLED: usize = 3_000;

/// A point in the sequence of all messages that nodes have sent.
#[derive(Clone, Copy, Debug)]
pub struct Mark(pub(super) usize);

/// The probabilities that a message is lost, and that an earlier one on its link arrives right after it.
/// Unlike a random delay, that puts duplicates in the middle of an exchange, however short it is.
#[derive(Clone, Copy)]
pub(super) struct Noise {
    pub loss: f64,
    pub repetition: f64,
}

impl Simulation {
    /// Connects the nodes of `group` and runs their clocks. Every other node is cut off, and its clock
    /// stalls.
    pub fn only(&mut self, group: &[Node]) {
        self.note(match group {
            [] => "all links are down, and all clocks stall".into(),
            [node] => format!(
                "all links are down, and only the clock of {} runs",
                name(*node)
            ),
            _ if group.len() == self.members.len() => "all links are up, and all clocks run".into(),
            _ => format!(
                "only {} are connected, and the other clocks stall",
                names(group)
            ),
        });
        self.set_links(|from, to| group.contains(&from) && group.contains(&to));
        self.set_clocks(group);
    }

    /// Stalls every clock, and loses the messages that are in flight.
    pub fn freeze(&mut self) {
        self.only(&[]);
        self.run_for(10);
    }

    /// Separates `group` from the other nodes. All clocks run.
    pub fn partition(&mut self, group: &[Node]) {
        self.note(format!(
            "a partition separates {} from the rest",
            names(group)
        ));
        self.set_links(|from, to| group.contains(&from) == group.contains(&to));
        self.set_clocks(&self.nodes());
    }

    /// Takes down one direction of a link. Messages that are in flight are lost too.
    pub fn cut(&mut self, from: Node, to: Node) {
        self.note(format!(
            "the link from {} to {} goes down",
            name(from),
            name(to)
        ));
        self.network.cut.insert((from, to));
    }

    /// Connects all nodes, runs all clocks, and restarts the nodes that are down.
    pub fn heal(&mut self) {
        let nodes = self.nodes();
        self.only(&nodes);
        self.members
            .iter_mut()
            .for_each(|member| member.is_doomed = false);
        self.restart(&self.nodes_that_are_down());
    }

    /// Kills a node's process.
    pub fn kill(&mut self, node: Node) {
        if self.is_up(node) {
            self.note(format!("{} is killed", name(node)));
            self.stop(node);
        }
    }

    /// Starts new processes for `nodes`, after killing any that they have.
    pub fn restart(&mut self, nodes: &[Node]) {
        if !nodes.is_empty() {
            nodes.iter().for_each(|&node| self.stop(node));
            self.note(format!("restart of {}", names(nodes)));
            self.boot(nodes);
        }
    }

    /// Returns the current point in the sequence of messages.
    pub fn mark(&self) -> Mark {
        Mark(self.messages.len())
    }

    /// Returns how many messages `from` has sent to `to` between two marks.
    pub fn count_messages(&self, from: Node, to: Node, sent: Range<Mark>) -> usize {
        self.messages_on(from, to, sent).len()
    }

    /// Delivers the messages that `from` sent to `to` between two marks, whether or not they arrived
    /// before. This takes no time, and works even if the link is down.
    pub fn redeliver(&mut self, from: Node, to: Node, sent: Range<Mark>) {
        self.deliver_late(&self.messages_on(from, to, sent));
    }

    /// Like [`Simulation::redeliver`], but the oldest message arrives last.
    pub fn redeliver_reversed(&mut self, from: Node, to: Node, sent: Range<Mark>) {
        let mut messages = self.messages_on(from, to, sent);
        messages.reverse();
        self.deliver_late(&messages);
    }

    /// Like [`Simulation::redeliver`], but without the first `skipped` messages.
    pub(crate) fn redeliver_after(
        &mut self,
        from: Node,
        to: Node,
        sent: Range<Mark>,
        skipped: usize,
    ) {
        let messages = self.messages_on(from, to, sent);
        self.deliver_late(messages.get(skipped..).unwrap_or_default());
    }

    /// Like [`Simulation::redeliver`], and then delivers the responses.
    pub fn round_trip(&mut self, from: Node, to: Node, sent: Range<Mark>) {
        let before = self.mark();
        self.redeliver(from, to, sent);
        self.redeliver(to, from, before..self.mark());
    }

    /// Delivers the messages between `leader` and `followers` one at a time, from `start` on, until
    /// `condition` holds or `ms` have passed. Responses go first, so even if the leader pipelines, a
    /// follower has nothing but what the leader has seen acknowledged. Afterward, all links are down.
    pub(crate) fn trickle(
        &mut self,
        leader: Node,
        followers: &[Node],
        start: Mark,
        ms: u64,
        condition: impl Fn(&Self) -> bool,
    ) -> Option<()> {
        self.note(format!(
            "{} only reaches {}, one message at a time",
            name(leader),
            names(followers)
        ));
        self.set_links(|_, _| false);
        self.set_clocks(&[leader]);
        let (deadline, mut seen) = (self.network.now() + ms, start.0);
        let (mut requests, mut responses) = (VecDeque::new(), VecDeque::new());
        for _ in 0..MAX_TRICKLED {
            if condition(self) {
                return Some(());
            }
            for message in &self.messages[seen..] {
                if message.from == leader && followers.contains(&message.to) {
                    requests.push_back(message.clone());
                } else if message.to == leader && followers.contains(&message.from) {
                    responses.push_back(message.clone());
                }
            }
            seen = self.messages.len();
            if let Some(message) = responses.pop_front().or_else(|| requests.pop_front()) {
                self.deliver(&message);
                // A follower may respond from a timer. Before this, it could have started an election.
                self.members[message.to]
                    .clock
                    .set_running(true, self.network.now());
                self.arm_timer(message.to);
            } else {
                let left = deadline.checked_sub(self.network.now())?;
                self.run_until(left, |sim| sim.messages.len() > seen || condition(sim))?;
            }
        }
        None
    }

    pub(super) fn deliver_with_noise(&mut self, number: usize, noise: Noise) {
        let message = self.messages[number].clone();
        if self.rng.chance(noise.loss) {
            return self.remark_lost(&message);
        }
        self.deliver(&message);
        if self.rng.chance(noise.repetition) {
            let earlier = self.messages[..=number].iter().rev();
            let on_link = earlier.filter(|it| (it.from, it.to) == (message.from, message.to));
            let recent = Vec::from_iter(on_link.take(*self.rng.pick(&[1, 3, 10, 50])).cloned());
            let repeated = self.rng.pick(&recent);
            self.deliver(repeated);
        }
    }

    pub(super) fn messages_on(&self, from: Node, to: Node, sent: Range<Mark>) -> Vec<Rc<Message>> {
        let messages = self.messages[sent.start.0..sent.end.0].iter();
        messages
            .filter(|it| (it.from, it.to) == (from, to))
            .cloned()
            .collect()
    }

    pub(super) fn deliver_late(&mut self, messages: &[Rc<Message>]) {
        if let Some(first) = messages.first() {
            let mut senders = Vec::from_iter(messages.iter().map(|it| it.from));
            senders.dedup();
            let (count, from, to) = (messages.len(), names(&senders), name(first.to));
            self.note(match count {
                1 => format!("an earlier message from {from} reaches {to}"),
                _ => format!("{count} earlier messages from {from} reach {to}"),
            });
        }
        messages.iter().for_each(|message| self.deliver(message));
    }

    pub(super) fn nodes_that_are_down(&self) -> Vec<Node> {
        self.nodes()
            .into_iter()
            .filter(|&node| !self.is_up(node))
            .collect()
    }

    /// Decides which links are up. A node can always reach itself.
    pub(super) fn set_links(&mut self, mut is_up: impl FnMut(Node, Node) -> bool) {
        let nodes = self.members.len();
        let links = (0..nodes).flat_map(|from| (0..nodes).map(move |to| (from, to)));
        self.network.cut = links
            .filter(|&(from, to)| from != to && !is_up(from, to))
            .collect();
    }

    /// Runs the clocks of `running`, and stalls the others.
    pub(super) fn set_clocks(&mut self, running: &[Node]) {
        for node in self.nodes() {
            let (clock, is_running) = (&mut self.members[node].clock, running.contains(&node));
            if clock.is_running() != is_running {
                clock.set_running(is_running, self.network.now());
                self.arm_timer(node);
            }
        }
    }
}

//! Manual control over messages, timers and partitions, for scripted tests.

use crate::sim::{Envelope, How, Sim};
use crate::{Node, NodeId};
use std::time::Duration;

impl<N: Node> Sim<N> {
    /// Stops automatic delivery. Only timers advance the clock from now on.
    pub fn hold(&mut self) {
        self.held = true;
        let under_way = self.take_under_way();
        self.wire.extend(under_way);
    }

    /// Resumes automatic delivery. Messages, including those already in flight, arrive after the
    /// normal latency.
    pub fn release(&mut self) {
        self.held = false;
        let at = self.now() + self.schedule.faults.latency;
        for envelope in std::mem::take(&mut self.wire) {
            self.put_under_way(at, envelope);
        }
    }

    /// Returns the held messages as `(from, to, message)`, in the order they were sent.
    pub fn under_way(&self) -> impl Iterator<Item = (NodeId, NodeId, &N::Message)> {
        self.wire
            .iter()
            .map(|envelope| (envelope.from, envelope.to, &envelope.message))
    }

    /// Delivers the oldest message from one node to another.
    ///
    /// # Panics
    /// Panics if there is no such message.
    #[track_caller]
    pub fn deliver(&mut self, from: NodeId, to: NodeId) {
        self.deliver_where(from, to, |_| true);
    }

    /// Delivers the oldest matching message from one node to another, ahead of any earlier ones.
    ///
    /// # Panics
    /// Panics if there is no such message.
    #[track_caller]
    pub fn deliver_where(&mut self, from: NodeId, to: NodeId, is: impl Fn(&N::Message) -> bool) {
        let at = self.find(from, to, is, "delivers");
        self.deliver_at(at);
    }

    /// Delivers messages, oldest first, until none are in flight.
    ///
    /// # Panics
    /// Panics if the event limit is exceeded.
    pub fn deliver_all(&mut self) {
        while !self.wire.is_empty() {
            self.deliver_at(0);
        }
    }

    /// Drops the oldest message from one node to another.
    ///
    /// # Panics
    /// Panics if there is no such message.
    #[track_caller]
    pub fn lose(&mut self, from: NodeId, to: NodeId) {
        self.lose_where(from, to, |_| true);
    }

    /// Drops the oldest matching message from one node to another.
    ///
    /// # Panics
    /// Panics if there is no such message.
    #[track_caller]
    pub fn lose_where(&mut self, from: NodeId, to: NodeId, is: impl Fn(&N::Message) -> bool) {
        let at = self.find(from, to, is, "drops");
        let envelope = self.wire.remove(at);
        self.lost(&envelope, "lost");
    }

    /// Drops all in-flight messages.
    pub fn lose_all(&mut self) {
        for envelope in std::mem::take(&mut self.wire) {
            self.lost(&envelope, "lost");
        }
    }

    /// Duplicates the oldest message from one node to another, and queues the duplicate last.
    ///
    /// # Panics
    /// Panics if there is no such message.
    #[track_caller]
    pub fn duplicate(&mut self, from: NodeId, to: NodeId) {
        let at = self.find(from, to, |_| true, "duplicates");
        let mut copy = self.wire[at].clone();
        copy.how = How::Copy;
        self.wire.push(copy);
    }

    /// Fires a timer now, or at its deadline if that is later. No other timer fires, on this node
    /// or any other, which models clocks running at different speeds.
    ///
    /// # Panics
    /// Panics if the timer is not set.
    #[track_caller]
    pub fn fire(&mut self, id: NodeId, name: u64) {
        let timers = &self.slots[id].timers;
        let Some(&(at, _)) = timers.get(&name) else {
            let set: Vec<u64> = timers.keys().copied().collect();
            panic!(
                "the test expected node {id} to have set timer {name}, but its active timers \
                 are {set:?}"
            );
        };
        self.cancel_timer(id, name);
        self.clock.advance_to(at);
        self.count();
        self.ring(id, name);
    }

    /// Partitions the network so that messages only pass between nodes in the same group. Unlisted
    /// nodes form one more group. Links that were down before are restored first.
    pub fn partition(&mut self, parts: &[&[NodeId]]) {
        let part = |id: NodeId| parts.iter().position(|part| part.contains(&id));
        self.split = None;
        let nodes = self.slots.len();
        let links = (0..nodes).flat_map(|from| (0..nodes).map(move |to| (from, to)));
        self.cut = links.filter(|&(from, to)| part(from) != part(to)).collect();
        self.schedule.line(true, || {
            let rest: Vec<NodeId> = (0..nodes).filter(|&id| part(id).is_none()).collect();
            let named = parts.iter().map(|part| format!("{part:?}"));
            let rest = (!rest.is_empty()).then(|| format!("{rest:?}"));
            let parts: Vec<String> = named.chain(rest).collect();
            format!("network partition: {}", parts.join(" | "))
        });
    }

    /// Takes a link down in one direction.
    pub fn cut(&mut self, from: NodeId, to: NodeId) {
        self.schedule
            .line(true, || format!("link {from} -> {to} goes down"));
        self.cut.insert((from, to));
    }

    /// Restores all links.
    pub fn heal(&mut self) {
        self.schedule.line(false, || "the network heals".into());
        self.cut.clear();
        self.split = None;
    }

    /// Returns the deadline of a node's timer, if it is set.
    pub fn timer(&self, id: NodeId, name: u64) -> Option<Duration> {
        self.slots[id].timers.get(&name).map(|&(at, _)| at)
    }

    fn deliver_at(&mut self, at: usize) {
        let envelope = self.wire.remove(at);
        self.count();
        self.arrive(envelope);
    }

    #[track_caller]
    fn find(
        &self,
        from: NodeId,
        to: NodeId,
        is: impl Fn(&N::Message) -> bool,
        does: &str,
    ) -> usize {
        let is = |e: &Envelope<N::Message>| e.from == from && e.to == to && is(&e.message);
        self.wire.iter().position(is).unwrap_or_else(|| {
            let mut list = String::new();
            for (from, to, message) in self.under_way() {
                list += &format!("\n    {from} -> {to}  {message:?}");
            }
            let list = if list.is_empty() { " none" } else { &list };
            panic!(
                "the test {does} a message from node {from} to node {to} at this point, but no \
                 such message is in flight. Messages in flight:{list}"
            )
        })
    }
}

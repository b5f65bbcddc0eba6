use seeded::Rng;
use std::collections::BTreeMap;

pub const HELPERS: usize = 3;
pub const MAX_UPDATES: usize = 4;
pub const SUSPICION_PERIODS: u64 = 12;
const RETRANSMIT_MULTIPLIER: u32 = 3;

pub type NodeId = usize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    Alive,
    Suspect,
    Dead,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Update {
    pub node: NodeId,
    pub status: Status,
    pub incarnation: u64,
}

/// The origin gives each of its probes a different `sequence`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Probe {
    pub origin: NodeId,
    pub target: NodeId,
    pub sequence: u64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Kind {
    Ping,
    PingReq,
    Ack,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Packet {
    pub to: NodeId,
    pub kind: Kind,
    pub probe: Probe,
}

pub struct Swim {
    /// The current update about each node, including this one, indexed by ID.
    pub members: Vec<Update>,
    id: NodeId,
    rng: Rng,
    period: u64,
    /// The period in which each member last changed.
    changed_in: Vec<u64>,
    /// How often each queued update has been sent.
    times_sent: BTreeMap<NodeId, u32>,
    /// The nodes that haven't been probed yet in this round.
    round: Vec<NodeId>,
    /// The current probe, until it is acknowledged.
    unacknowledged: Option<Probe>,
}

impl Swim {
    /// The IDs are `0..nodes`. Use `rng.shuffle` for all random choices.
    pub fn new(id: NodeId, nodes: usize, rng: Rng) -> Self {
        let alive = |node| Update {
            node,
            status: Status::Alive,
            incarnation: 0,
        };
        Self {
            members: (0..nodes).map(alive).collect(),
            id,
            rng,
            period: 0,
            changed_in: vec![0; nodes],
            times_sent: BTreeMap::new(),
            round: Vec::new(),
            unacknowledged: None,
        }
    }

    pub fn apply(&mut self, mut update: Update) {
        let current = self.members[update.node];
        // Within one incarnation, `Suspect` overrides `Alive`, which is the order of the variants.
        let newer = (update.incarnation, update.status) > (current.incarnation, current.status);

        if update.node == self.id {
            if update.status != Status::Suspect || !newer {
                return;
            }
            // Refute the suspicion. Only a node itself increments its incarnation, so a higher one
            // proves that it was alive after it was suspected.
            update.status = Status::Alive;
            update.incarnation += 1;
        } else {
            // `Dead` is final, whatever its incarnation.
            let overrides = newer || update.status == Status::Dead;
            if current.status == Status::Dead || !overrides {
                return;
            }
        }

        self.members[update.node] = update;
        self.changed_in[update.node] = self.period;
        self.times_sent.insert(update.node, 0);
    }

    pub fn piggyback(&mut self) -> Vec<Update> {
        // Gossip reaches n nodes in O(log n) periods, so an update needs only that many sends.
        // `next_power_of_two` makes the logarithm round up.
        let limit = RETRANSMIT_MULTIPLIER * (self.members.len() + 1).next_power_of_two().ilog2();

        // The updates that were sent least often are the most likely to be new to the receiver.
        let mut queue: Vec<_> = self.times_sent.iter_mut().collect();
        queue.sort_by_key(|(_, count)| **count);
        let mut updates = Vec::new();
        for (&node, count) in queue.into_iter().take(MAX_UPDATES) {
            *count += 1;
            updates.push(self.members[node]);
        }

        self.times_sent.retain(|_, count| *count < limit);
        updates
    }

    /// Returns `None` if there is no node left to probe.
    pub fn on_period(&mut self) -> Option<Packet> {
        self.period += 1;
        for node in self.shuffled_peers(|member| member.status == Status::Suspect) {
            if self.period - self.changed_in[node] >= SUSPICION_PERIODS {
                self.declare(node, Status::Dead);
            }
        }

        // The target may only be slow, so it gets time to refute the suspicion.
        if let Some(failed) = self.unacknowledged.take() {
            self.declare(failed.target, Status::Suspect);
        }

        // Unlike a random choice in each period, a shuffled round-robin puts an upper bound on the
        // time until a failed node is probed.
        self.round
            .retain(|&node| self.members[node].status != Status::Dead);
        if self.round.is_empty() {
            self.round = self.shuffled_peers(|member| member.status != Status::Dead);
        }

        let target = self.round.pop()?;
        let probe = Probe {
            origin: self.id,
            target,
            sequence: self.period,
        };
        self.unacknowledged = Some(probe);
        Some(Packet {
            to: target,
            kind: Kind::Ping,
            probe,
        })
    }

    pub fn on_timeout(&mut self) -> Vec<Packet> {
        let Some(probe) = self.unacknowledged else {
            return Vec::new();
        };

        // Probe indirectly, because the fault may be in our link to the target, not in the target.
        let helpers = self
            .shuffled_peers(|member| member.status == Status::Alive && member.node != probe.target);
        helpers
            .into_iter()
            .take(HELPERS)
            .map(|to| Packet {
                to,
                kind: Kind::PingReq,
                probe,
            })
            .collect()
    }

    pub fn on_packet(&mut self, from: NodeId, kind: Kind, probe: Probe) -> Option<Packet> {
        let (to, kind) = match kind {
            Kind::Ping => (from, Kind::Ack),
            Kind::PingReq => (probe.target, Kind::Ping),
            Kind::Ack if probe.origin != self.id => (probe.origin, Kind::Ack),
            Kind::Ack => {
                // A late ACK for an earlier probe says nothing about the current one.
                self.unacknowledged.take_if(|current| *current == probe);
                return None;
            }
        };
        Some(Packet { to, kind, probe })
    }

    /// Applies a new status to a node, and keeps its incarnation.
    fn declare(&mut self, node: NodeId, status: Status) {
        self.apply(Update {
            status,
            ..self.members[node]
        });
    }

    /// Returns the other nodes that match, in random order.
    fn shuffled_peers(&mut self, matches: impl Fn(&Update) -> bool) -> Vec<NodeId> {
        let mut nodes: Vec<NodeId> = (0..self.members.len())
            .filter(|&node| node != self.id && matches(&self.members[node]))
            .collect();
        self.rng.shuffle(&mut nodes);
        nodes
    }
}

#[cfg(test)]
mod tests;

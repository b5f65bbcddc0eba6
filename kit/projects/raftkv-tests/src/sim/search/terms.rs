//! Chooses whom a leader reaches, and the moment at which it is cut off.

use super::{Search, Theme};
use crate::protocol::{Node, Role, name};
use crate::sim::faults::Noise;
use crate::sim::timeline::names;
use crate::sim::{Call, Simulation, Stage};

/// Slightly more than the longest heartbeat interval that the statements allow.
const HEARTBEAT: u64 = 110;

/// Duplicates can multiply, so a leader is cut off after this many events at the latest.
const MAX_EVENTS: usize = 400;

/// The moment at which a leader is cut off from its followers.
#[derive(Clone, Copy)]
pub(super) enum Until {
    Events(usize),
    /// Every follower has changed its storage. The last acknowledgment is still on its way.
    Stored,
    /// A node's storage has shrunk, because of a truncation or a snapshot.
    Shrunk,
    /// The leader has applied something, and no follower knows yet.
    Applied,
    Replied(Call),
    /// The followers have had time to learn what is committed.
    Quiet,
}

impl Until {
    fn describe(self) -> &'static str {
        match self {
            Self::Events(_) => " for a moment",
            Self::Stored => " until its entries are stored",
            Self::Shrunk => " until a node's storage shrinks",
            Self::Applied => " until it applies an entry",
            Self::Replied(_) => " until it replies",
            Self::Quiet => "",
        }
    }
}

impl Search {
    /// Lets a new leader work with one group of followers after another.
    pub(super) fn run_term(&mut self, leader: Node, mut followers: Vec<Node>) {
        let is_stalled = self.rng.chance(self.mix.stall);
        if is_stalled || self.rng.chance(0.3) {
            // Its first messages are lost, along with any no-op in them.
            self.pause();
            self.run_candidates(leader, &followers);
        }
        if self.theme == Theme::Duel && self.rng.chance(0.7) {
            // The leader gets no requests, so its log ends with what it has inherited and any no-op.
            return self.pause();
        }
        for _ in 0..*self.rng.pick(&[1, 1, 1, 2, 3]) {
            if self.sim.role(leader) != Role::Leader {
                break;
            }
            if self.rng.chance(self.mix.regrouping) {
                followers = self.choose_followers(leader);
            }
            if is_stalled {
                followers.truncate(self.needed() - 1);
            }
            let group = [&followers[..], &[leader]].concat();
            self.connect(&group);
            let last = self.send_requests(leader, &followers);
            if self.rng.chance(self.mix.old_messages / 2.0) {
                self.deliver_old_responses(leader);
            }
            let victim = self.pick_eventful(&group);
            let crashes = self.rng.chance(self.mix.crash / 5.0);
            self.sim.members[victim].is_doomed = crashes && self.rng.chance(0.3);
            let until = self.choose_moment(last.filter(|_| followers.len() >= self.needed()));
            self.replicate(leader, &followers, until);
            if crashes {
                self.sim.restart(&[victim]);
            }
            self.run_stragglers(leader, &followers);
            self.check_results();
        }
    }

    /// Lets a leader commit something that only `followers` get.
    pub(super) fn commit_with(&mut self, leader: Node, followers: &[Node]) {
        if self.sim.stage >= Stage::Replication && self.sim.role(leader) == Role::Leader {
            self.connect(&[followers, &[leader]].concat());
            let client = self.choose_client();
            let call = self.send_write(client, leader);
            let until = *self.rng.pick(&[Until::Applied, Until::Replied(call)]);
            self.replicate(leader, followers, until);
        }
    }

    /// Usually ends a term with writes that reach only some nodes, and that the leader can't commit.
    pub(super) fn leave_uncommitted(&mut self) {
        let leader = self.sim.latest_leader(&self.by_recency);
        let count = self.room().min(*self.rng.pick(&[0, 1, 1, 2, 3, 5, 8, 20]));
        let is_due = self.sim.stage >= Stage::Replication && count > 0 && !self.has_left_entries;
        let Some(leader) = leader.filter(|_| is_due) else {
            return;
        };
        self.has_left_entries = true;
        let mut reached = self.except(&[leader]);
        reached.reverse();
        // Entries on a majority would survive, and the other themes need logs that diverge.
        let most = self.needed() - usize::from(self.theme != Theme::Mixed);
        reached.truncate(self.rng.range(0..=most));
        let (id, ids) = (name(leader), names(&reached));
        self.sim.note(format!(
            "{id} gets writes that it can't commit, and sends them to {ids}"
        ));
        self.connect(&[&reached[..], &[leader]].concat());
        self.sim
            .network
            .cut
            .extend(reached.iter().map(|&it| (it, leader)));
        self.send_burst(leader, count.saturating_sub(2));
        for _ in 0..count.min(2) {
            let client = self.choose_client();
            self.send_write(client, leader);
        }
        self.sim
            .run_until(HEARTBEAT, |sim| sim.network.in_flight > 0);
        self.sim.run_for(6);
        self.pause();
    }

    fn choose_followers(&mut self, leader: Node) -> Vec<Node> {
        let mut nodes = self.except(&[leader]);
        // The leader depends on the nodes that are furthest behind, or they fall further behind.
        match self.rng.below(3) {
            0 => self.rng.shuffle(&mut nodes),
            1 => nodes.reverse(),
            _ => {}
        }
        self.put_waiting_last(&mut nodes);
        let counts = [0, self.needed() - 1, self.needed(), nodes.len()];
        nodes.truncate(counts[self.rng.weighted(&[1, 1, 9, 1])]);
        nodes
    }

    fn choose_moment(&mut self, last: Option<Call>) -> Until {
        let from = |stage| 2 * u32::from(self.sim.stage >= stage);
        let (stored, shrunk) = (from(Stage::Recovery), from(Stage::Snapshots));
        let applied = from(Stage::Replication);
        match self.rng.weighted(&[3, stored, shrunk, applied, 5, 1]) {
            0 => Until::Events(self.rng.range(1..=6 * self.needed())),
            1 => Until::Stored,
            2 => Until::Shrunk,
            3 => Until::Applied,
            4 => last.map_or(Until::Quiet, Until::Replied),
            _ => Until::Quiet,
        }
    }

    /// Connects a leader to `followers` until a given moment, and then pauses the cluster.
    pub(super) fn replicate(&mut self, leader: Node, followers: &[Node], until: Until) {
        let group = [followers, &[leader]].concat();
        let mut text = format!("{} reaches {}", name(leader), names(followers));
        if !followers.is_empty() {
            text += until.describe();
            self.by_recency = [self.except(&group), group.clone()].concat();
            if self.rng.chance(self.mix.noise) {
                text += ", over unreliable links";
                self.sim.noise = Some(Noise {
                    loss: *self.rng.pick(&[0.0, 0.15]),
                    repetition: 0.3,
                });
            }
        }
        self.sim.note(text);
        self.exchange(&group, until);
        self.sim.noise = None;
    }

    /// Runs `group` until a given moment, or for a few heartbeats if that doesn't come.
    pub(super) fn exchange(&mut self, group: &[Node], until: Until) {
        self.connect(group);
        let sim = &mut self.sim;
        let (steps, applied) = (sim.timeline.steps.len(), sim.highest_applied());
        let before = Vec::from_iter(sim.members.iter().map(|it| it.activity));
        let is_over = |sim: &Simulation| {
            let events = sim.timeline.steps.len() - steps;
            let now = |node: Node| sim.members[node].activity;
            let has_stored =
                |&it: &Node| sim.role(it) == Role::Leader || now(it).stores > before[it].stores;
            match until {
                _ if events >= MAX_EVENTS => true,
                Until::Events(count) => events >= count,
                Until::Stored => group.iter().all(has_stored),
                Until::Shrunk => group.iter().any(|&it| now(it).shrinks > before[it].shrinks),
                Until::Applied => sim.highest_applied() > applied,
                Until::Replied(call) => sim.reply(call).is_some(),
                Until::Quiet => false,
            }
        };
        let heartbeats = match until {
            Until::Replied(_) => 12,
            _ => 2,
        };
        for _ in 0..heartbeats {
            sim.run_until(HEARTBEAT, |sim| is_over(sim) || sim.network.in_flight > 0);
            sim.run_until(HEARTBEAT, |sim| is_over(sim) || sim.network.in_flight == 0);
            if is_over(sim) {
                break;
            }
        }
        self.pause();
    }
}

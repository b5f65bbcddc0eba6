//! Ends a short history in the middle of an outage, and chooses the nodes that have to recover from it.
//!
//! A long history ends right after a successful election, and its writes soon leave an absent node so
//! far behind that a snapshot replaces its whole log. Both make recovery easy.

use super::Search;
use super::terms::Until;
use crate::protocol::{Node, Role, name};

impl Search {
    /// Leaves elections undecided, and lets the leaders time out. Returns the latest leader and the
    /// node with the highest term, each of which may have a reason not to vote for the other.
    pub(super) fn abandon_elections(&mut self) -> Option<Vec<Node>> {
        let &(latest, _) = self.winners.last()?;
        self.leave_uncommitted();
        let mut others = self.except(&[latest]);
        for _ in 0..self.rng.range(1..=3) {
            self.rng.shuffle(&mut others);
            self.nominate(others[0], &others[1..]);
        }
        for leader in self.with_role(Role::Leader) {
            if self.rng.chance(0.8) {
                self.sim.note(format!("{} times out", name(leader)));
                self.sim.expire(leader);
            }
        }
        self.pause();
        let ahead = others.into_iter().max_by_key(|&it| self.sim.term(it))?;
        Some(vec![latest, ahead])
    }

    /// Cuts off a leader soon after a likely snapshot, for a few terms with hardly any writes, so that
    /// the logs diverge close to where they are compacted. Returns that node and the latest leader.
    pub(super) fn leave_leader_behind(&mut self) -> Option<Vec<Node>> {
        let &(absent, _) = self.winners.last()?;
        let mut others = self.except(&[absent]);
        // Nodes that learn of commits in different batches take their snapshots at different indexes.
        self.connect(&self.sim.nodes());
        self.send_long_burst(absent);
        let until = *self.rng.pick(&[Until::Shrunk, Until::Quiet, Until::Quiet]);
        self.replicate(absent, &others, until);
        self.has_left_entries = false;
        self.leave_uncommitted();
        for _ in 0..self.rng.range(1..=3) {
            others.rotate_left(1);
            if let Some((leader, voters)) = self.stand((others[0], others[1..].to_vec()))
                && self.rng.chance(0.7)
            {
                self.commit_with(leader, &voters);
            }
        }
        self.pause();
        self.disturb(absent);
        Some(vec![absent, self.winners.last()?.0])
    }
}

//! Chooses the next leader and its voters.

use super::terms::Until;
use super::{Search, Theme};
use crate::protocol::{Node, Role, name};
use crate::sim::steering::ELECTION_TIMEOUT;
use crate::sim::timeline::names;
use crate::sim::{Simulation, Stage};

/// Long enough for a pre-vote and a vote.
const VOTING_TIME: u64 = 45;

/// A candidate, and just enough voters for a majority.
type Campaign = (Node, Vec<Node>);

impl Search {
    /// Returns the campaign that has won, at the moment when it does.
    pub(super) fn change_leader(&mut self) -> Option<Campaign> {
        let first = match self.rng.weighted(&self.mix.successions) {
            _ if self.theme == Theme::Duel => self.rematch(),
            0 => self.challenge(),
            1 => self.comeback(),
            2 => self.reelection(),
            _ => None,
        };
        first.and_then(|it| self.stand(it)).or_else(|| {
            self.leave_uncommitted();
            // The latest leader comes last, so that it usually doesn't learn of its successor.
            let mut candidates = self.by_recency.clone();
            candidates.rotate_right(1);
            candidates.into_iter().rev().find_map(|candidate| {
                let campaign = self.with_voters(candidate);
                self.stand(campaign)
            })
        })
    }

    /// A bare majority commits, and the other nodes try to elect one of themselves. A single witness has
    /// to stop them, perhaps with nothing but its storage.
    fn challenge(&mut self) -> Option<Campaign> {
        let &(leader, _) = self.winners.last()?;
        // Whatever a node has just been through is tested before later entries can repair it.
        let witness = match self.rng.below(5) {
            0..=2 => self.former_leader().unwrap_or(leader),
            3 => self.by_recency[0],
            _ => self.pick_eventful(&self.by_recency.clone()[self.needed()..]),
        };
        let mut followers = self.except(&[leader]);
        followers.sort_by_key(|&it| it == witness);
        let followers = followers.split_off(self.needed());
        self.commit_with(leader, &followers);
        self.disturb(witness);
        let mut voters = self.except(&[&followers[..], &[leader]].concat());
        let candidate = voters.pop()?;
        voters.push(witness);
        if witness != leader {
            self.leave_uncommitted();
        }
        Some((candidate, voters))
    }

    /// A deposed leader runs again, with whatever it still has in memory.
    fn comeback(&mut self) -> Option<Campaign> {
        let &(latest, start) = self.winners.last()?;
        let former = self.former_leader()?;
        if self.sim.role(former) == Role::Leader && !self.rng.chance(self.mix.stall) {
            let others = self.except(&[latest, former]);
            self.commit_with(latest, &others[others.len() - self.needed()..]);
            self.run_deposed_leaders(latest);
        }
        // It can only win with every committed entry, but needn't know that they are committed.
        match self.rng.weighted(&[3, 1, 1]) {
            0 => self.replicate(latest, &[former], Until::Quiet),
            1 => {
                let mut messages = self.undelivered(latest, former, start);
                messages.truncate(self.rng.range(0..=messages.len()) + 1);
                self.sim.deliver_late(&messages);
            }
            _ => {}
        }
        self.leave_uncommitted();
        Some(self.with_voters(former))
    }

    /// The previous leader runs again with its own uncommitted entries. It may win until the latest
    /// leader commits something, and from then on a single witness has to stop it.
    fn rematch(&mut self) -> Option<Campaign> {
        let &(latest, _) = self.winners.last()?;
        let former = self.former_leader()?;
        let others = self.except(&[latest, former]);
        let (voters, followers) = (&others[..self.needed()], &others[self.needed() - 1..]);
        let has_returned = matches!(self.winners[..], [.., (it, _), _, _] if it == latest);
        if has_returned && self.rng.chance(0.7) {
            self.replicate(latest, followers, Until::Applied);
            self.disturb(followers[0]);
        } else {
            self.leave_uncommitted();
        }
        Some((former, voters.to_vec()))
    }

    /// Gives a witness the chance to forget what it has acknowledged.
    pub(super) fn disturb(&mut self, witness: Node) {
        if self.rng.chance(self.mix.old_messages) {
            self.deliver_old_requests(witness);
        }
        if self.rng.chance(1.5 * self.mix.crash) {
            self.sim.restart(&[witness]);
        }
    }

    fn former_leader(&self) -> Option<Node> {
        let &(latest, _) = self.winners.last()?;
        Some(self.winners.iter().rfind(|it| it.0 != latest)?.0)
    }

    /// The latest leader loses its position, and runs again before anyone has repaired its log.
    fn reelection(&mut self) -> Option<Campaign> {
        let &(latest, _) = self.winners.last()?;
        self.leave_uncommitted();
        if self.rng.chance(1.5 * self.mix.crash) {
            self.sim.restart(&[latest]);
        } else {
            let rival = self.except(&[latest]).pop()?;
            let (_, voters) = self.with_voters(rival);
            self.seek(Role::Candidate, rival, &voters)?;
            self.pause();
            self.ask_again(rival, latest);
        }
        Some(self.with_voters(latest))
    }

    fn with_voters(&mut self, candidate: Node) -> Campaign {
        let mut voters = self.except(&[candidate]);
        match self.rng.below(3) {
            0 => self.rng.shuffle(&mut voters),
            1 => voters.reverse(),
            _ => {}
        }
        self.put_waiting_last(&mut voters);
        if self.rng.chance(0.7) {
            let leader = self.sim.latest_leader(&voters);
            voters.sort_by_key(|&it| Some(it) == leader);
        }
        voters.truncate(self.needed());
        (candidate, voters)
    }

    pub(super) fn stand(&mut self, (candidate, voters): Campaign) -> Option<Campaign> {
        let start = self.sim.mark();
        self.pause();
        if self.rng.chance(self.mix.rival) {
            self.contest(candidate, &voters);
        }
        let (id, ids) = (name(candidate), names(&voters));
        self.sim.note(format!("{id} asks {ids} for votes"));
        self.seek(Role::Leader, candidate, &voters)?;
        self.has_left_entries = false;
        self.winners.push((candidate, start));
        Some((candidate, voters))
    }

    /// Leaves an election undecided: that of a rival, or an earlier one of the candidate itself.
    fn contest(&mut self, candidate: Node, voters: &[Node]) {
        let rival = *self.rng.pick(&self.except(voters));
        if self.nominate(rival, voters).is_some() {
            self.deliver_old_responses(rival);
            for voter in self.except(&[voters, &[candidate, rival]].concat()) {
                self.ask_again(rival, voter);
            }
        }
        self.pause();
    }

    /// Tries to make `node` a candidate whose requests for votes are lost.
    pub(super) fn nominate(&mut self, node: Node, voters: &[Node]) -> Option<()> {
        self.seek(Role::Candidate, node, voters)?;
        let (id, term) = (name(node), self.sim.term(node));
        self.sim.note(format!("{id} is a candidate in term {term}"));
        self.pause();
        Some(())
    }

    /// Tries to give `node` a role in a new term. Unlike [`Simulation::elect`], this gives up at the
    /// first refusal, because many of these elections are meant to be lost.
    fn seek(&mut self, role: Role, node: Node, voters: &[Node]) -> Option<()> {
        self.time_out(role, node, voters).or_else(|| {
            let sim = &mut self.sim;
            let was_heard = sim.role(node) == Role::Candidate
                && voters.iter().all(|&it| sim.term(it) == sim.term(node));
            if was_heard && sim.stage >= Stage::Replication {
                return None;
            }
            // With leader stickiness, a node doesn't vote until it has given up on its leader.
            voters.iter().for_each(|&voter| sim.expire(voter));
            self.time_out(role, node, voters)
        })
    }

    fn time_out(&mut self, role: Role, node: Node, voters: &[Node]) -> Option<()> {
        self.connect(&[&[node], voters].concat());
        let sim = &mut self.sim;
        sim.set_clocks(&[node]);
        let term = sim.term(node);
        let has_role = |sim: &Simulation| sim.role(node) == role && sim.term(node) > term;
        // A node that is behind only learns the current term from its first attempts.
        for _ in 0..3 {
            let is_behind = voters.iter().any(|&it| sim.term(it) > sim.term(node));
            let sent = sim.messages.len();
            sim.run_until(ELECTION_TIMEOUT, |sim| sim.messages.len() > sent);
            if sim.run_until(VOTING_TIME, has_role).is_some() || !is_behind {
                break;
            }
        }
        has_role(sim).then_some(())
    }
}

//! Steers a cluster into a situation, by its reported terms and roles alone.

use super::timeline::names;
use super::{Call, Simulation, Stage};
use crate::protocol::{Node, Op, Role, name};

/// Slightly more than the longest election timeout that the statements allow.
pub(super) const ELECTION_TIMEOUT: u64 = 1_100;

/// How long a leader gets to commit a write. It may first back up over 100 entries, one per heartbeat.
const COMMIT_LIMIT: u64 = 12_000;

/// How long followers get to apply a write. One that gets it in a snapshot never lists it.
const APPLY_LIMIT: u64 = 5_000;

impl Simulation {
    /// Tries to get `node` elected in a new term by `voters`. Returns at the moment when it wins, with
    /// those nodes connected and all clocks stalled.
    pub fn elect(&mut self, node: Node, voters: &[Node]) -> Option<()> {
        let highest = voters
            .iter()
            .map(|&it| self.term(it))
            .fold(self.term(node), u64::max);
        self.run_election(node, voters, |sim| {
            sim.role(node) == Role::Leader && sim.term(node) > highest
        })
    }

    /// Makes `node` a candidate in a new term, and loses its requests for votes. It only talks to `voters`
    /// before that, which a pre-vote needs. Afterward, all links are down and all clocks stall.
    pub fn nominate(&mut self, node: Node, voters: &[Node]) -> Option<()> {
        let term = self.term(node);
        self.run_election(node, voters, |sim| {
            sim.role(node) == Role::Candidate && sim.term(node) > term
        })?;
        self.set_links(|_, _| false);
        self.note(format!(
            "{} is a candidate in term {}, and all links go down",
            name(node),
            self.term(node)
        ));
        self.run_for(10);
        Some(())
    }

    /// Gets `node` elected by `followers`, and lets it lead them until they have applied a write, in
    /// stages that have writes. Afterward, [only](Simulation::only) those nodes are running.
    pub fn establish(&mut self, node: Node, followers: &[Node]) -> Option<()> {
        self.elect(node, followers)?;
        self.only(&[&[node], followers].concat());
        if self.stage < Stage::Replication {
            self.run_for(20);
            return Some(());
        }
        let op = self.put("sync", 0);
        let call = self.commit(0, node, op)?;
        self.await_applied(followers, call);
        (self.role(node) == Role::Leader).then_some(())
    }

    /// Gives `nodes` time to apply a committed write.
    pub(crate) fn await_applied(&mut self, nodes: &[Node], call: Call) {
        self.run_until(APPLY_LIMIT, |sim| {
            nodes.iter().all(|&it| sim.has_applied(it, call))
        });
    }

    /// [Nominates](Simulation::nominate) two nodes until they are candidates in the same new term.
    pub fn nominate_both(&mut self, [a, b]: [Node; 2], voters: &[Node]) -> Option<()> {
        for _ in 0..8 {
            self.nominate(if self.term(a) <= self.term(b) { a } else { b }, voters)?;
            let is_ahead = voters.iter().all(|&it| self.term(it) < self.term(a));
            let are_candidates = [a, b].iter().all(|&it| self.role(it) == Role::Candidate);
            if is_ahead && are_candidates && self.term(a) == self.term(b) {
                return Some(());
            }
        }
        None
    }

    /// Moves `group` to a term that has no leader. Afterward, all links are down and all clocks stall.
    pub fn depose(&mut self, group: &[Node]) -> Option<()> {
        let leader = self.latest_leader(group)?;
        let candidate = *group.iter().rfind(|&&it| it != leader)?;
        let voters: Vec<_> = group
            .iter()
            .copied()
            .filter(|&it| it != candidate)
            .collect();
        let start = self.mark();
        self.nominate(candidate, &voters)?;
        for voter in voters {
            let request = self.messages_on(candidate, voter, start..self.mark()).pop();
            self.deliver_late(request.as_slice());
        }
        if self.role(leader) == Role::Leader {
            self.unseat(leader, candidate);
        }
        self.freeze();
        (self.role(leader) != Role::Leader).then_some(())
    }

    /// Sends `count` writes to a leader that can't commit them, in stages that have writes.
    pub(crate) fn leave_pending(&mut self, leader: Node, count: usize) {
        if self.stage >= Stage::Replication {
            for number in 0..count {
                let op = if number < 6 {
                    self.append("x")
                } else {
                    self.put("burst", 0)
                };
                self.send(4 + number % 3, leader, op);
            }
        }
        self.run_for(110);
    }

    /// Sends a request, and returns at the moment when it succeeds.
    pub fn commit(&mut self, client: usize, node: Node, op: Op) -> Option<Call> {
        let call = self.send(client, node, op);
        self.run_until(COMMIT_LIMIT, |sim| sim.reply(call).is_some())?;
        self.has_succeeded(call).then_some(call)
    }

    /// Commits an `append` of a unique value to the key `x`.
    pub fn commit_append(&mut self, client: usize, node: Node) -> Option<Call> {
        let op = self.append("x");
        self.commit(client, node, op)
    }

    fn run_election(
        &mut self,
        node: Node,
        voters: &[Node],
        goal: impl Fn(&Self) -> bool,
    ) -> Option<()> {
        self.note(format!(
            "only the clock of {} runs, and it reaches {}",
            name(node),
            names(voters)
        ));
        self.campaign(node, voters, &goal).or_else(|| {
            // With leader stickiness, a node doesn't vote until it has given up on its leader.
            self.note(format!(
                "the election timers of {} expire in isolation",
                names(voters)
            ));
            voters.iter().for_each(|&voter| self.expire(voter));
            if let Some(leader) = self.latest_leader(voters) {
                self.unseat(leader, node);
            }
            self.campaign(node, voters, &goal)
        })
    }

    /// Makes a leader that ignores candidates and never checks its quorum learn a later term from `node`.
    fn unseat(&mut self, leader: Node, node: Node) {
        let is_ahead = |sim: &Self| sim.term(node) > sim.term(leader);
        if !is_ahead(self) {
            // It needs the pre-votes of the other nodes.
            self.campaign(node, &self.others(leader), is_ahead);
        }
        if is_ahead(self) {
            self.trickle(leader, &[node], self.mark(), 110, |sim| {
                sim.role(leader) != Role::Leader
            });
        }
    }

    /// Lets `node` time out until `goal` is reached, or it has lost two elections.
    fn campaign(
        &mut self,
        node: Node,
        voters: &[Node],
        goal: impl Fn(&Self) -> bool,
    ) -> Option<()> {
        let highest = voters
            .iter()
            .map(|&it| self.term(it))
            .fold(self.term(node), u64::max);
        let is_included = |it| it == node || voters.contains(&it);
        self.set_links(|from, to| is_included(from) && is_included(to));
        self.set_clocks(&[node]);
        self.run_until(3 * ELECTION_TIMEOUT, |sim| {
            goal(sim) || sim.term(node) > highest + 2
        });
        self.set_clocks(&[]);
        goal(self).then_some(())
    }

    /// Isolates a node until it asks for votes. A leader only does that if it checks its quorum.
    pub(super) fn expire(&mut self, node: Node) {
        self.set_links(|_, _| false);
        self.set_clocks(&[node]);
        let sent = self.messages.len();
        self.run_until(2 * ELECTION_TIMEOUT, |sim| {
            sim.role(node) != Role::Leader && sim.messages[sent..].iter().any(|it| it.from == node)
        });
        self.set_clocks(&[]);
    }
}

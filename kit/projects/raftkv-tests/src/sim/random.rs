//! Random runs: clients under random faults, and random sequences of steered elections.

use super::timeline::names;
use super::{Call, Simulation, Stage};
use crate::protocol::{Node, Op, Reply, Role, name};

/// How long faults are injected.
pub(super) const DURATION: u64 = 6_000;

/// Starting a process is slow, so a run only has a few crashes.
const CRASHES: usize = 5;

const CLIENTS: usize = 4;
const CLIENT_TIMEOUT: u64 = 400;

/// A client that sends one request after another.
#[derive(Default)]
struct Client {
    /// Where it thinks the leader is.
    node: Node,
    /// Its requests, of which the last may be outstanding.
    calls: Vec<Call>,
    is_waiting: bool,
    /// When it times out or sends its next request.
    acts_at: u64,
}

impl Simulation {
    /// Runs clients, while a new fault is injected every few hundred milliseconds.
    pub(super) fn run_random_faults(&mut self) {
        let has_clients = self.stage >= Stage::Replication;
        let mut clients: Vec<Client> = (0..if has_clients { CLIENTS } else { 0 })
            .map(|_| Client::default())
            .collect();
        let mut crashes = if self.stage >= Stage::Recovery {
            CRASHES
        } else {
            0
        };
        let mut next_fault = 700;
        while self.network.now() < DURATION {
            if self.network.now() >= next_fault {
                self.inject_fault(&mut crashes);
                next_fault += self.rng.range(200..900);
            }
            for (number, client) in (1..).zip(&mut clients) {
                self.drive_client(number, client);
            }
            self.run_for(10);
        }
    }

    fn inject_fault(&mut self, crashes: &mut usize) {
        let mut nodes = self.nodes();
        self.rng.shuffle(&mut nodes);
        let down = self.nodes_that_are_down();
        if self.rng.chance(0.7) {
            self.restart(&down);
        }
        // Faults at the leader are the ones that matter most.
        if let Some(leader) = self.latest_leader(&nodes).filter(|_| self.rng.chance(0.7)) {
            nodes.sort_by_key(|&node| node != leader);
        }
        if *crashes > 0 && self.rng.chance(0.5) {
            *crashes -= 1;
            self.members[nodes[0]].is_doomed = true;
        }
        let minority = &nodes[..self.rng.range(1..=(nodes.len() / 2).max(1))];
        match self.rng.below(7) {
            0 | 1 => self.only(&self.nodes()),
            2 | 3 => self.partition(minority),
            4 => {
                let is_inbound = self.rng.chance(0.5);
                let verb = if is_inbound { "receive" } else { "send" };
                self.note(format!(
                    "{} can't {verb}, and all other links are up",
                    names(minority)
                ));
                self.set_links(|from, to| !minority.contains(if is_inbound { &to } else { &from }));
                self.set_clocks(&nodes);
            }
            5 => self.cut_random_links(0.3),
            _ => self.only(&nodes[minority.len()..]),
        }
    }

    fn cut_random_links(&mut self, probability: f64) {
        let mut rng = self.rng.fork();
        self.set_links(|_, _| !rng.chance(probability));
        let links = self
            .network
            .cut
            .iter()
            .map(|&(from, to)| format!("{}>{}", name(from), name(to)));
        let links: Vec<_> = links.collect();
        let nodes = self.members.len();
        self.note(match links.len() {
            0 => "all links are up".into(),
            count if count == nodes * (nodes - 1) => "all links are down".into(),
            _ => format!("the links that are down: {}", links.join(" ")),
        });
    }

    fn drive_client(&mut self, number: usize, client: &mut Client) {
        let (now, retries) = (self.network.now(), self.stage >= Stage::Clients);
        let outstanding = client.calls.last().copied().filter(|_| client.is_waiting);
        let elsewhere = self.rng.below(self.members.len());
        match outstanding.map(|call| self.reply(call).cloned()) {
            // Some replies get lost.
            Some(Some(Reply::Value(_))) if retries && self.rng.chance(0.15) => {
                client.node = elsewhere
            }
            Some(Some(Reply::Value(_))) => {
                (client.is_waiting, client.acts_at) = (false, now + self.rng.range(0..150));
                return;
            }
            Some(Some(Reply::NotLeader(_))) if now + CLIENT_TIMEOUT < client.acts_at + 50 => return,
            Some(Some(Reply::NotLeader(leader))) => client.node = leader.unwrap_or(elsewhere),
            _ if now < client.acts_at => return,
            Some(None) => client.node = elsewhere,
            None => {}
        }
        (client.is_waiting, client.acts_at) = (true, now + CLIENT_TIMEOUT);
        match outstanding {
            Some(call) if retries => self.resend(call, client.node),
            _ => {
                let op = self.random_op();
                let call = self.send(number, client.node, op);
                if retries && !client.calls.is_empty() && self.rng.chance(0.1) {
                    let delayed = *self.rng.pick(&client.calls);
                    self.resend(delayed, client.node);
                }
                client.calls.push(call);
            }
        }
    }

    fn random_op(&mut self) -> Op {
        let key = *self.rng.pick(&["x", "y"]);
        let reads = if self.stage >= Stage::Clients { 4 } else { 0 };
        // Frequent large puts fill the log, and keep appends from making a value too long.
        let (puts, padding) = if self.stage >= Stage::Snapshots {
            (8, 300)
        } else {
            (1, 0)
        };
        match self.rng.weighted(&[5, puts, reads]) {
            0 => self.append(key),
            1 => self.put(key, padding),
            _ => Op::Get(key.into()),
        }
    }

    /// Elects one random node after another. Each reaches some followers for a moment, so the logs
    /// diverge far more than they do under random faults. Old messages keep arriving.
    pub fn run_random_elections(&mut self, rounds: usize) {
        let mut restarts = if self.stage >= Stage::Recovery {
            CRASHES
        } else {
            0
        };
        let mut calls = Vec::new();
        for _ in 0..rounds {
            let mut nodes = self.nodes();
            self.rng.shuffle(&mut nodes);
            if self.elect(nodes[0], &nodes[1..self.majority()]).is_none() {
                continue;
            }
            for _ in 0..self.rng.range(1..=3) {
                let probability = *self.rng.pick(&[0.0, 0.2, 0.5, 1.0]);
                self.cut_random_links(probability);
                let mut leaders = self.nodes();
                leaders.retain(|&node| self.role(node) == Role::Leader);
                self.set_clocks(&leaders);
                for &leader in &leaders {
                    self.send_random_requests(leader, &mut calls);
                }
                // A follower may forward requests, or serve reads.
                if self.rng.chance(0.3) {
                    let node = *self.rng.pick(&nodes);
                    self.send_random_requests(node, &mut calls);
                }
                let ms = *self.rng.pick(&[6, 11, 21, 120]);
                self.run_for(ms);
                self.deliver_random_old_messages();
            }
            if restarts > 0 && self.rng.chance(0.25) {
                restarts -= 1;
                self.restart(&nodes[1..2]);
            }
        }
    }

    fn send_random_requests(&mut self, node: Node, calls: &mut Vec<Call>) {
        if self.stage < Stage::Replication {
            return;
        }
        let most = if self.stage >= Stage::Snapshots { 8 } else { 3 };
        for _ in 0..self.rng.range(0..=most) {
            if self.stage >= Stage::Clients && !calls.is_empty() && self.rng.chance(0.25) {
                let call = *self.rng.pick(&calls[calls.len().saturating_sub(10)..]);
                self.resend(call, node);
            } else {
                let (client, op) = (self.rng.range(1..=8), self.random_op());
                calls.push(self.send(client, node, op));
            }
        }
    }

    fn deliver_random_old_messages(&mut self) {
        let sent = self.messages.len();
        for _ in 0..self.rng.below(6).min(sent) {
            let window = *self.rng.pick(&[10, 40, 200]);
            let number = sent - 1 - self.rng.below(sent.min(window));
            self.deliver(&self.messages[number].clone());
        }
    }
}

//! The simulator. This module has its state and its event loop, and the others add methods.

mod causality;
mod clients;
mod ending;
mod family;
mod faults;
mod history;
mod invariants;
mod limits;
mod member;
mod network;
mod picture;
mod progress;
mod random;
mod report;
mod runner;
mod search;
mod stall;
mod steering;
mod timeline;

use std::cell::Cell;
use std::collections::BTreeMap;
use std::rc::Rc;

use netsim::Faults;
use seeded::Rng;

pub use clients::Call;
pub(crate) use ending::Ending;
pub(crate) use family::product;
pub use faults::Mark;
pub use runner::Stage;

use crate::launcher::node_command;
use crate::process::{NodeProcess, StepError};
use crate::protocol::{Event, Node, Output, RequestId, Role, name};
use causality::{Knowledge, MAX_NODES};
use clients::Clients;
use faults::Noise;
use limits::Trigger;
use member::Member;
use network::{Due, Network};
use report::Failure;
use timeline::{Step, Timeline};

/// The limits of one process. A correct node stays far below them.
const MAX_LOG_BYTES_PER_PROCESS: usize = 256 << 20;
const MAX_SPINS: usize = 200;

/// A message that a node has sent. All are kept, so that a test can deliver them again.
struct Message {
    from: Node,
    to: Node,
    body: Rc<str>,
    trigger: Option<Trigger>,
    knowledge: Rc<Knowledge>,
    /// The step that sent it.
    step: usize,
    /// The number of that step's remark that it is lost, which a late delivery corrects.
    loss_remark: Cell<Option<usize>>,
}

/// One run of a cluster. Times are simulated milliseconds.
///
/// The safety rules are checked after every event, and a violation panics. Methods that start with
/// `expect` also panic if the cluster makes no progress. Methods that return an [`Option`] only set
/// up a situation, and `None` means that this implementation didn't get into it, which is allowed.
pub struct Simulation {
    stage: Stage,
    /// The name of this run's files.
    label: String,
    rng: Rng,
    network: Network,
    noise: Option<Noise>,
    members: Vec<Member>,
    knowledge: Vec<Knowledge>,
    messages: Vec<Rc<Message>>,
    clients: Clients,
    timeline: Timeline,
    output_bytes: usize,
    /// Each term's leader, and the step in which it won.
    leaders: BTreeMap<u64, (Node, usize)>,
    /// The requests at each index, and the step that first applied them.
    log: BTreeMap<u64, (Vec<RequestId>, usize)>,
    /// The first decision that was made without a majority. It is reported at the end of the run,
    /// because the damage that it may cause by then is easier to understand.
    unsafe_decision: Option<Failure>,
}

impl Simulation {
    fn start(stage: Stage, label: String, nodes: usize, mut rng: Rng, faults: &Faults) -> Self {
        assert!(
            (1..=MAX_NODES).contains(&nodes),
            "a cluster has 1 to {MAX_NODES} nodes"
        );
        let mut sim = Self {
            stage,
            label,
            network: Network::new(nodes, rng.next_u64(), faults),
            members: (0..nodes).map(|_| Member::new(rng.fork())).collect(),
            rng,
            noise: None,
            knowledge: vec![Knowledge::default(); nodes],
            messages: Vec::new(),
            clients: Clients::default(),
            timeline: Timeline::default(),
            output_bytes: 0,
            leaders: BTreeMap::new(),
            log: BTreeMap::new(),
            unsafe_decision: None,
        };
        sim.boot(&sim.nodes());
        sim
    }

    /// Returns all nodes, including any that are down.
    pub fn nodes(&self) -> Vec<Node> {
        (0..self.members.len()).collect()
    }

    /// Returns the term that a node last reported.
    pub fn term(&self, node: Node) -> u64 {
        self.members[node].term
    }

    /// Returns the role that a node last reported. A node that is down counts as a follower.
    pub fn role(&self, node: Node) -> Role {
        self.members[node].role
    }

    /// Returns the size of a node's keys and values.
    pub fn stored_bytes(&self, node: Node) -> usize {
        let storage = self.members[node].storage.iter();
        storage.map(|(key, value)| key.len() + value.len()).sum()
    }

    /// Returns the highest index that any node has applied.
    pub(crate) fn highest_applied(&self) -> u64 {
        self.log.last_key_value().map_or(0, |(&index, _)| index)
    }

    /// Returns the highest index that a node's current process has listed in `applied`.
    pub(crate) fn last_applied(&self, node: Node) -> Option<u64> {
        self.members[node].last_applied.map(|(index, _)| index)
    }

    /// Lets `ms` pass.
    pub fn run_for(&mut self, ms: u64) {
        self.run_until(ms, |_| false);
    }

    /// Runs until right after the event that makes `condition` true, for at most `ms`.
    pub fn run_until(&mut self, ms: u64, mut condition: impl FnMut(&Self) -> bool) -> Option<()> {
        self.network.set_deadline(ms);
        while !condition(self) {
            match self.network.next() {
                Due::Deadline => return None,
                Due::Timer(node) => self.fire_timer(node),
                Due::Message(number) => {
                    let message = self.messages[number].clone();
                    if self.network.cut.contains(&(message.from, message.to)) {
                        self.remark_lost(&message);
                    } else if let Some(noise) = self.noise {
                        self.deliver_with_noise(number, noise);
                    } else {
                        self.deliver(&message);
                    }
                }
            }
        }
        Some(())
    }

    fn majority(&self) -> usize {
        self.members.len() / 2 + 1
    }

    fn is_up(&self, node: Node) -> bool {
        self.members[node].process.is_some()
    }

    fn note(&mut self, text: String) {
        self.timeline.note(self.network.now(), text);
    }

    /// Starts a process for each of `nodes`. They load in parallel.
    fn boot(&mut self, nodes: &[Node]) {
        for &node in nodes {
            let process = NodeProcess::spawn(node_command());
            let member = &mut self.members[node];
            member.process = Some(process.unwrap_or_else(|error| panic!("{error}")));
            member.life += 1;
            member.lines = 0;
        }
        for &node in nodes {
            let (nodes, storage) = (self.members.len(), &self.members[node].storage.clone());
            self.step(
                node,
                &Event::Start {
                    node,
                    nodes,
                    storage,
                },
            );
        }
    }

    fn fire_timer(&mut self, node: Node) {
        self.members[node].wake = None;
        self.step(node, &Event::Timer);
        let member = &mut self.members[node];
        let is_due = member.timer(self.network.now()) == Some(0);
        member.spins = if is_due { member.spins + 1 } else { 0 };
        if member.spins > MAX_SPINS {
            self.fail_at_last_step(
                "a node keeps asking for a `wake` that is already due. `wake` is a value of `now`, not a \
                 duration, and the timer fires when `now` equals it",
                None,
            );
        }
    }

    fn deliver(&mut self, message: &Message) {
        let (from, to, body) = (message.from, message.to, &message.body);
        if !self.is_up(to) {
            return self.remark_lost(message);
        }
        self.check_repeats(message);
        if let Some(number) = message.loss_remark.take() {
            let remark = format!(
                "a message to {} is delayed until {} ms",
                name(to),
                self.network.now()
            );
            self.timeline.steps[message.step].remarks[number] = remark;
        }
        self.knowledge[to].receive(to, from, &message.knowledge);
        self.step_from(Some(message), to, &Event::Message { from, body });
    }

    fn remark_lost(&mut self, message: &Message) {
        let remark = format!("a message to {} is lost", name(message.to));
        let remarks = &mut self.timeline.steps[message.step].remarks;
        message.loss_remark.set(Some(remarks.len()));
        remarks.push(remark);
    }

    /// Gives an event to a node that is up, and carries out its output.
    fn step(&mut self, node: Node, event: &Event) {
        self.step_from(None, node, event);
    }

    /// Like [`Simulation::step`]. `source` is the message that the event delivers.
    fn step_from(&mut self, source: Option<&Message>, node: Node, event: &Event) {
        let moment = self.knowledge[node].tick(node);
        if let Event::Request(id, _) = event {
            self.clients.arrived(id, moment);
        }
        let mut output = self.exchange(source.map(|it| it.step), node, event);
        let step = self.timeline.steps.len() - 1;
        self.check_limits();

        let crashes = self.members[node].is_doomed && !output.store.is_empty();
        if crashes && self.rng.chance(0.3) {
            self.note(format!(
                "{} is killed before its last line is stored",
                name(node)
            ));
            return self.stop(node);
        }
        if crashes {
            output.send.retain(|_| self.rng.chance(0.5));
            output.reply.retain(|_| self.rng.chance(0.5));
        }

        if !output.store.is_empty() {
            self.members[node].store(&output);
            self.knowledge[node].store(node);
        }
        self.check_election(node, &output, step);
        self.check_applied(node, &output.applied, step);
        for (id, reply) in output.reply {
            self.receive_reply(node, &id, reply, step);
        }
        self.transmit(node, output.send, step, source);
        if output.wake.is_some() && output.wake != self.members[node].wake {
            self.members[node].wake = output.wake;
            self.arm_timer(node);
        }
        if crashes {
            self.note(format!(
                "{} is killed after storing, with some output unsent",
                name(node)
            ));
            self.stop(node);
        }
    }

    /// Writes an event to a node's process, and records and parses the response.
    fn exchange(&mut self, source: Option<usize>, node: Node, event: &Event) -> Output {
        let (time, conditions) = (self.network.now(), self.conditions());
        let delay = source
            .map(|step| self.timeline.steps[step].time)
            .filter(|sent| time > sent + network::LATENCY.as_millis() as u64)
            .map(|sent| format!("this is a delayed or duplicated message from {sent} ms"));
        let member = &mut self.members[node];
        let input = event.to_line(member.clock.read(time), member.rng.range(..));
        let process = member.process.as_mut().expect("the node is up");
        let response = process.step(&input);
        member.lines += 1;
        self.timeline.push(Step {
            time,
            node,
            life: member.life,
            line: member.lines,
            input,
            output: response
                .as_ref()
                .map_or(String::new(), |line| line.trim_end().into()),
            log: process.take_log(),
            remarks: Vec::from_iter(delay),
            source,
            conditions,
        });
        if process.total_log_bytes() > MAX_LOG_BYTES_PER_PROCESS {
            self.fail_to_respond(&StepError::EndlessLog);
        }
        let line = response.unwrap_or_else(|error| self.fail_to_respond(&error));
        self.output_bytes += line.len();
        Output::parse(&line, self.members.len())
            .unwrap_or_else(|error| self.fail_invalid(node, &line, error))
    }

    fn transmit(
        &mut self,
        from: Node,
        messages: Vec<(Node, String)>,
        step: usize,
        source: Option<&Message>,
    ) {
        let knowledge = Rc::new(self.knowledge[from].clone());
        for (to, body) in messages {
            let knowledge = knowledge.clone();
            let trigger = source.and_then(|source| {
                let took_time = self.timeline.steps[source.step].time < self.network.now();
                source.trigger_for(to, &body, took_time)
            });
            let message = Rc::new(Message {
                from,
                to,
                body: body.into(),
                trigger,
                knowledge,
                step,
                loss_remark: Cell::new(None),
            });
            if !self.network.send(from, to, self.messages.len()) {
                self.remark_lost(&message);
            }
            self.messages.push(message);
        }
    }

    fn arm_timer(&mut self, node: Node) {
        let after = self.members[node].timer(self.network.now());
        self.network.set_timer(node, after);
    }

    fn stop(&mut self, node: Node) {
        self.members[node].kill();
        self.arm_timer(node);
    }
}

//! The node processes, with their clock, network and storage. One thread owns all of them.

use std::collections::{BTreeMap, VecDeque};
use std::fmt::Display;
use std::hash::{BuildHasher, RandomState};
use std::process::Command;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread;
use std::time::{Duration, Instant};

use seeded::Rng;
use serde_json::{Value, json};

use crate::launcher;
use crate::process::{NodeProcess, StepError};
use crate::protocol::{Event, Node, Op, Output, Reply, RequestId, Role, Storage, is_prose, name};

const LATENCY_MS: u64 = 5;
/// The network drops messages beyond this number, so that a message storm can't exhaust memory.
const MAX_IN_FLIGHT: usize = 10_000;
const MAX_SHOWN_CHARS: usize = 200;

type Job = Box<dyn FnOnce(&mut Nodes) + Send>;

/// A handle to the thread that runs the nodes. Dropping it stops them.
pub(super) struct Cluster {
    jobs: Sender<Job>,
    pub size: usize,
}

impl Cluster {
    pub fn start(size: usize, command: fn() -> Command) -> Self {
        let (jobs, receiver) = mpsc::channel();
        thread::spawn(move || Nodes::new(size, command).run(&receiver));
        Self { jobs, size }
    }

    /// Runs `job` between two events, and returns its result.
    pub fn with<T: Send + 'static>(&self, job: impl FnOnce(&mut Nodes) -> T + Send + 'static) -> T {
        let (sender, result) = mpsc::channel();
        let job = move |nodes: &mut Nodes| drop(sender.send(job(nodes)));
        self.jobs.send(Box::new(job)).ok();
        result.recv().expect("the cluster's thread has panicked")
    }
}

/// The parts of a node that outlive its process.
#[derive(Default)]
struct Machine {
    running: Option<Running>,
    storage: Storage,
    is_disconnected: bool,
}

struct Running {
    process: NodeProcess,
    wake: Option<u64>,
    view: Option<(Role, u64)>,
    applied: Option<u64>,
}

struct Message {
    due: u64,
    from: Node,
    to: Node,
    body: String,
}

pub(super) struct Nodes {
    machines: Vec<Machine>,
    command: fn() -> Command,
    epoch: Instant,
    rng: Rng,
    in_flight: VecDeque<Message>,
    /// Each client's latest request, and where its reply goes.
    waiting: BTreeMap<String, (u64, Sender<Reply>)>,
}

impl Nodes {
    fn new(size: usize, command: fn() -> Command) -> Self {
        Self {
            machines: (0..size).map(|_| Machine::default()).collect(),
            command,
            epoch: Instant::now(),
            rng: Rng::new(RandomState::new().hash_one(0)),
            in_flight: VecDeque::new(),
            waiting: BTreeMap::new(),
        }
    }

    fn run(mut self, jobs: &Receiver<Job>) {
        (0..self.machines.len()).for_each(|node| self.start(node));
        loop {
            self.deliver_due_events();
            let wakes = self
                .machines
                .iter()
                .filter_map(|it| it.running.as_ref()?.wake);
            let next = wakes.chain(self.in_flight.front().map(|it| it.due)).min();
            // The minimum keeps a node whose timer is always due from using a whole core.
            let wait = next
                .unwrap_or(u64::MAX)
                .saturating_sub(self.now())
                .clamp(1, 1000);
            match jobs.recv_timeout(Duration::from_millis(wait)) {
                Ok(job) => job(&mut self),
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => return,
            }
        }
    }

    fn now(&self) -> u64 {
        self.epoch.elapsed().as_millis() as u64
    }

    fn deliver_due_events(&mut self) {
        let now = self.now();
        while let Some(message) = self.in_flight.pop_front_if(|it| it.due <= now) {
            let Message { from, to, body, .. } = message;
            let is_cut = |node: Node| self.machines[node].is_disconnected;
            if from == to || !(is_cut(from) || is_cut(to)) {
                self.step(to, &Event::Message { from, body: &body });
            }
        }
        for node in 0..self.machines.len() {
            if let Some(running) = &mut self.machines[node].running
                && running.wake.take_if(|wake| *wake <= now).is_some()
            {
                self.step(node, &Event::Timer);
            }
        }
    }

    fn start(&mut self, node: Node) {
        let process = match NodeProcess::spawn((self.command)()) {
            Ok(process) => process,
            Err(error) => return self.announce(node, error),
        };
        self.machines[node].running = Some(Running {
            process,
            wake: None,
            view: None,
            applied: None,
        });
        let (nodes, storage) = (self.machines.len(), &self.machines[node].storage.clone());
        self.step(
            node,
            &Event::Start {
                node,
                nodes,
                storage,
            },
        );
    }

    /// Has a node handle an event, unless it is down. A node that breaks the protocol is killed.
    fn step(&mut self, node: Node, event: &Event<'_>) {
        let line = event.to_line(self.now(), self.rng.next_u64() as u32);
        let Some(running) = &mut self.machines[node].running else {
            return;
        };
        let began = Instant::now();
        let response = running.process.step(&line);
        // The clock stands still meanwhile. The other nodes can't run, so they would otherwise
        // time out whenever one is slow, as it is at startup.
        self.epoch += began.elapsed();
        for line in running.process.take_log().lines() {
            self.announce(node, format_args!("| {line}"));
        }
        let output = response.map_err(explain).and_then(|line| {
            Output::parse(&line, self.machines.len())
                .map_err(|error| self.explain_invalid(&line, &error))
        });
        match output {
            Ok(output) => self.carry_out(node, output),
            Err(problem) => {
                self.machines[node].running = None;
                self.announce(node, problem);
                self.announce(
                    node,
                    format_args!("is down after this event: {}", shorten(&line)),
                );
            }
        }
    }

    fn explain_invalid(&self, line: &str, error: &str) -> String {
        let advice = match launcher::advice(&(self.command)(), line) {
            Some(advice) => format!(". {advice}"),
            None if launcher::is_debugger(line) => {
                ". A breakpoint only works when you replay a failed test's events".into()
            }
            None if is_prose(line) => ". Logs go to standard error".into(),
            None => String::new(),
        };
        format!("wrote an invalid line: {error}{advice}: {}", shorten(line))
    }

    fn carry_out(&mut self, node: Node, output: Output) {
        let machine = &mut self.machines[node];
        output.write_to(&mut machine.storage);
        if let Some(running) = &mut machine.running {
            running.wake = output.wake.or(running.wake);
            running.applied = output.applied.last().map(|it| it.0).or(running.applied);
            if let Some((role, term)) = output.role.zip(output.term)
                && running.view.replace((role, term)) != Some((role, term))
            {
                self.announce(node, format_args!("is a {role} in term {term}"));
            }
        }
        let due = self.now() + LATENCY_MS;
        let room = MAX_IN_FLIGHT - self.in_flight.len();
        for (to, body) in output.send.into_iter().take(room) {
            self.in_flight.push_back(Message {
                due,
                from: node,
                to,
                body,
            });
        }
        for (id, reply) in output.reply {
            if let Some((seq, client)) = self.waiting.get(&id.client)
                && *seq == id.seq
            {
                client.send(reply).ok();
            }
        }
    }

    fn announce(&self, node: Node, text: impl Display) {
        println!(
            "{:8.3} {} {text}",
            self.epoch.elapsed().as_secs_f64(),
            name(node)
        );
    }

    /// Sends a client's request, and returns where its reply will arrive, or `None` if the node is
    /// down. Clients can reach a disconnected node.
    pub fn request(&mut self, node: Node, id: &RequestId, op: &Op) -> Option<Receiver<Reply>> {
        self.machines[node].running.as_ref()?;
        let (sender, reply) = mpsc::channel();
        self.waiting.insert(id.client.clone(), (id.seq, sender));
        self.step(node, &Event::Request(id, op));
        Some(reply)
    }

    pub fn kill(&mut self, node: Node) {
        if self.machines[node].running.take().is_some() {
            self.announce(node, "was killed");
        }
    }

    pub fn restart(&mut self, node: Node) {
        self.kill(node);
        match stored_bytes(&self.machines[node].storage) {
            0 => self.announce(node, "restarts, and has nothing in its storage"),
            bytes => self.announce(node, format_args!("restarts with {bytes} stored bytes")),
        }
        self.start(node);
    }

    pub fn disconnect(&mut self, node: Node) {
        self.machines[node].is_disconnected = true;
        self.announce(node, "is cut off from the other nodes");
    }

    pub fn reconnect(&mut self, node: Node) {
        self.machines[node].is_disconnected = false;
        self.announce(node, "is connected again");
    }

    pub fn status(&self, node: Node) -> Value {
        let machine = &self.machines[node];
        let running = machine.running.as_ref();
        let view = running.and_then(|it| it.view);
        json!({
            "id": name(node),
            "state": match running {
                None => "down",
                Some(_) if machine.is_disconnected => "disconnected",
                Some(_) => "up",
            },
            "role": view.map(|(role, _)| role.to_string()),
            "term": view.map(|(_, term)| term),
            "last_applied": running.and_then(|it| it.applied),
            "stored_bytes": stored_bytes(&machine.storage),
        })
    }
}

fn stored_bytes(storage: &Storage) -> usize {
    storage
        .iter()
        .map(|(key, value)| key.len() + value.len())
        .sum()
}

fn explain(error: StepError) -> String {
    match &error {
        StepError::Exited(how) => how.clone(),
        StepError::TooLong(line) | StepError::NotUtf8(line) | StepError::EndlessOutput(line) => {
            format!("failed: {error}: {}", shorten(line))
        }
        _ => format!("failed: {error}"),
    }
}

fn shorten(line: &str) -> String {
    match line.char_indices().nth(MAX_SHOWN_CHARS) {
        Some((end, _)) => format!("{}...", &line[..end]),
        None => line.into(),
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    /// A node that stores a key, and reports term 2 once it has started with that key.
    fn remembering_node() -> Command {
        let script = r#"while read -r line; do case $line in
            *'"seen"'*) echo '{"term":2,"role":"follower"}';;
            *'"request"'*) echo oops;;
            *) echo '{"term":1,"role":"follower","store":{"seen":"yes"}}';;
        esac; done"#;
        let mut command = Command::new("sh");
        command.args(["-c", script]);
        command
    }

    #[test]
    fn storage_survives_a_kill() {
        let mut nodes = Nodes::new(1, remembering_node);
        nodes.start(0);
        assert_eq!(nodes.status(0)["term"], 1);
        nodes.kill(0);
        assert_eq!(nodes.status(0)["state"], "down");
        nodes.restart(0);
        assert_eq!(nodes.status(0)["term"], 2);
    }

    #[test]
    fn an_invalid_line_takes_the_node_down() {
        let mut nodes = Nodes::new(1, remembering_node);
        nodes.start(0);
        let id = RequestId {
            client: "c1".into(),
            seq: 1,
        };
        let get = Op::Get("x".into());
        assert!(nodes.request(0, &id, &get).is_some());
        assert!(nodes.request(0, &id, &get).is_none());
    }
}

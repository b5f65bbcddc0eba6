//! The simulator: nodes, in-flight messages, timers and the clock.

use crate::context::{Action, Context};
use crate::faults::Fault;
use crate::schedule::Schedule;
use crate::{Node, NodeId};
use clock::Clock;
use seeded::Rng;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// The default event limit. [`Sim::limit`] overrides it.
const EVENTS: u64 = 100_000;

type Make<N> = Box<dyn FnMut(NodeId, Option<N>) -> N>;

/// A set of nodes and the network between them.
///
/// If an assertion fails during a recorded simulation, the trace is printed with `!` marking the
/// faults.
pub struct Sim<N: Node> {
    pub(crate) schedule: Schedule,
    pub(crate) clock: Clock,
    make: Make<N>,
    pub(crate) slots: Vec<Slot<N>>,
    pub(crate) queue: BTreeMap<(Duration, u64), Event<N::Message>>,
    pub(crate) numbers: u64,
    /// The in-flight messages while the test controls delivery, in the order they were sent.
    pub(crate) wire: Vec<Envelope<N::Message>>,
    pub(crate) held: bool,
    /// The links that are down.
    pub(crate) cut: BTreeSet<(NodeId, NodeId)>,
    /// The scheduled partition that took those links down. A newer partition replaces it.
    pub(crate) split: Option<usize>,
    /// The number of messages sent on each link, in row-major order.
    pub(crate) sent: Vec<u64>,
    pub(crate) deliveries: usize,
    pub(crate) events: u64,
    pub(crate) losses: u64,
    pub(crate) limit: u64,
    /// An empty buffer, kept to reuse its allocation.
    pub(crate) actions: Vec<Action<N::Message>>,
}

pub(crate) struct Slot<N> {
    /// Only `None` while the node is being replaced.
    pub node: Option<N>,
    pub up: bool,
    pub timers: BTreeMap<u64, (Duration, u64)>,
    pub rng: Rng,
}

#[derive(Clone, Debug)]
pub(crate) struct Envelope<M> {
    pub from: NodeId,
    pub to: NodeId,
    pub message: M,
    pub sent_at: Duration,
    pub how: How,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum How {
    Normal,
    Late,
    Copy,
}

pub(crate) enum Event<M> {
    Deliver(Envelope<M>),
    Timer(NodeId, u64),
    Split(usize, Vec<NodeId>, Duration),
    Heal(usize),
    Fall(usize, NodeId, Duration),
    Rise(NodeId),
}

impl<N: Node> Sim<N> {
    /// Creates nodes 0 to `nodes - 1` on a network with the schedule's faults.
    ///
    /// `make` is first called with `None` for each node. When a node restarts after a crash, `make`
    /// receives the crashed node and should carry over only its durable state.
    pub fn new(
        schedule: &Schedule,
        nodes: usize,
        make: impl FnMut(NodeId, Option<N>) -> N + 'static,
    ) -> Self {
        Self::with(schedule, nodes, make, false)
    }

    /// Creates nodes on a network that only delivers messages when the test says so.
    pub fn scripted(nodes: usize, make: impl FnMut(NodeId, Option<N>) -> N + 'static) -> Self {
        Self::with(&Schedule::script(), nodes, make, true)
    }

    fn with(
        schedule: &Schedule,
        nodes: usize,
        make: impl FnMut(NodeId, Option<N>) -> N + 'static,
        held: bool,
    ) -> Self {
        let mut sim = Self {
            schedule: schedule.clone(),
            clock: schedule.clock(),
            make: Box::new(make),
            slots: Vec::new(),
            queue: BTreeMap::new(),
            numbers: 0,
            wire: Vec::new(),
            held,
            cut: BTreeSet::new(),
            split: None,
            sent: vec![0; nodes * nodes],
            deliveries: 0,
            events: 0,
            losses: 0,
            limit: EVENTS,
            actions: Vec::new(),
        };
        let (seed, faults) = (schedule.seed, schedule.faults.clone());
        for (i, split) in faults.splits(seed, nodes).into_iter().enumerate() {
            sim.enqueue(split.at, Event::Split(i, split.part, split.until));
        }
        for (i, fall) in faults.falls(seed, nodes).into_iter().enumerate() {
            sim.enqueue(fall.at, Event::Fall(i, fall.node, fall.until));
        }
        for id in 0..nodes {
            sim.slots.push(Slot {
                node: Some((sim.make)(id, None)),
                up: true,
                timers: BTreeMap::new(),
                rng: Rng::new(seed ^ (id as u64 + 1) << 48),
            });
        }
        for id in 0..nodes {
            sim.act(id, |node, context| node.on_start(context));
        }
        sim
    }

    /// Sets the number of events after which the simulation panics. The default is 100,000.
    pub fn limit(&mut self, events: u64) {
        self.limit = events;
    }

    /// Returns the simulation's clock.
    pub fn clock(&self) -> Clock {
        self.clock.clone()
    }

    /// Returns the time since the simulation started.
    pub fn now(&self) -> Duration {
        self.clock.now()
    }

    /// Returns the number of events so far: deliveries, timers and faults.
    pub fn events(&self) -> u64 {
        self.events
    }

    /// Returns the number of messages lost for any reason.
    pub fn losses(&self) -> u64 {
        self.losses
    }

    /// Returns a node. A node that is down has the state it had when it crashed.
    pub fn node(&self, id: NodeId) -> &N {
        self.slots[id]
            .node
            .as_ref()
            .expect("a node is only absent while it is being replaced")
    }

    /// Returns all nodes, including those that are down.
    pub fn nodes(&self) -> impl Iterator<Item = &N> {
        (0..self.slots.len()).map(|id| self.node(id))
    }

    /// Returns whether a node is running.
    pub fn is_up(&self, id: NodeId) -> bool {
        self.slots[id].up
    }

    /// Calls a node directly, as a client request would. Returns `None` if the node is down.
    pub fn call<R>(
        &mut self,
        id: NodeId,
        f: impl FnOnce(&mut N, &mut Context<N::Message>) -> R,
    ) -> Option<R> {
        self.is_up(id).then(|| self.act(id, f))
    }

    /// Adds a line to the trace. `text` is only called if a trace is being recorded.
    pub fn note(&self, text: impl FnOnce() -> String) {
        self.schedule.note(text);
    }

    /// Advances to the next event and handles it. Returns `false` if there is none.
    ///
    /// # Panics
    /// Panics if the event limit is exceeded.
    pub fn step(&mut self) -> bool {
        let Some(((at, _), event)) = self.queue.pop_first() else {
            return false;
        };
        self.clock.advance_to(at);
        self.count();
        match event {
            Event::Deliver(envelope) => {
                self.deliveries -= 1;
                self.arrive(envelope);
            }
            Event::Timer(id, name) => self.ring(id, name),
            Event::Split(i, part, until) => {
                if self.schedule.lets(Fault::Split(i)) {
                    self.partition(&[&part]);
                    self.split = Some(i);
                    self.enqueue(until, Event::Heal(i));
                }
            }
            Event::Heal(i) => {
                if self.split == Some(i) {
                    self.heal();
                }
            }
            Event::Fall(i, id, until) => {
                if self.is_up(id) && self.schedule.lets(Fault::Fall(i)) {
                    self.crash(id);
                    self.enqueue(until, Event::Rise(id));
                }
            }
            Event::Rise(id) => {
                if !self.is_up(id) {
                    self.restart(id);
                }
            }
        }
        true
    }

    /// Runs the simulation for `time`.
    pub fn run_for(&mut self, time: Duration) {
        self.each_step(time, |_| {});
    }

    /// Runs the simulation for `time`, calling `look` after each event.
    pub fn each_step(&mut self, time: Duration, mut look: impl FnMut(&Self)) {
        let end = self.now() + time;
        while self
            .queue
            .first_key_value()
            .is_some_and(|(&(at, _), _)| at <= end)
        {
            self.step();
            look(self);
        }
        self.clock.advance_to(end);
    }

    /// Runs until no messages are in flight and no timers are set, for at most `time`. Returns
    /// whether the simulation became idle.
    pub fn run_until_quiet(&mut self, time: Duration) -> bool {
        let end = self.now() + time;
        while !self.is_quiet() {
            if self
                .queue
                .first_key_value()
                .is_none_or(|(&(at, _), _)| at > end)
            {
                self.clock.advance_to(end);
                return false;
            }
            self.step();
        }
        true
    }

    /// Returns whether no messages are in flight and no timers are set.
    pub fn is_quiet(&self) -> bool {
        self.deliveries == 0
            && self.wire.is_empty()
            && self.slots.iter().all(|slot| slot.timers.is_empty())
    }

    /// Crashes a node, which cancels its timers and drops messages addressed to it. Does nothing if
    /// the node is already down.
    pub fn crash(&mut self, id: NodeId) {
        if !std::mem::replace(&mut self.slots[id].up, false) {
            return;
        }
        self.schedule.line(true, || format!("node {id} crashes"));
        for (_, key) in std::mem::take(&mut self.slots[id].timers) {
            self.queue.remove(&key);
        }
    }

    /// Restarts a crashed node from its durable state. Does nothing if the node is up.
    pub fn restart(&mut self, id: NodeId) {
        if self.is_up(id) {
            return;
        }
        self.schedule.line(false, || format!("node {id} restarts"));
        let crashed = self.slots[id].node.take();
        self.slots[id].node = Some((self.make)(id, crashed));
        self.slots[id].up = true;
        self.act(id, |node, context| node.on_start(context));
    }
}

impl<N: Node> Drop for Sim<N> {
    fn drop(&mut self) {
        if std::thread::panicking() && self.schedule.is_recording() {
            let trace = self.schedule.record().trace;
            if !trace.is_empty() {
                eprintln!("simulation trace (`!` marks faults):\n{trace}");
            }
        }
    }
}

//! The simulated clock, timers and links, on top of `netsim`.

use std::cell::{Cell, OnceCell};
use std::collections::BTreeSet;
use std::rc::Rc;
use std::time::Duration;

use netsim::{Context, Faults, Sim};

use crate::protocol::Node;

pub(super) const LATENCY: Duration = Duration::from_millis(5);

/// The names of `netsim` timers: a node's `wake`, and the end of the caller's wait.
const WAKE: u64 = 0;
const DEADLINE: u64 = 1;

/// Something that is due.
#[derive(Clone, Copy)]
pub(super) enum Due {
    /// The message with this number.
    Message(usize),
    Timer(Node),
    Deadline,
}

/// Stands in for a node in `netsim`, and hands its events to [`Network::next`].
struct Endpoint(Rc<Cell<Option<Due>>>);

impl netsim::Node for Endpoint {
    type Message = usize;

    fn on_message(&mut self, _: Node, number: usize, _: &mut Context<usize>) {
        self.0.set(Some(Due::Message(number)));
    }

    fn on_timer(&mut self, name: u64, context: &mut Context<usize>) {
        let is_wake = name == WAKE;
        self.0.set(Some(if is_wake {
            Due::Timer(context.id())
        } else {
            Due::Deadline
        }));
    }
}

pub(super) struct Network {
    sim: Sim<Endpoint>,
    due: Rc<Cell<Option<Due>>>,
    /// The links that are down, as senders and receivers.
    pub cut: BTreeSet<(Node, Node)>,
    /// How many more messages have been sent than have arrived.
    pub in_flight: usize,
}

impl Network {
    pub fn new(nodes: usize, seed: u64, faults: &Faults) -> Self {
        // `replay` is the only source of seeded schedules. It would run a scenario several times, and
        // many more to shrink a failure, which is too slow with real processes.
        let schedule = OnceCell::new();
        netsim::replay(seed, faults, |it| {
            schedule.get_or_init(|| it.clone());
        });
        let schedule = schedule.get().expect("`replay` runs its scenario");
        let due = Rc::new(Cell::new(None));
        let shared = due.clone();
        let mut sim = Sim::new(schedule, nodes, move |_, _| Endpoint(shared.clone()));
        sim.limit(u64::MAX);
        Self {
            sim,
            due,
            cut: BTreeSet::new(),
            in_flight: 0,
        }
    }

    /// Returns the simulated time in milliseconds.
    pub fn now(&self) -> u64 {
        self.sim.now().as_millis() as u64
    }

    /// Sends a message, and returns whether it is on its way.
    pub fn send(&mut self, from: Node, to: Node, number: usize) -> bool {
        if self.cut.contains(&(from, to)) {
            return false;
        }
        let losses = self.sim.losses();
        self.sim.call(from, |_, context| context.send(to, number));
        let is_sent = self.sim.losses() == losses;
        self.in_flight += usize::from(is_sent);
        is_sent
    }

    /// Sets or cancels a node's timer.
    pub fn set_timer(&mut self, node: Node, after_ms: Option<u64>) {
        self.sim.call(node, |_, context| match after_ms {
            Some(ms) => context.set_timer(WAKE, Duration::from_millis(ms.min(u32::MAX.into()))),
            None => context.cancel_timer(WAKE),
        });
    }

    /// Schedules [`Due::Deadline`], instead of any earlier one.
    pub fn set_deadline(&mut self, after_ms: u64) {
        let after = Duration::from_millis(after_ms);
        self.sim
            .call(0, |_, context| context.set_timer(DEADLINE, after));
    }

    /// Advances the time to whatever is due next.
    pub fn next(&mut self) -> Due {
        self.sim.step();
        let due = self.due.take().unwrap_or(Due::Deadline);
        if let Due::Message(_) = due {
            self.in_flight = self.in_flight.saturating_sub(1);
        }
        due
    }
}

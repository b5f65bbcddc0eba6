//! A deterministic network simulator that drops, duplicates, delays and reorders messages.
//!
//! The code under test is a state machine that implements [`Node`]. It reacts to messages and
//! timers by sending messages and setting timers through a [`Context`]. There are no sockets,
//! threads or real time. A [`Sim`] runs a set of nodes on a virtual clock in one of two ways:
//!
//! * [`explore`] runs a scenario under many random schedules, with lost, duplicated and delayed
//!   messages, network partitions, and node crashes and restarts. When a schedule fails, it removes
//!   faults as long as the failure persists, then prints the seed and the remaining trace. It also
//!   runs some seeds twice to check that the nodes are deterministic.
//! * [`Sim::scripted`] delivers nothing automatically. The test controls every event with
//!   [`Sim::deliver`], [`Sim::lose`], [`Sim::crash`], [`Sim::partition`] and [`Sim::fire`]. Use a
//!   script for rare bugs that random schedules are unlikely to hit.
//!
//! This technique, deterministic simulation testing, is described in J. Zhou et al., "FoundationDB:
//! a distributed unbundled transactional key value store", SIGMOD 2021, section 4. Shrinking uses
//! the ddmin algorithm from A. Zeller and R. Hildebrandt, "Simplifying and isolating
//! failure-inducing input", IEEE TSE 28(2), 2002.
//!
//! ```
//! use netsim::{Context, Faults, Node, NodeId, Sim, explore};
//! use std::time::Duration;
//!
//! /// Node 0 retries until it gets a response.
//! #[derive(Default)]
//! struct Ping {
//!     answered: bool,
//! }
//!
//! impl Node for Ping {
//!     type Message = &'static str;
//!
//!     fn on_start(&mut self, context: &mut Context<&'static str>) {
//!         if context.id() == 0 {
//!             self.on_timer(0, context);
//!         }
//!     }
//!     fn on_message(&mut self, from: NodeId, message: &'static str, context: &mut Context<&'static str>) {
//!         match message {
//!             "ping" => context.send(from, "pong"),
//!             _ => self.answered = true,
//!         }
//!     }
//!     fn on_timer(&mut self, _: u64, context: &mut Context<&'static str>) {
//!         if !self.answered {
//!             context.send(1, "ping");
//!             context.set_timer(0, Duration::from_millis(50));
//!         }
//!     }
//! }
//!
//! let faults = Faults { loss: 0.3, until: Duration::from_secs(1), ..Faults::NONE };
//! explore(100, &faults, |schedule| {
//!     let mut sim = Sim::new(schedule, 2, |_, _| Ping::default());
//!     sim.run_for(Duration::from_secs(2));
//!     assert!(sim.node(0).answered, "no response after two seconds");
//! });
//! ```

mod context;
mod engine;
mod explore;
mod faults;
mod schedule;
mod script;
mod sim;
mod trace;

pub use context::Context;
pub use explore::{explore, replay};
pub use faults::Faults;
pub use schedule::Schedule;
pub use sim::Sim;

use std::fmt::Debug;

/// A node's ID: 0, 1, 2, ...
pub type NodeId = usize;

/// A state machine that reacts to messages and timers.
///
/// A node must be deterministic, so it must not depend on the real clock, its own source of
/// randomness or hash map iteration order. Use [`Context::now`], [`Context::rng`] and `BTreeMap`
/// instead.
pub trait Node {
    /// The type of message that nodes exchange.
    type Message: Clone + Debug;

    /// Called when the node starts, and again when it restarts after a crash.
    fn on_start(&mut self, context: &mut Context<Self::Message>) {
        let _ = context;
    }

    /// Called when a message arrives.
    fn on_message(
        &mut self,
        from: NodeId,
        message: Self::Message,
        context: &mut Context<Self::Message>,
    );

    /// Called when the timer with this name fires.
    fn on_timer(&mut self, name: u64, context: &mut Context<Self::Message>) {
        let _ = (name, context);
    }
}

#[cfg(test)]
mod tests;

//! The API that a node uses to send messages and set timers.

use crate::NodeId;
use seeded::Rng;
use std::time::Duration;

/// An action that a node requested. The simulator performs actions in order after the handler
/// returns.
#[derive(Debug)]
pub(crate) enum Action<M> {
    Send(NodeId, M),
    SetTimer(u64, Duration),
    CancelTimer(u64),
    Note(String),
}

/// A node's interface to the simulator while it handles an event.
#[derive(Debug)]
pub struct Context<'a, M> {
    pub(crate) id: NodeId,
    pub(crate) nodes: usize,
    pub(crate) now: Duration,
    pub(crate) recording: bool,
    pub(crate) rng: &'a mut Rng,
    pub(crate) actions: Vec<Action<M>>,
}

impl<M> Context<'_, M> {
    /// Returns this node's ID.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// Returns the number of nodes. IDs start at 0.
    pub fn nodes(&self) -> usize {
        self.nodes
    }

    /// Returns the IDs of all other nodes.
    pub fn others(&self) -> impl Iterator<Item = NodeId> + use<M> {
        let id = self.id;
        (0..self.nodes).filter(move |&other| other != id)
    }

    /// Returns the time since the simulation started.
    pub fn now(&self) -> Duration {
        self.now
    }

    /// Sends a message, which may be lost, duplicated or reordered. A message that a node sends to
    /// itself is always delivered unless the node crashes.
    pub fn send(&mut self, to: NodeId, message: M) {
        self.actions.push(Action::Send(to, message));
    }

    /// Sends a message to all other nodes.
    pub fn broadcast(&mut self, message: M)
    where
        M: Clone,
    {
        for to in self.others() {
            self.send(to, message.clone());
        }
    }

    /// Sets a timer, replacing any existing timer with the same name.
    pub fn set_timer(&mut self, name: u64, after: Duration) {
        self.actions.push(Action::SetTimer(name, after));
    }

    /// Cancels the timer with this name, if it is set.
    pub fn cancel_timer(&mut self, name: u64) {
        self.actions.push(Action::CancelTimer(name));
    }

    /// Returns a random number generator seeded from the schedule and the node ID.
    pub fn rng(&mut self) -> &mut Rng {
        self.rng
    }

    /// Adds a line to the trace. `text` is only called if a trace is being recorded.
    pub fn note(&mut self, text: impl FnOnce() -> String) {
        if self.recording {
            self.actions.push(Action::Note(text()));
        }
    }
}

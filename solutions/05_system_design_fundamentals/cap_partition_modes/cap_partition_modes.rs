// A `Context` is a replica's interface to the simulated network:
// ```
// context.id()                its own `NodeId`, a `usize`
// context.nodes()             the number of replicas
// context.now()               the current time, as a `Duration`
// context.send(to, message)   sends to one replica
// context.broadcast(message)  sends to all other replicas
// ```
use netsim::{Context, Node, NodeId};
use std::collections::BTreeSet;
use std::time::Duration;

pub const TICK: Duration = Duration::from_millis(50);
pub const TIMEOUT: Duration = Duration::from_millis(300);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    Cp,
    Ap,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Versioned {
    /// The counter and the writer's ID. A greater tuple is a newer version.
    pub version: (u64, NodeId),
    pub value: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    Read,
    Write(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    Read(u32),
    Written,
    Unavailable,
}

/// The `u64` is the request number assigned by the requesting replica. Replies echo it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Message {
    Query(u64),
    Value(u64, Versioned),
    Store(u64, Versioned),
    Stored(u64),
    Sync(Versioned),
}

/// A request in `Cp` mode that is still in progress.
struct Pending {
    request: Request,
    deadline: Duration,
    /// `None` in the first phase.
    chosen: Option<Versioned>,
    /// The other replicas that have replied in this phase.
    heard: BTreeSet<NodeId>,
}

pub struct Replica {
    mode: Mode,
    pub copy: Versioned,
    /// Store the response to the client here, once per request. The tests take it from this field.
    pub answer: Option<Answer>,
    /// The number of the latest request.
    number: u64,
    pending: Option<Pending>,
}

impl Replica {
    /// Given.
    pub fn new(mode: Mode) -> Self {
        Self {
            mode,
            copy: Versioned::default(),
            answer: None,
            number: 0,
            pending: None,
        }
    }

    /// Handles a client request.
    pub fn request(&mut self, request: Request, context: &mut Context<Message>) {
        match self.mode {
            Mode::Ap => {
                // Asking no other replica keeps this one available, but the value may be stale.
                let chosen = self.choose(request, context.id());
                self.finish(request, chosen);
            }
            Mode::Cp => {
                self.number += 1;
                let deadline = context.now() + TIMEOUT;
                self.pending = Some(Pending {
                    request,
                    deadline,
                    chosen: None,
                    heard: BTreeSet::new(),
                });
                // Any two majorities overlap, so the replies reveal the latest completed write.
                context.broadcast(Message::Query(self.number));
            }
        }
    }

    fn receive(&mut self, from: NodeId, message: Message, context: &mut Context<Message>) {
        match message {
            Message::Sync(other) => self.keep_if_newer(other),
            Message::Query(number) => context.send(from, Message::Value(number, self.copy)),
            Message::Store(number, other) => {
                self.keep_if_newer(other);
                context.send(from, Message::Stored(number));
            }
            Message::Value(number, other) => {
                self.keep_if_newer(other);

                let is_querying = self
                    .pending
                    .as_ref()
                    .is_some_and(|pending| pending.chosen.is_none());
                if is_querying
                    && let Some(mut pending) = self.record_reply(from, number, context.nodes())
                {
                    // A read stores its value on a majority too. Otherwise, a later read could ask
                    // a different majority and return an older value.
                    let chosen = self.choose(pending.request, context.id());
                    pending.chosen = Some(chosen);
                    pending.heard.clear();
                    self.pending = Some(pending);
                    context.broadcast(Message::Store(number, chosen));
                }
            }
            Message::Stored(number) => {
                if let Some(chosen) = self.pending.as_ref().and_then(|pending| pending.chosen)
                    && let Some(pending) = self.record_reply(from, number, context.nodes())
                {
                    self.finish(pending.request, chosen);
                }
            }
        }
    }

    /// Called once every `TICK`.
    fn tick(&mut self, context: &mut Context<Message>) {
        match self.mode {
            Mode::Ap => context.broadcast(Message::Sync(self.copy)),
            Mode::Cp => {
                let Some(pending) = &self.pending else { return };

                if context.now() >= pending.deadline {
                    self.pending = None;
                    self.answer = Some(Answer::Unavailable);
                    return;
                }

                // The message or its reply may have been lost, so send it again.
                context.broadcast(match pending.chosen {
                    None => Message::Query(self.number),
                    Some(chosen) => Message::Store(self.number, chosen),
                });
            }
        }
    }

    fn keep_if_newer(&mut self, other: Versioned) {
        // The writer's ID breaks a tie between counters, so all replicas pick the same value.
        if other.version > self.copy.version {
            self.copy = other;
        }
    }

    /// Returns the value that a request reads or writes.
    ///
    /// A write is applied locally right away, so its version is never reused, even if the write
    /// times out.
    fn choose(&mut self, request: Request, id: NodeId) -> Versioned {
        if let Request::Write(value) = request {
            let version = (self.copy.version.0 + 1, id);
            self.keep_if_newer(Versioned { version, value });
        }
        self.copy
    }

    /// Counts a reply. Once the current phase has a majority, removes and returns the pending
    /// request.
    fn record_reply(&mut self, from: NodeId, number: u64, replicas: usize) -> Option<Pending> {
        // A late reply to an earlier request says nothing about this one.
        if number != self.number {
            return None;
        }

        // The set ignores duplicate replies. This replica isn't in it, so it counts as one more.
        self.pending.as_mut()?.heard.insert(from);
        self.pending
            .take_if(|pending| (pending.heard.len() + 1) * 2 > replicas)
    }

    fn finish(&mut self, request: Request, chosen: Versioned) {
        self.answer = Some(match request {
            Request::Read => Answer::Read(chosen.value),
            Request::Write(_) => Answer::Written,
        });
    }
}

/// Given: the simulator calls these.
impl Node for Replica {
    type Message = Message;

    fn on_start(&mut self, context: &mut Context<Message>) {
        context.set_timer(0, TICK);
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<Message>) {
        self.receive(from, message, context);
    }

    fn on_timer(&mut self, _: u64, context: &mut Context<Message>) {
        self.tick(context);
        context.set_timer(0, TICK);
    }
}

#[cfg(test)]
mod tests;

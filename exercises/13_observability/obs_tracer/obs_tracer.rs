//! # A tracer: spans, references, scopes, baggage
//!
//! Every service needs a small tracing library that creates spans, links them and collects them.
//! Implement its core. The types and the builder are provided. Timestamps, IDs and the sampling
//! decision come from a `Host`.
//!
//! 1. `begin` assigns the span a new ID and a start time. Its parent is the one set on the builder.
//!    If none was set, the span is a child of the thread's active span. If there is no active span
//!    either, it's a root span.
//! 2. All spans in a trace share a trace ID, which is the root's span ID. Sampling keeps or
//!    discards a trace as a whole, across all services, with one call to `sample`. Baggage flows
//!    from a context to its descendants, and never to a parent or a sibling.
//! 3. A thread's active context is always the one passed to `activate` for its innermost live
//!    `Scope`, even if that span has ended. Scopes end in reverse order of creation.
//! 4. Every sampled span is appended to the queue exactly once, when it ends. That is at the first
//!    `finish`, or when the span goes out of scope, because an early return can skip that call. Its
//!    record has the timestamped messages that `log` received until then.
//! 5. A slow exporter never blocks the caller or makes the queue grow beyond `capacity`. Records
//!    that are already queued are kept, and `dropped` counts the ones that are lost.
//! 6. `inject` adds a context to a map of headers, using names and formats of your choice.
//!    `extract` reads it back, including its baggage. Both leave other headers alone. If the
//!    headers contain no context, `extract` returns `None`.
//!
//! Example:
//!
//! ```text
//! let checkout = tracer.start("checkout").begin();     id 1, trace 1, no parent
//! let scope = activate(checkout.context());
//! let pay = tracer.start("pay").begin();               id 2, trace 1, child of 1
//! ```
//!
//! Before you start: where can you store the outer span while an inner one is active?
//!
//! How it's tested: the tests run scripted scenarios across three services and two threads, and
//! compare random programs against a model.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::marker::PhantomData;
use std::sync::{Arc, Mutex};

pub type TextMap = BTreeMap<String, String>;

/// The source of timestamps, IDs and sampling decisions.
pub trait Host: Send + Sync {
    fn now(&self) -> u64;
    fn new_id(&self) -> u64;
    /// Returns whether to sample a new trace.
    fn sample(&self) -> bool;
}

/// The data that a span propagates to its children.
#[derive(Clone, Debug, PartialEq)]
pub struct Context {
    pub trace: u64,
    pub span: u64,
    pub sampled: bool,
    pub baggage: TextMap,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Reference {
    ChildOf,
    FollowsFrom,
}

/// The data reported for a finished span.
#[derive(Debug, Default, PartialEq)]
pub struct Record {
    pub name: String,
    pub trace: u64,
    pub id: u64,
    pub parent: Option<(Reference, u64)>,
    pub start: u64,
    pub end: u64,
    pub tags: TextMap,
    pub logs: Vec<(u64, String)>,
}

#[derive(Default)]
pub struct Queue {
    pub records: Vec<Record>,
    pub dropped: u64,
}

pub struct Tracer {
    host: Arc<dyn Host>,
    capacity: usize,
    queue: Mutex<Queue>,
}

/// Provided.
impl Tracer {
    pub fn new(host: Arc<dyn Host>, capacity: usize) -> Self {
        Self {
            host,
            capacity,
            queue: Mutex::default(),
        }
    }

    pub fn start(&self, name: &str) -> Builder<'_> {
        Builder {
            tracer: self,
            name: name.into(),
            parent: None,
            tags: TextMap::new(),
        }
    }

    /// Empties the queue, as an exporter thread would.
    pub fn drain(&self) -> Queue {
        std::mem::take(&mut self.queue.lock().unwrap())
    }
}

pub struct Builder<'t> {
    tracer: &'t Tracer,
    name: String,
    parent: Option<(Reference, Context)>,
    tags: TextMap,
}

impl<'t> Builder<'t> {
    /// Provided.
    pub fn child_of(mut self, parent: Context) -> Self {
        self.parent = Some((Reference::ChildOf, parent));
        self
    }

    /// Provided.
    pub fn follows_from(mut self, parent: Context) -> Self {
        self.parent = Some((Reference::FollowsFrom, parent));
        self
    }

    /// Provided.
    pub fn tag(mut self, key: &str, value: &str) -> Self {
        self.tags.insert(key.into(), value.into());
        self
    }

    pub fn begin(self) -> Span<'t> {
        todo!("step 1: start the span in the right trace")
    }
}

pub struct Span<'t> {
    tracer: &'t Tracer,
    context: Context,
    /// The record, if it has yet to be reported.
    record: Option<Record>,
}

impl Span<'_> {
    /// Provided.
    pub fn context(&self) -> Context {
        self.context.clone()
    }

    /// Doesn't affect contexts obtained earlier. Setting an existing key overwrites its value.
    pub fn set_baggage(&mut self, key: &str, value: &str) {
        todo!("step 2: set it for this span and its later children")
    }

    pub fn log(&mut self, text: &str) {
        todo!("step 3: record the message with a timestamp")
    }

    pub fn finish(&mut self) {
        todo!("step 4: report the span exactly once, however it ends")
    }
}

thread_local! {
    static ACTIVE: RefCell<Option<Context>> = const { RefCell::new(None) };
}

pub struct Scope {
    // Add your fields.
    /// Prevents a scope from being sent to another thread. Initialize it with `PhantomData`.
    not_send: PhantomData<*const ()>,
}

pub fn activate(context: Context) -> Scope {
    todo!("step 5: make the context active for as long as the scope lives")
}

/// `headers` doesn't contain a context yet.
pub fn inject(context: &Context, headers: &mut TextMap) {
    todo!("step 6: serialize the context into headers")
}

pub fn extract(headers: &TextMap) -> Option<Context> {
    todo!("step 7: read it back")
}

#[cfg(test)]
mod tests;

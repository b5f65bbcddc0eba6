//! Records the calls that clients made and the results they observed.

use crate::Model;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// A record of client calls, in the order they started and returned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct History<C, R> {
    pub(crate) calls: Vec<Entry<C, R>>,
    pub(crate) events: usize,
}

/// Identifies a call in a [`History`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CallId(pub(crate) usize);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Entry<C, R> {
    pub id: CallId,
    pub client: usize,
    pub call: C,
    /// The index of the call's start event.
    pub start: usize,
    /// The index of the call's return event, and its result.
    pub end: Option<(usize, R)>,
}

impl<C, R> History<C, R> {
    /// Creates an empty history.
    pub fn new() -> Self {
        Self {
            calls: Vec::new(),
            events: 0,
        }
    }

    /// Records the start of a call. A call that never returns may take effect at any later time, or
    /// not at all.
    pub fn call(&mut self, client: usize, call: C) -> CallId {
        let id = CallId(self.calls.len());
        self.calls.push(Entry {
            id,
            client,
            call,
            start: self.events,
            end: None,
        });
        self.events += 1;
        id
    }

    /// Records that a call returned.
    ///
    /// # Panics
    /// Panics if the call has already returned.
    #[track_caller]
    pub fn returned(&mut self, id: CallId, result: R) {
        let call = &mut self.calls[id.0];
        assert!(
            call.end.is_none(),
            "call {} in this history returned twice",
            id.0
        );
        call.end = Some((self.events, result));
        self.events += 1;
    }

    /// Returns the number of calls.
    pub fn len(&self) -> usize {
        self.calls.len()
    }

    /// Returns whether the history is empty.
    pub fn is_empty(&self) -> bool {
        self.calls.is_empty()
    }
}

impl<C, R> Default for History<C, R> {
    fn default() -> Self {
        Self::new()
    }
}

/// The calls of a model's history.
pub(crate) type Calls<M> = Vec<Entry<<M as Model>::Call, <M as Model>::Result>>;

/// A thread-safe history. Clones record into the same history.
#[derive(Debug)]
pub struct Recorder<C, R>(Arc<Mutex<History<C, R>>>);

impl<C: Clone, R: Clone> Recorder<C, R> {
    /// Creates a recorder with an empty history.
    pub fn new() -> Self {
        Self(Arc::default())
    }

    /// Runs `f` as a client's call and records its start, return and result. If `f` panics, the
    /// call is recorded as never returning.
    pub fn record(&self, client: usize, call: C, f: impl FnOnce() -> R) -> R {
        let id = self.history_mut().call(client, call);
        let result = f();
        self.history_mut().returned(id, result.clone());
        result
    }

    /// Returns the history recorded so far.
    pub fn history(&self) -> History<C, R> {
        self.history_mut().clone()
    }

    fn history_mut(&self) -> MutexGuard<'_, History<C, R>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl<C, R> Clone for Recorder<C, R> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<C: Clone, R: Clone> Default for Recorder<C, R> {
    fn default() -> Self {
        Self::new()
    }
}

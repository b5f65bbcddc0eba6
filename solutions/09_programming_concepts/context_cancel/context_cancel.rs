pub mod timers;

use shuttle::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::collections::BTreeMap;
use std::sync::Arc;
use timers::{Clock, Timer};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Reason {
    Canceled,
    DeadlineExceeded,
}

#[derive(Clone)]
pub struct Context(Arc<Node>);

struct Node {
    clock: Clock,
    deadline: Option<u64>,
    state: Mutex<State>,
    done: Condvar,
}

#[derive(Default)]
struct State {
    reason: Option<Reason>,
    callbacks: BTreeMap<u64, Box<dyn FnOnce(Reason) + Send>>,
    next_id: u64,
    /// This context's entry in its parent's callbacks.
    parent: Option<Registration>,
    timer: Option<Timer>,
}

#[must_use = "dropping a registration removes its callback"]
pub struct Registration {
    context: Context,
    id: u64,
}

impl Context {
    /// Given. Creates a context that has no parent and no deadline.
    pub fn root(clock: &Clock) -> Self {
        Self::new(clock, None)
    }

    /// Given. Creates a node that isn't linked to a parent or a timer.
    fn new(clock: &Clock, deadline: Option<u64>) -> Self {
        Self(Arc::new(Node {
            clock: clock.clone(),
            deadline,
            state: Mutex::default(),
            done: Condvar::new(),
        }))
    }

    /// Given.
    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Given.
    pub fn err(&self) -> Option<Reason> {
        self.lock().reason
    }

    /// Given.
    pub fn deadline(&self) -> Option<u64> {
        self.0.deadline
    }

    /// Given. Returns the number of registered callbacks, including children.
    pub fn listeners(&self) -> usize {
        self.lock().callbacks.len()
    }

    /// Given.
    pub fn cancel(&self) {
        self.finish(Reason::Canceled);
    }

    fn finish(&self, reason: Reason) {
        // The check and the update share one lock, so the first reason wins a race.
        let mut state = self.lock();
        if state.reason.is_some() {
            return;
        }

        state.reason = Some(reason);
        let callbacks = std::mem::take(&mut state.callbacks);
        let links = (state.parent.take(), state.timer.take());

        // Release the lock before dropping the links or running callbacks, because they take other
        // locks and may use this context.
        drop(state);
        drop(links);

        self.0.done.notify_all();
        for callback in callbacks.into_values() {
            callback(reason);
        }
    }

    pub fn wait(&self) -> Reason {
        let mut state = self.lock();
        loop {
            if let Some(reason) = state.reason {
                return reason;
            }
            state = self.0.done.wait(state).unwrap();
        }
    }

    pub fn on_done(&self, callback: impl FnOnce(Reason) + Send + 'static) -> Registration {
        let mut state = self.lock();
        let id = state.next_id;
        state.next_id += 1;

        // Check and register under one lock. Otherwise, `finish` could run in between and miss the
        // callback.
        if let Some(reason) = state.reason {
            drop(state);
            callback(reason);
        } else {
            state.callbacks.insert(id, Box::new(callback));
        }

        Registration {
            context: self.clone(),
            id,
        }
    }

    pub fn with_cancel(&self) -> Context {
        self.child(None)
    }

    pub fn with_deadline(&self, deadline: u64) -> Context {
        // A later deadline needs no timer, because the parent is done first and finishes the child.
        let is_earlier = self.deadline().is_none_or(|inherited| deadline < inherited);
        self.child(is_earlier.then_some(deadline))
    }

    /// Creates a child. If `deadline` is `None`, it inherits this context's deadline.
    fn child(&self, deadline: Option<u64>) -> Context {
        let child = Self::new(&self.0.clock, deadline.or(self.deadline()));

        // Subscribe before starting the timer, so that the reason of a parent that is done wins.
        let registration = self.on_done(child.finisher());
        let timer = deadline.map(|deadline| {
            let finish = child.finisher();
            self.0
                .clock
                .at(deadline, || finish(Reason::DeadlineExceeded))
        });

        let mut state = child.lock();
        // If the child is already done, `finish` has missed these links, so let them drop instead.
        if state.reason.is_none() {
            state.parent = Some(registration);
            state.timer = timer;
        }
        drop(state);
        child
    }

    /// Returns a callback that finishes this context without keeping it alive.
    fn finisher(&self) -> impl FnOnce(Reason) + Send + use<> {
        let node = Arc::downgrade(&self.0);
        move |reason| {
            if let Some(node) = node.upgrade() {
                Context(node).finish(reason);
            }
        }
    }
}

impl Drop for Registration {
    fn drop(&mut self) {
        // Keep this check. It prevents a second panic from aborting a failing test run.
        if std::thread::panicking() {
            return;
        }
        // The lock is released after this statement. The callback may own a context, so drop it
        // later.
        let callback = self.context.lock().callbacks.remove(&self.id);
        drop(callback);
    }
}

#[cfg(test)]
mod tests;

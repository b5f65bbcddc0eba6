//! Pauses a proxied connection at an event, until the test decides what happens next.

use std::io;
use std::sync::{Arc, Condvar, Mutex, OnceLock, PoisonError};
use std::time::Duration;

use http_tests::{Wait, lock};

/// A breakpoint in a proxy. It pauses the first connection that reaches it, and no other.
///
/// Dropping it releases that connection, or removes the breakpoint if nothing has reached it.
#[must_use = "dropping a hold releases it"]
pub struct Hold(Arc<Gate>);

impl Hold {
    /// Waits until a connection is paused. Returns false if none is after `limit`.
    #[must_use]
    pub fn wait(&self, limit: Duration) -> bool {
        let _wait = Wait::begin("the service to reach the test's breakpoint", limit);
        let Gate { state, changed, .. } = &*self.0;
        let waited = changed.wait_timeout_while(lock(state), limit, |it| *it == State::Armed);
        *waited.unwrap_or_else(PoisonError::into_inner).0 == State::Reached
    }

    /// Returns whether a connection is paused right now.
    pub fn is_reached(&self) -> bool {
        *lock(&self.0.state) == State::Reached
    }

    /// Forwards what was held, and lets the connection continue.
    pub fn release(self) {}

    /// Discards what was held, and closes the connection on both sides.
    pub fn cut(self) {
        self.0.finish(State::Cut);
    }

    /// Like [`Hold::cut`], but returns whether there was a connection to close.
    #[must_use]
    pub fn try_cut(self) -> bool {
        self.0.finish(State::Cut) == State::Reached
    }
}

impl Drop for Hold {
    fn drop(&mut self) {
        self.0.finish(State::Released);
    }
}

/// A fault that closes the first connection that reaches it. Dropping it cancels the fault.
#[must_use = "dropping a cut cancels it"]
pub struct Cut(Hold);

impl Cut {
    /// Returns the event that was lost. If there is none, cancels the fault and returns `None`.
    #[must_use]
    pub fn finish(self) -> Option<String> {
        let Hold(gate) = &self.0;
        gate.finish(State::Released);
        gate.event.get().cloned()
    }
}

#[derive(Clone, Copy, PartialEq)]
enum State {
    Armed,
    Reached,
    Released,
    Cut,
}

struct Gate {
    state: Mutex<State>,
    changed: Condvar,
    /// The state that the first matching event causes.
    on_arrival: State,
    event: OnceLock<String>,
}

impl Gate {
    /// Returns the previous state.
    fn finish(&self, outcome: State) -> State {
        let mut state = lock(&self.state);
        let previous = *state;
        if matches!(previous, State::Armed | State::Reached) {
            *state = outcome;
            self.changed.notify_all();
        }
        previous
    }

    fn arrive(&self, event: &str) -> io::Result<()> {
        let mut state = lock(&self.state);
        if *state != State::Armed {
            return Ok(());
        }
        *state = self.on_arrival;
        self.event.get_or_init(|| event.into());
        self.changed.notify_all();
        let state = self.changed.wait_while(state, |it| *it == State::Reached);
        if *state.unwrap_or_else(PoisonError::into_inner) == State::Cut {
            return Err(io::ErrorKind::ConnectionAborted.into());
        }
        Ok(())
    }
}

type Matcher = Box<dyn FnMut(&str) -> bool + Send>;

/// The holds that wait for one kind of event.
#[derive(Default)]
pub(crate) struct Holds(Mutex<Vec<(Matcher, Arc<Gate>)>>);

impl Holds {
    pub(crate) fn add(&self, matches: impl FnMut(&str) -> bool + Send + 'static) -> Hold {
        self.arm(Box::new(matches), State::Reached)
    }

    pub(crate) fn add_cut(&self, matches: impl FnMut(&str) -> bool + Send + 'static) -> Cut {
        Cut(self.arm(Box::new(matches), State::Cut))
    }

    pub(crate) fn is_armed(&self) -> bool {
        lock(&self.0)
            .iter()
            .any(|(_, gate)| *lock(&gate.state) == State::Armed)
    }

    fn arm(&self, matches: Matcher, on_arrival: State) -> Hold {
        let gate = Arc::new(Gate {
            state: Mutex::new(State::Armed),
            changed: Condvar::new(),
            on_arrival,
            event: OnceLock::new(),
        });
        lock(&self.0).push((matches, gate.clone()));
        Hold(gate)
    }

    /// Blocks while a hold matches `event`. Returns an error if the connection must be cut.
    pub(crate) fn pass(&self, event: &str) -> io::Result<()> {
        let mut holds = lock(&self.0);
        holds.retain(|(_, gate)| *lock(&gate.state) == State::Armed);
        let Some(index) = holds.iter_mut().position(|(matches, _)| matches(event)) else {
            return Ok(());
        };
        let (_, gate) = holds.remove(index);
        drop(holds);
        gate.arrive(event)
    }
}

/// Returns a matcher that skips `index` events and matches the next one.
pub fn nth(index: usize) -> impl FnMut(&str) -> bool + Send + 'static {
    let mut seen = 0;
    move |_| {
        seen += 1;
        seen > index
    }
}

#[cfg(test)]
mod tests {
    use std::thread;

    use super::*;

    #[test]
    fn a_hold_pauses_only_the_first_matching_event() {
        let holds = Holds::default();
        let hold = holds.add(nth(1));
        holds.pass("first").unwrap();
        assert!(!hold.wait(Duration::ZERO));
        thread::scope(|scope| {
            let second = scope.spawn(|| holds.pass("second"));
            assert!(hold.wait(Duration::from_secs(60)));
            holds.pass("third").unwrap();
            assert!(hold.try_cut());
            assert!(second.join().unwrap().is_err());
        });
    }

    #[test]
    fn a_dropped_hold_pauses_nothing() {
        let holds = Holds::default();
        drop(holds.add(|_| true));
        assert!(!holds.add(|_| true).try_cut());
        holds.pass("event").unwrap();
    }
}

use shuttle::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::collections::{BTreeMap, VecDeque};

#[derive(Debug, PartialEq)]
pub struct SendError<T>(pub T);

#[derive(Debug, PartialEq)]
pub enum TrySendError<T> {
    Full(T),
    Closed(T),
}

#[derive(Debug, PartialEq)]
pub enum TryRecvError {
    Empty,
    Closed,
}

pub struct Sender<T>(Arc<Shared<T>>);
pub struct Receiver<T>(Arc<Shared<T>>);

struct Shared<T> {
    state: Mutex<State<T>>,
    changed: Condvar,
}

/// This is only a suggestion. Change it as you like.
struct State<T> {
    capacity: usize,
    accepted: VecDeque<T>,
    /// The values of blocked senders, numbered in arrival order.
    offers: BTreeMap<u64, T>,
    next_offer: u64,
    /// The number of receivers currently asking for a value.
    asking: usize,
    senders: usize,
    receivers: usize,
    closed: bool,
}

/// Given.
pub fn channel<T>(capacity: usize) -> (Sender<T>, Receiver<T>) {
    let state = State {
        capacity,
        accepted: VecDeque::new(),
        offers: BTreeMap::new(),
        next_offer: 0,
        asking: 0,
        senders: 1,
        receivers: 1,
        closed: false,
    };
    let shared = Arc::new(Shared {
        state: Mutex::new(state),
        changed: Condvar::new(),
    });
    (Sender(shared.clone()), Receiver(shared))
}

impl<T> Shared<T> {
    /// Given. Locks the state.
    fn lock(&self) -> MutexGuard<'_, State<T>> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Given. Releases the lock, sleeps until `changed` is notified, and reacquires the lock.
    fn wait<'a>(&self, state: MutexGuard<'a, State<T>>) -> MutexGuard<'a, State<T>> {
        self.changed
            .wait(state)
            .unwrap_or_else(PoisonError::into_inner)
    }

    /// Accepts the oldest offers for which there is room.
    fn accept_offers(&self, state: &mut State<T>) {
        while !state.closed
            && state.has_room()
            && let Some((_, value)) = state.offers.pop_first()
        {
            state.accepted.push_back(value);
            // Senders and receivers share the condition variable, so `notify_one` could wake the
            // wrong kind.
            self.changed.notify_all();
        }
    }

    fn close(&self, state: &mut State<T>) {
        state.closed = true;
        self.changed.notify_all();
    }
}

impl<T> State<T> {
    /// Each waiting receiver adds room for one value, which is how a channel of capacity 0 works.
    fn has_room(&self) -> bool {
        self.accepted.len() < self.capacity.saturating_add(self.asking)
    }
}

impl<T> Sender<T> {
    pub fn send(&self, value: T) -> Result<(), SendError<T>> {
        let mut state = self.0.lock();

        // Leave the value in the shared state, where a receiver can take it while this thread
        // sleeps.
        let id = state.next_offer;
        state.next_offer += 1;
        state.offers.insert(id, value);
        self.0.accept_offers(&mut state);

        while !state.closed && state.offers.contains_key(&id) {
            state = self.0.wait(state);
        }

        // An offer that is still here was never accepted, because the channel was closed.
        match state.offers.remove(&id) {
            Some(value) => Err(SendError(value)),
            None => Ok(()),
        }
    }

    pub fn try_send(&self, value: T) -> Result<(), TrySendError<T>> {
        let mut state = self.0.lock();
        if state.closed {
            return Err(TrySendError::Closed(value));
        }
        if !state.has_room() {
            return Err(TrySendError::Full(value));
        }

        state.accepted.push_back(value);
        self.0.changed.notify_all();
        Ok(())
    }

    pub fn close(&self) {
        self.0.close(&mut self.0.lock());
    }
}

impl<T> Receiver<T> {
    pub fn recv(&self) -> Option<T> {
        let mut state = self.0.lock();

        // Asking makes room for one more value, so a blocked sender's offer can be accepted.
        state.asking += 1;
        self.0.accept_offers(&mut state);
        // A wakeup doesn't guarantee a value, because another receiver may take it first.
        while !state.closed && state.accepted.is_empty() {
            state = self.0.wait(state);
        }
        state.asking -= 1;

        state.accepted.pop_front()
    }

    pub fn try_recv(&self) -> Result<T, TryRecvError> {
        let mut state = self.0.lock();

        // Ask for a moment, so that a blocked sender's offer is accepted even at capacity 0.
        state.asking += 1;
        self.0.accept_offers(&mut state);
        state.asking -= 1;

        // Values that were accepted before the channel was closed are still delivered.
        match state.accepted.pop_front() {
            Some(value) => Ok(value),
            None if state.closed => Err(TryRecvError::Closed),
            None => Err(TryRecvError::Empty),
        }
    }
}

impl<T> Drop for Sender<T> {
    fn drop(&mut self) {
        let mut state = self.0.lock();
        state.senders -= 1;
        if state.senders == 0 {
            self.0.close(&mut state);
        }
    }
}

impl<T> Drop for Receiver<T> {
    fn drop(&mut self) {
        let mut state = self.0.lock();
        state.receivers -= 1;
        if state.receivers == 0 {
            // Otherwise, senders would block forever.
            self.0.close(&mut state);
        }
    }
}

impl<T> Clone for Sender<T> {
    fn clone(&self) -> Self {
        self.0.lock().senders += 1;
        Self(self.0.clone())
    }
}

impl<T> Clone for Receiver<T> {
    fn clone(&self) -> Self {
        self.0.lock().receivers += 1;
        Self(self.0.clone())
    }
}

impl<T> Iterator for Receiver<T> {
    type Item = T;

    fn next(&mut self) -> Option<T> {
        self.recv()
    }
}

#[cfg(test)]
mod tests;

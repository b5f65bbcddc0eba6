pub mod channel;

use channel::{Channel, Entry, State};
use seeded::Rng;
use shuttle::sync::atomic::{AtomicBool, Ordering::SeqCst};
use shuttle::sync::{Arc, Condvar, Mutex, MutexGuard};
use std::collections::{BTreeMap, VecDeque};

#[derive(Clone, Copy, Debug)]
pub enum Case<'a> {
    Recv(&'a Channel),
    Send(&'a Channel, u32),
}

impl<'a> Case<'a> {
    /// Given.
    pub fn channel(self) -> &'a Channel {
        let (Case::Recv(channel) | Case::Send(channel, _)) = self;
        channel
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Outcome {
    Received(u32),
    Sent,
    Closed,
}

/// The index of the case that took effect, and its outcome.
pub type Selected = (usize, Outcome);

#[derive(Debug, Default)]
pub struct Waiter {
    claimed: AtomicBool,
    result: Mutex<Option<Selected>>,
    finished: Condvar,
}

impl Waiter {
    /// Returns `true` to the first caller only. Callers may hold different channels' locks.
    pub fn claim(&self) -> bool {
        // One atomic operation, so that two channels can't both complete this select.
        self.claimed
            .compare_exchange(false, true, SeqCst, SeqCst)
            .is_ok()
    }

    /// Given. Stores the result and wakes the waiter. Call it only after a successful `claim`.
    pub fn finish(&self, case: usize, outcome: Outcome) {
        *self.result.lock().unwrap() = Some((case, outcome));
        self.finished.notify_one();
    }

    /// Given. Sleeps until `finish` has been called.
    pub fn wait(&self) -> Selected {
        let mut result = self.result.lock().unwrap();
        loop {
            if let Some(selected) = *result {
                return selected;
            }
            result = self.finished.wait(result).unwrap();
        }
    }
}

type Locks<'a> = BTreeMap<usize, MutexGuard<'a, State>>;

/// Locks each channel once, in ID order, so that two selects can't deadlock.
fn lock_all<'a>(cases: &[Case<'a>]) -> Locks<'a> {
    let channels: BTreeMap<_, _> = cases
        .iter()
        .map(|case| (case.channel().id, case.channel()))
        .collect();
    channels
        .into_iter()
        .map(|(id, channel)| (id, channel.lock()))
        .collect()
}

/// Completes the first entry whose select is still blocked, and returns the entry's value.
fn wake_next<T>(queue: &mut VecDeque<Entry<T>>, outcome: Outcome) -> Option<T> {
    while let Some(entry) = queue.pop_front() {
        // A failed claim means that another of that select's cases has already won.
        if entry.waiter.claim() {
            entry.waiter.finish(entry.case, outcome);
            return Some(entry.value);
        }
    }
    None
}

/// Completes a case if it is ready.
fn attempt(case: Case, state: &mut State) -> Option<Outcome> {
    match case {
        Case::Recv(_) => {
            // A blocked sender's value goes behind the buffered ones, which keeps FIFO order and
            // refills the slot that this receive frees.
            if let Some(value) = wake_next(&mut state.senders, Outcome::Sent) {
                state.buffer.push_back(value);
            }

            let received = state.buffer.pop_front().map(Outcome::Received);
            received.or(state.closed.then_some(Outcome::Closed))
        }
        Case::Send(..) if state.closed => Some(Outcome::Closed),
        Case::Send(_, value) => {
            // Receivers block only on an empty buffer, so a direct handoff can't overtake a value.
            let receiver = wake_next(&mut state.receivers, Outcome::Received(value));
            if receiver.is_none() {
                if state.buffer.len() == state.capacity {
                    return None;
                }
                state.buffer.push_back(value);
            }
            Some(Outcome::Sent)
        }
    }
}

fn attempt_all(cases: &[Case], locks: &mut Locks, rng: &mut Rng) -> Option<Selected> {
    // In a random order, each ready case is equally likely to come first, so none starves.
    let mut order: Vec<usize> = (0..cases.len()).collect();
    rng.shuffle(&mut order);

    order.into_iter().find_map(|index| {
        let state = locks.get_mut(&cases[index].channel().id).unwrap();
        Some((index, attempt(cases[index], state)?))
    })
}

pub fn try_select(cases: &[Case], rng: &mut Rng) -> Option<Selected> {
    // Hold all locks at once, so that `None` describes a single instant.
    attempt_all(cases, &mut lock_all(cases), rng)
}

/// `cases` is never empty.
pub fn select(cases: &[Case], rng: &mut Rng) -> Selected {
    let mut locks = lock_all(cases);
    if let Some(selected) = attempt_all(cases, &mut locks, rng) {
        return selected;
    }

    // Join the wait queues before releasing the locks, or a case could become ready unnoticed.
    let waiter = Arc::new(Waiter::default());
    for (case, operation) in cases.iter().enumerate() {
        let state = locks.get_mut(&operation.channel().id).unwrap();
        let waiter = waiter.clone();
        match *operation {
            Case::Recv(_) => state.receivers.push_back(Entry {
                waiter,
                case,
                value: (),
            }),
            Case::Send(_, value) => state.senders.push_back(Entry {
                waiter,
                case,
                value,
            }),
        }
    }

    drop(locks);
    let selected = waiter.wait();

    // Remove the entries of the cases that lost.
    for case in cases {
        let mut state = case.channel().lock();
        state
            .senders
            .retain(|entry| !Arc::ptr_eq(&entry.waiter, &waiter));
        state
            .receivers
            .retain(|entry| !Arc::ptr_eq(&entry.waiter, &waiter));
    }
    selected
}

pub fn close(channel: &Channel) {
    let mut state = channel.lock();
    state.closed = true;

    // Complete every select that is blocked on this channel.
    while wake_next(&mut state.senders, Outcome::Closed).is_some() {}
    while wake_next(&mut state.receivers, Outcome::Closed).is_some() {}
}

#[cfg(test)]
mod tests;

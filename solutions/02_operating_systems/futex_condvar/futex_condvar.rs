// Given: `mutex.lock()` returns a `Guard`, which dereferences to the data and unlocks when dropped.
// `guard.unlock()` also unlocks, and it returns the mutex so that you can lock it again.
pub mod mutex;

// Given: `Futex` has these `AtomicU32` methods: `load`, `store`, `swap`, `compare_exchange`,
// `fetch_update`, `fetch_add`, `fetch_sub`, `fetch_or` and `fetch_and`. It also has two of its own:
//
// - `wait(expected)` sleeps if the value is `expected`. It may also return spuriously.
// - `wake(n)` wakes up to `n` waiters. `u32::MAX` wakes all of them.
pub mod futex;

use futex::Futex;
use mutex::{Guard, Mutex};
use std::collections::VecDeque;
use std::sync::atomic::Ordering;

pub struct Condvar {
    /// Counts the notifications.
    counter: Futex,
}

impl Default for Condvar {
    fn default() -> Self {
        Self {
            counter: Futex::new(0),
        }
    }
}

impl Condvar {
    pub fn wait<'a, T>(&self, guard: Guard<'a, T>) -> Guard<'a, T> {
        // Read the counter before unlocking. A notification after the unlock then changes it, and
        // the futex doesn't sleep, so the wakeup isn't lost.
        //
        // The mutex synchronizes access to the data, so Relaxed is enough for the counter.
        let seen = self.counter.load(Ordering::Relaxed);
        let mutex = guard.unlock();
        self.counter.wait(seen);
        mutex.lock()
    }

    pub fn notify_one(&self) {
        // Change the counter first, for a waiter that has unlocked but isn't asleep yet.
        self.counter.fetch_add(1, Ordering::Relaxed);
        self.counter.wake(1);
    }

    pub fn notify_all(&self) {
        self.counter.fetch_add(1, Ordering::Relaxed);
        self.counter.wake(u32::MAX);
    }
}

struct State<T> {
    items: VecDeque<T>,
    closed: bool,
}

pub struct BoundedBuffer<T> {
    state: Mutex<State<T>>,
    not_empty: Condvar,
    not_full: Condvar,
    capacity: usize,
}

impl<T> BoundedBuffer<T> {
    /// Given: creates a buffer that holds up to `capacity` items. `capacity` must be at least 1.
    pub fn new(capacity: usize) -> Self {
        assert!(capacity > 0);
        Self {
            state: Mutex::new(State {
                items: VecDeque::new(),
                closed: false,
            }),
            not_empty: Condvar::default(),
            not_full: Condvar::default(),
            capacity,
        }
    }

    pub fn push(&self, item: T) -> Result<(), T> {
        let mut state = self.state.lock();
        // Use a loop, because a wakeup may be spurious, or another producer may take the slot
        // first.
        while state.items.len() == self.capacity && !state.closed {
            state = self.not_full.wait(state);
        }
        if state.closed {
            return Err(item);
        }

        state.items.push_back(item);
        // Unlock first, so that the woken consumer doesn't block on the mutex right away.
        drop(state);
        self.not_empty.notify_one();
        Ok(())
    }

    pub fn pop(&self) -> Option<T> {
        let mut state = self.state.lock();
        while state.items.is_empty() && !state.closed {
            state = self.not_empty.wait(state);
        }

        // A closed buffer still returns its remaining items.
        let item = state.items.pop_front()?;
        drop(state);
        self.not_full.notify_one();
        Some(item)
    }

    pub fn close(&self) {
        self.state.lock().closed = true;
        // Any number of producers and consumers may be asleep, and all of them have to return.
        self.not_empty.notify_all();
        self.not_full.notify_all();
    }
}

#[cfg(test)]
mod tests;

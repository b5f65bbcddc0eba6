// Given: `Futex` has these `AtomicU32` methods: `load`, `store`, `swap`, `compare_exchange`,
// `fetch_update`, `fetch_add`, `fetch_sub`, `fetch_or` and `fetch_and`. It also has two of its own:
//
// - `wait(expected)` sleeps if the value is `expected`. It may also return spuriously.
// - `wake(n)` wakes up to `n` waiters. `u32::MAX` wakes all of them.
pub mod futex;

use futex::Futex;
use std::sync::atomic::Ordering;

/// The top bit of the state. The other 31 bits count the available permits.
const CLOSED: u32 = 1 << 31;
pub const MAX: u32 = CLOSED - 1;

#[derive(Debug, PartialEq, Eq)]
pub struct Closed;

#[derive(Debug, PartialEq, Eq)]
pub struct Overflow;

pub struct Semaphore {
    state: Futex,
}

/// Given: releases one permit when dropped, so construct `Permit(self)` only after you have taken
/// one.
pub struct Permit<'a>(&'a Semaphore);

impl Drop for Permit<'_> {
    fn drop(&mut self) {
        let _ = self.0.release(1);
    }
}

impl Semaphore {
    /// Given: creates an open semaphore.
    pub fn new(permits: u32) -> Self {
        assert!(permits <= MAX);
        Self {
            state: Futex::new(permits),
        }
    }

    /// Adds `n` permits and wakes up to `n` waiters.
    pub fn release(&self, n: u32) -> Result<(), Overflow> {
        let add_permits = |state: u32| {
            let available = state & !CLOSED;
            if n > MAX - available {
                return None;
            }
            Some(state + n)
        };
        // `Release` publishes this thread's writes to the thread that takes one of these permits.
        self.state
            .fetch_update(Ordering::Release, Ordering::Relaxed, add_permits)
            .map_err(|_| Overflow)?;

        // Wake even if permits were already available. Those may be meant for threads that have
        // been woken but haven't run yet, while others are still asleep.
        self.state.wake(n);
        Ok(())
    }

    /// Takes a permit, or returns the state that prevented it.
    fn take_permit(&self) -> Result<Permit<'_>, u32> {
        let decrement = |state: u32| {
            if is_closed(state) {
                return None;
            }
            state.checked_sub(1)
        };

        // `fetch_update` is a compare-and-swap loop, so the check and the decrement are one atomic
        // step. `Acquire` pairs with the `Release` in `release`.
        self.state
            .fetch_update(Ordering::Acquire, Ordering::Relaxed, decrement)?;
        Ok(Permit(self))
    }

    pub fn try_acquire(&self) -> Option<Permit<'_>> {
        self.take_permit().ok()
    }

    pub fn acquire(&self) -> Result<Permit<'_>, Closed> {
        loop {
            match self.take_permit() {
                Ok(permit) => return Ok(permit),
                Err(state) if is_closed(state) => return Err(Closed),
                // This sleeps only if the state is still the one we saw. Both `release` and `close`
                // change the state, so their wakeups can't be lost.
                Err(state) => self.state.wait(state),
            }
        }
    }

    pub fn close(&self) {
        // `Relaxed` is enough, because closing doesn't hand over any other data.
        self.state.fetch_or(CLOSED, Ordering::Relaxed);
        self.state.wake(u32::MAX);
    }
}

fn is_closed(state: u32) -> bool {
    state & CLOSED != 0
}

#[cfg(test)]
mod tests;

//! # Limit concurrency with a counting semaphore
//!
//! A service has two hundred threads, but its database can handle only ten concurrent queries. The
//! remaining threads have to wait, and they have to stop waiting at shutdown.
//!
//! Implement `Semaphore`, using its single `Futex` as the only state. The low 31 bits count the
//! available permits, and the top bit is the closed flag.
//!
//! 1. `try_acquire` takes a permit if one is available, regardless of what other threads are doing.
//!    It never sleeps.
//! 2. `acquire` sleeps until it gets a permit. It must not spin. No thread stays asleep while a
//!    permit is available.
//! 3. `release(n)` adds `n` permits. If that would make more than `MAX` available, it returns
//!    `Overflow` and changes nothing. `release` behaves the same way after `close`.
//! 4. A thread that takes a permit sees all writes made before that permit was released.
//! 5. After `close`, `acquire` returns `Closed` and `try_acquire` returns `None`, even if permits
//!    are available. All waiting threads return. A closed semaphore never reopens.
//!
//! Example with 1 permit: A acquires it, and B and C go to sleep. `release(2)` lets both of them
//! proceed.
//!
//! Before you start: why does the closed flag have to be part of the value that the threads wait
//! on?
//!
//! How it's tested: loom runs up to four threads, with spurious wakeups. "Causality violation"
//! means that two threads held the same permit, or that a memory ordering is too weak for rule 4.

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

    pub fn release(&self, n: u32) -> Result<(), Overflow> {
        todo!("step 1: add the permits unless they overflow, and wake waiters")
    }

    pub fn try_acquire(&self) -> Option<Permit<'_>> {
        todo!("step 2: decrement the count if the semaphore is open and the count is above 0")
    }

    pub fn acquire(&self) -> Result<Permit<'_>, Closed> {
        todo!("step 3: take a permit, return Closed, or sleep")
    }

    pub fn close(&self) {
        todo!("step 4: set the closed flag and wake all waiters")
    }
}

#[cfg(test)]
mod tests;

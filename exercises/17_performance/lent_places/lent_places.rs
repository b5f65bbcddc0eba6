//! # Release pool slots with an RAII guard
//!
//! A service allows only a few reports to run at once. Its code calls `take()`, does the work, and
//! then calls `give_back()`, so every error in between leaks a slot. Write an RAII guard, `Place`,
//! that releases its slot automatically.
//!
//! 1. `take` returns a `Place` if a slot is free. Otherwise, it returns `None` immediately and
//!    changes nothing.
//! 2. A slot is released when its `Place` is dropped. That can happen in any order, through an
//!    early return with `?`, or during a panic.
//! 3. A `Place` doesn't hold the lock, so other callers can take slots while it's alive.
//!
//! Example with two slots: A and B each get one, and C gets `None`. After A's `Place` is dropped, C
//! can get one.
//!
//! `self.free.lock().unwrap()` returns a guard that you dereference with `*` to read or modify the
//! count. The lock is held until that guard is dropped. Keep the `free` field, because the tests
//! check whether it's locked.
//!
//! Before you start: what code still runs when a function returns early through `?`?
//!
//! How it's tested: the tests cover every sequence of six takes and drops, an early return, and a
//! panic. The provided `Mutex` works like the one in `std`, but the tests can run another caller
//! between any two of your lock acquisitions.

use lock::Mutex;

pub mod lock;

pub struct Places {
    free: Mutex<usize>,
}

pub struct Place<'a> {
    places: &'a Places,
}

impl Places {
    /// Provided.
    pub fn new(count: usize) -> Self {
        Self {
            free: Mutex::new(count),
        }
    }

    /// Tries to acquire a slot (a permit), and returns a guard that releases it when dropped.
    pub fn take(&self) -> Option<Place<'_>> {
        todo!("step 1: check and decrement the count under a single lock")
    }
}

impl Drop for Place<'_> {
    fn drop(&mut self) {
        todo!("step 2: release the slot")
    }
}

#[cfg(test)]
mod tests;

//! # A service registry with leases and watches
//!
//! Instances start and stop all the time, and hundreds of clients cache the list. Write the
//! registry that tells them what has changed. Times are in seconds and never decrease. A `ttl` is
//! at least 1.
//!
//! 1. `register` returns a lease ID that has never been issued before. The lease expires `ttl`
//!    seconds after the registration or its last heartbeat. Every method treats it as expired once
//!    `now` reaches that time.
//! 2. `heartbeat` and `deregister` return whether the lease was active. If it wasn't, they have no
//!    effect on it.
//! 3. An instance is identified by a service name and an address. If a listed instance registers
//!    again, it has restarted, and the new lease replaces the old one. The list stays the same, so
//!    this doesn't count as a change.
//! 4. Each instance that is added to or removed from the list is one change. The index starts at 0
//!    and counts changes across all services. Leases expire in order of expiration time, with ties
//!    broken by the order in which they were issued.
//! 5. `lookup` returns the sorted addresses of a service. `changes_since` returns a service's
//!    changes after `index`, oldest first. Both also return the current index.
//! 6. The registry keeps only the last `history` changes across all services. If any change after
//!    `index` has been discarded, the result is `Reset`. An index greater than the current one also
//!    returns `Reset`.
//!
//! Example with a `ttl` of 10: "a" registers at 0 and "b" at 2. "a" sends a heartbeat at 8. At 12,
//! the changes since index 2 are `[Down("b")]`, and the index is 3.
//!
//! Before you start: there is no background timer. What does every method have to do first?
//!
//! How it's tested: the tests run a script for each rule and compare 500 random scripts against a
//! reference model.

use std::collections::{BTreeMap, VecDeque};

/// An address was added to or removed from the list.
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    Up(String),
    Down(String),
}

#[derive(Debug, PartialEq)]
pub enum Watch {
    Changes(Vec<Change>, u64),
    /// The caller has to resynchronize with `lookup`.
    Reset,
}

struct Lease {
    service: String,
    address: String,
    ttl: u64,
    expires_at: u64,
}

/// The fields are only a suggestion.
#[derive(Default)]
pub struct Registry {
    leases: BTreeMap<u64, Lease>,
    last_lease: u64,
    index: u64,
    /// The most recent changes, each with its service. The last one is change number `index`.
    log: VecDeque<(String, Change)>,
    history: usize,
}

impl Registry {
    /// Given: creates an empty registry.
    pub fn new(history: usize) -> Self {
        Self {
            history,
            ..Self::default()
        }
    }

    pub fn register(&mut self, service: &str, address: &str, ttl: u64, now: u64) -> u64 {
        todo!("step 1: issue a new lease, replacing any existing one")
    }

    pub fn lookup(&mut self, service: &str, now: u64) -> (Vec<String>, u64) {
        todo!("step 2: list the live instances")
    }

    pub fn heartbeat(&mut self, lease: u64, now: u64) -> bool {
        todo!("step 3: renew an active lease")
    }

    pub fn deregister(&mut self, lease: u64, now: u64) -> bool {
        todo!("step 4: revoke an active lease")
    }

    pub fn changes_since(&mut self, service: &str, index: u64, now: u64) -> Watch {
        todo!("step 5: return the changes that the caller has missed, or Reset")
    }
}

#[cfg(test)]
mod tests;

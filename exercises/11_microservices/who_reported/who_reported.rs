//! # Track live instances with heartbeats
//!
//! A process that crashes can't deregister itself. Instead, each instance of a service sends a
//! heartbeat every few seconds by calling `report`, and an instance that stops reporting is
//! presumed dead.
//!
//! Times are in seconds and never decrease.
//!
//! 1. An instance is present for 10 seconds after its last heartbeat. At exactly 10 seconds, it is
//!    no longer present.
//! 2. `present` returns the names in alphabetical order, without duplicates.
//!
//! Example: "b" reports at 0, "a" at 2 and "b" again at 8. At 11, both are present. At 12, only "b"
//! is present, and at 18, neither is.
//!
//! Before you start: `present` can't modify anything, and there is no background timer. How does a
//! name drop off the list?
//!
//! How it's tested: the tests run the example, then send random heartbeats and check the list every
//! second.

use std::collections::BTreeMap;

/// The tests create this with `Instances::default()`.
#[derive(Default)]
pub struct Instances {
    last_report: BTreeMap<String, u64>,
}

impl Instances {
    /// Records a heartbeat.
    pub fn report(&mut self, name: &str, now: u64) {
        todo!("step 1: record the time of this instance's heartbeat")
    }

    /// Returns the live instances.
    pub fn present(&self, now: u64) -> Vec<String> {
        todo!("step 2: list the instances whose last heartbeat is recent enough")
    }
}

#[cfg(test)]
mod tests;

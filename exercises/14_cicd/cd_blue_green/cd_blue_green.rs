//! # Blue-green: switch, drain, switch back
//!
//! The shop has two sets of pods. One is live, and the other is idle. People change `wanted`, to release or
//! to roll back, and your controller does the rest. It can be killed at any moment, so it has no memory:
//! `next` looks at the cluster and returns one action, as soon as the rules allow it, or else `None`.
//!
//! 1. Never deploy to the live set or scale it down. Do neither to a set that has requests in flight.
//! 2. If the live set does not have the wanted version, the idle set needs pods of that version. Deploy it,
//!    unless they are there already. This does not wait for the window of rule 5.
//! 3. While all those pods are ready, run the smoke test if it has no result yet. If it has passed, switch.
//! 4. An idle set that failed its smoke test is scaled down without a window, unless rule 2 deploys another
//!    version to it. Its own version is not deployed to it again.
//! 5. If the live set has the wanted version, keep the idle set until `window` seconds after the last switch.
//!    From then on, scale it down. A set without pods is never scaled down. `window` may be as large as
//!    `u64::MAX`.
//!
//! ```text
//! blue is live with version 1, and 2 is wanted:
//! Deploy(Green, 2), … SmokeTest(Green), Switch(Green), … ScaleDown(Blue)
//! ```
//!
//! Before you write: no rule speaks of a rollback. Why does one within the window take a single action?
//!
//! How it is judged: releases and rollbacks in a simulated cluster with slow starts and long requests. Then
//! the controller wakes up in each of many states.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Colour {
    Blue,
    Green,
}

#[derive(Debug, Clone, Copy)]
pub struct Set {
    pub version: u32,
    /// The full number, or 0 when it is scaled down.
    pub pods: u32,
    pub ready: u32,
    pub in_flight: u32,
    /// Whether the smoke test passed, or `None` if it has not run.
    pub smoke: Option<bool>,
}

#[derive(Debug, Clone, Copy)]
pub struct Cluster {
    pub wanted: u32,
    /// The set that the Service sends new requests to.
    pub live: Colour,
    pub blue: Set,
    pub green: Set,
    pub now: u64,
    pub switched_at: u64,
    pub window: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Action {
    /// Replaces all pods of a set by starting pods of this version, and clears `smoke`.
    Deploy(Colour, u32),
    /// Tests a set through a route of its own, and fills in `smoke`.
    SmokeTest(Colour),
    /// Makes a set live and notes the time, in one write.
    Switch(Colour),
    /// Removes all pods of a set. `version` and `smoke` stay.
    ScaleDown(Colour),
}

/// What to do now.
pub fn next(cluster: &Cluster) -> Option<Action> {
    todo!("step 1: find the idle set, and decide what it needs")
}

#[cfg(test)]
mod tests;

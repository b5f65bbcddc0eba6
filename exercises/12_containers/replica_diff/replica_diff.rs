//! # ReplicaSet reconciliation
//!
//! A ReplicaSet specifies how many pods should be running. Its controller repeatedly compares that
//! number with the pods that exist and acts on the difference. You'll implement one iteration of
//! this reconciliation loop.
//!
//! `next(wanted, pods)` returns the actions that bring the number of live pods to exactly `wanted`.
//! 1. A pod is live if it is `Starting` or `Ready`. Other pods don't count and are never deleted.
//! 2. If too few pods are live, return one `Create` per missing pod and nothing else.
//! 3. If too many are live, return one `Delete` per surplus pod and nothing else. Delete a ready
//!    pod only if you also delete all starting pods, because ready pods are serving traffic.
//!
//! You may choose freely among pods in the same state. The order of the actions doesn't matter.
//!
//! Example: pod a is `Ready`, b is `Failed`, and c is `Starting`, so two pods are live.
//!
//! ```text
//! wanted 4: Create, Create      wanted 2: nothing      wanted 1: Delete("c")
//! ```
//!
//! How it's tested: the tests check a few cases for each rule, then try every possible list of up
//! to four pods. They apply your actions and expect a second iteration to find nothing to do.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Starting,
    Ready,
    Failed,
    Stopping,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pod {
    /// Pod names are unique.
    pub name: String,
    pub state: State,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Create,
    /// Stop the pod with this name.
    Delete(String),
}

/// Reconciles once: returns the actions needed to bring the number of live pods to `wanted`.
pub fn next(wanted: usize, pods: &[Pod]) -> Vec<Action> {
    todo!("step 1: count the live pods, then create or delete the difference")
}

#[cfg(test)]
mod tests;

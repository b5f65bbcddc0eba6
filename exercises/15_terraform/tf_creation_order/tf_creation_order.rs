//! # Resource creation order in a dependency graph
//!
//! A server needs its disk before it can start, and a DNS record needs the server. Assuming that
//! any number of resources can be created in parallel, compute the step in which each one can be
//! created.
//!
//! `needs` maps each resource to its dependencies. Every dependency is also a key in the map. `N`
//! is the type of a resource name. You can think of it as `&str`.
//!
//! 1. A resource with no dependencies is in step 1. Any other resource is one step after its latest
//!    dependency.
//! 2. If there is a cycle, return `Err` with any resource that is on a cycle. A resource that
//!    merely depends on a member of a cycle doesn't count.
//! 3. Don't explore every path, because even a small graph can have a billion of them.
//!
//! Example: `server` depends on `rack` and `disk`, and `rack` depends on `room`. Then `room` and
//! `disk` are in step 1, `rack` is in step 2, and `server` is in step 3.
//!
//! Before you start: as you follow dependencies from one resource to the next, how can you detect a
//! cycle?
//!
//! How it's tested: the tests cover examples, all graphs of three resources, larger random graphs,
//! and a graph of 91 resources with a limit of five million name comparisons.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::hash::Hash;

/// Returns each resource's level in a topological order of the dependency graph.
pub fn steps<N: Ord + Hash + Clone + Debug>(
    needs: &BTreeMap<N, Vec<N>>,
) -> Result<BTreeMap<N, usize>, N> {
    todo!("step 1: assign each resource its step, or find a cycle")
}

#[cfg(test)]
mod tests;

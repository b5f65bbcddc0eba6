//! The scenarios of the stages' tests. Each public function has the name of its test.
//!
//! The simulator checks the safety rules after every event, so most scenarios only set up a situation.
//! `STAGE.family(victim, rivals)` runs one in several variations, which are called schedules. After each,
//! a rival runs for election with the victim's vote, the victim leads, every key is read, and every
//! client retries its last request. At the end, the whole history must be linearizable.
//!
//! Once a stage passes, its random tests run again as soak tests, which `sim/search` generates.
//!
//! `?` ends a schedule whose setup your nodes have avoided, which is not a failure.

#![allow(
    missing_docs,
    reason = "the name of a scenario is a sentence that describes it"
)]

pub mod clients;
mod compaction;
mod double_vote;
pub mod election;
mod forwarding;
pub mod recovery;
mod rejoin;
pub mod replication;
pub mod snapshots;
mod titles;

use crate::{N3, N5, Node, Simulation};

/// The rivals in clusters of three and five nodes, for the scenarios that work with both. N4 sides with
/// N1, N5 sides with N3, and N2 decides between them.
const BOTH_SIZES: [&[Node]; 2] = [&[N3], &[N3, N5]];

/// Returns those of `nodes` that the cluster has.
fn present(sim: &Simulation, nodes: &[Node]) -> Vec<Node> {
    let all = sim.nodes();
    nodes
        .iter()
        .copied()
        .filter(|it| all.contains(it))
        .collect()
}

//! A deterministic simulator for Raft nodes that run as separate processes, in any language.
//!
//! A node reads one event per line and writes one line for each, as the statement of
//! `raftkv_single_node` describes. The simulator owns the clocks, the randomness, the network and the
//! storage, and runs one node at a time, so a seed determines the whole run.
//!
//! ```no_run
//! use raftkv_tests::{N1, N2, N3, Stage};
//!
//! Stage::Replication.run(3, |sim| {
//!     sim.establish(N1, &[N2, N3])?;
//!     sim.only(&[N1, N2]);
//!     sim.commit_append(1, N1)?;
//!     // N3 lacks the write. If it wins anyway, the checks at the end of the run find the loss.
//!     sim.establish(N3, &[N2])
//! });
//! ```
//!
//! Scenarios never look inside messages or stored values. An implementation that avoids a scenario's
//! setup ends it early, and doesn't fail.
//!
//! # Environment variables
//!
//! Besides those of [`subprocess`]:
//!
//! - A failure writes its timeline, a diagram and each process's input to a directory in `BACKLINGS_REPLAY_DIR`.
//! - `SEEDED_CASE`, which `backlings run --seed` sets, selects one seed.
//! - `RAFTBED_SEEDS=200` runs every test with the seeds 1 to 200 instead of its usual ones. That many
//!   exceed a stage's time limit, so use `tools/checks/raft_soak.py` in backlings' repository.
//! - With `BACKLINGS_SOAK`, each test with `random_` in its name runs a longer search instead, which chooses
//!   its faults from the state of the cluster. backlings does that once a stage's own tests pass.
//! - With `RAFTBED_REQUIRE_SETUP`, a scenario that ends early does fail. This checks the scenarios.
//! - With `RAFTBED_TRACE_DIR`, each run that passes writes its timeline to that directory. Compare two
//!   such directories with `diff -r`, or search one for `ends early` to find the avoided scenarios.

mod cluster;
mod launcher;
mod pipe;
mod process;
mod protocol;
pub mod scenarios;
mod sim;

pub use cluster::serve;
pub use protocol::{Node, Op, Reply, Role};
pub use sim::{Call, Mark, Simulation, Stage};

/// The node with the ID `n1`.
pub const N1: Node = 0;
/// The node with the ID `n2`.
pub const N2: Node = 1;
/// The node with the ID `n3`.
pub const N3: Node = 2;
/// The node with the ID `n4`.
pub const N4: Node = 3;
/// The node with the ID `n5`.
pub const N5: Node = 4;

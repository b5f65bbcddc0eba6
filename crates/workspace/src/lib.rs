//! Finds, creates and modifies the learner's workspace. Every change that backlings makes to it
//! goes through this crate.
//!
//! [`Workspace`], [`WorkingCopy`] and [`Context`] say where things are, and each is implemented in one
//! file. Each public module does one job with them, and `tests/repository/architecture.rs` lists which
//! modules may use which.

pub mod answers;
pub mod export;
pub mod feedback;
pub mod files;
pub mod git;
pub mod incidents;
pub mod interviews;
pub mod judging;
pub mod languages;
pub mod planning;
pub mod projects;
pub mod reading;
pub mod repair;
pub mod rewind;
pub mod setup;
pub mod sync;
pub mod update;

mod context;
mod working_copy;
mod workspace;

pub use context::{Context, new_judge};
pub use working_copy::WorkingCopy;
pub use workspace::{BASE_COPIES, STATE, Workspace};

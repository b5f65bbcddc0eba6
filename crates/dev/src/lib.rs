//! Tools for course authors: validation, scaffolding, mutation testing and benchmarks. See
//! `docs/teaching/authoring.md` for the workflow.

pub mod scaffold;

pub mod bench;
pub mod check;
mod command;
pub mod mutants;
mod outline;
#[cfg(unix)]
mod pty;
pub mod rebase;
pub mod reference;
pub mod stats;
#[cfg(unix)]
pub mod walk;

#[cfg(test)]
mod testing;

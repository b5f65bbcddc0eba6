//! Tools for course authors: validation, scaffolding, mutation testing and benchmarks. See
//! `docs/authoring.md` for the workflow.

pub(crate) mod scaffold;

pub mod bench;
pub(crate) mod check;
pub(crate) mod mutants;
#[cfg(unix)]
mod pty;
pub(crate) mod rebase;
pub(crate) mod reference;
pub(crate) mod stats;
#[cfg(unix)]
pub(crate) mod walk;

#[cfg(test)]
mod testing;

//! backlings teaches backend engineering through small exercises that are tested on every save.
//!
//! This library exists for the `backlings` executable and its tests, and its API may change in any
//! release. It defines the command line, embeds the official course and passes it to the internal
//! `backlings-*` crates, which do the work.

#![warn(missing_docs)]

mod bug_report;
pub mod cli;
mod commands;
mod doctor;
pub mod official;

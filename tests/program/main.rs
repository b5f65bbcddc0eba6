//! The full suite's end-to-end tests, which run the real backlings binary in temporary
//! workspaces. `cargo test` leaves them out; run them with `cargo test --test program`.
//!
//! They share one test binary because cargo runs test binaries one at a time, which would leave cores idle.

#![allow(clippy::unwrap_used, reason = "tests may panic")]
#![cfg_attr(not(unix), allow(dead_code, reason = "some helpers are Unix-only"))]

mod authoring;
mod cli;
mod crash;
#[cfg(unix)]
mod git;
mod grade;
mod incidents;
mod interviews;
mod judge;
mod languages;
mod reading;
mod study;
#[path = "../support/mod.rs"]
mod support;
mod workspace;

// These need signals, scripts or a pseudo-terminal.
#[cfg(unix)]
mod labs;
#[cfg(unix)]
mod projects;
#[cfg(unix)]
mod real_tools;
#[cfg(unix)]
mod snapshots;
#[cfg(unix)]
mod undo;
#[cfg(unix)]
mod watch;

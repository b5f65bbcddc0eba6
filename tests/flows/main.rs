//! The quick suite's end-to-end tests, which take a learner's main paths through the real binary.
//!
//! Every `cargo test` compiles and runs them, so a test of anything less common belongs in `program`.

#![allow(clippy::unwrap_used, reason = "tests may panic")]

mod commands;
mod full_suite;
mod kinds;
mod reset;
#[allow(
    dead_code,
    unused_imports,
    reason = "only `program` uses some of the helpers"
)]
#[path = "../support/mod.rs"]
mod support;
mod upgrade;

// These need a pseudo-terminal.
#[cfg(unix)]
mod prompts;
#[cfg(unix)]
mod watch;

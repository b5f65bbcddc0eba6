//! Tests process supervision with real processes, using the backlings binary as the reaper.
//!
//! This is part of the full suite. Run it with `cargo test --test supervise`.

#![expect(clippy::unwrap_used, reason = "a test may panic")]

mod fixture;
mod portable;
#[cfg(target_os = "linux")]
#[path = "../support/skip.rs"]
mod skip;
mod support;

// These modules need a Unix shell and signals.
#[cfg(unix)]
mod limits;
#[cfg(unix)]
mod outcomes;
#[cfg(unix)]
mod scratch;

// These modules inspect `/proc` to find surviving processes.
#[cfg(target_os = "linux")]
mod killed;
#[cfg(target_os = "linux")]
mod leftovers;
#[cfg(target_os = "linux")]
mod usage;
#[cfg(target_os = "linux")]
mod without_proc;

//! Tests resetting, undoing and restoring, and merging the work of two computers.

pub mod commands;
mod earlier_releases;
mod git;
mod missing_snapshots;
mod model;
mod projects;
mod questions;
mod reviews;
mod subdivided_parts;
mod watch;

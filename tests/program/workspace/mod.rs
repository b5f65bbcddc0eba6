//! Tests the learner's directory: its files, its stored state and the commands that change them.

mod assistants;
mod editor;
#[cfg(unix)]
mod encodings;
mod export;
#[cfg(unix)]
mod git_repository;
mod integration;
mod kit_layout;
mod nothing_lost;
#[cfg(unix)]
mod on_demand;
mod reworded;
mod source_clone;
mod start_task;
mod state;

use crate::support::fixtures::workspace as fixture;

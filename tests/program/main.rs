//! End-to-end tests that run the real backlings binary in temporary workspaces.
//!
//! They share one test binary because cargo runs test binaries one at a time, which would leave cores idle.

#![allow(clippy::unwrap_used, reason = "tests may panic")]
#![cfg_attr(not(unix), allow(dead_code, reason = "some helpers are Unix-only"))]

mod bad_input;
mod book;
mod cache;
mod cargo_run;
mod cli;
mod courses;
mod debugging;
mod dev_rebase;
mod edited_version;
mod editor;
mod export;
mod go;
mod grade;
mod hints;
mod incidents;
mod interview_prep;
mod language_order;
mod languages;
mod minimal;
mod mock_coding;
mod mock_design;
mod needs;
mod parts;
mod pass_cache;
mod practical;
mod progress_html;
mod python;
mod read;
mod released;
mod released_scripts;
mod required_tests;
mod reset;
mod reworded;
mod roadmap;
mod roadmap_changes;
mod roadmap_walk;
mod search;
#[path = "../common/skip.rs"]
mod skip;
mod state;
mod study;
mod support;
mod time_zone;
mod typed_files;
mod update;
mod without_rust;
mod workspace;

// These need signals, scripts or a pseudo-terminal.
#[cfg(unix)]
mod dev_bench;
#[cfg(unix)]
mod environment;
#[cfg(unix)]
mod labs;
#[cfg(unix)]
mod misbehaving_code;
#[cfg(unix)]
mod prebuilt;
#[cfg(unix)]
mod projects;
#[cfg(unix)]
mod prompts;
#[cfg(unix)]
mod pty;
#[cfg(unix)]
mod quiz;
#[cfg(unix)]
mod real_tools;
#[cfg(unix)]
mod serve;
#[cfg(target_os = "linux")]
mod shell;
#[cfg(unix)]
mod watch;
#[cfg(unix)]
mod watch_focus;
#[cfg(target_os = "linux")]
mod wine;

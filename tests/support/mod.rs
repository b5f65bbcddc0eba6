//! The helpers that `flows` and `program` share. Each of them compiles this directory as a module.

pub mod browser;
#[cfg(unix)]
pub mod decoy;
mod exercise;
mod files;
pub mod fixtures;
pub mod git;
#[cfg(unix)]
pub mod installers;
#[cfg(target_os = "linux")]
pub mod kernel;
pub mod kit;
pub mod plans;
#[cfg(unix)]
mod processes;
pub mod programs;
mod project;
#[cfg(unix)]
pub mod pty;
#[cfg(target_os = "linux")]
pub mod sandbox;
#[cfg(unix)]
pub mod scripts;
mod shared_dir;
mod skip;
mod text;
mod toolchain;

pub use exercise::Exercise;
pub use files::{for_each_file, write};
#[cfg(unix)]
pub use processes::processes_of;
pub use programs::skip_without_git;
pub use project::TestProject;
pub use shared_dir::shared_dir;
pub use skip::skip;
pub use text::{assert_has, assert_has_all, one_line, stderr, stdout};
pub use toolchain::reuse_toolchain;

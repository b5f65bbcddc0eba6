//! Tests custom courses and the tools for their authors.

mod courses;
#[cfg(unix)]
mod dev_bench;
mod dev_check;
mod dev_rebase;

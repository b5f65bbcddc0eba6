//! Tests the choice of languages, and exercises in languages other than Rust.

mod choosing;
mod edited_version;
pub mod fixture;
mod go;
mod minimal;
mod needs;
mod order;
mod python;
#[cfg(target_os = "linux")]
mod shell;
mod usage_errors;
mod without_rust;

//! Runs real tools, such as kubectl and Terraform, away from the learner's own clusters and accounts.
//!
//! ```no_run
//! use tool_runner::Tool;
//!
//! let kubectl = Tool::from_env("kubectl", "BACKLINGS_KUBECTL")
//!     .env("KUBECONFIG", "/tmp/lab/kubeconfig")
//!     .allow_flags("-f -o* --watch");
//! println!("{}", kubectl.run(&["get", "pods"]).stdout);
//!
//! let mut shell = bash_runner::Shell::new("release.sh");
//! kubectl.install(&mut shell);
//! shell.run(&[]).exits_with(0);
//! ```
//!
//! # Guards
//!
//! A [`Tool`] inherits nothing but `PATH`. It has an empty home directory, dummy AWS credentials and
//! an HTTP proxy that rejects every request. The learner's scripts, and their terminal during
//! [`serve`], reach it through a wrapper that sets up the same environment and rejects unknown flags.
//!
//! backlings confines the writes of the scripts and of `lab`, but not their connections. Programs that
//! are written in Go never use a proxy for a loopback address, so a tool's configuration has to be
//! screened too.
//!
//! # Failures of the machine
//!
//! If a tool can't be run or is killed, or a [`Process`] ends, the verdict is an environment error.

mod isolation;
mod mismatch;
mod process;
mod serve;
#[cfg(all(test, unix))]
mod tests;
mod tool;
mod wrapper;

pub use mismatch::mismatch;
pub use process::Process;
pub use serve::{Terminal, serve};
pub use test_events::running as announce;
pub use tool::{Output, Tool};

/// Returns one of the environment variables that backlings sets for a lab.
///
/// # Panics
/// Panics if it isn't set.
pub fn variable(name: &str) -> String {
    std::env::var(name).unwrap_or_else(|_| {
        panic!("{name} is not set. Use `backlings run`, which sets up the lab for you.")
    })
}

//! Runs a learner's program for black-box tests, whatever protocol it speaks.
//!
//! This crate starts the program, collects its output, waits until it's ready, signals it and kills
//! it. The caller talks to it, and so decides what "ready" means:
//!
//! ```no_run
//! use std::net::TcpStream;
//! use subprocess::{Log, PATIENCE, Probe, Process, Signal, start_command};
//!
//! let log = Log::default();
//! let server = Process::spawn(start_command(), &log).unwrap();
//! let probe = || match TcpStream::connect(server.address()) {
//!     Ok(_) => Probe::Ready,
//!     Err(_) => Probe::NotYet,
//! };
//! if let Err(reason) = server.wait_until_ready(probe) {
//!     panic!("{}", reason.message("startup", String::clone));
//! }
//! server.signal(Signal::Term);
//! server.wait_for_clean_exit(PATIENCE).unwrap();
//! ```
//!
//! For a program that talks on stdin and stdout, use [`Process::spawn_piped`] or
//! [`Process::spawn_with_pipes`].
//!
//! # Environment variables
//!
//! - `BACKLINGS_PROJECT_DIR` is the program's working directory.
//! - `BACKLINGS_PROJECT_START` is its start command, with one argument per line.
//! - If `BACKLINGS_STARTUP_LOG` names a file, each start appends its wall-clock time and its CPU time
//!   to it, in milliseconds.
//! - `BACKLINGS_STAGE`, `BACKLINGS_SERVE_COMMAND`, `BACKLINGS_REPLAY_DIR` and
//!   `BACKLINGS_REPLAY_DIR_SHOWN` are for failure reports; see [`replay`].
//! - `BACKLINGS_STACK_SIGNAL` is the number of the signal that makes the program print its stacks.
//! - If a learner is watching the run, long waits report themselves as events; see [`test_events`]. A Python
//!   program then gets `BACKLINGS_STACKS_FILE`, so that its stacks stay out of its log.
//!
//! # Limitations
//!
//! On Linux, this crate reads `/proc`. Other Unix systems need `ps`, and `lsof` to tell where a program
//! listens. The crate compiles on Windows, but there every signal kills the process.

mod inspection;
mod lease;
mod log;
mod orphans;
mod poll;
mod pool;
mod port;
mod process;
mod process_tree;
mod project;
mod readiness;
pub mod replay;
pub mod report;
mod shim;
mod shutdown;
mod signal;
mod stacks;
mod system;
mod temp_dir;
#[cfg(all(test, unix))]
mod tests;
mod timeouts;

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

pub use lease::{Lease, Leases};
pub use log::{Listener, Log};
pub use orphans::kill_descendants_on_exit;
pub use poll::{EXPECTED_STATE, awaited, poll, poll_for, poll_silently};
pub use pool::Pool;
pub use port::Port;
pub use process::{Pipes, Process, describe_exit};
pub use project::{
    bypass_proxies, companion_start_command, previous_start_command, project_dir, start_command,
};
pub use readiness::{NotReady, Probe, STARTUP_LIMIT};
pub use signal::Signal;
pub use system::{Socket, is_linux};
pub use temp_dir::TempDir;
pub use test_events::{VARIABLE as EVENTS_VARIABLE, Wait, record_received};
pub use timeouts::{has_timed_out, record_timeout};

/// How long a test waits for something that a running service should do right away.
pub const PATIENCE: Duration = Duration::from_secs(8);

/// Locks a mutex even if it's poisoned, because failures are reported during a panic.
pub fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

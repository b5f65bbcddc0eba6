//! Black-box tests for a TCP server that runs as a separate process, whatever protocol it speaks.
//!
//! A [`Server`] is the learner's running program, and a [`Client`] is one connection to it:
//!
//! ```no_run
//! use tcp_tests::Server;
//!
//! let server = Server::shared();
//! let mut ann = server.connect("ann");
//! ann.send_fragments(["hel", "lo\n"]);
//! ann.expect("hello\n");
//! ann.half_close();
//! ann.expect_end();
//! ```
//!
//! Every wait is limited by [`patience`]. If a test panics for any reason while it has a server or a
//! client, this crate prints the last exchanges, the server's log and the commands that reproduce the
//! failure. Its own panic messages contain only what the test expected, so they are the same for every
//! implementation.
//!
//! [`subprocess`] lists the environment variables that describe the project. Replay scripts are saved in
//! the directory `BACKLINGS_REPLAY_DIR`.

mod bytes;
mod client;
mod host;
mod launch;
pub mod load;
pub mod log_excerpt;
mod patience;
mod receive;
mod replay;
mod report;
pub mod room;
mod server;
#[cfg(all(test, unix))]
mod tests;
mod transcript;

pub use bytes::show;
pub use client::Client;
pub use host::expect_host;
pub use launch::Launch;
pub use patience::{eventually, patience, sleep_since, wait_for};
pub use receive::{Parsed, ReadError};
pub use server::Server;

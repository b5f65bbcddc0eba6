//! Utilities for testing servers over loopback, with timeouts.
//!
//! Testing a server is harder than testing a function: the test can hang, it only sees bytes, and
//! threads can outlive it. This crate addresses all three:
//!
//! * [`Server`] binds a free port, starts and stops the server under test, and detects leaked
//!   listeners and threads.
//! * [`Client`] sends and receives bytes and lines with a timeout, and prints a transcript when it
//!   receives something unexpected.
//! * [`Scripted`] and [`cuts`] simulate partial reads, interruptions and short writes without a
//!   socket, for testing parsers and framing.
//! * [`Gate`] and [`within`] synchronize threads without sleeping.
//! * [`show`] and [`assert_bytes`] print bytes in a readable form.
//!
//! ```
//! use std::io::{BufRead, BufReader, Write};
//! use loopback::{Client, Server};
//!
//! // A server that accepts one client and echoes one line.
//! let server = Server::start("echo", |listener| {
//!     std::thread::spawn(move || {
//!         let (stream, _) = listener.accept().unwrap();
//!         let mut line = String::new();
//!         BufReader::new(&stream).read_line(&mut line).unwrap();
//!         (&stream).write_all(line.as_bytes()).unwrap();
//!     })
//! });
//! let mut ann = server.client("ann");
//! ann.send("hello\n");
//! ann.expect_line("hello");
//! ann.expect_end();
//! server.stop(|thread| thread.join().unwrap());
//! ```
//!
//! Nothing here relies on a fixed sleep, and every wait has a timeout. [`DEADLINE`] is far longer
//! than a correct solution needs, even on a busy machine.

#![warn(missing_docs)]

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

mod bytes;
mod client;
mod gate;
mod scripted;
mod server;
mod threads;

pub use bytes::{assert_bytes, show};
pub use client::Client;
pub use gate::{Gate, together, within};
pub use scripted::{Cut, Scripted, cuts, each_cut};
pub use server::{Server, pair};

/// The timeout for operations that a correct solution finishes in milliseconds.
pub const DEADLINE: Duration = Duration::from_secs(5);

/// The shorter timeout that applies once something in the run has timed out.
const SHORT: Duration = Duration::from_secs(1);

static GIVEN_UP: AtomicBool = AtomicBool::new(false);

/// Returns `deadline`, or a shorter timeout if something in this run has already timed out. The run
/// has failed by then, so there is no point in waiting the full time for twenty tests that hang the
/// same way.
fn patience(deadline: Duration) -> Duration {
    if GIVEN_UP.load(Ordering::Relaxed) {
        deadline.min(SHORT)
    } else {
        deadline
    }
}

/// Records that a wait timed out.
fn give_up() {
    GIVEN_UP.store(true, Ordering::Relaxed);
}

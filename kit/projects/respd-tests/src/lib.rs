//! The commands, the model and the checks that the stages of respd share.
//!
//! [`tcp_tests`] starts the server and opens connections, and the [`Redis`] trait teaches those
//! connections Redis's protocol:
//!
//! ```no_run
//! use respd_tests::{Redis, error, ok};
//! use tcp_tests::Server;
//!
//! let server = Server::start();
//! let mut ann = server.connect("ann");
//! ann.check("SET visits 41", ok());
//! ann.check("INCR visits", 42);
//! ann.check("MGET visits nothing", [Some("42"), None]);
//! ann.check("INCR", error("ERR"));
//! ```

mod client;
mod command;
pub mod contention;
mod expiry;
mod files;
mod interleaving;
mod model;
mod pair;
mod race;
mod random;
mod redis_cli;
mod reply;
mod slot;
mod torn;
mod workload;

pub use client::Redis;
pub use command::{Command, command};
pub use expiry::Expiry;
pub use files::file_sizes;
pub use interleaving::check_interleavings;
pub use pair::{Pair, replica_of};
pub use race::{check_atomicity, race};
pub use reply::{Reply, error, ok, pong};
pub use slot::slot;
pub use torn::check_torn;
pub use workload::Workload;

//! Black-box tests for an HTTP service that runs as a separate process, in any language.
//!
//! ```no_run
//! use http_tests::{Service, json};
//!
//! let service = Service::start();
//! let created = service.post("/notes").json(json!({"text": "Hi"})).send();
//! let id = created.expect_status(201).capture("/id", "ID");
//! service.restart();
//! let note = service.get(&format!("/notes/{id}")).about("after a restart").send();
//! note.expect_status(200).expect_json("/text", "Hi");
//! ```
//!
//! # The service
//!
//! [`subprocess`] runs the service, and this crate talks to it. [`Service::start`] returns a new
//! process with its own `PORT` and an empty `DATA_DIR`. It inherits all other variables. It's ready
//! once it sends any HTTP response to `GET /health`. `BACKLINGS_STAGE` names the stage, for the
//! `backlings serve` command in a failure report.
//!
//! A start takes seconds with some frameworks, so prefer [`Service::shared`], unless the test signals
//! or restarts the service, injects a fault, or checks something global, such as an unfiltered list.
//!
//! # Databases and replicas
//!
//! If `BACKLINGS_POSTGRES_URL` is set, each service also gets an empty [`Database`] in `DATABASE_URL`,
//! and if `BACKLINGS_REDIS_URL` is set, an empty Redis database in `REDIS_URL`. Services that share a
//! database also share their captured values and their failure report:
//!
//! ```no_run
//! use http_tests::{Database, Launch};
//!
//! let database = Database::create();
//! let replica = |name| Launch::new().database(&database).name(name);
//! let [a, b] = Launch::start_together([replica("replica A"), replica("replica B")]);
//! ```
//!
//! # Failures
//!
//! A failed check panics with a short message, such as `GET /notes/ID after a restart: expected
//! status 200, got 404`. backlings recognizes known mistakes by that message, so it must be the same
//! in every run: keep ports, tokens, IDs and times out of your own messages, and use
//! [`Response::capture`] for values that the service generates. The details are printed to stdout, also
//! when an ordinary assertion fails: the request, the response, that request's log lines, and `curl`
//! commands that reproduce the failure. If the commands don't fit on the screen, they go into a script
//! in the directory `BACKLINGS_REPLAY_DIR`.
//!
//! The details also show the last two fields that the test read since its previous check. So read both
//! sides of a comparison in the check itself, as in `new.expect(new.at(p) == old.at(p), message)`.
//!
//! # Limitations
//!
//! The client speaks HTTP/1.1 without TLS and opens one connection per request. The limitations of
//! [`subprocess`] apply too.

mod companion;
mod compared;
mod config;
mod config_error;
mod cpu_bound;
mod curl;
mod database;
mod dotenv;
mod http;
mod jwt;
mod launch;
mod layout;
mod pool;
mod printer;
mod readiness;
mod report;
mod reproduce;
mod request;
mod request_log;
mod response;
mod server_url;
mod service;
mod session;
mod slot;
#[cfg(all(test, unix))]
mod tests;
mod transcript;
pub mod wire;

use std::panic::resume_unwind;
use std::sync::Barrier;
use std::thread;

pub use companion::Companion;
pub use database::Database;
pub use dotenv::dotenv_variables;
pub use launch::Launch;
pub use printer::{Advice, advise};
pub use request::{NoResponse, Pending, Request};
pub use response::Response;
pub use serde_json::{Value, json};
pub use server_url::ServerUrl;
pub use service::Service;
pub use session::{Rows, Session};
pub use subprocess::report::{log_section, section};
pub use subprocess::{
    EVENTS_VARIABLE, EXPECTED_STATE, PATIENCE, Port, STARTUP_LIMIT, Signal, TempDir, Wait,
    is_linux, kill_descendants_on_exit, lock, poll, poll_for, project_dir, record_received,
};

/// Calls `work(0)` to `work(threads - 1)` at the same time, and returns the results in that order.
///
/// Return the responses and check them afterward, so that the first failure is always the same one.
pub fn concurrently<T: Send>(threads: usize, work: impl Fn(usize) -> T + Sync) -> Vec<T> {
    let (barrier, work) = (&Barrier::new(threads), &work);
    thread::scope(|scope| {
        let spawn = |index| {
            scope.spawn(move || {
                barrier.wait();
                work(index)
            })
        };
        let handles: Vec<_> = (0..threads).map(spawn).collect();
        let results = handles.into_iter().map(|handle| handle.join());
        results
            .map(|result| result.unwrap_or_else(|panic| resume_unwind(panic)))
            .collect()
    })
}

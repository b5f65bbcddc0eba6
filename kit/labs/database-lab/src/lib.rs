//! Runs a learner's SQL on PostgreSQL, and their Lua on Redis, for the labs that need no Rust.
//!
//! ```no_run
//! use database_lab::{Database, Script, same};
//! use learner_files::Queries;
//!
//! let deposit = Script::new(&Queries::read("bank.sql", &["deposit"]), "deposit");
//! let db = Database::new("CREATE TABLE accounts AS SELECT 0 AS balance");
//! let first = db.start_paused("AFTER UPDATE ON accounts", &deposit.bigint(5));
//! let second = db.start(&deposit.bigint(7));
//! db.resume();
//! first.finish();
//! second.finish();
//! same("the balance is wrong", db.text("SELECT balance FROM accounts"), "12");
//! ```
//!
//! Tests take turns, because advisory locks, event triggers and `pg_stat_activity` span schemas.
//! So a test can have only one [`Database`] or [`Redis`] at a time. Their data stays until backlings
//! resets the server. The learner's code runs as the superuser, so this is not a sandbox.

mod connection;
mod database;
mod errors;
mod lua;
mod plan;
mod redis;
mod script;

use std::fmt::Display;
use std::time::Duration;
use std::{env, thread};

use http_tests::ServerUrl;
use test_events::Facts;

pub use connection::{Connection, Outcome, SqlError};
pub use database::{Call, Database};
pub use plan::{Budget, Plan};
pub use redis::{Redis, Reply};
pub use script::Script;

/// How long the learner's code may run when no test is holding it up.
const TIME_LIMIT: Duration = Duration::from_secs(4);

/// Fails the test unless both values are displayed the same way. `what` is the message's first
/// line, which says what is wrong.
#[track_caller]
pub fn same(what: &str, got: impl Display, expected: impl Display) {
    let (got, expected) = (got.to_string(), expected.to_string());
    if got != expected {
        let message = format!("{what}\nexpected: {expected}\ngot:      {got}");
        Facts::about(&message).comparison(&expected, &got).report();
        panic!("{message}");
    }
}

fn url(variable: &str) -> String {
    env::var(variable).unwrap_or_else(|_| {
        panic!("{variable} is not set. Use `backlings run`, which starts the server for you.")
    })
}

/// Says how to connect, and keeps the caller's sessions open until `backlings serve` ends.
fn serve(variable: &str, advice: &str) -> ! {
    let url = url(variable);
    println!("\nIn another terminal, run:\n");
    println!("  export {variable}={url}");
    println!("  {}\n\n{advice}", ServerUrl::client_command(&url));
    loop {
        thread::park();
    }
}

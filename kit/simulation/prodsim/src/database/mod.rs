//! A SQL database with a connection pool and read replicas.
//!
//! Statements really run, in SQLite. The time that a statement takes is proportional to the work
//! that SQLite did for it, so indexes and query plans matter. Transactions are atomic and don't
//! overlap, which means that there are no row locks.

mod pool;
mod row;
mod server;
mod transaction;

use std::fmt;
use std::time::Duration;

pub use pool::{Connection, Pool, PoolOptions};
pub use row::Row;
pub use server::DatabaseServer;
pub use transaction::Transaction;

#[doc(hidden)]
pub use serde_json::json as __json;

/// Builds the parameters of a statement, which refers to them as `?1`, `?2` and so on.
///
/// A list is passed as JSON text, so you can write `WHERE id IN (SELECT value FROM json_each(?1))`.
#[macro_export]
macro_rules! params {
    ($($value:expr),* $(,)?) => { &[$($crate::database::__json!($value)),*] };
}

/// The size and speed of a database server.
#[derive(Clone, Copy, Debug)]
pub struct DatabaseOptions {
    /// How many statements run at a time. The others wait in a queue.
    pub cores: usize,
    /// How many connections the server accepts from all pods combined.
    pub max_connections: usize,
    /// The CPU time that every statement takes, regardless of what it does.
    pub statement_cost: Duration,
    /// The CPU time for each instruction of SQLite's virtual machine. Scanning a row takes about
    /// five. Raise this to make a small table behave like a large one.
    pub instruction_cost: Duration,
    /// A statement that uses this much CPU time is logged, along with its plan.
    pub slow_query_threshold: Duration,
}

impl Default for DatabaseOptions {
    fn default() -> Self {
        Self {
            cores: 4,
            max_connections: 100,
            statement_cost: Duration::from_millis(1),
            instruction_cost: Duration::from_micros(10),
            slow_query_threshold: Duration::from_millis(100),
        }
    }
}

/// A failed database operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// No connection became available within the pool's `acquire_timeout`.
    PoolTimedOut,
    /// The pool has been closed.
    PoolClosed,
    /// The server has reached its connection limit.
    TooManyConnections,
    /// The server is down.
    Unavailable,
    /// A replica was asked to write.
    ReadOnly,
    /// A statement violated a constraint, such as `UNIQUE`.
    Constraint(String),
    /// A statement is invalid.
    Sql(String),
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::PoolTimedOut => "timed out waiting for a connection from the pool",
            Self::PoolClosed => "the connection pool is closed",
            Self::TooManyConnections => "the database has too many clients already",
            Self::Unavailable => "the database is not accepting connections",
            Self::ReadOnly => "cannot write to a read-only replica",
            Self::Constraint(message) | Self::Sql(message) => message,
        })
    }
}

impl std::error::Error for Error {}

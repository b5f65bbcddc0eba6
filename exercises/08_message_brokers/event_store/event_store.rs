//! # An event store: versions, snapshots, upcasters
//!
//! The bank's events need a home. Several servers write to it, and their clocks disagree. Some streams are
//! very long, and some events are years old. Build the store on the tables of `SCHEMA`.
//!
//! 1. `append` stores all its events as they are, or none. It returns the stream's new version. Each
//!    stream numbers its events from 1, and one without events has version 0.
//! 2. If the version is not as expected, `append` gives `Conflict` with the actual version, even for an
//!    empty list. No other writer may get in between the check and the write.
//! 3. `upcast` brings "Deposited" to schema 3. From 1 to 2, the integer "euros" is replaced by "cents",
//!    100 for each. From 2 to 3, "currency": "EUR" is added. Other fields, kinds and schemas stay as they
//!    are.
//! 4. `read_stream` gives a stream's events with a version above `after`, by version. `read_all` gives the
//!    first `limit` events of all streams with a position above `after`, by position. Both upcast.
//! 5. `load` replays a stream with `Account::apply`. If its snapshot has exactly `SNAPSHOT_SCHEMA`, it
//!    begins there and reads only the later events. Any other snapshot is ignored. `snapshot` saves what
//!    `load` gives, in place of the stream's old snapshot, which stays if that fails.
//! 6. Only `append` and `snapshot` write. Each error of SQLite or of JSON is returned.
//!
//! An example: two events are appended with `NoStream`, which gives 2. After a snapshot, one more is
//! appended with `Exact(2)`. Now `load` reads one event, and another `Exact(2)` gives `Conflict(3)`.
//!
//! `db.transaction_with_behavior(TransactionBehavior::Immediate)?` takes the write lock at once. The
//! transaction is rolled back unless you call `commit`.
//!
//! How it is judged: SQLite refuses each statement and commit in turn. A second writer cuts in before each
//! statement. The steps that SQLite takes for a `load` are counted.

use rusqlite::{Connection, OptionalExtension, Params, TransactionBehavior, params};
use serde_json::Value;
use std::collections::BTreeMap;

/// SQLite chooses `position`. `at` is the writer's clock. `data` and `balances` are JSON.
pub const SCHEMA: &str = "
    CREATE TABLE events (
        position INTEGER PRIMARY KEY, stream TEXT, version INTEGER,
        kind TEXT, schema INTEGER, data TEXT, at INTEGER, UNIQUE (stream, version));
    CREATE TABLE snapshots (stream TEXT PRIMARY KEY, schema INTEGER, version INTEGER, balances TEXT);";
pub const SNAPSHOT_SCHEMA: i64 = 2;

/// `NoStream` means the same as `Exact(0)`.
#[derive(Clone, Copy, Debug)]
pub enum Expected {
    Any,
    NoStream,
    Exact(i64),
}

/// `data` is an object with the fields that its kind and schema need.
#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    pub kind: String,
    pub schema: i64,
    pub data: Value,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Stored {
    pub position: i64,
    pub stream: String,
    pub version: i64,
    pub event: Event,
}

#[derive(Debug, PartialEq)]
pub enum Error {
    Conflict(i64),
    Storage(String),
}

/// Given: `?` turns errors of SQLite and JSON into `Storage`.
impl<E: std::error::Error> From<E> for Error {
    fn from(error: E) -> Self {
        Self::Storage(error.to_string())
    }
}

#[derive(Debug, Default, PartialEq)]
pub struct Account {
    pub version: i64,
    /// Cents for each currency.
    pub balances: BTreeMap<String, i64>,
}

impl Account {
    /// Given: it understands only the newest schemas.
    pub fn apply(&mut self, event: &Event) {
        self.version += 1;
        if let (Some(currency), Some(cents)) = (
            event.data["currency"].as_str(),
            event.data["cents"].as_i64(),
        ) {
            let sign = if event.kind == "Deposited" { 1 } else { -1 };
            *self.balances.entry(currency.into()).or_default() += sign * cents;
        }
    }
}

/// Given: runs a `SELECT * FROM events ...`, and passes each event through your `upcast`.
fn select(db: &Connection, sql: &str, values: impl Params) -> Result<Vec<Stored>, Error> {
    db.prepare(sql)?
        .query_and_then(values, |row| {
            let event = Event {
                kind: row.get("kind")?,
                schema: row.get("schema")?,
                data: serde_json::from_str(&row.get::<_, String>("data")?)?,
            };
            Ok(Stored {
                position: row.get("position")?,
                stream: row.get("stream")?,
                version: row.get("version")?,
                event: upcast(event),
            })
        })?
        .collect()
}

pub fn append(
    db: &mut Connection,
    stream: &str,
    expected: Expected,
    events: &[Event],
    at: i64,
) -> Result<i64, Error> {
    todo!("step 1: check the version and insert, in one transaction")
}

pub fn upcast(mut event: Event) -> Event {
    todo!("step 2: go from one schema to the next")
}

pub fn read_stream(db: &Connection, stream: &str, after: i64) -> Result<Vec<Stored>, Error> {
    todo!("step 3: select from one stream")
}

pub fn read_all(db: &Connection, after: i64, limit: u32) -> Result<Vec<Stored>, Error> {
    todo!("step 4: select a page of all streams")
}

pub fn load(db: &Connection, stream: &str) -> Result<Account, Error> {
    todo!("step 5: begin at the snapshot, and apply the rest")
}

/// The column `balances` gets `serde_json::to_string(&account.balances)`.
pub fn snapshot(db: &Connection, stream: &str) -> Result<(), Error> {
    todo!("step 6: save the state with its version")
}

#[cfg(test)]
mod tests;

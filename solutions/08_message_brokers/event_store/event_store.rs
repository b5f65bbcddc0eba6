use rusqlite::{Connection, OptionalExtension, Params, TransactionBehavior, params};
use serde_json::Value;
use std::collections::BTreeMap;

/// SQLite assigns `position`. `at` is the writer's timestamp. `data` and `balances` are JSON.
pub const SCHEMA: &str = "
    CREATE TABLE events (
        position INTEGER PRIMARY KEY, stream TEXT, version INTEGER,
        kind TEXT, schema INTEGER, data TEXT, at INTEGER, UNIQUE (stream, version));
    CREATE TABLE snapshots (stream TEXT PRIMARY KEY, schema INTEGER, version INTEGER, balances TEXT);";
pub const SNAPSHOT_SCHEMA: i64 = 2;

/// `NoStream` is equivalent to `Exact(0)`.
#[derive(Clone, Copy, Debug)]
pub enum Expected {
    Any,
    NoStream,
    Exact(i64),
}

/// `data` is an object with the fields required by the event's kind and schema.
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

/// Given. Lets `?` convert SQLite and JSON errors to `Storage`.
impl<E: std::error::Error> From<E> for Error {
    fn from(error: E) -> Self {
        Self::Storage(error.to_string())
    }
}

#[derive(Debug, Default, PartialEq)]
pub struct Account {
    pub version: i64,
    /// The balance in cents for each currency.
    pub balances: BTreeMap<String, i64>,
}

impl Account {
    /// Given. Supports only the latest schemas.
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

/// Given. Runs a `SELECT * FROM events ...` query and passes each event through your `upcast`.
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
    // Take the write lock before reading the version, so that no writer can get in between the
    // check and the inserts.
    let tx = db.transaction_with_behavior(TransactionBehavior::Immediate)?;
    let mut version: i64 = tx.query_row(
        "SELECT coalesce(max(version), 0) FROM events WHERE stream = ?",
        [stream],
        |row| row.get(0),
    )?;

    // Optimistic concurrency control: the caller's decision holds only for the version that it saw.
    let wanted = match expected {
        Expected::Any => version,
        Expected::NoStream => 0,
        Expected::Exact(wanted) => wanted,
    };
    if version != wanted {
        return Err(Error::Conflict(version));
    }

    for event in events {
        version += 1;
        tx.execute(
            "INSERT INTO events VALUES (NULL, ?, ?, ?, ?, ?, ?)",
            params![
                stream,
                version,
                event.kind,
                event.schema,
                event.data.to_string(),
                at
            ],
        )?;
    }

    tx.commit()?;
    Ok(version)
}

pub fn upcast(mut event: Event) -> Event {
    // Each round moves up one schema, so a new schema needs only one more step.
    while let Some(data) = event.data.as_object_mut() {
        match (event.kind.as_str(), event.schema) {
            ("Deposited", 1) => {
                let euros = data.remove("euros").and_then(|euros| euros.as_i64());
                data.insert("cents".into(), euros.map(|euros| euros * 100).into())
            }
            ("Deposited", 2) => data.insert("currency".into(), "EUR".into()),
            _ => break,
        };
        event.schema += 1;
    }
    event
}

pub fn read_stream(db: &Connection, stream: &str, after: i64) -> Result<Vec<Stored>, Error> {
    select(
        db,
        "SELECT * FROM events WHERE stream = ? AND version > ? ORDER BY version",
        (stream, after),
    )
}

pub fn read_all(db: &Connection, after: i64, limit: u32) -> Result<Vec<Stored>, Error> {
    // Order by position, because the writers' clocks aren't synchronized.
    select(
        db,
        "SELECT * FROM events WHERE position > ? ORDER BY position LIMIT ?",
        (after, limit),
    )
}

pub fn load(db: &Connection, stream: &str) -> Result<Account, Error> {
    // A snapshot is only a cache. One with another schema is ignored, and the events rebuild the
    // state.
    let snapshot_row: Option<(i64, String)> = db
        .query_row(
            "SELECT version, balances FROM snapshots WHERE stream = ? AND schema = ?",
            (stream, SNAPSHOT_SCHEMA),
            |row| row.try_into(),
        )
        .optional()?;
    let mut account = match snapshot_row {
        Some((version, json)) => Account {
            version,
            balances: serde_json::from_str(&json)?,
        },
        None => Account::default(),
    };

    // Replay only the events after the snapshot.
    for stored in read_stream(db, stream, account.version)? {
        account.apply(&stored.event);
    }
    Ok(account)
}

/// Store `serde_json::to_string(&account.balances)` in the `balances` column.
pub fn snapshot(db: &Connection, stream: &str) -> Result<(), Error> {
    let account = load(db, stream)?;
    let json = serde_json::to_string(&account.balances)?;
    db.execute(
        "INSERT OR REPLACE INTO snapshots VALUES (?, ?, ?, ?)",
        (stream, SNAPSHOT_SCHEMA, account.version, json),
    )?;
    Ok(())
}

#[cfg(test)]
mod tests;

//! The PostgreSQL database. All of Conduit's SQL is in this module and in `migrations/`.
//!
//! Values always reach PostgreSQL as bound parameters and never as part of the SQL text, which
//! rules out SQL injection.

pub mod account_deletion;
pub mod articles;
pub mod comments;
pub mod feed;
pub mod idempotency_keys;
pub mod locks;
pub mod login_attempts;
mod migrations;
pub mod outbox;
mod pool;
pub mod profiles;
pub mod tags;
pub mod tips;
pub mod users;

use chrono::{DateTime, SecondsFormat, Utc};
use tokio_postgres::Row;

pub use pool::Pool;

/// To change the schema, add a file at the end. Editing an old one has no effect on the databases
/// that have already applied it.
pub const MIGRATIONS: &[&str] = &[
    include_str!("../../migrations/0001_schema.sql"),
    include_str!("../../migrations/0002_login_attempts.sql"),
    include_str!("../../migrations/0003_indexes.sql"),
    include_str!("../../migrations/0004_outbox.sql"),
    include_str!("../../migrations/0005_outbox_trace_context.sql"),
    include_str!("../../migrations/0006_article_language.sql"),
    include_str!("../../migrations/0007_tips.sql"),
    include_str!("../../migrations/0008_account_deletion.sql"),
    include_str!("../../migrations/0009_write_counts.sql"),
];

pub type Result<T> = std::result::Result<T, tokio_postgres::Error>;

/// Tells a lost connection from a statement that is wrong. SQLSTATE codes that start with 08 are
/// connection errors, and those that start with 57P mean that the server ended the session.
pub fn is_outage(error: &tokio_postgres::Error) -> bool {
    let code = error.code().map_or("", |state| state.code());
    error.is_closed() || code.starts_with("08") || code.starts_with("57P")
}

/// Returns whether `lock_timeout` or `statement_timeout` has canceled the statement.
pub fn is_timeout(error: &tokio_postgres::Error) -> bool {
    let code = error.code().map_or("", |state| state.code());
    // These are `lock_not_available` and `query_canceled`.
    code == "55P03" || code == "57014"
}

/// PostgreSQL rejects a string that contains NUL, even one that is only compared with a column.
pub fn can_store(text: &str) -> bool {
    !text.contains('\0')
}

/// Reads a `timestamptz` column in RFC 3339 format, such as `2025-01-31T09:30:00.123456Z`.
fn timestamp(row: &Row, column: &str) -> Result<String> {
    let time: DateTime<Utc> = row.try_get(column)?;
    Ok(time.to_rfc3339_opts(SecondsFormat::Micros, true))
}

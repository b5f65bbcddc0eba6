//! Advisory locks, for things that have no row to lock yet, such as a slug that is still free.

use tokio_postgres::Client;

use crate::db::Result;

/// Waits until no other transaction holds the lock with this name, and then holds it until the
/// current transaction ends. If two names have the same hash, they only wait for each other.
pub async fn acquire(conn: &Client, name: &str) -> Result<()> {
    let sql = "SELECT pg_advisory_xact_lock(hashtextextended($1, 0))";
    conn.execute(sql, &[&name]).await?;
    Ok(())
}

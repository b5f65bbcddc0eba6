//! Queries on the balances, a projection that can be thrown away and rebuilt from the ledger.

use tokio_postgres::Client;

use crate::db::{Result, can_store};
use crate::payments::models::Entry;

pub async fn find(conn: &Client, account: &str) -> Result<i64> {
    if !can_store(account) {
        return Ok(0);
    }
    let sql = "SELECT balance FROM projections.balances WHERE account = $1";
    let row = conn.query_opt(sql, &[&account]).await?;
    row.map_or(Ok(0), |row| row.try_get("balance"))
}

/// Call this in the transaction that inserts the entry.
pub async fn apply(conn: &Client, entry: &Entry) -> Result<()> {
    let sql = "INSERT INTO projections.balances AS stored (account, balance) VALUES ($1, $2)
               ON CONFLICT (account) DO UPDATE SET balance = stored.balance + excluded.balance";
    conn.execute(sql, &[&entry.account, &entry.amount]).await?;
    Ok(())
}

/// Call this in a transaction. Readers see the old balances until it commits.
///
/// The lock waits for the writers that have already changed a balance, so the sum includes their
/// entries. The other writers wait for the rebuild, and add their amounts afterward.
pub async fn rebuild(conn: &Client) -> Result<()> {
    conn.batch_execute(
        "LOCK TABLE projections.balances IN EXCLUSIVE MODE;
         DELETE FROM projections.balances;
         INSERT INTO projections.balances
         SELECT account, sum(amount) FROM ledger.entries GROUP BY account;",
    )
    .await
}

pub async fn request_rebuild(conn: &Client) -> Result<()> {
    conn.batch_execute("INSERT INTO rebuild_requests DEFAULT VALUES")
        .await
}

/// Returns whether there were any. They come back if the transaction doesn't commit.
pub async fn take_rebuild_requests(conn: &Client) -> Result<bool> {
    Ok(conn.execute("DELETE FROM rebuild_requests", &[]).await? > 0)
}

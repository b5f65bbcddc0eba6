//! Queries on the ledger's entries. There is no UPDATE or DELETE here, and there must never be one.

use tokio_postgres::Client;

use crate::db::{Result, can_store};
use crate::payments::models::{Entry, EntryType, HistoryItem};

pub async fn insert(conn: &Client, kind: EntryType, reference: &str, entry: &Entry) -> Result<()> {
    conn.execute(
        "INSERT INTO ledger.entries (type, reference, account, amount) VALUES ($1, $2, $3, $4)",
        &[&kind.as_str(), &reference, &entry.account, &entry.amount],
    )
    .await?;
    Ok(())
}

/// Returns the entries of one transaction, or none if it doesn't exist.
pub async fn find(conn: &Client, kind: EntryType, reference: &str) -> Result<Vec<Entry>> {
    let sql = "SELECT account, amount FROM ledger.entries WHERE type = $1 AND reference = $2";
    let rows = conn.query(sql, &[&kind.as_str(), &reference]).await?;
    rows.iter()
        .map(|row| Ok(Entry::new(row.try_get("account")?, row.try_get("amount")?)))
        .collect()
}

pub async fn sum(conn: &Client, account: &str) -> Result<i64> {
    let sql = "SELECT coalesce(sum(amount), 0)::bigint FROM ledger.entries WHERE account = $1";
    conn.query_one(sql, &[&account]).await?.try_get(0)
}

/// Returns an account's entries, oldest first.
pub async fn history(conn: &Client, account: &str) -> Result<Vec<HistoryItem>> {
    if !can_store(account) {
        return Ok(Vec::new());
    }
    let sql = "SELECT type, reference, amount FROM ledger.entries WHERE account = $1 ORDER BY id";
    let rows = conn.query(sql, &[&account]).await?;
    rows.iter()
        .map(|row| {
            Ok(HistoryItem {
                r#type: row.try_get("type")?,
                reference: row.try_get("reference")?,
                amount: row.try_get("amount")?,
            })
        })
        .collect()
}

//! Queries on tips.

use std::error::Error;

use tokio_postgres::Client;
use tokio_postgres::types::{FromSql, Type};

use crate::db::{Result, can_store};
use crate::models::{Tip, TipStatus};

pub async fn insert(
    conn: &Client,
    tip: &Tip,
    reader_id: &str,
    key: &str,
    article_id: i64,
) -> Result<()> {
    conn.execute(
        "INSERT INTO tips (id, reader_id, article_id, amount, idempotency_key, fingerprint)
         VALUES ($1, $2, $3, $4, $5, $6)",
        &[
            &tip.id,
            &reader_id,
            &article_id,
            &tip.amount,
            &key,
            &tip.fingerprint,
        ],
    )
    .await?;
    Ok(())
}

/// Returns `false`, and changes nothing, unless the tip exists and has the status `from`.
pub async fn advance(conn: &Client, id: &str, from: TipStatus, to: TipStatus) -> Result<bool> {
    let sql = "UPDATE tips SET status = $3 WHERE id = $1 AND status = $2";
    let changed = conn
        .execute(sql, &[&id, &from.as_str(), &to.as_str()])
        .await?;
    Ok(changed == 1)
}

/// Returns whether the tip's article still exists. Deleting the article has to update the tip, so
/// the lock keeps the result true until the transaction ends.
pub async fn lock_and_check_article(conn: &Client, id: &str) -> Result<bool> {
    let sql = "SELECT 1 FROM tips WHERE id = $1 AND article_id IS NOT NULL FOR UPDATE";
    Ok(conn.query_opt(sql, &[&id]).await?.is_some())
}

pub async fn find_by_id(conn: &Client, reader_id: &str, id: &str) -> Result<Option<Tip>> {
    find(conn, reader_id, "tips.id", id).await
}

pub async fn find_by_key(conn: &Client, reader_id: &str, key: &str) -> Result<Option<Tip>> {
    find(conn, reader_id, "idempotency_key", key).await
}

/// `column` is `'static`, which keeps text from a request out of the SQL.
async fn find(
    conn: &Client,
    reader_id: &str,
    column: &'static str,
    value: &str,
) -> Result<Option<Tip>> {
    if !can_store(value) {
        return Ok(None);
    }
    let sql = format!(
        "SELECT tips.id, amount, status, slug, fingerprint
         FROM tips LEFT JOIN articles ON articles.id = article_id
         WHERE reader_id = $1 AND {column} = $2"
    );
    let Some(row) = conn.query_opt(&sql, &[&reader_id, &value]).await? else {
        return Ok(None);
    };
    Ok(Some(Tip {
        id: row.try_get("id")?,
        amount: row.try_get("amount")?,
        status: row.try_get("status")?,
        article: row.try_get("slug")?,
        fingerprint: row.try_get("fingerprint")?,
    }))
}

impl FromSql<'_> for TipStatus {
    fn from_sql(ty: &Type, raw: &[u8]) -> std::result::Result<Self, Box<dyn Error + Send + Sync>> {
        match <&str>::from_sql(ty, raw)? {
            "pending" => Ok(Self::Pending),
            "succeeded" => Ok(Self::Succeeded),
            "failed" => Ok(Self::Failed),
            "refunding" => Ok(Self::Refunding),
            "refunded" => Ok(Self::Refunded),
            other => Err(format!("unknown tip status {other:?}").into()),
        }
    }

    fn accepts(ty: &Type) -> bool {
        *ty == Type::TEXT
    }
}

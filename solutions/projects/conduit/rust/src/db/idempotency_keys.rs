//! Queries on idempotency keys.

use tokio_postgres::Client;

use crate::db::Result;

pub struct UsedKey {
    /// A hash of the request that first used the key.
    pub fingerprint: Vec<u8>,
    /// The current slug of the article that it created.
    pub slug: String,
}

pub async fn insert(
    conn: &Client,
    user_id: &str,
    key: &str,
    fingerprint: &[u8],
    article_id: i64,
) -> Result<()> {
    conn.execute(
        "INSERT INTO idempotency_keys (user_id, key, fingerprint, article_id)
         VALUES ($1, $2, $3, $4)",
        &[&user_id, &key, &fingerprint, &article_id],
    )
    .await?;
    Ok(())
}

/// Also keeps the article from being renamed or deleted until the transaction ends.
pub async fn find(conn: &Client, user_id: &str, key: &str) -> Result<Option<UsedKey>> {
    let sql = "SELECT fingerprint, slug
               FROM idempotency_keys JOIN articles ON articles.id = article_id
               WHERE user_id = $1 AND key = $2
               FOR KEY SHARE OF articles";
    let Some(row) = conn.query_opt(sql, &[&user_id, &key]).await? else {
        return Ok(None);
    };
    Ok(Some(UsedKey {
        fingerprint: row.try_get("fingerprint")?,
        slug: row.try_get("slug")?,
    }))
}

//! Queries on the outbox, the queue of notifications that the API fills and the workers empty.

use std::time::Duration;

use tokio_postgres::{Client, Row};

use crate::db::Result;
use crate::models::Notification;
use crate::trace_context::TraceContext;

/// Call this in the transaction that inserts the comment, so that neither exists without the other.
pub async fn insert(conn: &Client, comment_id: i64, trace: &TraceContext) -> Result<()> {
    let sql = "INSERT INTO outbox (comment_id, request_id, traceparent) VALUES ($1, $2, $3)";
    conn.execute(sql, &[&comment_id, &trace.request_id, &trace.traceparent()])
        .await?;
    Ok(())
}

/// Leases the notification that has been due for the longest time.
///
/// SKIP LOCKED gives concurrent workers different rows. The row lock ends with this statement, and
/// the lease then hides the row from other workers. If this worker dies, the lease just expires.
pub async fn claim(conn: &Client, lease: Duration) -> Result<Option<Notification>> {
    let sql = "WITH claimed AS (
            UPDATE outbox SET due_at = now() + make_interval(secs => $1), attempts = attempts + 1
            WHERE comment_id = (
                SELECT comment_id FROM outbox WHERE due_at <= now()
                ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED)
            RETURNING comment_id, idempotency_key, attempts, request_id, traceparent)
        SELECT claimed.*, users.email, articles.slug, comments.body
        FROM claimed
        JOIN comments ON comments.id = claimed.comment_id
        JOIN articles ON articles.id = comments.article_id
        JOIN users ON users.id = articles.author_id";
    let row = conn.query_opt(sql, &[&lease.as_secs_f64()]).await?;
    row.as_ref().map(from_row).transpose()
}

/// The attempt number is a fencing token. If the lease has expired and another worker has claimed
/// the row, this statement matches nothing and leaves that worker's lease alone.
pub async fn retry_later(conn: &Client, claimed: &Notification, delay: Duration) -> Result<()> {
    conn.execute(
        "UPDATE outbox SET due_at = now() + make_interval(secs => $3)
         WHERE comment_id = $1 AND attempts = $2",
        &[&claimed.comment_id, &claimed.attempt, &delay.as_secs_f64()],
    )
    .await?;
    Ok(())
}

pub async fn delete(conn: &Client, comment_id: i64) -> Result<()> {
    let sql = "DELETE FROM outbox WHERE comment_id = $1";
    conn.execute(sql, &[&comment_id]).await?;
    Ok(())
}

/// Includes the notifications that are being delivered or are waiting for a retry.
pub async fn count(conn: &Client) -> Result<i64> {
    let sql = "SELECT count(*) FROM outbox";
    conn.query_one(sql, &[]).await?.try_get(0)
}

fn from_row(row: &Row) -> Result<Notification> {
    Ok(Notification {
        idempotency_key: row.try_get("idempotency_key")?,
        attempt: row.try_get("attempts")?,
        trace: TraceContext::new(row.try_get("request_id")?, row.try_get("traceparent")?),
        to: row.try_get("email")?,
        article: row.try_get("slug")?,
        comment_id: row.try_get("comment_id")?,
        body: row.try_get("body")?,
    })
}

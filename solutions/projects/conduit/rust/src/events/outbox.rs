//! Queries on the events that are waiting to be published. Each service has its own such table.

use std::time::Duration;

use serde_json::json;
use tokio_postgres::Client;

use crate::db::Result;
use crate::events::Event;

pub struct Message {
    pub id: i64,
    pub routing_key: String,
    pub body: String,
}

/// Call this in the transaction that makes the change, so that neither exists without the other.
pub async fn insert(conn: &Client, event: &Event) -> Result<()> {
    let sql = "INSERT INTO event_outbox (routing_key, body) VALUES ($1, $2)";
    let body = json!(event).to_string();
    conn.execute(sql, &[&event.routing_key(), &body]).await?;
    Ok(())
}

/// Leases the message that has been due for the longest time.
pub async fn claim(conn: &Client, lease: Duration) -> Result<Option<Message>> {
    let sql = "UPDATE event_outbox SET due_at = now() + make_interval(secs => $1)
        WHERE id = (
            SELECT id FROM event_outbox WHERE due_at <= now()
            ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED)
        RETURNING id, routing_key, body";
    let Some(row) = conn.query_opt(sql, &[&lease.as_secs_f64()]).await? else {
        return Ok(None);
    };
    Ok(Some(Message {
        id: row.try_get("id")?,
        routing_key: row.try_get("routing_key")?,
        body: row.try_get("body")?,
    }))
}

pub async fn retry_later(conn: &Client, id: i64, delay: Duration) -> Result<()> {
    let sql = "UPDATE event_outbox SET due_at = now() + make_interval(secs => $2) WHERE id = $1";
    conn.execute(sql, &[&id, &delay.as_secs_f64()]).await?;
    Ok(())
}

pub async fn delete(conn: &Client, id: i64) -> Result<()> {
    let sql = "DELETE FROM event_outbox WHERE id = $1";
    conn.execute(sql, &[&id]).await?;
    Ok(())
}

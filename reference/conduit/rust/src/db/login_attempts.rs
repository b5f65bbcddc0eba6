//! Queries on login attempts. They use the database's clock, which all replicas share.

use std::time::Duration;

use tokio_postgres::Client;

use crate::db::Result;

pub struct Window {
    /// The number of attempts so far, including the current one.
    pub attempts: i64,
    pub seconds_left: f64,
}

/// Counts an attempt, and starts a new window if the last one has ended. This is one atomic
/// statement, so concurrent attempts get different numbers even if they reach different replicas.
pub async fn count(conn: &Client, email: &str, window_length: Duration) -> Result<Window> {
    let sql = "INSERT INTO login_attempts AS stored (email, attempts, window_ends)
        VALUES ($1, 1, now() + make_interval(secs => $2))
        ON CONFLICT (email) DO UPDATE SET
            attempts = CASE WHEN stored.window_ends > now() THEN stored.attempts + 1 ELSE 1 END,
            window_ends = CASE WHEN stored.window_ends > now()
                THEN stored.window_ends ELSE excluded.window_ends END
        RETURNING attempts, date_part('epoch', window_ends - clock_timestamp()) AS seconds_left";
    let seconds = window_length.as_secs_f64();
    let row = conn.query_one(sql, &[&email, &seconds]).await?;
    Ok(Window {
        attempts: row.try_get("attempts")?,
        seconds_left: row.try_get("seconds_left")?,
    })
}

pub async fn delete(conn: &Client, email: &str) -> Result<()> {
    let sql = "DELETE FROM login_attempts WHERE email = $1";
    conn.execute(sql, &[&email]).await?;
    Ok(())
}

pub async fn delete_expired(conn: &Client) -> Result<()> {
    let sql = "DELETE FROM login_attempts WHERE window_ends <= now()";
    conn.execute(sql, &[]).await?;
    Ok(())
}

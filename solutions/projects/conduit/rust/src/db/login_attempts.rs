//! Queries on failed login attempts. They use the database's clock, which all replicas share.

use std::time::Duration;

use tokio_postgres::Client;

use crate::db::Result;

/// If the address has at least `limit` failures, returns the time until its window ends.
pub async fn seconds_blocked(conn: &Client, email: &str, limit: u32) -> Result<Option<f64>> {
    let sql = "SELECT date_part('epoch', window_ends - statement_timestamp()) FROM login_attempts
               WHERE email = $1 AND attempts >= $2 AND window_ends > statement_timestamp()";
    let row = conn.query_opt(sql, &[&email, &i64::from(limit)]).await?;
    row.map(|row| row.try_get(0)).transpose()
}

/// Starts a new window if the last one has ended.
pub async fn count_failure(conn: &Client, email: &str, window_length: Duration) -> Result<()> {
    let sql = "INSERT INTO login_attempts AS stored (email, attempts, window_ends)
        VALUES ($1, 1, statement_timestamp() + make_interval(secs => $2))
        ON CONFLICT (email) DO UPDATE SET
            attempts = CASE WHEN stored.window_ends > statement_timestamp()
                THEN stored.attempts + 1 ELSE 1 END,
            window_ends = CASE WHEN stored.window_ends > statement_timestamp()
                THEN stored.window_ends ELSE excluded.window_ends END";
    let seconds = window_length.as_secs_f64();
    conn.execute(sql, &[&email, &seconds]).await?;
    Ok(())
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

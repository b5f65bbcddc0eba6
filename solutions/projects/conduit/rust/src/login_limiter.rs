//! Slows down password guessing with a fixed-window rate limit for each email. The counts are in
//! the database, so that more replicas don't mean more guesses.

use std::time::Duration;

use axum::http::StatusCode;
use tokio::time::sleep;
use tokio_postgres::Client;

use crate::db::{self, Pool};
use crate::error::ApiError;

const SWEEP_INTERVAL: Duration = Duration::from_secs(600);

#[derive(Clone)]
pub struct LoginLimiter {
    pool: Pool,
    limit: u32,
    window_length: Duration,
}

impl LoginLimiter {
    pub fn new(pool: Pool, limit: u32, window_length: Duration) -> Self {
        Self {
            pool,
            limit,
            window_length,
        }
    }

    /// Fails with status 429 if the address has reached the limit.
    pub async fn check(&self, email: &str) -> Result<(), ApiError> {
        let conn = self.pool.get().await?;
        self.check_key(&conn, &key(email)).await
    }

    /// Counts a failure, or clears the count after a success.
    ///
    /// This checks the limit again, because concurrent guesses can all pass the first check while
    /// their passwords are being hashed. A guess over the limit never learns whether it was right.
    pub async fn record(&self, email: &str, succeeded: bool) -> Result<(), ApiError> {
        let key = key(email);
        let mut conn = self.pool.get().await?;
        let tx = conn.transaction().await?;
        // The lock makes the check and the update atomic, across all replicas.
        db::locks::acquire(tx.client(), &format!("login {key}")).await?;
        self.check_key(tx.client(), &key).await?;
        if succeeded {
            db::login_attempts::delete(tx.client(), &key).await?;
        } else {
            db::login_attempts::count_failure(tx.client(), &key, self.window_length).await?;
        }
        Ok(tx.commit().await?)
    }

    async fn check_key(&self, conn: &Client, key: &str) -> Result<(), ApiError> {
        let Some(seconds) = db::login_attempts::seconds_blocked(conn, key, self.limit).await?
        else {
            return Ok(());
        };
        let error = ApiError::new(
            StatusCode::TOO_MANY_REQUESTS,
            "credentials",
            "too many failed logins",
        );
        // Round up, so that a client that waits this long isn't rejected again.
        Err(error.retry_after(seconds.ceil() as u64))
    }

    /// Removes expired windows now and then, so that made-up emails can't fill the table.
    pub async fn sweep_periodically(self) {
        loop {
            sleep(SWEEP_INTERVAL).await;
            if let Err(error) = self.sweep().await {
                tracing::warn!("can't remove expired login attempts: {error:#}");
            }
        }
    }

    async fn sweep(&self) -> anyhow::Result<()> {
        let conn = self.pool.get().await?;
        Ok(db::login_attempts::delete_expired(&conn).await?)
    }
}

/// Logins ignore the case of an email, so the limit has to ignore it too.
fn key(email: &str) -> String {
    email.to_ascii_lowercase()
}

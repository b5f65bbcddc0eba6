//! Slows down password guessing with a fixed-window rate limit for each email. The counts are in
//! the database, so that more replicas don't mean more guesses.

use std::time::Duration;

use axum::http::StatusCode;
use tokio::time::sleep;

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

    /// Counts an attempt, and fails with status 429 if there were none left.
    ///
    /// An attempt counts before its password is checked. If it only counted afterward, any number
    /// of concurrent guesses could pass this check while the first one was still being hashed.
    pub async fn attempt(&self, email: &str) -> Result<(), ApiError> {
        let conn = self.pool.get().await?;
        let window = db::login_attempts::count(&conn, &key(email), self.window_length).await?;
        if window.attempts <= self.limit.into() {
            return Ok(());
        }
        let error = ApiError::new(
            StatusCode::TOO_MANY_REQUESTS,
            "credentials",
            "too many failed logins",
        );
        // Round up, so that a client that waits this long isn't rejected again.
        Err(error.retry_after(window.seconds_left.ceil().max(1.0) as u64))
    }

    /// Forgets the attempts after a successful login.
    pub async fn clear(&self, email: &str) -> Result<(), ApiError> {
        let conn = self.pool.get().await?;
        Ok(db::login_attempts::delete(&conn, &key(email)).await?)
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

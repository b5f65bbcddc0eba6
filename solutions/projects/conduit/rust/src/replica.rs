//! Sends reads to a PostgreSQL standby, with read-your-writes consistency.
//!
//! Each write increments a counter in its user's row, after the commit and before the response.
//! A standby replays commits in order, so once it has the new count, it also has the write.
//! Authentication already reads that row from the primary, so every API replica knows the count.

use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use anyhow::Context;
use deadpool_postgres::Object;

use crate::config::ReplicaConfig;
use crate::db::{self, Pool};
use crate::error::ApiError;
use crate::models::User;
use crate::server::Server;

#[derive(Clone)]
pub struct ReadRouter {
    primary: Pool,
    standby: Option<Arc<Standby>>,
}

struct Standby {
    pool: Pool,
    /// After a failure, reads skip the standby for a while, so that they don't all wait for it.
    skip_until: Mutex<Instant>,
    cooldown: Duration,
}

impl ReadRouter {
    /// Doesn't connect yet, so the API can start while the standby is down.
    pub fn new(config: &ReplicaConfig, server: &Server) -> anyhow::Result<Self> {
        let standby = match &config.url {
            Some(url) => Some(Arc::new(Standby {
                pool: Pool::new(url, server.config.database_pool_size, config.timeout)
                    .context("DATABASE_REPLICA_URL is invalid")?,
                skip_until: Mutex::new(Instant::now()),
                cooldown: config.cooldown,
            })),
            None => None,
        };
        let primary = server.pool.clone();
        Ok(Self { primary, standby })
    }

    /// Runs `query` on the standby if that is up and has the viewer's writes, and otherwise on the
    /// primary. The viewer must have been read from the primary during this request.
    pub async fn read<T, F>(
        &self,
        viewer: Option<&User>,
        query: impl Fn(Object) -> F,
    ) -> Result<T, ApiError>
    where
        F: Future<Output = db::Result<T>>,
    {
        if let Some(standby) = &self.standby
            && standby.is_usable()
        {
            match standby.read(viewer, &query).await {
                Ok(Some(result)) => return Ok(result),
                Ok(None) => {}
                Err(error) => standby.report_failure(&error),
            }
        }
        Ok(query(self.primary.get().await?).await?)
    }

    /// Call this after the write's commit, and don't acknowledge the write if it fails.
    pub async fn record_write(&self, user_id: &str) -> Result<(), ApiError> {
        if self.standby.is_none() {
            return Ok(());
        }
        // An error would make the client repeat a write that has already happened. Counting twice
        // is harmless, so try again first.
        if self.count_write(user_id).await.is_err() {
            self.count_write(user_id).await?;
        }
        Ok(())
    }

    async fn count_write(&self, user_id: &str) -> Result<(), ApiError> {
        let conn = self.primary.get().await?;
        Ok(db::users::count_write(&conn, user_id).await?)
    }
}

impl Standby {
    /// Returns `None` if the standby is missing one of the viewer's writes.
    async fn read<T, F>(
        &self,
        viewer: Option<&User>,
        query: impl Fn(Object) -> F,
    ) -> anyhow::Result<Option<T>>
    where
        F: Future<Output = db::Result<T>>,
    {
        // The check and the query share a connection, in case the URL leads to several standbys.
        let conn = self.pool.get().await?;
        if let Some(user) = viewer
            && !db::users::has_writes_of(&conn, user).await?
        {
            return Ok(None);
        }
        Ok(Some(query(conn).await?))
    }

    fn is_usable(&self) -> bool {
        Instant::now() >= *self.skip_until.lock().unwrap()
    }

    fn report_failure(&self, error: &anyhow::Error) {
        tracing::warn!("can't use the standby: {error:#}");
        *self.skip_until.lock().unwrap() = Instant::now() + self.cooldown;
    }
}

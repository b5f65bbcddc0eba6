//! The connection pool.

use std::time::Duration;

use deadpool_postgres::{Manager, Object, PoolError, Runtime, TimeoutType};
use tokio::time::timeout;
use tokio_postgres::NoTls;

use crate::db::migrations;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);

/// The pool discards closed connections and opens new ones on demand, so the service recovers
/// from an outage without a restart.
#[derive(Clone)]
pub struct Pool {
    connections: deadpool_postgres::Pool,
    max_wait: Duration,
}

impl Pool {
    /// Doesn't connect yet.
    pub fn new(url: &str, size: usize, max_wait: Duration) -> anyhow::Result<Self> {
        let connections = deadpool_postgres::Pool::builder(Manager::new(url.parse()?, NoTls))
            .runtime(Runtime::Tokio1)
            .max_size(size)
            .create_timeout(Some(CONNECT_TIMEOUT))
            .build()?;
        Ok(Self {
            connections,
            max_wait,
        })
    }

    /// Brings the schema up to date.
    pub async fn migrate(&self, migrations: &[&str], lock_timeout: Duration) -> anyhow::Result<()> {
        let mut conn = self.connections.get().await?;
        migrations::apply(&mut conn, migrations, lock_timeout).await
    }

    /// Borrows a connection until the result is dropped.
    ///
    /// A request must return its connection before it takes another one. Otherwise, a few
    /// concurrent requests could each hold one connection and wait for a second.
    pub async fn get(&self) -> Result<Object, PoolError> {
        // One deadline covers both the wait for a free slot and connecting.
        timeout(self.max_wait, self.connections.get())
            .await
            .unwrap_or(Err(PoolError::Timeout(TimeoutType::Wait)))
    }
}

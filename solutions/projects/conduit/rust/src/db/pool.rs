//! The connection pool.

use std::time::Duration;

use deadpool_postgres::{Manager, Object, PoolError, Runtime, TimeoutType};
use tokio::time::timeout;
use tokio_postgres::{Config, NoTls};

use crate::db::migrations;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);

/// Without these limits, requests that wait for one locked row would keep their connections until
/// the pool was empty. They give up sooner than other requests stop waiting for a connection, which
/// by default is after 5 s.
const QUERY_TIMEOUTS: &str = "-c lock_timeout=4s -c statement_timeout=30s";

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
        Self::with_config(with_query_timeouts(url.parse()?), size, max_wait)
    }

    /// Like `new`, but a query may wait for a lock or run for as long as it takes.
    pub fn without_timeouts(url: &str, size: usize, max_wait: Duration) -> anyhow::Result<Self> {
        Self::with_config(url.parse()?, size, max_wait)
    }

    fn with_config(config: Config, size: usize, max_wait: Duration) -> anyhow::Result<Self> {
        let connections = deadpool_postgres::Pool::builder(Manager::new(config, NoTls))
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

/// The URL's own `options` come last, so they take precedence.
fn with_query_timeouts(mut config: Config) -> Config {
    let from_url = config.get_options().unwrap_or_default();
    config.options(format!("{QUERY_TIMEOUTS} {from_url}"));
    config
}

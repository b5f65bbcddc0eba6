//! A Redis connection that is opened on demand and replaced after any failure.

use std::time::Duration;

use anyhow::Context;
use redis::aio::MultiplexedConnection;
use redis::{AsyncConnectionConfig, Client, Cmd, FromRedisValue, RedisResult};
use tokio::sync::Mutex;
use tokio::time::timeout;

pub struct Connection {
    client: Client,
    timeout: Duration,
    /// All requests share one connection. The lock is only held to copy or replace the handle.
    current: Mutex<Option<MultiplexedConnection>>,
}

impl Connection {
    /// Doesn't connect yet, so the service can start while Redis is down.
    pub fn new(url: &str, timeout: Duration) -> RedisResult<Self> {
        Ok(Self {
            client: Client::open(url)?,
            timeout,
            current: Mutex::new(None),
        })
    }

    /// Logs a failure and returns `None`, because no request should fail for lack of a cache.
    pub async fn run<T: FromRedisValue>(&self, command: &Cmd) -> Option<T> {
        let result = timeout(self.timeout, self.send(command)).await;
        match result.context("timed out").and_then(|reply| Ok(reply?)) {
            Ok(reply) => Some(reply),
            Err(error) => {
                tracing::warn!("can't use Redis: {error:#}");
                // A connection that stopped responding may never report an error.
                *self.current.lock().await = None;
                None
            }
        }
    }

    async fn send<T: FromRedisValue>(&self, command: &Cmd) -> RedisResult<T> {
        let current = self.current.lock().await.clone();
        if let Some(mut conn) = current {
            match command.query_async(&mut conn).await {
                // Redis may have closed the connection while it was idle. The cache's commands are
                // all safe to repeat, so this one gets a second chance on a new connection.
                Err(error) if error.is_io_error() => {}
                result => return result,
            }
        }
        // The timeout in `run` replaces the client's own.
        let config = AsyncConnectionConfig::new()
            .set_connection_timeout(None)
            .set_response_timeout(None);
        let mut conn = self
            .client
            .get_multiplexed_async_connection_with_config(&config)
            .await?;
        *self.current.lock().await = Some(conn.clone());
        command.query_async(&mut conn).await
    }
}

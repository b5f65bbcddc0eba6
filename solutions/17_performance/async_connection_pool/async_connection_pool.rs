use driver::{Connection, Database};
use std::sync::Mutex;
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::{Duration, Instant, timeout};

pub mod driver;

#[derive(Debug, Clone, Copy)]
pub struct Config {
    pub max: usize,
    pub max_idle: usize,
    pub check_after: Duration,
    pub max_lifetime: Duration,
    pub checkout_timeout: Duration,
}

#[derive(Debug, PartialEq)]
pub enum PoolError {
    Connect,
    Timeout,
    Closed,
}

struct Idle {
    connection: Connection,
    opened_at: Instant,
    since: Instant,
}

pub struct Pool {
    db: Database,
    config: Config,
    slots: Semaphore,
    idle: Mutex<Vec<Idle>>,
}

pub struct Pooled<'a> {
    pool: &'a Pool,
    /// An `Option`, so that `drop` can take the connection out.
    connection: Option<Connection>,
    opened_at: Instant,
    /// Fields are dropped after `drop` runs, so the connection is already idle when the next caller
    /// gets this slot.
    _slot: SemaphorePermit<'a>,
}

impl Pool {
    pub fn new(db: Database, config: Config) -> Self {
        Self {
            db,
            config,
            slots: Semaphore::new(config.max),
            idle: Mutex::default(),
        }
    }

    pub async fn get(&self) -> Result<Pooled<'_>, PoolError> {
        // The permit frees its slot when it is dropped, so a timeout or a cancellation can't leak
        // one. The semaphore is fair, which serves callers in FIFO order.
        let checkout = async {
            let slot = self.slots.acquire().await.map_err(|_| PoolError::Closed)?;
            let (connection, opened_at) = self.reuse_or_open().await?;
            Ok(Pooled {
                pool: self,
                connection: Some(connection),
                opened_at,
                _slot: slot,
            })
        };

        timeout(self.config.checkout_timeout, checkout)
            .await
            .map_err(|_| PoolError::Timeout)?
    }

    async fn reuse_or_open(&self) -> Result<(Connection, Instant), PoolError> {
        loop {
            // Take the connection out of the pool before checking it. If this future is dropped
            // halfway, the connection is closed instead of being reused in an unknown state.
            let Some(mut idle) = self.idle.lock().unwrap().pop() else {
                break;
            };

            let is_young = || idle.opened_at.elapsed() < self.config.max_lifetime;
            let used_recently = idle.since.elapsed() < self.config.check_after;
            // The checks take time, so check the age again afterward.
            if is_young()
                && (used_recently || idle.connection.ping().await.is_ok())
                && idle.connection.reset().await.is_ok()
                && is_young()
            {
                return Ok((idle.connection, idle.opened_at));
            }
        }

        let connection = self.db.connect().await.map_err(|_| PoolError::Connect)?;
        Ok((connection, Instant::now()))
    }

    pub fn close(&self) {
        self.slots.close();
        self.idle.lock().unwrap().clear();
    }
}

impl Pooled<'_> {
    /// Provided.
    pub fn connection(&mut self) -> &mut Connection {
        self.connection
            .as_mut()
            .expect("the connection is present while checked out")
    }

    pub fn mark_broken(mut self) {
        // `self` is dropped here, which frees the slot for a new connection.
        self.connection = None;
    }
}

impl Drop for Pooled<'_> {
    fn drop(&mut self) {
        let mut idle = self.pool.idle.lock().unwrap();
        let has_room = !self.pool.slots.is_closed() && idle.len() < self.pool.config.max_idle;
        if has_room && let Some(connection) = self.connection.take() {
            idle.push(Idle {
                connection,
                opened_at: self.opened_at,
                since: Instant::now(),
            });
        }
    }
}

#[cfg(test)]
mod tests;

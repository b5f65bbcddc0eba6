//! A service's connection pool.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::time::Duration;

use serde_json::Value;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::{Instant, timeout};
use tracing::field::{Empty, display};
use tracing::{Instrument, Span, info_span};

use super::server::one_line;
use super::{DatabaseServer, Error, Row, Transaction};
use crate::cluster::Process;
use crate::lock;

/// The settings of a connection pool.
#[derive(Clone, Copy, Debug)]
pub struct PoolOptions {
    /// The most connections that the pool opens.
    pub max_connections: usize,
    /// How long [`Pool::acquire`] waits for a connection.
    pub acquire_timeout: Duration,
}

/// A connection pool. Clones share the same connections.
#[derive(Clone)]
pub struct Pool(Arc<Shared>);

pub(super) struct Shared {
    server: DatabaseServer,
    pub(super) process: Arc<Process>,
    options: PoolOptions,
    slots: Arc<Semaphore>,
    open: AtomicUsize,
    in_use: AtomicUsize,
    waiting: AtomicUsize,
}

impl Shared {
    pub(super) fn size(&self) -> usize {
        self.options.max_connections
    }

    pub(super) fn open(&self) -> usize {
        self.open.load(Relaxed)
    }

    pub(super) fn in_use(&self) -> usize {
        self.in_use.load(Relaxed)
    }

    pub(super) fn waiting(&self) -> usize {
        self.waiting.load(Relaxed)
    }
}

/// Counts a caller as waiting until it is dropped.
struct Waiting<'a>(&'a Shared);

impl Drop for Waiting<'_> {
    fn drop(&mut self) {
        self.0.waiting.fetch_sub(1, Relaxed);
    }
}

impl Pool {
    pub(crate) fn new(
        server: DatabaseServer,
        process: &Arc<Process>,
        options: PoolOptions,
    ) -> Self {
        let slots = options.max_connections.min(Semaphore::MAX_PERMITS);
        let shared = Arc::new(Shared {
            server,
            process: Arc::clone(process),
            options,
            slots: Arc::new(Semaphore::new(slots)),
            open: AtomicUsize::new(0),
            in_use: AtomicUsize::new(0),
            waiting: AtomicUsize::new(0),
        });
        lock(&shared.server.0.pools).push(Arc::downgrade(&shared));
        Self(shared)
    }

    /// Checks out a connection. It returns to the pool when it is dropped.
    pub async fn acquire(&self) -> Result<Connection, Error> {
        let pool = &self.0;
        pool.process.stop_if_exited().await;
        let slot = match Arc::clone(&pool.slots).try_acquire_owned() {
            Ok(slot) => slot,
            Err(_) => {
                let span = info_span!("db pool wait", error = Empty);
                traced(&span, self.wait().instrument(span.clone()).await)?
            }
        };
        if pool.in_use() == pool.open() {
            if pool.server.connections() >= pool.server.0.options.max_connections {
                return Err(Error::TooManyConnections);
            }
            pool.open.fetch_add(1, Relaxed);
        }
        pool.in_use.fetch_add(1, Relaxed);
        Ok(Connection {
            pool: Arc::clone(pool),
            _slot: slot,
        })
    }

    async fn wait(&self) -> Result<OwnedSemaphorePermit, Error> {
        let pool = &self.0;
        pool.waiting.fetch_add(1, Relaxed);
        let _waiting = Waiting(pool);
        let slot = Arc::clone(&pool.slots).acquire_owned();
        let slot = timeout(pool.options.acquire_timeout, slot).await;
        let slot = slot.map_err(|_| Error::PoolTimedOut)?;
        slot.map_err(|_| Error::PoolClosed)
    }

    /// Runs one statement on any connection, and returns its rows.
    pub async fn query(&self, sql: &str, params: &[Value]) -> Result<Vec<Row>, Error> {
        self.acquire().await?.query(sql, params).await
    }

    /// Runs one statement on any connection, and returns the number of rows that it changed.
    pub async fn execute(&self, sql: &str, params: &[Value]) -> Result<u64, Error> {
        self.acquire().await?.execute(sql, params).await
    }

    /// Makes every waiting and future call to `acquire` fail. Connections that are checked out keep
    /// working.
    pub fn close(&self) {
        self.0.slots.close();
    }
}

/// A connection that is checked out of a pool.
pub struct Connection {
    pool: Arc<Shared>,
    _slot: OwnedSemaphorePermit,
}

impl Drop for Connection {
    fn drop(&mut self) {
        self.pool.in_use.fetch_sub(1, Relaxed);
    }
}

impl Connection {
    /// Runs a statement and returns its rows.
    pub async fn query(&mut self, sql: &str, params: &[Value]) -> Result<Vec<Row>, Error> {
        self.run(Some(sql), |tx| tx.query(sql, params)).await
    }

    /// Runs a statement and returns the number of rows that it changed.
    pub async fn execute(&mut self, sql: &str, params: &[Value]) -> Result<u64, Error> {
        self.run(Some(sql), |tx| tx.execute(sql, params)).await
    }

    /// Runs `body` in a transaction, which is rolled back if `body` returns an error.
    pub async fn transaction<T>(
        &mut self,
        body: impl FnOnce(&mut Transaction<'_>) -> Result<T, Error>,
    ) -> Result<T, Error> {
        self.run(None, body).await
    }

    /// Returns the log sequence number (LSN) of the last write that this server has applied. A
    /// replica has all of the primary's writes up to its own LSN.
    pub async fn lsn(&mut self) -> u64 {
        let lsn = self.pool.process.round_trip(|| self.pool.server.lsn());
        let database = &self.pool.server.0.name;
        lsn.instrument(info_span!("db lsn", database)).await
    }

    /// Runs a single `statement` or, if there is none, a transaction.
    async fn run<T>(
        &mut self,
        statement: Option<&str>,
        body: impl FnOnce(&mut Transaction<'_>) -> Result<T, Error>,
    ) -> Result<T, Error> {
        self.pool.process.stop_if_exited().await;
        let span = self.span(statement);
        let (mut body, mut output) = (Some(body), None);
        let (result, finished) = span.in_scope(|| {
            self.pool.server.run(statement.is_none(), &mut |tx| {
                output = body.take().map(|body| body(tx)).transpose()?;
                Ok(())
            })
        });
        self.receive(finished).await;
        traced(&span, result)?;
        Ok(output.expect("the body has run"))
    }

    fn span(&self, statement: Option<&str>) -> Span {
        info_span!(
            "db",
            otel.name = statement.map_or("db transaction".into(), one_line),
            database = self.pool.server.0.name,
            error = Empty,
        )
    }

    async fn receive(&self, finished: Instant) {
        let server = &self.pool.server.0;
        let (labels, took) = ([("database", &*server.name)], finished - Instant::now());
        server
            .context
            .time("db_query_duration_seconds", &labels, took);
        self.pool.process.receive(finished).await;
    }
}

/// Marks a span as failed if `result` is an error.
fn traced<T>(span: &Span, result: Result<T, Error>) -> Result<T, Error> {
    if let Err(error) = &result {
        span.record("error", display(error));
    }
    result
}

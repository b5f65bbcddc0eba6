//! A database server: its data, its capacity and its replicas.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, Weak};
use std::time::Duration;

use serde_json::Value;
use tokio::time::Instant;
use tracing::{Level, warn};

use super::pool::Shared;
use super::transaction::{self, Executed, convert_error};
use super::{DatabaseOptions, Error, Row, Transaction};
use crate::capacity::Capacity;
use crate::context::Context;
use crate::lock;

/// A test's handle on a database.
#[derive(Clone)]
pub struct DatabaseServer(pub(super) Arc<Inner>);

pub(super) struct Inner {
    pub(super) context: Arc<Context>,
    pub(super) name: String,
    pub(super) options: DatabaseOptions,
    is_replica: bool,
    pub(super) pools: Mutex<Vec<Weak<Shared>>>,
    state: Mutex<State>,
}

struct State {
    sqlite: rusqlite::Connection,
    capacity: Capacity,
    available: bool,
    /// The log sequence number, which counts the write transactions that have been applied.
    lsn: u64,
    statements: u64,
    cpu_time: Duration,
    replicas: Vec<DatabaseServer>,
    /// How long a replica takes to apply a new transaction.
    lag: Duration,
    /// The transactions that a replica has yet to apply.
    backlog: VecDeque<Commit>,
}

struct Commit {
    committed_at: Instant,
    applied_at: Instant,
    writes: Vec<(String, Vec<Value>)>,
}

/// The body of a transaction. It stores its result elsewhere, so that this type isn't generic.
pub(super) type Body<'a> = &'a mut dyn FnMut(&mut Transaction<'_>) -> Result<(), Error>;

impl DatabaseServer {
    pub(crate) fn new(context: &Arc<Context>, name: &str, options: DatabaseOptions) -> Self {
        Self::create(context, name, options, false)
    }

    fn create(context: &Arc<Context>, name: &str, options: DatabaseOptions, replica: bool) -> Self {
        let sqlite = rusqlite::Connection::open_in_memory().expect("SQLite has enough memory");
        sqlite.set_prepared_statement_cache_capacity(64);
        Self(Arc::new(Inner {
            context: Arc::clone(context),
            name: name.into(),
            options,
            is_replica: replica,
            pools: Mutex::default(),
            state: Mutex::new(State {
                sqlite,
                capacity: Capacity::new(options.cores),
                available: true,
                lsn: 0,
                statements: 0,
                cpu_time: Duration::ZERO,
                replicas: Vec::new(),
                lag: Duration::from_millis(2),
                backlog: VecDeque::new(),
            }),
        }))
    }

    pub(crate) fn add_replica(&self, name: &str) -> Self {
        let replica = Self::create(&self.0.context, name, self.0.options, true);
        self.state().replicas.push(replica.clone());
        replica
    }

    /// Runs a script on the database and its replicas, taking no time. Panics if it fails.
    #[track_caller]
    pub fn set_up(&self, script: &str) {
        let state = self.state();
        if let Err(error) = state.sqlite.execute_batch(script) {
            panic!("the SQL script failed: {error}");
        }
        for replica in &state.replicas {
            replica.set_up(script);
        }
    }

    /// Runs a query for the test, taking no time. Panics if it fails.
    #[track_caller]
    pub fn query(&self, sql: &str, params: &[Value]) -> Vec<Row> {
        match transaction::query(&self.state().sqlite, sql, params) {
            Ok(rows) => rows,
            Err(error) => panic!("the test's query failed: {error}"),
        }
    }

    /// Starts or ends an outage.
    pub fn set_available(&self, available: bool) {
        self.state().available = available;
    }

    /// Sets how long a replica takes to apply the transactions that are committed from now on.
    pub fn set_replication_lag(&self, lag: Duration) {
        self.state().lag = lag;
    }

    /// Returns how many statements the service has run.
    pub fn statements(&self) -> u64 {
        self.state().statements
    }

    /// Returns the total CPU time of the service's statements.
    pub fn cpu_time(&self) -> Duration {
        self.state().cpu_time
    }

    /// Returns how many connections are open.
    pub fn connections(&self) -> usize {
        self.pools().iter().map(|pool| pool.open()).sum()
    }

    /// Returns how many connections are checked out of their pools.
    pub fn connections_in_use(&self) -> usize {
        self.pools().iter().map(|pool| pool.in_use()).sum()
    }

    fn pools(&self) -> Vec<Arc<Shared>> {
        let pools = lock(&self.0.pools);
        let pools = pools.iter().filter_map(Weak::upgrade);
        pools.filter(|pool| pool.process.is_alive()).collect()
    }

    pub(super) fn lsn(&self) -> u64 {
        self.state().lsn
    }

    /// Locks the state, after applying the replicated transactions that are due.
    fn state(&self) -> MutexGuard<'_, State> {
        let mut state = lock(&self.0.state);
        let is_due = |commit: &mut Commit| commit.applied_at <= Instant::now();
        while let Some(commit) = state.backlog.pop_front_if(is_due) {
            for (sql, params) in commit.writes {
                transaction::query(&state.sqlite, &sql, &params)
                    .expect("a statement that succeeded on the primary succeeds on its replica");
            }
            state.lsn += 1;
        }
        state
    }

    /// Runs a transaction, and returns its result and the time at which it finishes. A single
    /// statement doesn't need to be `wrapped` in BEGIN and COMMIT.
    pub(super) fn run(&self, wrapped: bool, body: Body<'_>) -> (Result<(), Error>, Instant) {
        let state = &mut *self.state();
        if !state.available {
            return (Err(Error::Unavailable), Instant::now());
        }
        let mut transaction = Transaction {
            sqlite: &state.sqlite,
            options: self.0.options,
            read_only: self.0.is_replica,
            executed: Vec::new(),
        };
        let result = if wrapped {
            let begun = state.sqlite.unchecked_transaction().map_err(convert_error);
            begun.and_then(|begun| {
                body(&mut transaction)?;
                begun.commit().map_err(convert_error)
            })
        } else {
            body(&mut transaction)
        };
        let executed = transaction.executed;
        for statement in &executed {
            self.report(&state.sqlite, statement);
        }
        let cpu_time = executed.iter().map(|statement| statement.cpu_time).sum();
        state.statements += executed.len() as u64;
        state.cpu_time += cpu_time;
        if result.is_ok() {
            replicate(state, &executed);
        }
        (result, state.capacity.schedule(cpu_time))
    }

    /// Records a statement's metrics, and logs it if it is slow.
    fn report(&self, sqlite: &rusqlite::Connection, statement: &Executed) {
        let Inner { context, name, .. } = &*self.0;
        if !tracing::enabled!(Level::WARN) {
            return;
        }
        let sql = one_line(&statement.sql);
        let labels = [("database", name.as_str()), ("statement", &sql)];
        let (seconds, rows_scanned) = (statement.cpu_time.as_secs_f64(), statement.rows_scanned);
        context.count("db_statements_total", &labels, 1.0);
        context.count("db_cpu_seconds_total", &labels, seconds);
        context.count("db_rows_scanned_total", &labels, rows_scanned.into());
        if statement.cpu_time >= self.0.options.slow_query_threshold {
            let explain = format!("EXPLAIN QUERY PLAN {}", statement.sql);
            let steps = transaction::query(sqlite, &explain, &statement.params).unwrap_or_default();
            let steps: Vec<&str> = steps.iter().map(|step| step.text("detail")).collect();
            let (plan, cpu_ms) = (steps.join("; "), statement.cpu_time.as_millis() as u64);
            warn!(target: "database", database = name, statement = sql, cpu_ms, rows_scanned, plan, "slow query");
        }
    }

    pub(crate) fn update_gauges(&self) {
        let Inner { context, name, .. } = &*self.0;
        let labels = [("database", name.as_str())];
        let pools = self.pools();
        let total = |count: fn(&Shared) -> usize| pools.iter().map(|it| count(it) as f64).sum();
        context.gauge("db_connections", &labels, total(Shared::open));
        context.gauge("db_pool_in_use", &labels, total(Shared::in_use));
        context.gauge("db_pool_waiting", &labels, total(Shared::waiting));
        context.gauge("db_pool_size", &labels, total(Shared::size));
        context.gauge("db_cores", &labels, self.0.options.cores as f64);
        let state = self.state();
        let delay = state.capacity.queue_delay().as_secs_f64();
        context.gauge("db_queue_seconds", &labels, delay);
        if self.0.is_replica {
            let oldest = state.backlog.front().map(|it| it.committed_at.elapsed());
            let lag = oldest.unwrap_or_default().as_secs_f64();
            context.gauge("db_replication_lag_seconds", &labels, lag);
        }
    }
}

/// Sends a committed transaction's writes to the replicas.
fn replicate(state: &mut State, executed: &[Executed]) {
    let writes = || executed.iter().filter(|statement| statement.is_write);
    if writes().next().is_none() {
        return;
    }
    state.lsn += 1;
    for replica in &state.replicas {
        let mut replica = replica.state();
        let commit = Commit {
            committed_at: Instant::now(),
            applied_at: Instant::now() + replica.lag,
            writes: (writes().map(|it| (it.sql.clone(), it.params.clone()))).collect(),
        };
        replica.backlog.push_back(commit);
    }
}

pub(super) fn one_line(sql: &str) -> String {
    sql.split_whitespace().collect::<Vec<_>>().join(" ")
}

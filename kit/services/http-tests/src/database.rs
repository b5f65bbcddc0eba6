//! An empty PostgreSQL database, and an empty Redis database if the stage has Redis.

use std::fmt;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use crate::report::History;
use crate::server_url::ServerUrl;
use crate::session::{Rows, Session};
use crate::slot::{self, Slot};
use crate::{poll_for, pool, wire};

const TIMEOUT: Duration = Duration::from_secs(30);

/// Removes everything that a service can have created. Extensions go with their schemas.
const EMPTY: &str = "
DO $$ DECLARE name text; BEGIN
    FOR name IN SELECT nspname FROM pg_namespace
                WHERE nspname !~ '^pg_' AND nspname <> 'information_schema'
    LOOP EXECUTE format('DROP SCHEMA %I CASCADE', name); END LOOP;
END $$;
CREATE SCHEMA public";

/// The data stores of one test, which any number of services can share. See [`Launch::database`].
///
/// Only a few tests have one at a time, and the others wait. A test that needs more than one must
/// create all of them on the same thread. Another test gets the database once this value, its clones
/// and its services have been dropped.
///
/// [`Launch::database`]: crate::Launch::database
#[derive(Clone)]
pub struct Database(Arc<Stores>);

struct Stores {
    postgres: ServerUrl,
    redis: Option<ServerUrl>,
    history: Arc<History>,
    slot: Slot,
}

impl Database {
    /// Returns whether backlings provides PostgreSQL, so that every service has a database.
    pub fn is_provided() -> bool {
        ServerUrl::postgres().is_some()
    }

    /// Returns an empty database.
    #[track_caller]
    pub fn create() -> Self {
        let Some(postgres) = ServerUrl::postgres() else {
            panic!("BACKLINGS_POSTGRES_URL is not set. Run these tests with backlings.");
        };
        let database = Self(Arc::new(Stores {
            slot: Slot::claim(&postgres, pool::stop_idle),
            postgres,
            redis: ServerUrl::redis(),
            history: Arc::default(),
        }));
        database.empty_postgres();
        if let Some(url) = database.redis_url() {
            wire::redis::flush(&url)
                .unwrap_or_else(|error| panic!("the tests can't empty Redis: {error}"));
        }
        database
    }

    /// Returns the name of the PostgreSQL database.
    pub fn name(&self) -> String {
        format!("test_{}", self.0.slot.number)
    }

    /// Returns the address of the PostgreSQL server.
    pub fn address(&self) -> SocketAddr {
        self.0.postgres.address
    }

    /// Returns the service's `DATABASE_URL`. It contains a password, so keep it out of messages.
    pub fn url(&self) -> String {
        self.url_via(self.address())
    }

    /// Returns a `DATABASE_URL` that leads through the proxy at `proxy`.
    pub fn url_via(&self, proxy: SocketAddr) -> String {
        self.0.postgres.format(proxy, &self.name())
    }

    /// Returns the address of the Redis server, if the stage has one.
    pub fn redis_address(&self) -> Option<SocketAddr> {
        Some(self.0.redis.as_ref()?.address)
    }

    /// Returns the service's `REDIS_URL`, if the stage has Redis.
    pub fn redis_url(&self) -> Option<String> {
        self.redis_url_via(self.redis_address()?)
    }

    /// Returns a `REDIS_URL` that leads through the proxy at `proxy`, if the stage has Redis.
    pub fn redis_url_via(&self, proxy: SocketAddr) -> Option<String> {
        let number = self.0.slot.number.to_string();
        Some(self.0.redis.as_ref()?.format(proxy, &number))
    }

    /// Opens a session as a superuser, for example to hold a lock.
    pub fn connect(&self) -> Session {
        Session::open(&self.0.postgres, &self.name())
    }

    /// Runs one or more statements in a new session. Use [`Database::connect`] for many queries.
    #[track_caller]
    pub fn query(&self, sql: &str) -> Rows {
        self.connect().query(sql)
    }

    /// Returns the names of the service's tables, quoted and qualified for use in SQL.
    pub fn tables(&self) -> Vec<String> {
        let tables = self.query(
            "SELECT format('%I.%I', schemaname, tablename) FROM pg_tables
             WHERE schemaname !~ '^pg_' AND schemaname <> 'information_schema' ORDER BY 1",
        );
        tables.concat()
    }

    pub(crate) fn history(&self) -> Arc<History> {
        self.0.history.clone()
    }

    pub(crate) fn slot(&self) -> &Slot {
        &self.0.slot
    }

    fn empty_postgres(&self) {
        let name = self.name();
        if slot::administer(&format!("SELECT FROM pg_database WHERE datname = '{name}'")).is_empty()
        {
            // This is slow, so it gets its own session. Nobody can be connected to `template0`.
            let mut session = Session::open(&self.0.postgres, "postgres");
            session.query(&format!("CREATE DATABASE {name} TEMPLATE template0"));
            // backlings then keeps the database for the next run.
            session.query(&format!("COMMENT ON DATABASE {name} IS 'reusable'"));
            return;
        }
        // The last statement of a killed service may still be running.
        let terminate = format!(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '{name}'"
        );
        poll_for(
            "PostgreSQL to end an earlier test's queries",
            TIMEOUT,
            || slot::administer(&terminate).is_empty().then_some(()),
        );
        slot::administer(&format!("ALTER DATABASE {name} RESET ALL"));
        self.query(EMPTY);
    }
}

impl fmt::Debug for Database {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_tuple("Database")
            .field(&self.name())
            .finish()
    }
}

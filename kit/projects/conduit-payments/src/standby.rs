//! Controls the replay of the PostgreSQL standby.
//!
//! Pausing affects every database on the server, so one test at a time uses the standby.

use std::net::SocketAddr;
use std::sync::Mutex;
use std::time::Duration;
use std::{env, thread};

use http_tests::{Database, ServerUrl, Session, lock, poll_for};

const LOCK_KEY: i64 = 0x7374_616e_6462;

const TIMEOUT: Duration = Duration::from_secs(30);

/// The exclusive use of the standby. Threads can share it. Dropping it resumes the replay.
pub struct Standby {
    /// Holds the advisory lock, which the server releases if the test binary is killed.
    control: Mutex<Session>,
    primary: Mutex<Session>,
}

impl Standby {
    /// Waits until no other test uses the standby, and until the standby has `database`. Create
    /// all of the test's databases first, or two tests could wait for each other.
    pub fn lock(database: &Database) -> Self {
        let mut control = Session::connect(&server_url())
            .unwrap_or_else(|error| panic!("the tests can't connect to the standby: {error}"));
        while control.query(&format!("SELECT pg_try_advisory_lock({LOCK_KEY})"))[0][0] != "t" {
            thread::sleep(Duration::from_millis(10));
        }
        let standby = Self {
            control: Mutex::new(control),
            primary: Mutex::new(database.connect()),
        };
        standby.catch_up();
        standby
    }

    /// Returns the address of the standby. This needs no lock, so a test can configure and start
    /// its processes while another test is still using the standby.
    pub fn address() -> SocketAddr {
        ServerUrl::parse(&server_url())
            .expect("backlings passes a valid URL")
            .address
    }

    /// Stops the replay. No commit after this call is visible on the standby. Call
    /// [`Standby::catch_up`] between a migration and this, or the standby may keep its table locks.
    pub fn pause(&self) {
        self.value("SELECT pg_wal_replay_pause()");
        self.wait_until("pg_get_wal_replay_pause_state() = 'paused'");
    }

    pub fn resume(&self) {
        self.value("SELECT pg_wal_replay_resume()");
    }

    /// Resumes the replay, and waits until the standby has everything that the primary has now.
    pub fn catch_up(&self) {
        self.resume();
        let mut primary = lock(&self.primary);
        // This commit flushes the log, so the standby also passes any position that the service has
        // seen, such as that of `pg_current_wal_insert_lsn()`.
        primary.query("SELECT pg_logical_emit_message(true, 'tests', '')");
        let position = &primary.query("SELECT pg_current_wal_flush_lsn()")[0][0];
        self.wait_until(&format!("pg_last_wal_replay_lsn() >= '{position}'"));
    }

    fn wait_until(&self, condition: &str) {
        let check = || (self.value(&format!("SELECT {condition}")) == "t").then_some(());
        poll_for("PostgreSQL's standby", TIMEOUT, check)
            .expect("the standby doesn't respond to the tests' replay commands");
    }

    fn value(&self, sql: &str) -> String {
        lock(&self.control).query(sql).concat().concat()
    }
}

impl Drop for Standby {
    fn drop(&mut self) {
        // If this fails, the next test resumes the replay.
        lock(&self.control)
            .try_query("SELECT pg_wal_replay_resume()")
            .ok();
    }
}

fn server_url() -> String {
    env::var("BACKLINGS_POSTGRES_REPLICA_URL")
        .expect("BACKLINGS_POSTGRES_REPLICA_URL is not set. Run these tests with backlings.")
}

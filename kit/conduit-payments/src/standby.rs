//! Controls the replay of the PostgreSQL standby.
//!
//! Pausing affects every database on the server, so one test at a time uses the standby.

use std::io::{self, BufReader, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;
use std::{env, thread};

use blackbox::{Database, Session, poll};

const LOCK_KEY: i64 = 0x7374_616e_6462;

const TIMEOUT: Duration = Duration::from_secs(30);

/// The exclusive use of the standby. Threads can share it. Dropping it resumes the replay.
pub struct Standby {
    address: SocketAddr,
    /// Holds the advisory lock, which the server releases if the test binary is killed.
    control: Mutex<Connection>,
    primary: Mutex<Session>,
}

impl Standby {
    /// Waits until no other test uses the standby, and until the standby has `database`. Create
    /// all of the test's databases first, or two tests could wait for each other.
    pub fn lock(database: &Database) -> Self {
        let (address, password) = server();
        let mut control = Connection::open(address, &password)
            .unwrap_or_else(|error| panic!("the tests can't connect to the standby: {error}"));
        while control.value(&format!("SELECT pg_try_advisory_lock({LOCK_KEY})")) != "t" {
            thread::sleep(Duration::from_millis(10));
        }
        let standby = Self {
            address,
            control: Mutex::new(control),
            primary: Mutex::new(database.connect()),
        };
        standby.catch_up();
        standby
    }

    /// Returns the address of the standby. This needs no lock, so a test can configure and start
    /// its processes while another test is still using the standby.
    pub fn address() -> SocketAddr {
        server().0
    }

    /// Returns the service's `DATABASE_REPLICA_URL`.
    pub fn url(&self, database: &Database) -> String {
        database.url_via(self.address)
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
        let mut primary = self.primary.lock().unwrap_or_else(PoisonError::into_inner);
        // This commit flushes the log, so the standby also passes any position that the service has
        // seen, such as that of `pg_current_wal_insert_lsn()`.
        primary.query("SELECT pg_logical_emit_message(true, 'tests', '')");
        let position = &primary.query("SELECT pg_current_wal_flush_lsn()")[0][0];
        self.wait_until(&format!("pg_last_wal_replay_lsn() >= '{position}'"));
    }

    fn wait_until(&self, condition: &str) {
        let check = || (self.value(&format!("SELECT {condition}")) == "t").then_some(());
        poll(TIMEOUT, check).expect("the standby doesn't respond to the tests' replay commands");
    }

    fn value(&self, sql: &str) -> String {
        let control = self.control.lock();
        control.unwrap_or_else(PoisonError::into_inner).value(sql)
    }
}

impl Drop for Standby {
    fn drop(&mut self) {
        let control = self.control.get_mut();
        let control = control.unwrap_or_else(PoisonError::into_inner);
        // If this fails, the next test resumes the replay.
        control.try_value("SELECT pg_wal_replay_resume()").ok();
        control.send(b"X", b"").ok();
    }
}

/// Returns the address and the superuser's password.
fn server() -> (SocketAddr, String) {
    let parse = |url: String| {
        let (credentials, rest) = url.rsplit_once('@')?;
        let address = rest.split('/').next()?.parse().ok()?;
        Some((address, credentials.rsplit_once(':')?.1.to_string()))
    };
    let url = env::var("BACKLINGS_POSTGRES_REPLICA_URL").ok();
    url.and_then(parse)
        .expect("BACKLINGS_POSTGRES_REPLICA_URL is not set. Run these tests with backlings.")
}

/// A connection to the standby's database `postgres`. A [`Session`] can only reach the primary.
struct Connection(BufReader<TcpStream>);

impl Connection {
    fn open(address: SocketAddr, password: &str) -> io::Result<Self> {
        let stream = TcpStream::connect_timeout(&address, TIMEOUT)?;
        stream.set_nodelay(true)?;
        stream.set_read_timeout(Some(TIMEOUT))?;
        let mut connection = Self(BufReader::new(stream));
        connection.send(b"", b"\0\x03\0\0user\0postgres\0database\0postgres\0\0")?;
        if connection.receive()? == (b'R', vec![0, 0, 0, 3]) {
            connection.send(b"p", format!("{password}\0").as_bytes())?;
        }
        connection.finish()?;
        Ok(connection)
    }

    fn value(&mut self, sql: &str) -> String {
        self.try_value(sql)
            .unwrap_or_else(|error| panic!("a query of the tests failed on the standby: {error}"))
    }

    /// Runs a query that returns one row with one column.
    fn try_value(&mut self, sql: &str) -> io::Result<String> {
        self.send(b"Q", format!("{sql}\0").as_bytes())?;
        self.finish()
    }

    /// Reads until the server is ready for a query, and returns the last row's value.
    fn finish(&mut self) -> io::Result<String> {
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).replace('\0', " ");
        let mut value = String::new();
        loop {
            match self.receive()? {
                // The number of columns and the value's length come first.
                (b'D', row) => value = text(row.get(6..).unwrap_or_default()),
                (b'E', fields) => return Err(io::Error::other(text(&fields))),
                (b'Z', _) => return Ok(value),
                _ => {}
            }
        }
    }

    fn send(&mut self, kind: &[u8], body: &[u8]) -> io::Result<()> {
        let length = (body.len() as u32 + 4).to_be_bytes();
        self.0.get_mut().write_all(&[kind, &length, body].concat())
    }

    fn receive(&mut self) -> io::Result<(u8, Vec<u8>)> {
        let mut header = [0; 5];
        self.0.read_exact(&mut header)?;
        let [kind, length @ ..] = header;
        let mut body = vec![0; (u32::from_be_bytes(length) as usize).saturating_sub(4)];
        self.0.read_exact(&mut body)?;
        Ok((kind, body))
    }
}

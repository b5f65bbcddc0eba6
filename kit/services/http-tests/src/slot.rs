//! Shares a few numbered databases among the tests of all test binaries.
//!
//! Emptying a database is much cheaper than creating one, and Redis has only 16. A test claims a slot
//! with an advisory lock, which PostgreSQL releases if the test binary is killed.

use std::collections::BTreeMap;
use std::sync::{Mutex, OnceLock};
use std::thread::{self, ThreadId};
use std::time::Duration;

use crate::lock;
use crate::server_url::ServerUrl;
use crate::session::Session;

/// A slot's number is also that of its Redis database. Database 0 isn't used.
const LAST_SLOT: usize = 15;

/// A test that already has a slot may take one of these, so that tests that need two don't deadlock.
const RESERVED_SLOTS: usize = 5;

/// Three processes with full pools. This limits how many tests run at once.
const CONNECTIONS_PER_SLOT: usize = 30;

/// The key of this crate's advisory locks. Such locks are per database, and the service has another.
const LOCK_KEY: i32 = 0x626c_6b62;

/// The exclusive use of one PostgreSQL and one Redis database, until it's dropped.
pub(crate) struct Slot {
    pub(crate) number: usize,
}

/// The locks of this test binary. They share one session, so a waiting test uses no connection.
struct Locks {
    session: Session,
    /// A session can take the same lock twice, so PostgreSQL doesn't keep its threads apart.
    /// Each slot has the thread of its test, or `None` while an idle service keeps it.
    held: BTreeMap<usize, Option<ThreadId>>,
    /// The number of slots that a test's first claim chooses from.
    ordinary: usize,
}

static LOCKS: OnceLock<Mutex<Locks>> = OnceLock::new();

impl Slot {
    /// Waits for a free slot. It calls `stop_idle` if this binary's slots all belong to idle services,
    /// because binaries that kept those could wait for each other forever.
    pub(crate) fn claim(server: &ServerUrl, stop_idle: fn()) -> Self {
        // Only the first thread in the queue polls the server.
        static QUEUE: Mutex<()> = Mutex::new(());
        let locks = LOCKS.get_or_init(|| Mutex::new(Locks::open(server)));
        let is_additional = Self::is_held_by_this_thread();
        let _turn = (!is_additional).then(|| lock(&QUEUE));
        loop {
            if let Some(number) = lock(locks).try_take(is_additional) {
                return Self { number };
            }
            if lock(locks).held.values().all(Option::is_none) {
                stop_idle();
            }
            thread::sleep(Duration::from_millis(15));
        }
    }

    pub(crate) fn set_holder(&self, holder: Option<ThreadId>) {
        let locks = LOCKS.get().expect("a slot has been claimed");
        lock(locks).held.insert(self.number, holder);
    }

    pub(crate) fn is_held_by_this_thread() -> bool {
        let this = Some(thread::current().id());
        LOCKS
            .get()
            .is_some_and(|locks| lock(locks).held.values().any(|it| *it == this))
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        let Some(mut locks) = LOCKS.get().map(lock) else {
            return;
        };
        locks.held.remove(&self.number);
        let unlock = format!("SELECT pg_advisory_unlock({LOCK_KEY}, {})", self.number);
        // If the session has ended, so has the lock.
        locks.session.try_query(&unlock).ok();
    }
}

impl Locks {
    fn open(server: &ServerUrl) -> Self {
        let mut session = Session::open(server, "postgres");
        let connections = session.query("SHOW max_connections")[0][0].parse();
        let ordinary = connections.unwrap_or(0) / CONNECTIONS_PER_SLOT;
        Self {
            session,
            held: BTreeMap::new(),
            ordinary: ordinary.clamp(1, LAST_SLOT - RESERVED_SLOTS),
        }
    }

    fn try_take(&mut self, is_additional: bool) -> Option<usize> {
        let last = if is_additional {
            LAST_SLOT
        } else {
            self.ordinary
        };
        let candidates = (1..=last).filter(|number| !self.held.contains_key(number));
        // `CASE` stops at the first lock that it gets.
        let attempts: String = candidates
            .map(|number| format!("WHEN pg_try_advisory_lock({LOCK_KEY}, {number}) THEN {number} "))
            .collect();
        if attempts.is_empty() {
            return None;
        }
        let taken = self.session.query(&format!("SELECT CASE {attempts} END"));
        let number = taken[0][0].parse().ok()?;
        self.held.insert(number, Some(thread::current().id()));
        Some(number)
    }
}

/// Runs a statement outside the slots' databases, on the session that holds the locks.
pub(crate) fn administer(sql: &str) -> crate::Rows {
    let locks = LOCKS.get().expect("a slot has been claimed");
    lock(locks).session.query(sql)
}

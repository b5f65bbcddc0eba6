//! Forces races and errors while the service's writes wait for a lock.

use std::thread;

use conduit_system::InFlight;
use fault_injection::locks::waiting;
use http_tests::{Database, PATIENCE, Request, Response, Session, poll, poll_for};

use crate::timing::{HEAD_START, QUIET};

/// Waits until `is_done`, or until a session in `observer`'s database waits for a lock.
pub fn wait_until_blocked_or(observer: &mut Session, is_done: impl Fn() -> bool) {
    poll(HEAD_START, || {
        (is_done() || waiting(observer) > 0).then_some(())
    });
}

/// Locks `tables` in `mode`, until the session commits or is dropped.
pub fn lock_tables(database: &Database, tables: &[String], mode: &str) -> Session {
    let mut session = database.connect();
    // Giving up before PostgreSQL looks for a deadlock keeps the service from being its victim.
    let sql = format!(
        "BEGIN; SET LOCAL lock_timeout = 100; LOCK TABLE {} IN {mode} MODE",
        tables.join(", ")
    );
    let attempt = || {
        let locked = session.try_query(&sql).ok();
        if locked.is_none() {
            session.query("ROLLBACK");
        }
        locked
    };
    poll_for("the service to release its table locks", PATIENCE, attempt)
        .expect("the idle service never releases its table locks");
    session
}

/// Blocks writes to the tables whose qualified names start with `prefix`, but not plain reads.
pub fn block_writes(database: &Database, prefix: &str) -> Session {
    let mut tables = database.tables();
    tables.retain(|table| table.starts_with(prefix));
    lock_tables(database, &tables, "EXCLUSIVE")
}

/// Sends the requests, and ends the session `locks` once all of them are waiting. That way, each one
/// can read before any of them writes.
pub fn race(mut locks: Session, requests: Vec<Request>) -> Vec<Response> {
    thread::scope(|scope| {
        let clients = Vec::from_iter(requests.into_iter().map(|it| InFlight::send(scope, it)));
        poll(HEAD_START, || {
            (waiting(&mut locks) >= clients.len()).then_some(())
        });
        drop(locks);
        clients.into_iter().map(InFlight::response).collect()
    })
}

/// Runs `trigger`, and then cancels the statements that try to write for a moment. Unlike in an
/// outage, their connections stay open. Returns a description of what happened.
pub fn cancel_writes(database: &Database, trigger: impl FnOnce()) -> &'static str {
    const CANCEL: &str = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity
        WHERE wait_event_type = 'Lock' AND datname = current_database()";
    let (mut session, mut about) = (database.connect(), "after writes were delayed");
    let _locks = block_writes(database, "");
    trigger();
    poll(QUIET, || {
        if !session.query(CANCEL).is_empty() {
            about = "after the database canceled a statement";
        }
        None::<()>
    });
    about
}

//! Watches and changes the schemas `ledger` and `projections`, without knowing their tables.

use std::time::Duration;

use conduit_payments::blocked_writes::lock_tables;
use http_tests::{Database, PATIENCE, Session, poll};

/// A [`Breakpoint`] pauses a transaction that has written a row containing this account ID.
pub const SLOW: &str = "slow-sam";

/// A sequence records a change even if its transaction is rolled back.
const FUNCTIONS: &str = "
CREATE SCHEMA tests;
CREATE SEQUENCE tests.changes;
CREATE FUNCTION tests.notice_change() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN PERFORM nextval('tests.changes'); RETURN NULL; END $$;
CREATE FUNCTION tests.pause() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF strpos(NEW::text, TG_ARGV[0]) > 0 THEN
        PERFORM pg_advisory_xact_lock_shared(TG_ARGV[1]::bigint);
    END IF;
    RETURN NULL;
END $$";

/// The values are the keys of the breakpoints' advisory locks.
#[derive(Clone, Copy)]
pub enum Schema {
    Ledger = 1_907_454_001,
    Projections = 1_907_454_002,
}

impl Schema {
    pub fn name(self) -> &'static str {
        match self {
            Self::Ledger => "ledger",
            Self::Projections => "projections",
        }
    }

    pub fn tables(self, database: &Database) -> Vec<String> {
        let mut tables = database.tables();
        tables.retain(|table| self.contains(table));
        tables
    }

    pub fn contains(self, table: &str) -> bool {
        table.starts_with(&format!("{}.", self.name()))
    }
}

/// Adds the triggers that [`Breakpoint`] and [`has_ledger_changed`] rely on.
pub fn add_triggers(database: &Database) {
    let mut session = database.connect();
    session.query(FUNCTIONS);
    let mut add = |table: &str, name: &str, events: &str, action: &str| {
        // A partition already has the row triggers of its parent.
        let sql = format!("CREATE TRIGGER {name} AFTER {events} ON {table} FOR EACH {action}");
        session.try_query(&sql).ok();
    };
    for schema in [Schema::Ledger, Schema::Projections] {
        let pause = format!(
            "ROW EXECUTE FUNCTION tests.pause('{SLOW}', {})",
            schema as i64
        );
        for table in schema.tables(database) {
            add(&table, "tests_pause", "INSERT OR UPDATE", &pause);
            if let Schema::Ledger = schema {
                let notice = |unit| format!("{unit} EXECUTE FUNCTION tests.notice_change()");
                add(&table, "tests_change", "UPDATE OR DELETE", &notice("ROW"));
                add(&table, "tests_truncate", "TRUNCATE", &notice("STATEMENT"));
            }
        }
    }
}

/// Returns whether a row in `ledger` has ever been updated or deleted.
pub fn has_ledger_changed(database: &Database) -> bool {
    database.query("SELECT is_called FROM tests.changes")[0][0] == "t"
}

/// Empties every table in `projections`.
pub fn empty_projections(database: &Database) {
    let tables = Schema::Projections.tables(database);
    lock_tables(database, &tables, "ACCESS EXCLUSIVE")
        .query(&format!("TRUNCATE {}; COMMIT", tables.join(", ")));
}

/// Changes the number `from` to `to` wherever it is in `projections`.
pub fn corrupt_projections(database: &Database, from: i64, to: i64) {
    let mut session = database.connect();
    let updates = session.query(&format!(
        "SELECT format('UPDATE projections.%I SET %2$I = {to} WHERE %2$I = {from}',
                       table_name, column_name)
         FROM information_schema.columns
         WHERE table_schema = 'projections' AND data_type IN ('bigint', 'numeric')"
    ));
    for update in updates.concat() {
        // A generated column or a constraint may not allow it.
        session.try_query(&update).ok();
    }
}

/// Copies an account's rows in `projections` to another account. Returns whether that worked for any
/// of them, because a constraint may not allow it.
pub fn copy_projected_account(database: &Database, from: &str, to: &str) -> bool {
    let (mut session, mut has_copied) = (database.connect(), false);
    for table in Schema::Projections.tables(database) {
        let copies = session.try_query(&format!(
            "INSERT INTO {table} SELECT (replace(it::text, '{from}', '{to}')::{table}).*
             FROM {table} AS it WHERE strpos(it::text, '{from}') > 0 RETURNING 1"
        ));
        has_copied |= copies.is_ok_and(|rows| !rows.is_empty());
    }
    has_copied
}

/// Deletes the rows outside the two schemas that contain `text`.
pub fn delete_elsewhere(database: &Database, text: &str) {
    let mut session = database.connect();
    // This turns off foreign keys.
    session.query("SET session_replication_role = replica");
    for table in database.tables() {
        if !Schema::Ledger.contains(&table) && !Schema::Projections.contains(&table) {
            let condition = format!("strpos(ROW(it.*)::text, '{text}') > 0");
            session.query(&format!("DELETE FROM {table} AS it WHERE {condition}"));
        }
    }
}

/// Pauses every transaction that writes a row about [`SLOW`] in one schema, until it's dropped.
pub struct Breakpoint {
    session: Session,
    paused: String,
}

impl Breakpoint {
    pub fn set(database: &Database, schema: Schema) -> Self {
        let (mut session, key) = (database.connect(), schema as i64);
        session.query(&format!("SELECT pg_advisory_lock({key})"));
        let paused = format!(
            "FROM pg_locks WHERE locktype = 'advisory' AND objid = {key} AND NOT granted
             AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"
        );
        Self { session, paused }
    }

    /// Waits until a transaction is paused. Returns false if none is after `limit`.
    pub fn wait(&mut self, limit: Duration) -> bool {
        let sql = format!("SELECT pid {}", self.paused);
        poll(limit, || self.session.query(&sql).pop()).is_some()
    }

    /// Returns the number of sessions that are paused here, or waiting for one that is.
    pub fn blocked(&mut self) -> usize {
        let sql = format!(
            "SELECT DISTINCT pid FROM pg_locks WHERE NOT granted
             AND (pid || pg_blocking_pids(pid)) && ARRAY(SELECT pid {})",
            self.paused
        );
        self.session.query(&sql).len()
    }

    /// Ends the paused sessions. PostgreSQL would otherwise finish a killed service's statement.
    pub fn terminate_paused(mut self) {
        let sql = format!("SELECT pg_terminate_backend(pid) {}", self.paused);
        poll(PATIENCE, || {
            self.session.query(&sql).is_empty().then_some(())
        });
    }
}

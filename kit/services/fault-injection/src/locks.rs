//! Holds table locks, so that a service's statements wait for as long as a test needs.

use http_tests::{Database, Session};

/// An open transaction that has locked every table. Dropping it releases the locks.
pub struct TableLocks(Session);

impl TableLocks {
    /// Blocks all writes and row locks, but not plain reads.
    pub fn against_writes(database: &Database) -> Self {
        Self::take(database, "EXCLUSIVE")
    }

    /// Takes the locks of a long `SELECT`, which only block statements such as `ALTER TABLE`.
    pub fn like_a_reader(database: &Database) -> Self {
        Self::take(database, "ACCESS SHARE")
    }

    /// Returns the number of sessions that are waiting for a lock of any kind.
    pub fn waiting(&mut self) -> usize {
        waiting(&mut self.0)
    }

    /// Ends the sessions that are waiting for a lock, as a server does when it shuts down.
    pub fn terminate_waiting(&mut self) {
        self.0
            .query(&of_waiting_sessions("pg_terminate_backend(pid)"));
    }

    fn take(database: &Database, mode: &str) -> Self {
        let mut session = database.connect();
        session.query("BEGIN");
        for table in database.tables() {
            session.query(&format!("LOCK TABLE {table} IN {mode} MODE"));
        }
        Self(session)
    }
}

/// Returns the number of sessions in `session`'s database that are waiting for a lock of any kind.
pub fn waiting(session: &mut Session) -> usize {
    session.query(&of_waiting_sessions("pid")).len()
}

fn of_waiting_sessions(columns: &str) -> String {
    // Within a transaction, the view keeps returning its first result unless it's cleared.
    format!(
        "DO $$ BEGIN PERFORM pg_stat_clear_snapshot(); END $$;
         SELECT {columns} FROM pg_stat_get_activity(NULL)
         WHERE wait_event_type = 'Lock'
           AND datid = (SELECT oid FROM pg_database WHERE datname = current_database())"
    )
}

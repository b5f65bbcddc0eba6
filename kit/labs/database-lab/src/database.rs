//! A test's schema, and the sessions that it interleaves there.

use std::cell::{Cell, RefCell};
use std::panic::resume_unwind;
use std::sync::{Mutex, MutexGuard};
use std::thread::{self, JoinHandle};

use http_tests::{PATIENCE, lock, poll_for};

use crate::connection::{Connection, Outcome, SqlError, URL_VARIABLE};
use crate::{Script, TIME_LIMIT};

/// The key of the advisory lock that paused sessions wait for, which no answer is likely to use.
const PAUSE_KEY: &str = "-7340033, -7340033";
/// The class of SQLSTATEs for syntax errors, unknown names and mismatched types.
const INVALID_STATEMENT: &str = "42";

/// The number of schemas so far. A test holds this lock during its turn.
static SCHEMAS: Mutex<u32> = Mutex::new(0);
/// The scripts that have exceeded the time limit, which later tests don't wait for again.
static TIMED_OUT: Mutex<Vec<&str>> = Mutex::new(Vec::new());

thread_local! {
    /// Whether this test has met an invalid statement, which its data can't explain.
    static HAS_INVALID_STATEMENT: Cell<bool> = const { Cell::new(false) };
}

/// A schema whose sessions end with the test. Their `application_name` is `lab`.
pub struct Database {
    schema: String,
    admin: RefCell<Connection>,
    _turn: MutexGuard<'static, u32>,
}

impl Database {
    /// Creates a schema and runs `setup` in it.
    pub fn new(setup: &str) -> Self {
        Self::create(
            |number| format!("lab_{}_{number}", std::process::id()),
            setup,
        )
    }

    /// Runs `setup` in the schema that psql uses by default.
    pub fn public(setup: &str) -> Self {
        Self::create(|_| "public".into(), setup)
    }

    fn create(name: fn(u32) -> String, setup: &str) -> Self {
        let mut turn = lock(&SCHEMAS);
        *turn += 1;
        let schema = name(*turn);
        let mut admin = Connection::open(&schema, "backlings");
        admin.run(&format!("CREATE SCHEMA IF NOT EXISTS {schema}; {setup}"));
        Self {
            schema,
            admin: admin.into(),
            _turn: turn,
        }
    }

    /// Prints the psql command and `advice`, for `serve_until_stopped`.
    pub fn serve(&self, advice: &str) -> ! {
        crate::serve(URL_VARIABLE, advice)
    }

    /// Runs the test's own statements.
    #[track_caller]
    pub fn run(&self, sql: &str) {
        self.admin.borrow_mut().run(sql);
    }

    /// Returns the [`Outcome::text`] of the test's own query.
    #[track_caller]
    pub fn text(&self, sql: &str) -> String {
        match self.admin.borrow_mut().execute(sql, &[]) {
            Ok(outcome) => outcome.unwrap_or_default().text(),
            Err(error) => panic!("a query of the tests failed: {}", error.message),
        }
    }

    /// Opens a session and runs `sql` in it, for example to hold a lock.
    pub fn session(&self, sql: &str) -> Connection {
        let mut connection = Connection::open(&self.schema, "lab");
        connection.run(sql);
        connection
    }

    /// Opens a session in which `sql` waits for a lock for as long as the session exists.
    pub fn blocked_session(&self, sql: &str) -> Connection {
        let mut connection = self.session("");
        connection.send(sql, &[]).expect("PostgreSQL is running");
        wait_for("the test's SQL", || self.is_blocked(&connection.pid));
        connection
    }

    fn is_blocked(&self, pid: &str) -> bool {
        self.text(&format!("SELECT pg_blocking_pids({pid})")) != "{}"
    }

    /// Runs a script in a new session, and fails the test on an error.
    #[track_caller]
    pub fn call(&self, script: &Script) -> Outcome {
        self.start(script).finish()
    }

    /// Runs a script in a new session until it either ends or waits for a lock.
    #[track_caller]
    pub fn start(&self, script: &Script) -> Call {
        self.start_after("", script)
    }

    /// Like [`Self::start`], in a session that has run `setup`.
    #[track_caller]
    pub fn start_after(&self, setup: &str, script: &Script) -> Call {
        self.start_with(setup, script, Script::run)
    }

    /// Like [`Self::start`], but the session waits in a statement-level trigger until
    /// [`Self::resume`]. An example of `event` is `BEFORE UPDATE ON jobs`.
    #[track_caller]
    pub fn start_paused(&self, event: &str, script: &Script) -> Call {
        self.run(&format!(
            "CREATE FUNCTION pause() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                 PERFORM pg_advisory_xact_lock_shared({PAUSE_KEY});
                 RETURN NULL;
             END $$;
             CREATE TRIGGER pause {event} WHEN (current_setting('lab.pause', true) = 'on')
                 EXECUTE FUNCTION pause();
             SELECT pg_advisory_lock({PAUSE_KEY})"
        ));
        self.start_after("SET lab.pause = 'on'", script)
    }

    /// Lets the paused session continue.
    pub fn resume(&self) {
        self.run(&format!("SELECT pg_advisory_unlock({PAUSE_KEY})"));
    }

    /// Like [`Self::start_after`], but `run` decides how to run the script, such as in a loop.
    #[track_caller]
    pub fn start_with(
        &self,
        setup: &str,
        script: &Script,
        run: impl FnOnce(&Script, &mut Connection) -> Result<Outcome, SqlError> + Send + 'static,
    ) -> Call {
        let (name, script) = (script.name, script.clone());
        if lock(&TIMED_OUT).contains(&name) {
            time_out(name);
        }
        let mut connection = self.session(setup);
        let pid = connection.pid.clone();
        let thread = thread::spawn(move || run(&script, &mut connection));
        wait_for(name, || thread.is_finished() || self.is_blocked(&pid));
        Call { name, pid, thread }
    }
}

impl Drop for Database {
    fn drop(&mut self) {
        let terminate =
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'lab'";
        // An error must not hide the test's own failure.
        poll_for("the test's sessions to end", PATIENCE, || {
            match self.admin.get_mut().execute(terminate, &[]) {
                Ok(Some(sessions)) if !sessions.0.is_empty() => None,
                _ => Some(()),
            }
        });
        if !HAS_INVALID_STATEMENT.take() && thread::panicking() {
            eprintln!(
                "this was in a test schema; in psql, run: SET search_path = {};",
                self.schema
            );
        }
    }
}

/// A script that has ended or is waiting for a lock.
pub struct Call {
    name: &'static str,
    /// The process ID of the session's backend.
    pub pid: String,
    thread: JoinHandle<Result<Outcome, SqlError>>,
}

impl Call {
    /// Returns whether the script is waiting for a lock.
    pub fn is_waiting(&self) -> bool {
        !self.thread.is_finished()
    }

    /// Waits for the script's result.
    #[track_caller]
    pub fn result(self) -> Result<Outcome, SqlError> {
        wait_for(self.name, || self.thread.is_finished());
        self.thread
            .join()
            .unwrap_or_else(|panic| resume_unwind(panic))
            .inspect_err(|error| {
                HAS_INVALID_STATEMENT.set(error.code.starts_with(INVALID_STATEMENT))
            })
    }

    /// Like [`Self::result`], but fails the test on an error.
    #[track_caller]
    pub fn finish(self) -> Outcome {
        match self.result() {
            Ok(outcome) => outcome,
            Err(error) => panic!("{}", error.message),
        }
    }
}

#[track_caller]
fn wait_for(name: &'static str, condition: impl Fn() -> bool) {
    let expected = format!("{name} to finish");
    if poll_for(expected, TIME_LIMIT, || condition().then_some(())).is_none() {
        time_out(name);
    }
}

#[track_caller]
fn time_out(name: &'static str) -> ! {
    lock(&TIMED_OUT).push(name);
    panic!(
        "{name} didn't finish within {TIME_LIMIT:?}. Look for a missing join condition, endless \
         recursion or a wait for a lock."
    );
}

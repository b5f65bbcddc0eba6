//! Opens databases in which a runaway query is stopped.

use std::cell::Cell;

use rusqlite::Connection;
use rusqlite::ffi::SQLITE_ATTACH;
use rusqlite::functions::FunctionFlags;
use rusqlite::hooks::{AuthAction, AuthContext, Authorization};
use rusqlite::limits::Limit;
use rusqlite::types::Value;

/// The number of virtual machine steps that one of the learner's statements may take.
pub(crate) const MAX_STEPS: i32 = 2_000_000;
const STEPS_PER_CHECK: i32 = 1000;
/// A recursive query that builds a string would run out of memory long before it ran out of steps.
const MAX_VALUE_BYTES: i32 = 20_000;

thread_local! {
    static STEPS_LEFT: Cell<i32> = const { Cell::new(MAX_STEPS) };
}

/// Allows this thread's next statements `steps` steps in total.
pub(crate) fn allow_steps(steps: i32) {
    STEPS_LEFT.set(steps);
}

/// Allows enough steps for a test to load its data, but still stops a runaway trigger.
pub(crate) fn allow_setup() {
    allow_steps(5 * MAX_STEPS);
}

/// Opens an in-memory database and runs the course's `setup` in it. Its statements can't open files.
///
/// # Panics
/// Panics if `setup` fails.
pub fn open(setup: &str) -> Connection {
    try_open(setup).expect("the provided SQL should be unmodified")
}

fn try_open(setup: &str) -> rusqlite::Result<Connection> {
    let mut db = Connection::open_in_memory()?;
    db.set_limit(Limit::SQLITE_LIMIT_LENGTH, MAX_VALUE_BYTES)?;
    let is_exhausted = || STEPS_LEFT.replace(STEPS_LEFT.get() - STEPS_PER_CHECK) <= 0;
    db.progress_handler(STEPS_PER_CHECK, Some(is_exhausted))?;
    db.authorizer(Some(deny_files))?;
    add_math_functions(&db)?;
    crate::order::add_counter(&db)?;
    allow_setup();
    db.execute_batch(setup)?;
    Ok(db)
}

/// A plain `VACUUM` attaches a temporary database, which has no name.
fn deny_files(context: AuthContext<'_>) -> Authorization {
    match context.action {
        AuthAction::Attach { filename: "" } => Authorization::Allow,
        AuthAction::Attach { .. }
        | AuthAction::Unknown {
            code: SQLITE_ATTACH,
            ..
        } => Authorization::Deny,
        _ => Authorization::Allow,
    }
}

/// Most builds of SQLite have these functions, but rusqlite's doesn't.
fn add_math_functions(db: &Connection) -> rusqlite::Result<()> {
    let flags = FunctionFlags::SQLITE_UTF8 | FunctionFlags::SQLITE_DETERMINISTIC;
    let rounding: [(_, fn(_) -> _); 4] = [
        ("floor", f64::floor),
        ("ceil", f64::ceil),
        ("ceiling", f64::ceil),
        ("trunc", f64::trunc),
    ];
    for (name, round) in rounding {
        db.create_scalar_function(name, 1, flags, move |call| match call.get(0)? {
            Value::Real(number) => Ok(Value::Real(round(number))),
            other => Ok(other),
        })?;
    }
    let binary: [(_, fn(_, _) -> _); 3] = [
        ("pow", f64::powf),
        ("power", f64::powf),
        ("mod", |a, b| a % b),
    ];
    for (name, apply) in binary {
        db.create_scalar_function(name, 2, flags, move |call| {
            Ok(Option::zip(call.get(0)?, call.get(1)?).map(|(a, b)| apply(a, b)))
        })?;
    }
    db.create_scalar_function("sqrt", 1, flags, |call| {
        Ok(call.get::<Option<f64>>(0)?.map(f64::sqrt))
    })
}

//! Runs the learner's statements, and explains SQLite's errors.

use std::collections::BTreeSet;
use std::sync::Mutex;

use learner_files::{Queries, SCRATCH, Sql, Token, note};
use rusqlite::config::DbConfig::{SQLITE_DBCONFIG_DQS_DDL, SQLITE_DBCONFIG_DQS_DML};
use rusqlite::{Connection, Error, ErrorCode, Statement};

use crate::connection::MAX_STEPS;
use crate::{Rows, dialect, grouping, names};

/// Reads a file of statements, such as a schema, up to its `-- name: scratch` line.
#[track_caller]
pub fn script(file: &'static str) -> Sql {
    let whole = Sql::new(file, learner_files::read(file));
    let end = Queries::parse(whole)
        .all(SCRATCH)
        .next()
        .map_or(usize::MAX, |it| it.line - 1);
    let length = whole
        .text
        .split_inclusive('\n')
        .take(end)
        .map(str::len)
        .sum();
    Sql::new(file, &whole.text[..length])
}

/// Runs every statement of a script.
///
/// # Panics
/// Panics with the line and the cause of the first error.
#[track_caller]
pub fn execute(db: &Connection, script: Sql) {
    for sql in script.statements() {
        or_fail(run(db, sql));
    }
}

/// Runs one statement with positional parameters.
///
/// # Panics
/// Panics with the line and the cause of an error.
#[track_caller]
pub fn query(db: &Connection, sql: Sql, parameters: &[i64]) -> Rows {
    let mut statement = or_fail(prepare(db, sql));
    let bound = statement
        .query(rusqlite::params_from_iter(parameters))
        .map(drop);
    let rows = bound.and_then(|()| Rows::fetch(&mut statement));
    or_fail(rows.map_err(|error| explain(sql, &error)))
}

/// Prepares one statement, and adds notes about anything that other databases treat differently.
/// An error is a message for the learner.
pub fn prepare(db: &Connection, sql: Sql) -> Result<Statement<'_>, String> {
    static SEEN: Mutex<BTreeSet<Sql>> = Mutex::new(BTreeSet::new());
    let statement = db
        .prepare(sql.text)
        .map_err(|error| describe(Some(db), sql, &error))?;
    if SEEN.lock().is_ok_and(|mut seen| seen.insert(sql)) {
        let tokens = sql.tokens();
        let notes = dialect::misread(&tokens)
            .chain(dialect::string_arithmetic(db, &tokens))
            .chain(double_quoted_string(db, sql))
            .chain(comparison_with_null(&tokens));
        for (offset, what) in notes.chain(grouping::ungrouped_column(db, &tokens)) {
            note(&format!("{}: {what}", sql.location(offset)));
        }
    }
    Ok(statement)
}

pub(crate) fn run(db: &Connection, sql: Sql) -> Result<Rows, String> {
    Rows::fetch(&mut prepare(db, sql)?).map_err(|error| explain(sql, &error))
}

#[track_caller]
pub(crate) fn or_fail<T>(result: Result<T, String>) -> T {
    match result {
        Ok(value) => value,
        Err(message) => panic!("{message}"),
    }
}

/// Finds the first double-quoted name that SQLite reads as a string, because no column has it.
fn double_quoted_string(db: &Connection, sql: Sql) -> Option<(usize, String)> {
    sql.text.find('"')?;
    let allow = |is_allowed| {
        db.set_db_config(SQLITE_DBCONFIG_DQS_DML, is_allowed).ok()?;
        db.set_db_config(SQLITE_DBCONFIG_DQS_DDL, is_allowed).ok()
    };
    allow(false)?;
    let error = db.prepare(sql.text).err();
    allow(true)?;
    let (message, _) = message_and_offset(&error?);
    let token = sql
        .tokens()
        .into_iter()
        .find(|it| it.text.starts_with('"') && message.contains(it.text))?;
    let what = format!(
        "{} isn't a column, so SQLite reads it as a string. PostgreSQL rejects that. Write strings \
         in single quotes: '{}'.",
        token.text,
        token.text.trim_matches('"')
    );
    Some((token.offset, what))
}

/// Finds a double-quoted string that is taken for an alias, and so makes the statement invalid.
fn double_quoted_alias(db: &Connection, sql: Sql) -> Option<String> {
    let tokens = sql.tokens();
    let follows_comparison = |at: &usize| {
        let mut before = tokens[..*at].iter().rev();
        let operator = before.find(|it| !it.is("( ,") && !it.text.starts_with(['"', '\'']));
        tokens[*at].text.starts_with('"') && operator.is_some_and(|it| it.is("= > IN LIKE WHEN"))
    };
    let quoted = tokens[(0..tokens.len()).find(follows_comparison)?].text;
    db.prepare(&sql.text.replace('"', "'")).ok()?;
    Some(format!(
        "Double quotes make {quoted} the name of a column or an alias. Write strings in single quotes: {}.",
        quoted.replace('"', "'")
    ))
}

fn comparison_with_null(tokens: &[Token]) -> Option<(usize, String)> {
    let at = (1..tokens.len()).find(|&at| {
        let clause = tokens[..at]
            .iter()
            .rfind(|it| it.is("SET WHERE ON HAVING WHEN END"));
        tokens[at].is("NULL")
            && tokens[at - 1].is("= >")
            && clause.is_some_and(|it| !it.is("SET END"))
    })?;
    let what = "A comparison with NULL is never true. Write `IS NULL` or `IS NOT NULL`.";
    Some((tokens[at].offset, what.into()))
}

fn message_and_offset(error: &Error) -> (String, Option<usize>) {
    match error {
        Error::SqlInputError { msg, offset, .. } => (msg.clone(), usize::try_from(*offset).ok()),
        other => (other.to_string(), None),
    }
}

pub(crate) fn is_runaway(error: &Error) -> bool {
    matches!(
        error.sqlite_error_code(),
        Some(ErrorCode::OperationInterrupted | ErrorCode::TooBig)
    )
}

/// Describes an error, starting with its location.
pub fn explain(sql: Sql, error: &Error) -> String {
    describe(None, sql, error)
}

/// With the database, the description can also use its schema.
fn describe(db: Option<&Connection>, sql: Sql, error: &Error) -> String {
    let (message, offset) = message_and_offset(error);
    let tokens = sql.tokens();
    let what = match error {
        Error::MultipleStatement => {
            format!("expected one statement. Move any others below a `-- name: {SCRATCH}` line.")
        }
        Error::InvalidParameterCount(..) => {
            "the statement doesn't use the parameters that its comment lists".into()
        }
        _ if error.sqlite_error_code() == Some(ErrorCode::TooBig) => {
            "the statement was stopped because a string kept growing. Does its recursion end?"
                .into()
        }
        _ if is_runaway(error) => format!(
            "the statement was stopped after {MAX_STEPS} steps. Look for recursion that never ends, \
             or a join that compares every pair of rows."
        ),
        _ => {
            let line = offset.filter(|_| message.contains("syntax error"));
            let advice = dialect::rejected(&tokens, offset, &message)
                .or_else(|| double_quoted_alias(db?, sql))
                .or_else(|| sql.common_mistake(&message, offset))
                .or_else(|| names::unknown(db?, sql, &message));
            // The message about an unclosed string has the rest of the statement.
            let mut lines = vec![format!(
                "SQLite says: {}",
                message.lines().next().unwrap_or_default()
            )];
            lines.extend(line.map(|it| sql.quote_line(it)).into_iter().chain(advice));
            lines.join("\n")
        }
    };
    let start = tokens.first().map_or(0, |it| it.offset);
    format!("{}: {what}", sql.location(offset.unwrap_or(start)))
}

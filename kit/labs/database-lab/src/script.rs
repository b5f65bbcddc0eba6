//! The statements below a `-- name:` line, with the values of their parameters.

use learner_files::{Queries, Sql};

use crate::connection::{Connection, Outcome, Parameter, SqlError};
use crate::errors;

const SERIALIZATION_FAILURE: &str = "40001";
const TEXT_OID: u32 = 25;

/// Finds what would affect the next user of a pooled connection. $1 is the earlier `lock_timeout`.
const LEFTOVERS: &str = "
    SELECT 'an advisory lock held' FROM pg_locks WHERE pid = pg_backend_pid() AND locktype = 'advisory'
    UNION SELECT 'the session''s lock_timeout changed' WHERE current_setting('lock_timeout') <> $1";

/// Statements that run one at a time, as in psql: each commits by itself unless it follows `BEGIN`.
#[derive(Clone)]
pub struct Script {
    /// What failure messages call the script.
    pub name: &'static str,
    pub(crate) statements: Vec<Sql>,
    pub(crate) parameters: Vec<Parameter>,
    check: Option<&'static str>,
}

impl Script {
    /// Returns the learner's answer for `name`, or reports an unfinished step.
    #[track_caller]
    pub fn new(queries: &Queries, name: &'static str) -> Self {
        Self::from_sql(name, queries.answer(name))
    }

    /// Like [`Self::new`], but allows an empty answer, so that the tests can show what is wrong.
    #[track_caller]
    pub fn optional(queries: &Queries, name: &'static str) -> Self {
        match queries.all(name).next() {
            Some(sql) if sql.statements().is_empty() => Self::from_sql(name, sql),
            _ => Self::new(queries, name),
        }
    }

    /// Like [`Self::new`], but requires exactly one statement.
    #[track_caller]
    pub fn single(queries: &Queries, name: &'static str) -> Self {
        let script = Self::new(queries, name);
        if let Some(second) = script.statements.get(1) {
            panic!("{}: {name} must be a single statement", second.location(0));
        }
        script
    }

    /// Wraps the test's own SQL.
    pub fn provided(name: &'static str, sql: &'static str) -> Self {
        Self::from_sql(name, Sql::new("the test's SQL", sql))
    }

    fn from_sql(name: &'static str, sql: Sql) -> Self {
        errors::note_quoted_parameter(sql);
        Self {
            name,
            statements: sql.statements(),
            parameters: Vec::new(),
            check: None,
        }
    }

    /// Runs `check` in the same session after each statement other than `BEGIN` and `SET`. If it
    /// raises an error, that statement fails.
    pub fn checked_by(mut self, check: &'static str) -> Self {
        self.check = Some(check);
        self
    }

    /// Binds the next parameter as a `bigint`. Every statement can use all parameters.
    pub fn bigint(&self, value: i64) -> Self {
        self.bind((20, value.to_string()))
    }

    /// Binds the next parameter as an `integer`.
    pub fn integer(&self, value: i32) -> Self {
        self.bind((23, value.to_string()))
    }

    /// Binds the next parameter as `text`.
    pub fn text(&self, value: &str) -> Self {
        self.bind((TEXT_OID, value.into()))
    }

    /// Binds the next parameter as a `timestamptz`.
    pub fn timestamptz(&self, value: &str) -> Self {
        self.bind((1184, value.into()))
    }

    fn bind(&self, parameter: Parameter) -> Self {
        let mut script = self.clone();
        script.parameters.push(parameter);
        script
    }

    /// Returns the name with the parameters, as in `deposit(1, 50)`.
    pub fn label(&self) -> String {
        match &Vec::from_iter(self.parameters.iter().map(|it| it.1.as_str()))[..] {
            [] => self.name.into(),
            values => format!("{}({})", self.name, values.join(", ")),
        }
    }

    /// Returns the last result that the statements produce. Retries a transaction after a
    /// serialization failure, and fails if the session isn't left as it was.
    pub fn run(&self, connection: &mut Connection) -> Result<Outcome, SqlError> {
        let timeout = connection.execute("SHOW lock_timeout", &[])?;
        let timeout = (TEXT_OID, timeout.unwrap_or_default().text());
        let (mut next, mut transaction_start, mut outcome) = (0, 0, None);
        while let Some(sql) = self.statements.get(next) {
            if !connection.in_transaction {
                transaction_start = next;
            }
            next += 1;
            match self.execute(sql, connection) {
                Ok(result) => outcome = result.or(outcome),
                Err(error) if error.code == SERIALIZATION_FAILURE => {
                    connection.execute("ROLLBACK", &[])?;
                    next = transaction_start;
                }
                Err(error) => {
                    let message = errors::describe(self.name, *sql, &error);
                    return Err(SqlError { message, ..error });
                }
            }
        }
        let leftover = match connection.execute(LEFTOVERS, &[timeout])? {
            _ if connection.in_transaction => "its transaction open; end it with COMMIT".into(),
            Some(found) if !found.0.is_empty() => found.sorted(),
            _ => return Ok(outcome.unwrap_or_default()),
        };
        Err(SqlError::new(format!("{} leaves {leftover}", self.name)))
    }

    fn execute(&self, sql: &Sql, connection: &mut Connection) -> Result<Option<Outcome>, SqlError> {
        // Binding a parameter or running the check takes a snapshot, after which the isolation
        // level can't change.
        let tokens = sql.tokens();
        let has_parameters = tokens.iter().any(|it| it.is("$"));
        let is_setup = tokens.first().is_some_and(|it| it.is("BEGIN START SET"));
        let parameters = if has_parameters {
            &self.parameters[..]
        } else {
            &[]
        };
        let outcome = connection.execute(sql.text, parameters)?;
        if let Some(check) = self.check.filter(|_| !is_setup) {
            connection.execute(check, &[])?;
        }
        Ok(outcome)
    }
}

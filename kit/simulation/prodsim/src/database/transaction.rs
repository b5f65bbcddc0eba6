//! Runs statements in SQLite and measures their cost.

use std::time::Duration;

use rusqlite::types::{Value as SqlValue, ValueRef};
use rusqlite::{ErrorCode, StatementStatus, params_from_iter};
use serde_json::{Map, Value};

use super::{DatabaseOptions, Error, Row};

/// A statement that has run.
pub(super) struct Executed {
    pub(super) sql: String,
    pub(super) params: Vec<Value>,
    pub(super) is_write: bool,
    pub(super) cpu_time: Duration,
    /// The number of rows read by full scans of a table or an index.
    pub(super) rows_scanned: u32,
}

/// An open transaction; see [`Connection::transaction`](super::Connection::transaction).
pub struct Transaction<'a> {
    pub(super) sqlite: &'a rusqlite::Connection,
    pub(super) options: DatabaseOptions,
    pub(super) read_only: bool,
    pub(super) executed: Vec<Executed>,
}

impl Transaction<'_> {
    /// Runs a statement and returns its rows.
    pub fn query(&mut self, sql: &str, params: &[Value]) -> Result<Vec<Row>, Error> {
        let mut statement = self.sqlite.prepare_cached(sql).map_err(convert_error)?;
        let is_write = !statement.readonly();
        if is_write && self.read_only {
            return Err(Error::ReadOnly);
        }
        let rows = fetch(&mut statement, params);
        let counter = |status| statement.reset_status(status).unsigned_abs();
        let instructions = counter(StatementStatus::VmStep);
        self.executed.push(Executed {
            sql: sql.into(),
            params: params.to_vec(),
            is_write: is_write && rows.is_ok(),
            cpu_time: self.options.statement_cost + self.options.instruction_cost * instructions,
            rows_scanned: counter(StatementStatus::FullscanStep),
        });
        rows.map_err(convert_error)
    }

    /// Runs a statement and returns the number of rows that it changed.
    pub fn execute(&mut self, sql: &str, params: &[Value]) -> Result<u64, Error> {
        self.query(sql, params)?;
        Ok(self.sqlite.changes())
    }
}

/// Runs a statement without measuring it.
pub(super) fn query(
    sqlite: &rusqlite::Connection,
    sql: &str,
    params: &[Value],
) -> rusqlite::Result<Vec<Row>> {
    fetch(&mut sqlite.prepare(sql)?, params)
}

fn fetch(statement: &mut rusqlite::Statement<'_>, params: &[Value]) -> rusqlite::Result<Vec<Row>> {
    let names: Vec<String> = statement.column_names().map(String::from).collect();
    let mut cursor = statement.query(params_from_iter(params.iter().map(to_sql)))?;
    let mut rows = Vec::new();
    while let Some(row) = cursor.next()? {
        let mut columns = Map::new();
        for (index, name) in names.iter().enumerate() {
            columns.insert(name.clone(), from_sql(row.get_ref(index)?));
        }
        rows.push(Row(columns));
    }
    Ok(rows)
}

fn to_sql(value: &Value) -> SqlValue {
    match value {
        Value::Null => SqlValue::Null,
        Value::Bool(value) => SqlValue::Integer((*value).into()),
        Value::Number(number) => match number.as_i64() {
            Some(integer) => SqlValue::Integer(integer),
            None => SqlValue::Real(number.as_f64().unwrap_or(f64::NAN)),
        },
        Value::String(text) => SqlValue::Text(text.clone()),
        Value::Array(_) | Value::Object(_) => SqlValue::Text(value.to_string()),
    }
}

fn from_sql(value: ValueRef<'_>) -> Value {
    match value {
        ValueRef::Null => Value::Null,
        ValueRef::Integer(integer) => integer.into(),
        ValueRef::Real(real) => real.into(),
        ValueRef::Text(bytes) | ValueRef::Blob(bytes) => String::from_utf8_lossy(bytes).into(),
    }
}

pub(super) fn convert_error(error: rusqlite::Error) -> Error {
    match error.sqlite_error_code() {
        Some(ErrorCode::ConstraintViolation) => Error::Constraint(error.to_string()),
        _ => Error::Sql(error.to_string()),
    }
}

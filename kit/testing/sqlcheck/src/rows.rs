//! Fetches, compares and formats results.

use std::cmp::Ordering;
use std::iter;

use rusqlite::types::Value;
use rusqlite::{Statement, StatementStatus};

use crate::connection::{MAX_STEPS, allow_setup, allow_steps};

pub(crate) type Row = Vec<Value>;

/// The number of rows of each table in a failure message.
const MAX_SHOWN: usize = 10;
const TOLERANCE: f64 = 1e-6;

/// The result of a statement.
#[derive(Clone, Debug, Default)]
pub struct Rows {
    /// The names of the columns.
    pub columns: Vec<String>,
    /// The values, row by row.
    pub values: Vec<Vec<Value>>,
    /// The number of virtual machine steps that the statement took.
    pub steps: i32,
}

impl Rows {
    /// Runs a statement with the parameters that are bound to it, within the step limit.
    pub fn fetch(statement: &mut Statement<'_>) -> rusqlite::Result<Self> {
        Self::first(statement, usize::MAX)
    }

    pub(crate) fn first(statement: &mut Statement<'_>, count: usize) -> rusqlite::Result<Self> {
        allow_steps(MAX_STEPS);
        let width = statement.column_count();
        let rows = statement
            .raw_query()
            .mapped(|row| (0..width).map(|it| row.get(it)).collect());
        let values: rusqlite::Result<_> = rows.take(count).collect();
        allow_setup();
        Ok(Self {
            columns: statement.column_names().map(String::from).collect(),
            steps: statement.reset_status(StatementStatus::VmStep),
            values: values?,
        })
    }

    /// Returns whether both have the same rows in the same order.
    pub fn matches(&self, other: &Self) -> bool {
        self.columns.len() == other.columns.len()
            && self.values.len() == other.values.len()
            && self.common_prefix(other) == self.values.len()
    }

    fn common_prefix(&self, other: &Self) -> usize {
        let is_same = |(a, b): (&Value, &Value)| match number(a).zip(number(b)) {
            Some((x, y)) if a.data_type() != b.data_type() || matches!(a, Value::Real(_)) => {
                (x - y).abs() < TOLERANCE
            }
            _ => a == b,
        };
        let pairs = self.values.iter().zip(&other.values);
        pairs
            .take_while(|(a, b)| iter::zip(*a, *b).all(is_same))
            .count()
    }

    pub(crate) fn sorted(mut self) -> Self {
        self.values.sort_by(|a, b| {
            iter::zip(a, b)
                .map(compare)
                .find(|it| it.is_ne())
                .unwrap_or(Ordering::Equal)
        });
        self
    }

    /// Keeps only some of the columns.
    pub(crate) fn project(mut self, keep: impl Fn(&str) -> bool) -> Self {
        for row in &mut self.values {
            let mut columns = self.columns.iter();
            row.retain(|_| columns.next().is_some_and(|it| keep(it)));
        }
        self.columns.retain(|it| keep(it));
        self
    }

    /// Returns the header and the rows as text.
    pub(crate) fn cells(&self) -> Vec<Vec<String>> {
        let rows = self.values.iter().map(|row| row.iter().map(cell).collect());
        iter::once(self.columns.clone()).chain(rows).collect()
    }

    /// Formats the rows as a table that has `label` in its left margin.
    pub fn labeled(&self, label: &str) -> String {
        self.labeled_from(label, 0)
    }

    fn labeled_from(&self, label: &str, start: usize) -> String {
        let count = self.values.len();
        let end = count.min(start + MAX_SHOWN);
        let shown = Self {
            columns: self.columns.clone(),
            values: self.values[start..end].to_vec(),
            steps: 0,
        };
        let mut lines = learner_files::table(&shown.cells());
        if count == 0 {
            lines = vec!["no rows".into()];
        } else if end - start < count {
            lines.push(format!("(rows {} to {end} of {count})", start + 1));
        }
        let (labels, width) = (
            iter::once(label).chain(iter::repeat("")),
            label.len().max(11),
        );
        Vec::from_iter(
            labels
                .zip(lines)
                .map(|(label, line)| format!("{label:width$} {line}")),
        )
        .join("\n")
    }

    /// Formats these rows as the expected result, above the actual one. Long results start near
    /// the first difference.
    pub fn versus(&self, mut actual: Self) -> String {
        // A known mistake is recognized by its message, so that mustn't depend on the learner's aliases.
        if actual.columns.len() == self.columns.len() {
            actual.columns.clone_from(&self.columns);
        }
        let start = (self.common_prefix(&actual) + 1).saturating_sub(MAX_SHOWN);
        format!(
            "{}\n{}",
            self.labeled_from("expected:", start),
            actual.labeled_from("got:", start)
        )
    }
}

fn number(value: &Value) -> Option<f64> {
    match value {
        Value::Integer(number) => Some(*number as f64),
        Value::Real(number) => Some(*number),
        _ => None,
    }
}

fn compare((a, b): (&Value, &Value)) -> Ordering {
    match (number(a), number(b)) {
        (Some(a), Some(b)) => a.total_cmp(&b),
        (None, None) => literal(a).cmp(&literal(b)),
        (a, b) => a.is_some().cmp(&b.is_some()),
    }
}

/// Formats a value as SQL.
pub(crate) fn literal(value: &Value) -> String {
    match value {
        Value::Null => "NULL".into(),
        Value::Integer(number) => number.to_string(),
        Value::Real(number) => format!("{:?}", (number * 1e6).round() / 1e6),
        Value::Text(text) => format!("'{}'", text.replace('\'', "''")),
        Value::Blob(bytes) => format!(
            "x'{}'",
            String::from_iter(bytes.iter().map(|it| format!("{it:02x}")))
        ),
    }
}

/// Quotes a string only if it could be mistaken for another value.
fn cell(value: &Value) -> String {
    match value {
        Value::Text(text)
            if text.trim() == text
                && !["", "NULL"].contains(&text.as_str())
                && text.parse::<f64>().is_err() =>
        {
            text.clone()
        }
        _ => literal(value),
    }
}

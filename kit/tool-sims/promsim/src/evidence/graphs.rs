//! Evaluates queries over a period, and returns the panels of `dashboard.json`.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use serde_json::{Value, json};

use super::series_name;
use crate::error::Result;
use crate::{Error, Labels, Query, Store, Vector};

const NOT_FINITE: &str = "Every value is NaN or infinite. The usual causes are a division by zero, \
    a histogram without observations or without its `+Inf` bucket, and a quantile outside 0 to 1.";

/// The unit of a graph's values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Unit {
    Number,
    PerSecond,
    Seconds,
    Ratio,
    Bytes,
}

impl Unit {
    fn name(self) -> &'static str {
        match self {
            Self::Number => "number",
            Self::PerSecond => "per_second",
            Self::Seconds => "seconds",
            Self::Ratio => "ratio",
            Self::Bytes => "bytes",
        }
    }
}

/// The samples and the time axis that a dashboard's graphs share.
pub struct Graphs<'a> {
    /// The samples.
    pub store: &'a Store,
    /// The times of the first and the last point, in milliseconds.
    pub period: RangeInclusive<u64>,
    /// The milliseconds between points.
    pub step: u64,
}

/// Each series' value at each point.
type Matrix = Vec<(Labels, Vec<Option<f64>>)>;

impl Graphs<'_> {
    /// Evaluates a query at every point.
    pub fn eval(&self, query: &Query) -> Result<Vec<Vector>> {
        query.eval_range(self.store, self.period.clone(), self.step)
    }

    /// Returns the graph of a query. If it has no data, it says why.
    pub fn panel(&self, title: &str, unit: Unit, query: &str) -> Result<Value> {
        let parsed = Query::parse(query)?;
        let matrix = self.matrix(&parsed)?;

        let series = matrix
            .iter()
            .map(|(labels, values)| json!({ "name": series_name(labels), "values": values }));
        let series = Value::from_iter(series);
        let mut panel =
            json!({ "title": title, "unit": unit.name(), "query": query, "series": series });

        if let Some(why) = self.why_empty(&parsed, &matrix) {
            panel["why_empty"] = why.into();
        }
        if parsed.is_sorted() {
            panel["sorted"] = true.into();
        }
        Ok(panel)
    }

    /// Like [`Self::panel`], for a graph that is only invalid or empty if the learner has something
    /// to fix. The dashboard's summary then shows the reason.
    pub fn learner_panel(&self, title: &str, unit: Unit, query: &str) -> Value {
        match self.panel(title, unit, query) {
            Ok(panel) => match panel["why_empty"].as_str() {
                Some(why) => broken_panel(title, query, why),
                None => panel,
            },
            Err(Error::Invalid(why)) => {
                broken_panel(title, query, &format!("The query is invalid: {why}"))
            }
            Err(error) => broken_panel(title, query, &error.to_string()),
        }
    }

    /// Returns the result of `--query`, which is a panel or an error.
    pub fn query_result(&self, query: &str) -> Value {
        self.panel(query, Unit::Number, query)
            .unwrap_or_else(|error| {
                // The simulator's messages are written for a rule file.
                json!({ "error": error.to_string().replace("your file", "your query") })
            })
    }

    /// The series are in the order of the last result, followed by those that aren't in it.
    fn matrix(&self, query: &Query) -> Result<Matrix> {
        let results = self.eval(query)?;
        let points = results.len();

        let mut matrix = Matrix::new();
        let mut indices = BTreeMap::new();
        for (point, result) in results.into_iter().enumerate().rev() {
            for (labels, value) in result {
                let index = *indices.entry(labels).or_insert_with_key(|labels| {
                    matrix.push((labels.clone(), vec![None; points]));
                    matrix.len() - 1
                });
                matrix[index].1[point] = Some(value);
            }
        }

        if !query.is_sorted() {
            matrix.sort_by(|a, b| a.0.cmp(&b.0));
        }
        Ok(matrix)
    }

    fn why_empty(&self, query: &Query, matrix: &Matrix) -> Option<String> {
        if matrix.is_empty() {
            return Some(query.why_empty(self.store, self.period.clone(), self.step));
        }

        let mut values = matrix
            .iter()
            .flat_map(|(_, values)| values.iter().flatten());
        let has_finite_value = values.any(|value| value.is_finite());
        (!has_finite_value).then(|| NOT_FINITE.into())
    }
}

/// Returns a panel that has no data until the learner fixes a problem.
pub fn broken_panel(title: &str, query: &str, problem: &str) -> Value {
    json!({
        "title": title,
        "unit": Unit::Number.name(),
        "query": query,
        "series": [],
        "why_empty": problem,
        "broken": true,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unsupported_query_is_explained_once() {
        let graphs = Graphs {
            store: &Store::default(),
            period: 0..=0,
            step: 1,
        };
        let message = graphs.query_result("year()")["error"].to_string();
        assert_eq!(message.matches("does not support").count(), 1, "{message}");
        assert!(message.contains("your query may be valid"), "{message}");
    }
}

//! A row of a query's result.

use serde_json::{Map, Value};

/// A row. Its getters panic if the column doesn't exist or has another type.
#[derive(Clone, Debug, PartialEq)]
pub struct Row(pub(super) Map<String, Value>);

impl Row {
    /// Returns a column of any type.
    #[track_caller]
    pub fn get(&self, column: &str) -> &Value {
        match self.0.get(column) {
            Some(value) => value,
            None => panic!("there is no column {column:?} in {:?}", self.0),
        }
    }

    /// Returns an integer column.
    #[track_caller]
    pub fn int(&self, column: &str) -> i64 {
        match self.get(column).as_i64() {
            Some(value) => value,
            None => panic!("column {column:?} is not an integer in {:?}", self.0),
        }
    }

    /// Returns a text column.
    #[track_caller]
    pub fn text(&self, column: &str) -> &str {
        match self.get(column).as_str() {
            Some(value) => value,
            None => panic!("column {column:?} is not text in {:?}", self.0),
        }
    }

    /// Converts the row to a JSON object with a field for each column.
    pub fn into_json(self) -> Value {
        Value::Object(self.0)
    }
}

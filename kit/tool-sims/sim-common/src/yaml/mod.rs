//! Loads YAML files as JSON values, and reads those values.
//!
//! A [`Node`] checks types and reports the path and the line of a wrong value. The functions in this module
//! never fail, so they are for values that have already been validated.

pub(crate) mod lines;
mod load;
mod node;
#[cfg(test)]
mod tests;

use std::fmt;

pub use load::{Dialect, documents, parse};
pub use node::Node;
pub use serde_json::Value;

const TAG_ADVICE: &str = "YAML reads a leading `!` as a tag, so put the value in quotes.";

/// A syntax error, or a value of the wrong type. The real tool would also reject the file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Error(pub String);

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Error {}

type Result<T, E = Error> = std::result::Result<T, E>;

/// Returns a scalar as a string. Null is the empty string.
pub fn text(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

/// Flattens nested lists. A single value is treated as a one-item list.
pub fn list(value: &Value) -> Vec<&Value> {
    match value {
        Value::Null => Vec::new(),
        Value::Array(items) => items.iter().flat_map(list).collect(),
        one => vec![one],
    }
}

/// Returns the items of [`list`] as strings.
pub fn texts(value: &Value) -> Vec<String> {
    list(value).into_iter().map(text).collect()
}

/// Returns the entries of a mapping, sorted by key. Other values have no entries.
pub fn entries(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

/// Reads a value that has a short form, `x`, and a long form, `{key: x}`.
pub fn short<'a>(value: &'a Value, key: &str) -> &'a Value {
    if value.is_object() {
        &value[key]
    } else {
        value
    }
}

/// Returns `first`, or `second` if `first` is null.
pub fn or<'a>(first: &'a Value, second: &'a Value) -> &'a Value {
    if first.is_null() { second } else { first }
}

/// Returns whether `word` is in the space-separated list `words`.
pub fn among(word: &str, words: &str) -> bool {
    words.split_whitespace().any(|each| each == word)
}

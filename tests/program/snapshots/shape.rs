//! Describes JSON documents by their key paths and types.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde_json::Value;

/// The types that each path has in any of several documents.
#[derive(Default)]
pub struct Shape(BTreeMap<String, BTreeSet<&'static str>>);

impl Shape {
    pub fn of(documents: &[Value]) -> Self {
        let mut shape = Self::default();
        shape.add_children("", &Vec::from_iter(documents));
        shape
    }

    /// Returns the paths that are always null or empty, so that their contents could change unnoticed.
    pub fn empty_paths(&self) -> Vec<&str> {
        let has_children = |path: &str| {
            let mut suffixes = self.0.keys().filter_map(|it| it.strip_prefix(path));
            suffixes.any(|suffix| suffix.starts_with(['.', '[']))
        };
        let empty = self.0.iter().filter(|(path, types)| {
            let is_scalar = |name| !matches!(name, "absent" | "array" | "null" | "object");
            !types.iter().copied().any(is_scalar) && !has_children(path)
        });
        empty.map(|(path, _)| path.as_str()).collect()
    }

    fn add(&mut self, path: &str, values: &[&Value], is_ever_absent: bool) {
        let types = self.0.entry(path.into()).or_default();
        types.extend(values.iter().copied().map(type_name));
        types.extend(is_ever_absent.then_some("absent"));
        self.add_children(path, values);
    }

    fn add_children(&mut self, path: &str, values: &[&Value]) {
        let items = Vec::from_iter(values.iter().filter_map(|it| it.as_array()).flatten());
        if !items.is_empty() {
            self.add(&format!("{path}[]"), &items, false);
        }
        let objects = Vec::from_iter(values.iter().filter_map(|it| it.as_object()));
        for key in BTreeSet::from_iter(objects.iter().flat_map(|it| it.keys())) {
            let found = Vec::from_iter(objects.iter().filter_map(|it| it.get(key)));
            let is_ever_absent = found.len() < objects.len();
            self.add(&format!("{path}.{key}"), &found, is_ever_absent);
        }
    }
}

impl fmt::Display for Shape {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (path, types) in &self.0 {
            let mut types = Vec::from_iter(types.iter().copied());
            types.sort_by_key(|name| (*name == "absent", *name == "null"));
            writeln!(f, "{path}: {}", types.join(" | "))?;
        }
        Ok(())
    }
}

fn type_name(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(number) if number.is_f64() => "float",
        Value::Number(_) => "integer",
        Value::String(text) if text.parse::<jiff::Timestamp>().is_ok() => "timestamp",
        Value::String(text) if jiff::civil::Date::strptime("%F", text).is_ok() => "date",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    }
}

//! A YAML value paired with its path in the file, for error messages.

use std::fmt::Display;

use learner_files::Place;
use serde_json::Value;

use super::lines::{Document, best_line};
use super::{Error, Result, TAG_ADVICE, among, entries, text};
use crate::spelling;

/// A value and its path. A missing value is null.
#[derive(Debug, Clone)]
pub struct Node<'v> {
    /// The value.
    pub value: &'v Value,
    /// The path, such as `services.db.ports[0]`. It is empty at the top level.
    pub path: String,
    /// The text of the file.
    pub source: &'v str,
}

impl<'v> Node<'v> {
    /// Returns the node for a whole document, which was parsed from `source`.
    pub fn root(value: &'v Value, source: &'v str) -> Self {
        Self {
            value,
            path: String::new(),
            source,
        }
    }

    /// Returns the value under `key`, which is null if the key is missing.
    pub fn at(&self, key: &str) -> Self {
        let dot = if self.path.is_empty() { "" } else { "." };
        Self {
            value: &self.value[key],
            path: format!("{}{dot}{key}", self.path),
            source: self.source,
        }
    }

    /// Like [`Self::at`], but returns `None` if the key is missing or its value is null.
    pub fn get(&self, key: &str) -> Option<Self> {
        Some(self.at(key)).filter(|node| !node.value.is_null())
    }

    /// Like [`Self::get`], but a missing value is an error.
    pub fn required(&self, key: &str) -> Result<Self> {
        self.get(key)
            .ok_or_else(|| self.error_about(&format!("needs the key `{key}`"), ""))
    }

    /// Returns an error that consists of this node's path and a `predicate`, such as "is empty".
    pub fn error(&self, predicate: &str) -> Error {
        self.error_about(predicate, predicate)
    }

    fn error_about(&self, predicate: &str, complaint: &str) -> Error {
        let error = if self.path.is_empty() {
            Error(format!("the top level {predicate}"))
        } else {
            Error(format!("`{}` {predicate}", self.path))
        };
        self.blame_term(&error, complaint);
        error
    }

    /// Reports that an error is about this node's line or, if the node is missing, its parent's.
    pub fn blame(&self, error: impl Display) {
        self.blame_term(error, "");
    }

    /// Like [`Self::blame`], but prefers a line inside this node with the first term that `complaint` quotes.
    pub fn blame_term(&self, error: impl Display, complaint: &str) {
        let Some(file) = Place::in_text(self.source, 1) else {
            return;
        };

        let documents = Document::all(self.source);
        let matches = documents.filter_map(|document| document.follow(&self.path, complaint));
        if let Some(line) = best_line(matches.map(|it| (it.evidence, it.line))) {
            file.on_line(line).blame(error);
        }
    }

    /// Returns the error "`path` must be `what`, got ...".
    pub fn must_be(&self, what: &str) -> Error {
        if let Some(tag) = self.tag() {
            return self.error_about(&format!("starts with `{tag}`. {TAG_ADVICE}"), "");
        }

        let got = match self.value {
            Value::Null => "nothing".into(),
            Value::Array(_) => "a list".into(),
            Value::Object(_) => "a mapping".into(),
            scalar => scalar.to_string(),
        };
        self.error_about(&format!("must be {what}, got {got}"), "")
    }

    /// Returns the value's YAML tag, such as `!reset`.
    pub fn tag(&self) -> Option<&str> {
        let (key, _) = entries(self.value).next()?;
        key.starts_with('!').then_some(key)
    }

    /// Returns a string, number or boolean as a string.
    pub fn text(&self) -> Result<String> {
        match self.value {
            Value::String(_) | Value::Number(_) | Value::Bool(_) => Ok(text(self.value)),
            _ => Err(self.must_be("a string")),
        }
    }

    /// Returns the string under `key`, or `default` if there is none.
    pub fn text_or(&self, key: &str, default: &str) -> Result<String> {
        self.get(key).map_or(Ok(default.into()), |node| node.text())
    }

    /// Returns an unquoted integer.
    pub fn int(&self) -> Result<i64> {
        let int = self.value.as_i64();
        int.ok_or_else(|| self.must_be("an integer"))
    }

    /// Returns an unquoted boolean.
    pub fn bool(&self) -> Result<bool> {
        let bool = self.value.as_bool();
        bool.ok_or_else(|| self.must_be("true or false"))
    }

    /// Returns a string that is in the space-separated list `allowed`.
    pub fn one_of(&self, allowed: &str) -> Result<String> {
        let word = self.text().ok().filter(|word| among(word, allowed));
        word.ok_or_else(|| {
            let allowed: Vec<_> = allowed.split_whitespace().collect();
            self.must_be(&format!("one of {}", allowed.join(", ")))
        })
    }

    /// Returns the items of a list. Null is an empty list.
    pub fn items(&self) -> Result<Vec<Self>> {
        let item = |(index, value)| Self {
            value,
            path: format!("{}[{index}]", self.path),
            source: self.source,
        };
        match self.value {
            Value::Null => Ok(Vec::new()),
            Value::Array(items) => Ok(items.iter().enumerate().map(item).collect()),
            _ => Err(self.must_be("a list")),
        }
    }

    /// Returns the entries of a mapping, sorted by key. Null is an empty mapping.
    pub fn entries(&self) -> Result<Vec<(&'v str, Self)>> {
        match self.value {
            Value::Null => Ok(Vec::new()),
            Value::Object(map) => Ok(map.keys().map(|key| (&**key, self.at(key))).collect()),
            _ => Err(self.must_be("a mapping (`key: value` lines)")),
        }
    }

    /// Checks that this is a mapping whose keys are all in the space-separated list `known`.
    pub fn keys(&self, known: &str) -> Result<()> {
        let entries = self.entries()?;
        let unknown = entries.iter().find(|(key, _)| !among(key, known));
        unknown.map_or(Ok(()), |(key, _)| Err(self.unknown_key(key, known)))
    }

    /// Returns the error for an unknown `key`, which suggests a similar key from `known`.
    pub fn unknown_key(&self, key: &str, known: &str) -> Error {
        let similar = spelling::closest(key, known);
        let advice = similar.map(|each| format!(" (did you mean `{each}`?)"));
        let advice = advice.unwrap_or_default();
        self.error(&format!("has the unknown key `{key}`{advice}"))
    }
}

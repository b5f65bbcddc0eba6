//! Reads the fields of a JSON request body and checks them.

use axum::http::StatusCode;
use serde_json::{Map, Value};

use crate::db;
use crate::error::{ApiError, Errors};

/// A check of one string. Its error is the message for the client.
type Rule = fn(&str) -> Result<(), &'static str>;

const CONTAINS_NUL: &str = "can't contain the NUL character";

/// The fields of a request. Errors are collected, so that the client gets all of them at once.
/// Call `finish` before you use any of the values.
pub struct Fields {
    values: Map<String, Value>,
    errors: Errors,
}

impl Fields {
    /// Parses a body such as `{"user":{...}}`, where `wrapper` is `user`.
    pub fn parse(body: &[u8], wrapper: &str) -> Result<Self, ApiError> {
        let Ok(mut json) = serde_json::from_slice::<Value>(body) else {
            return Err(ApiError::invalid("body", "is not valid JSON"));
        };
        let Some(Value::Object(values)) = json.get_mut(wrapper).map(Value::take) else {
            return Err(ApiError::invalid(
                "body",
                "must wrap its fields in an object",
            ));
        };
        Ok(Self::new(values))
    }

    pub fn new(values: Map<String, Value>) -> Self {
        let errors = Errors::new();
        Self { values, errors }
    }

    pub fn errors(&self) -> &Errors {
        &self.errors
    }

    pub fn has(&self, name: &str) -> bool {
        self.values.contains_key(name)
    }

    /// A string that must be present and not blank.
    pub fn required(&mut self, name: &'static str, rule: Rule) -> String {
        let value = self.values.remove(name).unwrap_or(Value::Null);
        match checked_string(value, rule) {
            Ok(text) => text,
            Err(message) => {
                self.errors.insert(name, message);
                String::new()
            }
        }
    }

    /// An amount of money in cents, which must be present.
    pub fn amount(&mut self, name: &'static str) -> i64 {
        match self.values.get(name).and_then(Value::as_i64) {
            Some(cents @ 1..=99_999_999) => cents,
            _ => {
                self.errors
                    .insert(name, "must be an integer from 1 to 99999999");
                0
            }
        }
    }

    /// Checks a value from outside the body, such as a part of the path.
    pub fn check(&mut self, name: &'static str, text: &str, rule: Rule) {
        if let Err(message) = rule(text) {
            self.errors.insert(name, message);
        }
    }

    /// Like `required`, except that the field may be absent.
    pub fn optional(&mut self, name: &'static str, rule: Rule) -> Option<String> {
        if self.has(name) {
            Some(self.required(name, rule))
        } else {
            None
        }
    }

    /// Returns `None` if the field is absent, and `Some(None)` if it is null or empty.
    pub fn nullable(&mut self, name: &'static str) -> Option<Option<String>> {
        match self.values.remove(name)? {
            Value::Null => Some(None),
            Value::String(text) if text.is_empty() => Some(None),
            Value::String(text) if !db::can_store(&text) => {
                self.errors.insert(name, CONTAINS_NUL);
                None
            }
            Value::String(text) => Some(Some(text)),
            _ => {
                self.errors.insert(name, "must be a string or null");
                None
            }
        }
    }

    /// A list of tags that may be absent. The result is sorted and has no duplicates.
    pub fn tags(&mut self, name: &'static str) -> Option<Vec<String>> {
        match checked_tags(self.values.remove(name)?) {
            Ok(tags) => Some(tags),
            Err(message) => {
                self.errors.insert(name, message);
                None
            }
        }
    }

    /// Fails with status 422 if any field was invalid.
    pub fn finish(self) -> Result<(), ApiError> {
        if self.errors.is_empty() {
            return Ok(());
        }
        let status = StatusCode::UNPROCESSABLE_ENTITY;
        Err(ApiError::with_errors(status, self.errors))
    }
}

fn checked_string(value: Value, rule: Rule) -> Result<String, &'static str> {
    match value {
        Value::Null => Err("can't be blank"),
        Value::String(text) if text.trim().is_empty() => Err("can't be blank"),
        Value::String(text) if !db::can_store(&text) => Err(CONTAINS_NUL),
        Value::String(text) => rule(&text).map(|()| text),
        _ => Err("must be a string"),
    }
}

fn checked_tags(value: Value) -> Result<Vec<String>, &'static str> {
    let Value::Array(items) = value else {
        return Err("must be a list of strings");
    };
    if items.len() > 10 {
        return Err("has too many tags (maximum is 10)");
    }
    let mut tags = Vec::new();
    for item in items {
        tags.push(checked_string(item, tag)?);
    }
    tags.sort();
    tags.dedup();
    Ok(tags)
}

pub fn any_text(_: &str) -> Result<(), &'static str> {
    Ok(())
}

pub fn username(text: &str) -> Result<(), &'static str> {
    let allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.');
    if !text.chars().all(allowed) {
        return Err("may only contain letters, digits, underscores, hyphens and periods");
    }
    if text.len() > 64 {
        return Err("is too long (maximum is 64 characters)");
    }
    Ok(())
}

pub fn email(text: &str) -> Result<(), &'static str> {
    let Some((local, domain)) = text.split_once('@') else {
        return Err("is invalid");
    };
    if local.is_empty()
        || domain.is_empty()
        || domain.contains('@')
        || text.contains(char::is_whitespace)
    {
        return Err("is invalid");
    }
    if text.chars().count() > 254 {
        return Err("is too long (maximum is 254 characters)");
    }
    Ok(())
}

pub fn password(text: &str) -> Result<(), &'static str> {
    // `len` would count bytes, and one character can take up to four of them.
    if text.chars().count() < 8 {
        return Err("is too short (minimum is 8 characters)");
    }
    if text.chars().count() > 128 {
        return Err("is too long (maximum is 128 characters)");
    }
    Ok(())
}

pub fn title(text: &str) -> Result<(), &'static str> {
    if text.chars().count() > 200 {
        return Err("is too long (maximum is 200 characters)");
    }
    Ok(())
}

pub fn language(text: &str) -> Result<(), &'static str> {
    if text.len() != 2 || !text.chars().all(|c| c.is_ascii_lowercase()) {
        return Err("must be two lowercase letters");
    }
    Ok(())
}

pub fn identifier(text: &str) -> Result<(), &'static str> {
    let allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-');
    if !(1..=64).contains(&text.len()) || !text.chars().all(allowed) {
        return Err("must be 1 to 64 letters, digits, underscores and hyphens");
    }
    Ok(())
}

fn tag(text: &str) -> Result<(), &'static str> {
    if text.chars().count() > 40 {
        return Err("has a tag that is too long (maximum is 40 characters)");
    }
    Ok(())
}

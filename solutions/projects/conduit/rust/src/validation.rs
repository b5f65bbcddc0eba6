//! Checks the fields of a request.

use axum::http::StatusCode;

use crate::db;
use crate::error::{ApiError, Errors};
use crate::request::Field;

/// A check of one string. Its error is the message for the client.
type Rule = fn(&str) -> Result<(), &'static str>;

const CONTAINS_NUL: &str = "can't contain the NUL character";

/// Collects errors, so that the client gets all of them at once. An invalid field yields a
/// placeholder, so call `finish` before you use any of the values.
#[derive(Default)]
pub struct Validator {
    errors: Errors,
}

impl Validator {
    pub fn errors(&self) -> &Errors {
        &self.errors
    }

    /// A string that must be present and not blank.
    pub fn required(&mut self, name: &'static str, field: Field<String>, rule: Rule) -> String {
        match checked_string(field, rule) {
            Ok(text) => text,
            Err(message) => {
                self.errors.insert(name, message);
                String::new()
            }
        }
    }

    /// An amount of money in cents, which must be present.
    pub fn amount(&mut self, name: &'static str, field: Field<i64>) -> i64 {
        match field {
            Field::Present(cents @ 1..=99_999_999) => cents,
            _ => {
                self.errors
                    .insert(name, "must be an integer from 1 to 99999999");
                0
            }
        }
    }

    /// Checks a value from outside the body, such as a part of the path.
    pub fn parameter(&mut self, name: &'static str, text: &str, rule: Rule) {
        if let Err(message) = rule(text) {
            self.errors.insert(name, message);
        }
    }

    /// Like `required`, except that the field may be absent.
    pub fn optional(
        &mut self,
        name: &'static str,
        field: Field<String>,
        rule: Rule,
    ) -> Option<String> {
        match field {
            Field::Missing => None,
            _ => Some(self.required(name, field, rule)),
        }
    }

    /// Returns `None` if the field is absent, and `Some(None)` if it is null or empty.
    pub fn nullable(&mut self, name: &'static str, field: Field<String>) -> Option<Option<String>> {
        match field {
            Field::Missing => None,
            Field::Null => Some(None),
            Field::Present(text) if text.is_empty() => Some(None),
            Field::Present(text) if !db::can_store(&text) => {
                self.errors.insert(name, CONTAINS_NUL);
                None
            }
            Field::Present(text) => Some(Some(text)),
            Field::WrongType(_) => {
                self.errors.insert(name, "must be a string or null");
                None
            }
        }
    }

    /// A list of tags that may be absent. The result is sorted and has no duplicates.
    pub fn tags(&mut self, name: &'static str, field: Field<Vec<String>>) -> Option<Vec<String>> {
        if let Field::Missing = field {
            return None;
        }
        match checked_tags(field) {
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

fn checked_string(field: Field<String>, rule: Rule) -> Result<String, &'static str> {
    match field {
        Field::Missing | Field::Null => Err("can't be blank"),
        Field::Present(text) if text.trim().is_empty() => Err("can't be blank"),
        Field::Present(text) if !db::can_store(&text) => Err(CONTAINS_NUL),
        Field::Present(text) => rule(&text).map(|()| text),
        Field::WrongType(_) => Err("must be a string"),
    }
}

fn checked_tags(field: Field<Vec<String>>) -> Result<Vec<String>, &'static str> {
    let Field::Present(items) = field else {
        return Err("must be a list of strings");
    };
    if items.len() > 10 {
        return Err("has too many tags (maximum is 10)");
    }
    let mut tags = Vec::new();
    for item in items {
        tags.push(checked_string(Field::Present(item), tag)?);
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

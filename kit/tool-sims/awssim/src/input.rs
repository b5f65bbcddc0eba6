//! Helpers for parsing and validating an operation's input.

use crate::{Error, Result};
use md5::{Digest, Md5};
use serde_json::Value;
use std::ops::RangeInclusive;

/// DynamoDB's code for invalid input. The other services replace it with their own.
pub(crate) const INVALID: &str = "ValidationException";

pub(crate) fn invalid(message: impl Into<String>) -> Error {
    Error::new(INVALID, message)
}

pub(crate) fn not_emulated(what: &str) -> Error {
    Error::new(
        "NotEmulated",
        format!("the emulator does not support {what}"),
    )
}

/// Rejects any parameter that is not in the space-separated list `known`.
pub(crate) fn only(input: &Value, known: &str) -> Result<()> {
    let unknown = entries(input).find(|(name, _)| !known.split(' ').any(|each| each == *name));
    unknown.map_or(Ok(()), |(name, _)| Err(not_emulated(name)))
}

pub(crate) fn text<'a>(input: &'a Value, name: &str) -> Result<&'a str> {
    let found = input[name].as_str().filter(|text| !text.is_empty());
    found.ok_or_else(|| {
        invalid(format!(
            "{name}: expected a non-empty string, got {}",
            input[name]
        ))
    })
}

/// Checks the name of a queue or a topic.
pub(crate) fn check_name(name: &str, longest: usize) -> Result<()> {
    let allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
    if name.len() > longest || !name.chars().all(allowed) {
        return Err(invalid(format!(
            "expected a name of up to {longest} letters, digits, hyphens and underscores, got \
             {name:?}"
        )));
    }
    Ok(())
}

/// Parses a number, which attributes and query strings encode as a string.
pub(crate) fn number(
    input: &Value,
    name: &str,
    default: u64,
    range: RangeInclusive<u64>,
) -> Result<u64> {
    let found = match &input[name] {
        Value::Null => Some(default),
        Value::String(text) => text.parse().ok(),
        other => other.as_u64(),
    };
    found
        .filter(|n| range.contains(n))
        .ok_or_else(|| invalid(format!("{name}: expected {range:?}, got {}", input[name])))
}

/// Parses a JSON document embedded in a string. Returns null if there is none.
pub(crate) fn document(input: &Value, name: &str) -> Result {
    if input[name].is_null() {
        return Ok(Value::Null);
    }
    serde_json::from_str(text(input, name)?).map_err(|error| invalid(format!("{name}: {error}")))
}

pub(crate) fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

pub(crate) fn entries(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

pub(crate) fn md5_hex(text: &str) -> String {
    format!("{:032x}", u128::from_be_bytes(Md5::digest(text).into()))
}

//! Typed attribute values, such as `{"N": "1"}`. JSON null represents a missing attribute.

use super::number::Operands;
use crate::Result;
use crate::input::{entries, invalid, list};
use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::{Value, json};
use std::cmp::Ordering;

pub(super) const TYPES: [&str; 10] = ["S", "N", "B", "BOOL", "NULL", "L", "M", "SS", "NS", "BS"];

/// Returns a value's type and contents. The type of a missing attribute is empty.
pub(super) fn split(value: &Value) -> (&str, &Value) {
    let field = entries(value).next();
    field.map_or(("", value), |(kind, contents)| (kind, contents))
}

pub(super) fn validate(value: &Value) -> Result<()> {
    let malformed = || {
        invalid(format!(
            r#"expected a value like {{"S":"a"}} or {{"N":"1"}}, got {value}"#
        ))
    };
    match split(value) {
        _ if entries(value).count() != 1 => Err(malformed()),
        ("N", Value::String(n)) if n.parse().is_ok_and(f64::is_finite) => Ok(()),
        ("S" | "B", Value::String(_)) | ("BOOL" | "NULL", Value::Bool(_)) => Ok(()),
        ("L", Value::Array(all)) => all.iter().try_for_each(validate),
        ("M", Value::Object(all)) => all.values().try_for_each(validate),
        ("SS" | "NS" | "BS", Value::Array(all)) => {
            let repeats = (0..all.len()).any(|index| all[..index].contains(&all[index]));
            if all.is_empty() || repeats {
                return Err(invalid("a set can't be empty or contain duplicates"));
            }
            elements(value).iter().try_for_each(validate)
        }
        _ => Err(malformed()),
    }
}

pub(super) fn is_set(value: &Value) -> bool {
    matches!(split(value).0, "SS" | "NS" | "BS")
}

/// Returns the elements of a list or a set as typed values.
pub(super) fn elements(value: &Value) -> Vec<Value> {
    let (kind, contents) = split(value);
    let typed = |element: &Value| {
        if is_set(value) {
            json!({&kind[..1]: element})
        } else {
            element.clone()
        }
    };
    list(contents).iter().map(typed).collect()
}

/// Returns the bytes of a string or a binary value.
fn bytes(value: &Value) -> Option<Vec<u8>> {
    match split(value) {
        ("S", Value::String(text)) => Some(text.as_bytes().into()),
        ("B", Value::String(encoded)) => BASE64_STANDARD.decode(encoded).ok(),
        _ => None,
    }
}

/// Returns the bytes of two strings or of two binary values.
fn both_bytes(a: &Value, b: &Value) -> Option<(Vec<u8>, Vec<u8>)> {
    bytes(a).zip(bytes(b)).filter(|_| split(a).0 == split(b).0)
}

pub(super) fn numbers(a: &Value, b: &Value) -> Result<Option<Operands>> {
    let both = a["N"].as_str().zip(b["N"].as_str());
    both.map(|(a, b)| Operands::parse(a, b)).transpose()
}

/// Returns `None` unless both values are numbers, strings or binary values.
pub(super) fn compare(a: &Value, b: &Value) -> Result<Option<Ordering>> {
    Ok(match numbers(a, b)? {
        Some(operands) => Some(operands.compare()),
        None => both_bytes(a, b).map(|(a, b)| a.cmp(&b)),
    })
}

pub(super) fn equal(a: &Value, b: &Value) -> Result<bool> {
    let ((kind, left), (other_kind, right)) = (split(a), split(b));
    if kind.is_empty() || kind != other_kind || size(a) != size(b) {
        return Ok(false);
    }
    let checks: Result<Vec<bool>> = match kind {
        "N" => return Ok(compare(a, b)? == Some(Ordering::Equal)),
        "L" => (list(left).iter().zip(list(right)))
            .map(|(a, b)| equal(a, b))
            .collect(),
        "M" => entries(left)
            .map(|(name, a)| equal(a, &right[name]))
            .collect(),
        _ if is_set(a) => elements(a).iter().map(|each| contains(b, each)).collect(),
        _ => return Ok(left == right),
    };
    Ok(!checks?.contains(&false))
}

pub(super) fn is_one_of(value: &Value, candidates: &[Value]) -> Result<bool> {
    candidates
        .iter()
        .try_fold(false, |found, each| Ok(found || equal(value, each)?))
}

pub(super) fn begins_with(value: &Value, prefix: &Value) -> bool {
    both_bytes(value, prefix).is_some_and(|(value, prefix)| value.starts_with(&prefix))
}

/// Looks for a substring, or for an element of a list or a set.
pub(super) fn contains(value: &Value, part: &Value) -> Result<bool> {
    match both_bytes(value, part) {
        Some((value, part)) => Ok((0..=value.len()).any(|at| value[at..].starts_with(&part))),
        None => is_one_of(part, &elements(value)),
    }
}

/// Returns `None` for a type that has no size.
pub(super) fn size(value: &Value) -> Option<usize> {
    match split(value) {
        ("S", Value::String(text)) => Some(text.chars().count()),
        (_, Value::Array(all)) => Some(all.len()),
        (_, Value::Object(all)) => Some(all.len()),
        _ => bytes(value).map(|bytes| bytes.len()),
    }
}

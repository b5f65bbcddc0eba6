//! Subscription filter policies.

use crate::Result;
use crate::input::{entries, invalid, list, not_emulated};
use serde_json::Value;

/// Checks a policy's syntax. Only a policy for the message body can be `nested`.
pub(super) fn validate(policy: &Value, nested: bool) -> Result<()> {
    if !policy.is_object() {
        return Err(invalid("FilterPolicy: expected a JSON object"));
    }
    entries(policy).try_for_each(|(name, rules)| match rules {
        _ if name == "$or" => Err(not_emulated("$or in filter policies")),
        Value::Object(_) if nested => validate(rules, nested),
        Value::Array(rules) if !rules.is_empty() => rules
            .iter()
            .try_for_each(|rule| satisfies(None, rule).map(drop)),
        _ => Err(invalid(format!(
            "FilterPolicy: expected a non-empty list for {name}, got {rules}"
        ))),
    })
}

/// Returns whether a JSON document matches a valid policy.
pub(super) fn matches(policy: &Value, document: &Value) -> bool {
    entries(policy).all(|(name, rules)| {
        // An array matches if any of its elements does.
        let values: Vec<_> = match document.get(name) {
            Some(Value::Array(all)) => all.iter().map(Some).collect(),
            other => vec![other],
        };
        values.into_iter().any(|value| match rules {
            Value::Object(_) => matches(rules, value.unwrap_or(&Value::Null)),
            _ => (list(rules).iter()).any(|rule| satisfies(value, rule) == Ok(true)),
        })
    })
}

/// Converts message attributes to the document that a policy is matched against.
pub(super) fn attributes_document(attributes: &Value) -> Value {
    let convert = |attribute: &Value| {
        let text = attribute["StringValue"].as_str()?;
        match attribute["DataType"].as_str()? {
            "Number" | "String.Array" => text.parse::<Value>().ok(),
            _ => Some(text.into()),
        }
    };
    entries(attributes)
        .filter_map(|(name, attribute)| Some((name, convert(attribute)?)))
        .collect()
}

fn satisfies(value: Option<&Value>, rule: &Value) -> Result<bool> {
    let text = value.and_then(Value::as_str);
    let operators: Vec<_> = entries(rule)
        .map(|(name, operand)| (name.as_str(), operand))
        .collect();
    let is_scalar = |value: &Value| !value.is_object() && !value.is_array();
    let differs = |excluded: &Value| value.is_some_and(|value| !same(value, excluded));
    Ok(match operators[..] {
        [] if is_scalar(rule) => value.is_some_and(|value| same(value, rule)),
        [("exists", Value::Bool(expected))] => value.is_some() == *expected,
        [("prefix", Value::String(prefix))] => text.is_some_and(|it| it.starts_with(prefix)),
        [("suffix", Value::String(suffix))] => text.is_some_and(|it| it.ends_with(suffix)),
        [("equals-ignore-case", Value::String(other))] => {
            text.is_some_and(|it| it.to_lowercase() == other.to_lowercase())
        }
        [("anything-but", Value::Array(all))] => all.iter().all(differs),
        [("anything-but", excluded)] if is_scalar(excluded) => differs(excluded),
        [("numeric", Value::Array(bounds))] => in_range(value.and_then(Value::as_f64), bounds)?,
        _ => return Err(not_emulated(&format!("the filter rule {rule}"))),
    })
}

fn same(a: &Value, b: &Value) -> bool {
    a == b || (a.is_number() && a.as_f64() == b.as_f64())
}

/// Evaluates bounds such as `[">", 0, "<=", 5]`.
fn in_range(number: Option<f64>, bounds: &[Value]) -> Result<bool> {
    let malformed = || invalid("FilterPolicy: expected numeric bounds like [\">\", 0]");
    if ![2, 4].contains(&bounds.len()) {
        return Err(malformed());
    }
    bounds.chunks(2).try_fold(true, |inside, bound| {
        let holds = match bound[0].as_str() {
            Some("=") => f64::eq,
            Some("<") => f64::lt,
            Some("<=") => f64::le,
            Some(">") => f64::gt,
            Some(">=") => f64::ge,
            _ => return Err(malformed()),
        };
        let limit = bound[1].as_f64().ok_or_else(malformed)?;
        Ok(inside && number.is_some_and(|number| holds(&number, &limit)))
    })
}

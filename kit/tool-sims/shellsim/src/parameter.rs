//! The operators of parameter expansion, as in `${NAME:-default}` and `${NAME##*/}`.

use crate::path::matches_text;
use crate::{Result, failed, unsupported};

/// The operators. One that starts with another comes first.
const OPERATORS: [&str; 19] = [
    ":-", ":=", ":+", ":?", "-", "=", "+", "?", "##", "#", "%%", "%", "//", "/", ",,", ",", "^^",
    "^", ":",
];

/// Splits the text that follows a variable's name into the operator and its unexpanded operand.
pub fn operator(text: &str) -> Option<(&'static str, &str)> {
    OPERATORS
        .iter()
        .find_map(|each| Some((*each, text.strip_prefix(each)?)))
}

/// Applies an operator to a variable. `operand` expands the operand, if it is needed.
pub fn apply(
    name: &str,
    value: Option<String>,
    operator: &str,
    operand: impl FnOnce() -> Result<String>,
) -> Result<String> {
    // With a colon, an empty value is treated as unset.
    let value = value.filter(|value| !(operator.starts_with(':') && value.is_empty()));
    match (operator.trim_start_matches(':'), value) {
        ("-" | "=" | "?", Some(value)) => Ok(value),
        ("-" | "=", None) | ("+", Some(_)) => operand(),
        ("?", None) => failed(format!(
            "required variable {name} is missing a value: {}",
            operand()?
        )),
        (_, None) => Ok(String::new()),
        (_, Some(value)) => match transform(&value, operator, &operand()?) {
            Some(value) => Ok(value),
            None => unsupported(
                format!("this form of `${{{name}{operator}…}}`"),
                "Use a plain number or pattern after the operator.",
            ),
        },
    }
}

fn transform(value: &str, operator: &str, operand: &str) -> Option<String> {
    let cuts: Vec<usize> = (0..=value.len())
        .filter(|at| value.is_char_boundary(*at))
        .collect();
    let mut prefixes = cuts
        .iter()
        .filter(|at| matches_text(operand, &value[..**at]));
    let mut suffixes = cuts
        .iter()
        .filter(|at| matches_text(operand, &value[**at..]));
    let (first, rest) = value.split_at(*cuts.get(1).unwrap_or(&0));
    Some(match operator {
        "#" => value[*prefixes.next().unwrap_or(&0)..].into(),
        "##" => value[*prefixes.next_back().unwrap_or(&0)..].into(),
        "%" => value[..*suffixes.next_back().unwrap_or(&value.len())].into(),
        "%%" => value[..*suffixes.next().unwrap_or(&value.len())].into(),
        ",," => value.to_lowercase(),
        "^^" => value.to_uppercase(),
        "," => first.to_lowercase() + rest,
        "^" => first.to_uppercase() + rest,
        ":" => substring(value, operand)?,
        _ => replace(value, operand, operator == "//"),
    })
}

/// Applies `offset` or `offset:length`. Negative numbers count from the end.
fn substring(value: &str, range: &str) -> Option<String> {
    let count = value.chars().count();
    let position = |text: &str, from: usize| match text.trim() {
        "" => Some(from),
        text if text.starts_with('-') => Some(count.saturating_add_signed(text.parse().ok()?)),
        text => from.checked_add(text.parse().ok()?),
    };
    let (offset, length) = range.split_once(':').unzip();
    let start = position(offset.unwrap_or(range), 0)?;
    let end = length.map_or(Some(count), |length| position(length, start))?;
    Some(value.chars().take(end).skip(start).collect())
}

/// Applies `pattern/replacement`. A leading `#` or `%` anchors the pattern.
fn replace(value: &str, operand: &str, all: bool) -> String {
    let operand = operand.replace("\\/", "\0");
    let (pattern, with) = operand.split_once('/').unwrap_or((&operand, ""));
    let (pattern, with) = (
        pattern.replace('\0', "/"),
        with.replace('\\', "").replace('\0', "/"),
    );
    let glob = pattern
        .strip_prefix(['#', '%'])
        .filter(|_| !all)
        .unwrap_or(&pattern);
    let anchor = &pattern[..pattern.len() - glob.len()];
    let (mut out, mut rest) = (String::new(), value);
    while let Some(c) = rest.chars().next() {
        let end = (1..=rest.len()).rev().find(|&end| {
            (anchor != "#" || rest.len() == value.len())
                && (anchor != "%" || end == rest.len())
                && rest.get(..end).is_some_and(|part| matches_text(glob, part))
        });
        out += if end.is_some() {
            &with
        } else {
            &rest[..c.len_utf8()]
        };
        rest = &rest[end.unwrap_or(c.len_utf8())..];
        if end.is_some() && !all {
            break;
        }
    }
    out + rest
}

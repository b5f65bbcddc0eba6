//! `formatdate`, with the numeric format sequences.

use crate::Value;
use crate::error::{Result, fail, unsupported};

pub(super) fn format(spec: &str, timestamp: &str) -> Result<Value> {
    // Converts a timestamp such as `2026-01-15T09:30:00Z` to its pattern of digits.
    let shape = timestamp.replace(|c: char| c.is_ascii_digit(), "0");
    if !shape.starts_with("0000-00-00T00:00:00") {
        fail!(Value, "{timestamp:?} is not a valid RFC 3339 timestamp");
    }
    let mut out = String::new();
    // Every other part is quoted literal text.
    for (index, part) in spec.split('\'').enumerate() {
        if index % 2 == 1 {
            out += if part.is_empty() { "'" } else { part };
            continue;
        }
        for run in part.chars().collect::<Vec<_>>().chunk_by(|a, b| a == b) {
            let sequence: String = run.iter().collect();
            out += if run[0].is_ascii_alphabetic() {
                field(&sequence, timestamp)?
            } else {
                &sequence
            };
        }
    }
    Ok(Value::String(out))
}

fn field<'t>(sequence: &str, timestamp: &'t str) -> Result<&'t str> {
    let start = match sequence {
        "YYYY" => return Ok(&timestamp[..4]),
        "YY" => 2,
        "MM" | "M" => 5,
        "DD" | "D" => 8,
        "hh" | "h" => 11,
        "mm" | "m" => 14,
        "ss" | "s" => 17,
        _ => {
            return unsupported(
                format!("the date format `{sequence}`"),
                "Use YYYY, MM, DD, hh, mm and ss.",
            );
        }
    };
    let digits = &timestamp[start..start + 2];
    Ok(match sequence.len() {
        1 => digits.strip_prefix('0').unwrap_or(digits),
        _ => digits,
    })
}

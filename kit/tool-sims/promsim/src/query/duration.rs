//! Durations, such as `1h30m`.

use crate::error::{Result, invalid};

const DAY: u64 = 86_400_000;
const UNITS: [(&str, u64); 7] = [
    ("y", 365 * DAY),
    ("w", 7 * DAY),
    ("d", DAY),
    ("h", 3_600_000),
    ("m", 60_000),
    ("s", 1000),
    ("ms", 1),
];

/// Parses a duration into milliseconds.
pub(crate) fn parse(text: &str) -> Result<u64> {
    match milliseconds(text) {
        Some(length) => Ok(length),
        None if text == "0" => Ok(0),
        None => invalid(format!(
            "expected a duration such as 30s or 1h30m, got `{text}`"
        )),
    }
}

fn milliseconds(mut text: &str) -> Option<u64> {
    // Sharing one iterator forces the units to appear in descending order.
    let mut units = UNITS.iter();
    let mut sum = 0_u64;
    loop {
        let (digits, rest) = text.split_at(text.find(|c: char| !c.is_ascii_digit())?);
        text = rest.trim_start_matches(char::is_alphabetic);
        let name = &rest[..rest.len() - text.len()];
        let (_, unit) = units.find(|unit| unit.0 == name)?;
        sum = sum.checked_add(unit.checked_mul(digits.parse().ok()?)?)?;
        if text.is_empty() {
            return Some(sum);
        }
    }
}

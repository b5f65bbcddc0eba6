#[derive(Debug, PartialEq)]
pub enum Part {
    Whole,
    Bytes(u64, u64),
    Unsatisfiable,
}

/// Given: parses one or more digits and nothing else. Values that are too large saturate to
/// `u64::MAX`.
fn number(text: &str) -> Option<u64> {
    let digits = !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
    digits.then(|| text.parse().unwrap_or(u64::MAX))
}

/// Parses a `Range` header for a file of `len` bytes.
pub fn requested(range: &str, len: u64) -> Part {
    let bytes = range
        .split_once('=')
        .filter(|(unit, _)| unit.eq_ignore_ascii_case("bytes"));
    let Some((from, to)) = bytes.and_then(|(_, rest)| rest.split_once('-')) else {
        return Part::Whole;
    };
    let (first, last) = match (number(from), number(to)) {
        (Some(first), Some(last)) if first <= last => (first, last),
        (Some(first), None) if to.is_empty() => (first, len - 1),
        (None, Some(count)) if from.is_empty() => (len.saturating_sub(count), len - 1),
        _ => return Part::Whole,
    };
    if first < len {
        Part::Bytes(first, last.min(len - 1))
    } else {
        Part::Unsatisfiable
    }
}

#[cfg(test)]
mod tests;

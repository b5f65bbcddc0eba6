//! Prometheus's durations, and how the tests shorten them.

use std::time::Duration;

use serde_json::Value;

/// A duration, or the time since a [`History`](crate::History) began.
pub type Seconds = u64;

/// One minute.
pub const MINUTE: Seconds = 60;
/// One hour.
pub const HOUR: Seconds = 60 * MINUTE;

/// How many times faster time passes in the tests.
pub(crate) const SPEEDUP: u32 = 150;
/// How many times faster time passes at [`Speed::Scaled`].
pub const SCALE: u32 = 15;
const SHORTEST: Duration = Duration::from_millis(100);
/// The tests only wait for states, so a longer wait wouldn't prove anything more.
const LONGEST: Duration = Duration::from_secs(1);
/// Long enough for several scrapes, even if a busy machine misses some.
const SHORT_RANGE: &str = "4s";

/// The units in milliseconds.
const UNITS: [(&str, u64); 7] = [
    ("ms", 1),
    ("s", 1000),
    ("m", 1000 * MINUTE),
    ("h", 1000 * HOUR),
    ("d", 1000 * HOUR * 24),
    ("w", 1000 * HOUR * 24 * 7),
    ("y", 1000 * HOUR * 24 * 365),
];

/// Whether a server keeps the learner's durations.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Speed {
    /// It keeps them.
    Real,
    /// It shortens each to at most a second.
    Fast,
    /// It divides each by [`SCALE`], so a learner sees the real order of events without the real wait.
    Scaled,
}

/// Formats a duration as Prometheus does, such as `1m30s`.
pub fn format_duration(seconds: Seconds) -> String {
    let parts = [
        (seconds / HOUR, "h"),
        (seconds % HOUR / MINUTE, "m"),
        (seconds % MINUTE, "s"),
    ];
    let used = parts.iter().filter(|(count, _)| *count > 0);
    let text: String = used.map(|(count, unit)| format!("{count}{unit}")).collect();
    if text.is_empty() { "0s".into() } else { text }
}

/// Parses a duration such as `1m30s`.
pub(crate) fn parse(mut text: &str) -> Option<Duration> {
    let mut millis: u64 = 0;
    loop {
        let digits = text.find(|it: char| !it.is_ascii_digit())?;
        let (count, rest) = text.split_at(digits);
        let (unit, length) = UNITS.iter().find(|(unit, _)| rest.starts_with(unit))?;
        millis = millis.checked_add(count.parse::<u64>().ok()?.checked_mul(*length)?)?;

        text = &rest[unit.len()..];
        if text.is_empty() {
            return Some(Duration::from_millis(millis));
        }
    }
}

/// Reads a setting, unless it's missing.
pub(crate) fn setting(value: &Value) -> Option<Seconds> {
    match sim_common::yaml::text(value).as_str() {
        "0" => Some(0),
        text => parse(text).map(|duration| duration.as_secs()),
    }
}

/// Returns the duration that the tests use in place of `seconds`.
pub(crate) fn shortened(seconds: Seconds) -> String {
    let duration = (Duration::from_secs(seconds) / SPEEDUP).clamp(SHORTEST, LONGEST);
    format!("{}ms", duration.as_millis())
}

/// Returns the duration that replaces `seconds` at [`Speed::Scaled`].
pub(crate) fn scaled(seconds: Seconds) -> String {
    let duration = Duration::from_secs(seconds) / SCALE;
    format!("{}ms", duration.as_millis())
}

/// Replaces the durations of those of `keys` that `section` has.
pub(crate) fn replace_settings(section: &mut Value, keys: &[&str], replace: fn(Seconds) -> String) {
    for key in keys {
        if let Some(seconds) = setting(&section[key]) {
            section[key] = replace(seconds).into();
        }
    }
}

/// Divides every duration in PromQL by [`SCALE`].
pub(crate) fn scale_query(query: &str) -> String {
    replace_durations(query, |_, seconds| Some(scaled(seconds)))
}

/// Shortens the offsets and the subquery steps in PromQL, because each has to pass before the query
/// has a result. Ranges are left alone, so that they still have samples after a few slow scrapes.
pub(crate) fn shorten_query(query: &str) -> String {
    replace_durations(query, |role, seconds| {
        (role == Role::Delay).then(|| shortened(seconds))
    })
}

/// Shortens the ranges in PromQL, so that a query soon forgets what is over.
pub(crate) fn shorten_ranges(query: &str) -> String {
    replace_durations(query, |role, _| {
        (role == Role::Range).then(|| SHORT_RANGE.into())
    })
}

/// What a duration in a query is for.
#[derive(PartialEq, Eq)]
enum Role {
    Range,
    /// An offset or a subquery's step.
    Delay,
}

fn replace_durations(query: &str, replace: impl Fn(Role, Seconds) -> Option<String>) -> String {
    let mut result = String::new();
    let mut is_in_brackets = false;

    for token in query.split_inclusive(|it: char| !it.is_alphanumeric()) {
        let word = token.trim_end_matches(|it: char| !it.is_alphanumeric());
        let before = result.trim_end();
        let role = if before.ends_with("offset") || is_in_brackets && before.ends_with(':') {
            Some(Role::Delay)
        } else {
            before.ends_with('[').then_some(Role::Range)
        };
        let duration = role.zip(parse(word));
        let replacement = duration.and_then(|(role, duration)| replace(role, duration.as_secs()));
        result += replacement.as_deref().unwrap_or(word);

        let separator = &token[word.len()..];
        result += separator;
        if separator == "[" || separator == "]" {
            is_in_brackets = separator == "[";
        }
    }
    result
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_read_and_written_as_in_prometheus() {
        for (text, seconds) in [("0s", 0), ("1m30s", 90), ("24h", 24 * HOUR)] {
            assert_eq!(setting(&text.into()), Some(seconds));
            assert_eq!(format_duration(seconds), text);
        }
        assert_eq!(parse("1d500ms"), Some(Duration::from_millis(86_400_500)));
        for invalid in ["", "5", "m", "5xx", "99999999999999999y"] {
            assert_eq!(parse(invalid), None, "{invalid}");
        }
    }

    #[test]
    fn scaling_keeps_the_proportions_of_a_query() {
        assert_eq!(
            scale_query("max_over_time(job:up:5m[1h:30s]) - rate(x[5m] offset 1m)"),
            "max_over_time(job:up:5m[240000ms:2000ms]) - rate(x[20000ms] offset 4000ms)"
        );
    }

    #[test]
    fn only_the_delays_in_a_query_are_shortened() {
        assert_eq!(
            shorten_query("max_over_time(job:up:5m[2m:30s]) - rate(x[5m] offset 1m)"),
            "max_over_time(job:up:5m[2m:200ms]) - rate(x[5m] offset 400ms)"
        );
    }

    #[test]
    fn ranges_are_shortened_separately() {
        assert_eq!(
            shorten_ranges("max_over_time(job:up:5m[2m:30s]) - rate(x[ 1h30m ] offset 1m)"),
            "max_over_time(job:up:5m[4s:30s]) - rate(x[ 4s ] offset 1m)"
        );
    }
}

//! Timestamps in responses.

use std::thread;
use std::time::{Duration, SystemTime};

use http_tests::Response;

/// Returns the timestamp at `pointer`. Fails the test unless it's in RFC 3339 format and in UTC.
#[track_caller]
pub fn timestamp(response: &Response, pointer: &str) -> SystemTime {
    match parse(response.string(pointer)) {
        Some(time) => time,
        None => response.fail(&format!(
            "expected {} to look like 2026-03-14T09:26:53.589Z",
            name(pointer)
        )),
    }
}

/// Checks that the timestamp at `pointer` is between `before` and now, give or take two seconds.
#[track_caller]
pub fn expect_current_time(response: &Response, pointer: &str, before: SystemTime) {
    let tolerance = Duration::from_secs(2);
    let range = before - tolerance..=SystemTime::now() + tolerance;
    let message = format!("expected {} to be the current time in UTC", name(pointer));
    response.expect(range.contains(&timestamp(response, pointer)), &message);
}

/// Checks that the `updatedAt` of a new `object`, such as `/article`, is its `createdAt`. They may come
/// from two readings of the clock, as they do with Django's `auto_now_add` and `auto_now`.
#[track_caller]
pub fn expect_never_updated(response: &Response, object: &str) {
    let [created, updated] =
        ["createdAt", "updatedAt"].map(|name| timestamp(response, &format!("{object}/{name}")));
    let gap = updated.duration_since(created);
    response.expect(
        gap.unwrap_or_else(|error| error.duration()) < Duration::from_secs(1),
        "expected createdAt and updatedAt to both be the time of creation",
    );
}

/// Lets the clock advance, so that the next timestamp is later even if it's rounded to milliseconds.
pub fn next_millisecond() {
    thread::sleep(Duration::from_millis(2));
}

fn name(pointer: &str) -> &str {
    pointer.rsplit('/').next().unwrap_or_default()
}

fn parse(timestamp: &str) -> Option<SystemTime> {
    let without_offset = timestamp
        .strip_suffix('Z')
        .or(timestamp.strip_suffix("+00:00"))?;

    // humantime overlooks an empty fraction, and text after a `Z`.
    if without_offset.ends_with('.') || without_offset.contains('Z') {
        return None;
    }

    humantime::parse_rfc3339(timestamp).ok()
}

#[cfg(test)]
mod tests {
    use std::time::UNIX_EPOCH;

    use super::*;

    #[test]
    fn only_rfc_3339_in_utc_is_a_timestamp() {
        let time = UNIX_EPOCH + Duration::from_millis(1_000_000_000_500);
        assert_eq!(parse("2001-09-09T01:46:40.5Z"), Some(time));
        assert_eq!(parse("2001-09-09T01:46:40.500000+00:00"), Some(time));
        assert_eq!(parse("2001-09-09T01:46:40.500"), None);
        assert_eq!(parse("2001-09-09 01:46:40.500Z"), None);
    }

    #[test]
    fn the_fraction_may_have_any_length() {
        let time = UNIX_EPOCH + Duration::from_secs(1_000_000_000);
        for ending in ["Z", "+00:00", ".0Z", ".000000000001Z", ".000+00:00"] {
            let text = format!("2001-09-09T01:46:40{ending}");
            assert_eq!(parse(&text), Some(time), "{text}");
        }
    }

    #[test]
    fn malformed_and_impossible_times_are_rejected() {
        for text in [
            "2001-13-09T01:46:40Z",
            "2001-02-29T01:46:40Z",
            "2001-09-09T24:46:40Z",
            "2001-09-09T01:46:40.Z",
            "2001-09-09T01:46:40ZZ",
            "2001-09-09T01:46:40.5Z+00:00",
            "2001-09-09T01:46:40+01:00",
        ] {
            assert_eq!(parse(text), None, "{text}");
        }
    }
}

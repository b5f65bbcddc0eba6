//! Timestamps in responses.

use std::thread;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use blackbox::Response;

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
    let text = timestamp
        .strip_suffix('Z')
        .or(timestamp.strip_suffix("+00:00"))?;
    let (text, fraction) = text.split_once('.').unwrap_or((text, "0"));
    fraction.parse::<u64>().ok()?;
    let nanoseconds = format!("{fraction:0<9.9}").parse().ok()?;
    if text.replace(|c: char| c.is_ascii_digit(), "0") != "0000-00-00T00:00:00" {
        return None;
    }
    let numbers: Vec<u64> = text.split(['-', 'T', ':']).flat_map(str::parse).collect();
    let [year, month, day, hour, minute, second] = numbers[..] else {
        return None;
    };
    // The 60th second is a leap second.
    if !(1..=days_in(year, month)).contains(&day) || hour > 23 || minute > 59 || second > 60 {
        return None;
    }
    // Counting from March puts the leap day at the end of the year.
    let months = (year * 12 + month).checked_sub(3)?;
    let (year, month) = (months / 12, months % 12);
    let days = year * 365 + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day;
    let seconds = days.checked_sub(719_469)? * 86_400 + hour * 3600 + minute * 60 + second;
    Some(UNIX_EPOCH + Duration::new(seconds, nanoseconds))
}

/// Returns 0 for a month that doesn't exist.
fn days_in(year: u64, month: u64) -> u64 {
    let is_leap_year =
        year.is_multiple_of(4) && (!year.is_multiple_of(100) || year.is_multiple_of(400));
    match month {
        2 => 28 + u64::from(is_leap_year),
        4 | 6 | 9 | 11 => 30,
        1..=12 => 31,
        _ => 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_rfc_3339_in_utc_is_a_timestamp() {
        let time = UNIX_EPOCH + Duration::from_millis(1_000_000_000_500);
        assert_eq!(parse("2001-09-09T01:46:40.5Z"), Some(time));
        assert_eq!(parse("2001-09-09T01:46:40.500000+00:00"), Some(time));
        assert_eq!(parse("2001-09-09T01:46:40.500"), None);
        assert_eq!(parse("2001-09-09 01:46:40.500Z"), None);
        assert!(parse("2028-02-29T23:59:59Z").is_some());
        for invalid in [
            "2026-13-01T00:00:00Z",
            "2026-02-29T00:00:00Z",
            "2026-01-01T24:00:00Z",
        ] {
            assert_eq!(parse(invalid), None, "{invalid}");
        }
    }
}

//! Reads the usual ways to write a time.

use super::prose::{without_remarks, words};
use crate::context::START;

const DAY: i64 = 86_400;
/// The year, month and day of [`START`].
const DATE: [i64; 3] = [2026, 3, 10];
const UNREADABLE: &str = "must be a time with seconds, written as HH:MM:SS";

/// Returns the time in `text`, as seconds after the start of the simulation. It can be a time of day
/// with an offset from UTC, an RFC 3339 timestamp, a Unix time, or an elapsed time such as `30s`.
/// Of several times, as in a range, the earliest counts. An error says what the text has to be.
pub(super) fn second(text: &str) -> Result<i64, &'static str> {
    let text = &text.replace('−', "-");
    let graded = without_remarks(text);
    // Dots also separate the parts of a date.
    let separator = if text.contains(':') { ':' } else { '.' };
    let mut clocks = clocks(text, separator);
    if clocks.iter().any(|it| graded.contains(it.written)) {
        clocks.retain(|it| graded.contains(it.written));
    }
    let Some(first) = clocks.iter().min_by_key(|it| it.second) else {
        return elapsed(&graded).ok_or(UNREADABLE);
    };
    if graded.contains(" or ")
        && clocks
            .iter()
            .any(|it| it.second > first.second + super::TOLERANCE)
    {
        return Err("must be one time");
    }
    // In a range, only the last time may have the zone.
    let mut shift = first.shift()?;
    if shift == 0 {
        shift = clocks[clocks.len() - 1].shift()?;
    }
    let second = first.second + shift - START.cast_signed() % DAY;
    Ok(match date(text) {
        Some([year, month, day]) if [year, month] == DATE[..2] => second + (day - DATE[2]) * DAY,
        Some(_) => return Err("must have the incident's date, or none"),
        None => (second + DAY / 2).rem_euclid(DAY) - DAY / 2,
    })
}

/// Formats a result of [`second`].
pub(super) fn show(second: i64) -> String {
    let time = START.cast_signed() % DAY + second;
    let day = if (0..DAY).contains(&time) {
        ""
    } else {
        " on another day"
    };
    let time = time.rem_euclid(DAY);
    format!(
        "{:02}:{:02}:{:02} UTC{day}",
        time / 3600,
        time / 60 % 60,
        time % 60
    )
}

/// A time of day in some zone.
struct Clock<'a> {
    second: i64,
    written: &'a str,
    /// The rest of the text.
    after: &'a str,
}

fn is_numeric(character: char) -> bool {
    character.is_ascii_digit() || ":.".contains(character)
}

fn clocks(mut text: &str, separator: char) -> Vec<Clock<'_>> {
    let mut found = Vec::new();
    while let Some(start) = text.find(|it: char| it.is_ascii_digit()) {
        let after = text[start..].trim_start_matches(is_numeric);
        let written = &text[start..text.len() - after.len()];
        let fields = written
            .split([':', '.'])
            .map_while(|it| it.parse::<i64>().ok());
        if let [hour @ ..24, minute @ ..60, second @ ..60, ..] = Vec::from_iter(fields)[..]
            && written.contains(separator)
        {
            let second = hour * 3600 + minute * 60 + second;
            found.push(Clock {
                second,
                written,
                after,
            });
        }
        text = after;
    }
    found
}

impl Clock<'_> {
    /// Returns the seconds to add for a "p.m." and a zone after the time.
    fn shift(&self) -> Result<i64, &'static str> {
        // A comma can introduce a fraction of a second.
        let after = self
            .after
            .trim_start_matches(|it: char| it == ',' || it.is_ascii_digit());
        let afternoon = strip_any(after, &["p.m.", "p.m", "pm"]);
        let zone = afternoon.unwrap_or(after);
        let zone = strip_any(zone, &["utc", "gmt"]).unwrap_or(zone.trim_start_matches([' ', '(']));
        let name = zone.split([' ', ')', ',', '.']).next().unwrap_or_default();
        let is_abbreviation = name.ends_with('T') && name.chars().all(char::is_uppercase);
        let is_place = name.starts_with(char::is_uppercase) && name.contains('/');
        if is_abbreviation && !["GET", "POST", "PUT"].contains(&name) || is_place {
            return Err("must be in UTC, like the dashboard, or have an offset such as +01:00");
        }
        let half_days = i64::from(afternoon.is_some() && self.second < DAY / 2);
        Ok(half_days * DAY / 2 - offset(zone.trim_start()).unwrap_or(0))
    }
}

/// Removes one of the `prefixes`, ignoring case and any spaces or parenthesis before it.
fn strip_any<'a>(text: &'a str, prefixes: &[&str]) -> Option<&'a str> {
    prefixes.iter().find_map(|prefix| {
        let (start, rest) = text
            .trim_start_matches([' ', '('])
            .split_at_checked(prefix.len())?;
        start.eq_ignore_ascii_case(prefix).then_some(rest)
    })
}

/// Parses a leading `+1`, `-0500` or `+05:30`. The end of a range is too large to be one.
fn offset(text: &str) -> Option<i64> {
    let (sign, rest) = text.split_at_checked(1)?;
    let digits = rest
        .split(|it: char| !it.is_alphanumeric() && it != ':')
        .next()?;
    let number: i64 = digits.replace(':', "").parse().ok()?;
    let (hours, minutes) = match digits.len() {
        ..=2 => (number, 0),
        _ => (number / 100, number % 100),
    };
    let seconds = || hours * 3600 + minutes * 60;
    match (sign, hours) {
        ("+", ..=14) => Some(seconds()),
        ("-", ..=12) => Some(-seconds()),
        _ => None,
    }
}

/// Finds a date that is written as YYYY-MM-DD.
fn date(text: &str) -> Option<[i64; 3]> {
    let mut candidates = text.split(|it: char| !it.is_ascii_digit() && it != '-');
    candidates.find_map(|it| {
        match Vec::from_iter(it.split('-').map_while(|it| it.parse().ok()))[..] {
            [year @ 1000..=9999, month, day @ ..=31] => Some([year, month, day]),
            _ => None,
        }
    })
}

/// Reads a Unix time, or a time since the start such as `1m30s`.
fn elapsed(text: &str) -> Option<i64> {
    let mut words = words(text);
    let is_relative = |it: &String| ["before", "ago", "alert", "page", "deploy"].contains(&&**it);
    if text.contains([':', '-']) || words.iter().any(is_relative) {
        return None;
    }
    let first = words
        .iter()
        .position(|it| it.starts_with(char::is_numeric))?;
    if words
        .get(first + 1)
        .is_some_and(|it| text.contains(&format!("{}.{it}", words[first])))
    {
        // A fraction is within the tolerance, unless it is of a minute.
        words
            .get(first + 2)
            .is_none_or(|it| it.starts_with('s'))
            .then_some(())?;
        words.remove(first + 1);
    }
    let start = START.cast_signed();
    match words[first].parse::<i64>().ok()? {
        millis @ 1_000_000_000_000.. => return Some(millis / 1000 - start),
        seconds @ 1_000_000_000.. => return Some(seconds - start),
        _ => {}
    }
    let numbers = (first..words.len()).filter_map(|at| Some((at, words[at].parse::<u32>().ok()?)));
    let parts = numbers.map(|(at, number)| match &**words.get(at + 1)? {
        "s" | "sec" | "secs" | "seconds" => Some(i64::from(number)),
        "m" | "min" | "minute" | "minutes" => Some(60 * i64::from(number)),
        _ => None,
    });
    parts.sum()
}

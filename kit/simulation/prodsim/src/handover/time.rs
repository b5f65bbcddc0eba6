//! Reads the usual ways to write a time.

use super::prose::{has_any, is_one_of, without_remarks, words};
use crate::context::START;

const DAY: i64 = 86_400;
/// The year, month and day of [`START`].
const DATE: [i64; 3] = [2026, 3, 10];
/// The time zones that are recognized in lowercase too.
const ZONES: &str = "aest bst cdt cest cet cst edt eet est ist jst mdt msk mst pdt pst";
const REGIONS: &str = "africa america asia atlantic australia canada europe indian pacific us";
const UNREADABLE: &str = "must be a time with seconds, written as HH:MM:SS";

/// Returns the time in `text`, as seconds after the start of the simulation. It can be a time of day
/// with an offset from UTC, an RFC 3339 timestamp, a Unix time, or an elapsed time such as `30s`.
/// Of several times, the first that isn't the alert's counts. An error says what the text has to be.
pub(super) fn second(text: &str) -> Result<i64, &'static str> {
    let text = &text.replace('−', "-");
    let graded = without_remarks(text);
    // Dots also separate the parts of a date.
    let separator = if text.contains(':') { ':' } else { '.' };
    let mut clocks = clocks(text, separator);
    if clocks.iter().any(|it| graded.contains(it.written)) {
        clocks.retain(|it| graded.contains(it.written));
    }
    let Some(first) = clocks.iter().min_by_key(|it| it.is_of_alert) else {
        return elapsed(&graded).ok_or(UNREADABLE);
    };
    if graded.contains(" or ")
        && clocks
            .iter()
            .any(|it| (it.second - first.second).abs() > super::TOLERANCE)
    {
        return Err("must be one time");
    }
    // In a range, only the last time may have the zone.
    let shift = match first.shift()? {
        Some(shift) => shift,
        None => clocks[clocks.len() - 1].shift()?.unwrap_or(0),
    };
    let second = first.second + shift - START.cast_signed() % DAY;
    // A date in a later clause belongs to some other event.
    let (before, after) = graded.split_once(first.written).unwrap_or_default();
    let after = after.split([',', ';']).next().unwrap_or_default();
    Ok(match date(before).or_else(|| date(after)) {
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
    /// Whether it is introduced as the time of the alert.
    is_of_alert: bool,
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
                is_of_alert: has_any(&text[..start], "alert alerted paged"),
                after,
            });
        }
        text = after;
    }
    found
}

impl Clock<'_> {
    /// Returns the seconds to add for a "p.m." and a zone after the time, if it has either.
    fn shift(&self) -> Result<Option<i64>, &'static str> {
        // A comma can introduce a fraction of a second.
        let after = self
            .after
            .trim_start_matches(|it: char| it == ',' || it.is_ascii_digit());
        let afternoon = strip_any(after, &["p.m.", "p.m", "pm"]);
        let zone = afternoon.unwrap_or(after);
        let utc = strip_any(zone, &["utc", "gmt", "etc/utc", "z"]);
        let zone = utc.unwrap_or(zone.trim_start_matches([' ', '(']));
        let name = zone.split([' ', ')', ',', '.']).next().unwrap_or_default();
        let is_abbreviation = name.len() <= 4
            && name.ends_with('T')
            && name.chars().all(char::is_uppercase)
            && zone.trim_end_matches([' ', ')', '.']) == name;
        let is_place = name
            .split_once('/')
            .is_some_and(|(region, _)| is_one_of(region, REGIONS));
        if is_abbreviation || is_place || is_one_of(name, ZONES) {
            return Err("must be in UTC, like the dashboard, or have an offset such as +01:00");
        }
        let half_days = i64::from(afternoon.is_some() && self.second < DAY / 2);
        let offset = offset(zone.trim_start()).or(utc.or(afternoon).map(|_| 0));
        Ok(offset.map(|it| half_days * DAY / 2 - it))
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
    let rest = if sign == "+" { rest.trim_start() } else { rest };
    let mut parts = rest.split(|it: char| !it.is_alphanumeric() && it != ':');
    let digits = parts.next()?;
    if parts.next().and_then(seconds_in).is_some() {
        return None;
    }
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

/// Finds a date that is written as YYYY-MM-DD, "March 9", "9 Mar" or "yesterday".
fn date(text: &str) -> Option<[i64; 3]> {
    let [year, month, today] = DATE;
    if has_any(text, "yesterday") {
        return Some([year, month, today - 1]);
    }
    if has_any(text, "mar march") {
        let mut numbers = words(text).into_iter().filter_map(|it| it.parse().ok());
        return Some([year, month, numbers.find(|it| *it <= 31)?]);
    }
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
    words.retain(|it| it != "and");
    let is_relative = has_any(text, "before ago")
        || has_any(text, "after") && !has_any(text, "start replay simulation");
    if is_relative || text.contains(':') || text.trim_start().starts_with('-') {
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
    let parts = words[first..].chunks_exact(2);
    let parts =
        parts.map_while(|it| Some(i64::from(it[0].parse::<u32>().ok()?) * seconds_in(&it[1])?));
    parts.reduce(|sum, it| sum + it)
}

fn seconds_in(unit: &str) -> Option<i64> {
    match unit {
        "s" | "sec" | "secs" | "second" | "seconds" => Some(1),
        "m" | "min" | "minute" | "minutes" => Some(60),
        _ => None,
    }
}

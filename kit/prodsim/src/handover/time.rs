//! Reads the usual ways to write a time.

use super::has_phrase;
use crate::context::START;

const DAY: i64 = 86_400;

/// Returns the first time in `text`, as seconds after the start of the simulation. It can be a time
/// of day, an RFC 3339 timestamp, a Unix time, or an offset such as `30s`.
pub(super) fn second(text: &str) -> Option<i64> {
    let start = START.cast_signed();
    let numbers = text.split(|it: char| !it.is_ascii_digit() && !":.".contains(it));
    let numbers = numbers.map(|it| {
        let fields = it.split([':', '.']).map_while(|it| it.parse::<i64>().ok());
        Vec::from_iter(fields)
    });
    let time_of_day = numbers.clone().find_map(|fields| match fields[..] {
        [hour @ ..24, minute @ ..60, second @ ..60, ..] => {
            let hour = if has_phrase(text, "pm") {
                hour % 12 + 12
            } else {
                hour
            };
            Some(hour * 3600 + minute * 60 + second - start % DAY)
        }
        _ => None,
    });
    if time_of_day.is_some() || text.contains(':') {
        return time_of_day;
    }
    let has_unit = ["s", "sec", "seconds"]
        .iter()
        .any(|it| has_phrase(text, it));
    match numbers.flatten().next()? {
        millis @ 1_000_000_000_000.. => Some(millis / 1000 - start),
        seconds @ 1_000_000_000.. => Some(seconds - start),
        seconds => has_unit.then_some(seconds),
    }
}

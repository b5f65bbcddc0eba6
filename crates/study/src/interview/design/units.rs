//! Parses and formats request rates, sizes and bandwidths.

use serde::Deserialize;

const COUNTS: [&str; 4] = ["", "k", "M", "B"];
const SIZES: [&str; 7] = [" bytes", " KB", " MB", " GB", " TB", " PB", " EB"];

/// Words that don't change an estimate.
const FILLERS: [&str; 8] = [
    "about",
    "approx",
    "approximately",
    "around",
    "roughly",
    "at",
    "peak",
    "total",
];
/// The ways to write "per second", without spaces.
const PER_SECOND: [&str; 6] = ["/s", "/sec", "/second", "persec", "persecond", "ps"];
/// The words for powers of 1,000, from 1,000 upward.
const MULTIPLES: [&[&str]; 6] = [
    &["k", "kilo", "thousand"],
    &["m", "mega", "million"],
    &["g", "giga", "billion"],
    &["t", "tera", "trillion"],
    &["p", "peta"],
    &["e", "exa"],
];

/// A quantity that the learner estimates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Measure {
    /// Requests per second at peak.
    Qps,
    /// Bytes stored, without replication.
    Storage,
    /// Bytes per second at peak.
    Bandwidth,
}

impl Measure {
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Qps => "qps",
            Self::Storage => "storage",
            Self::Bandwidth => "bandwidth",
        }
    }

    /// Describes the values that [`Self::parse`] accepts.
    pub(super) fn expected(self) -> &'static str {
        match self {
            Self::Qps => "a number such as 800, 12k or 1.5M requests/s",
            Self::Storage => "a size with a unit, such as 40 GB or 2.5 PB",
            Self::Bandwidth => "a rate with a unit, such as 300 MB/s or 8 Gbps",
        }
    }

    /// Parses an estimate into requests per second, bytes, or bytes per second.
    pub(super) fn parse(self, text: &str) -> Option<f64> {
        // Only the result of a calculation counts, and not a remark after it.
        let text = text.rsplit(['=', '≈']).next()?.split('(').next()?;
        self.parse_quantity(text)
            .or_else(|| self.parse_product(text))
    }

    /// Evaluates a calculation such as "2M * 3 / 86,400" or "500 bytes * 1B". One factor has the unit.
    fn parse_product(self, text: &str) -> Option<f64> {
        const MAX_LENGTH: usize = 200;
        if text.len() > MAX_LENGTH {
            return None;
        }
        let text = text.replace('×', "*").replace(" x ", "*");
        // The slash in "MB/s" isn't a division.
        let starts_number = |rest: &str| {
            rest.trim_start()
                .starts_with(|it: char| it.is_ascii_digit())
        };
        let mut operators = text.rmatch_indices(['*', '/']);
        let (at, operator) = operators.find(|(at, _)| starts_number(&text[at + 1..]))?;
        let (left, right) = (&text[..at], &text[at + 1..]);
        let number = Self::Qps.parse_quantity(right);
        let value = match (operator, self.parse(left).zip(number)) {
            ("/", operands) => operands.map(|(left, right)| left / right)?,
            (_, Some((left, right))) => left * right,
            (_, None) if self == Self::Qps => return None,
            (_, None) => self.parse_quantity(right)? * Self::Qps.parse(left)?,
        };
        value.is_finite().then_some(value)
    }

    fn parse_quantity(self, text: &str) -> Option<f64> {
        let words = text.split_whitespace();
        let words = words.filter(|word| !FILLERS.contains(&word.to_lowercase().as_str()));
        let (number, unit) = split_number(&words.collect::<String>())?;
        let lower = unit.to_lowercase();
        let per_second = PER_SECOND.iter().find_map(|end| lower.strip_suffix(end));
        let factor = match self {
            Self::Qps => requests(per_second.unwrap_or(&lower))?,
            Self::Storage => bytes(&lower)?,
            Self::Bandwidth => {
                let amount = per_second?;
                // "Gb/s" means gigabits, but "gb/s" is someone typing in a hurry. "GBPS" and
                // "gbps" mean gigabits too, and only "GBps" means gigabytes.
                let is_bits = if lower.ends_with("bps") {
                    !unit.ends_with("Bps")
                } else {
                    unit != lower && unit.get(..amount.len())?.ends_with('b')
                };
                match ["bits", "bit"]
                    .iter()
                    .find_map(|end| amount.strip_suffix(end))
                {
                    Some(prefix) => scale(prefix)? / 8.0,
                    None if is_bits => bytes(amount)? / 8.0,
                    None => bytes(amount)?,
                }
            }
        };
        Some(number * factor)
    }

    pub(super) fn format(self, value: f64) -> String {
        match self {
            Self::Qps => count(value),
            Self::Storage => size(value),
            Self::Bandwidth => format!("{}/s", size(value)),
        }
    }
}

/// Splits text such as "~1,200 GB" into its number and its unit.
fn split_number(text: &str) -> Option<(f64, String)> {
    const MAX_LENGTH: usize = 60;
    if text.len() > MAX_LENGTH {
        return None;
    }
    // A comma is only a thousands separator, so that "1,5" is rejected instead of read as 15.
    let digits = |group: &str| group.chars().take_while(char::is_ascii_digit).count();
    if text.split(',').skip(1).any(|group| digits(group) != 3) {
        return None;
    }
    let text = text.replace([',', '_', '~'], "");
    let text = text.replace(['×', '*'], "x").replace("x10^", "e");
    (1..=text.len()).rev().find_map(|end| {
        let (number, unit) = text.split_at_checked(end)?;
        let number: f64 = number.parse().ok()?;
        (number.is_finite() && number >= 0.0).then(|| (number, unit.to_string()))
    })
}

/// Parses a whole number such as "12", "1,900" or "2k".
pub(super) fn integer(text: &str) -> Option<f64> {
    let (number, unit) = split_number(text)?;
    let value = number * scale(&unit)?;
    ((value - value.round()).abs() < 1e-6).then(|| value.round())
}

/// Returns the value of a unit such as "k", "kq" (from "k QPS") or "millionwrites".
fn requests(unit: &str) -> Option<f64> {
    (0..=unit.len()).find_map(|end| {
        let (prefix, noun) = unit.split_at_checked(end)?;
        let factor = if prefix == "b" { 1e9 } else { scale(prefix)? };
        (noun.is_empty() || is_request(noun)).then_some(factor)
    })
}

/// Returns whether a word names something that a system handles per second.
fn is_request(word: &str) -> bool {
    const NOUNS: &str = "q r t op req request query queries read write call lookup check message \
        msg event update insert link url redirect post page fetch fetches upload download view \
        commit change segment search searches trip location connection connect record";
    let singular = word.strip_suffix('s').unwrap_or(word);
    NOUNS
        .split(' ')
        .any(|noun| noun == word || noun == singular)
}

/// Returns the value of a unit such as "gb", "tib" or "terabytes".
fn bytes(unit: &str) -> Option<f64> {
    let mut suffixes = ["bytes", "byte", "ib", "b"].iter();
    scale(suffixes.find_map(|end| unit.strip_suffix(end))?)
}

fn scale(prefix: &str) -> Option<f64> {
    let mut multiples = MULTIPLES.iter().zip(1..);
    let power = multiples.find_map(|(names, power)| names.contains(&prefix).then_some(power));
    power
        .or(prefix.is_empty().then_some(0))
        .map(|power| 1000f64.powi(power))
}

/// Formats a number such as "347", "34.7k" or "2.5M".
pub(super) fn count(value: f64) -> String {
    scaled(value, &COUNTS)
}

/// Formats a number of bytes, such as "9.13 TB".
pub(super) fn size(bytes: f64) -> String {
    scaled(bytes, &SIZES)
}

/// Formats a value with three significant digits and the largest suffix that fits.
fn scaled(mut value: f64, suffixes: &[&str]) -> String {
    let mut power = 0;
    while value >= 999.5 && power + 1 < suffixes.len() {
        value /= 1000.0;
        power += 1;
    }
    let precision = match value {
        ..10.0 => 100.0,
        10.0..100.0 => 10.0,
        _ => 1.0,
    };
    let rounded = (value * precision).round() / precision;
    format!("{rounded}{}", suffixes[power])
}

/// Formats an exact input of a calculation, such as "1825" or "300M".
pub(super) fn factor(value: f64) -> String {
    if value < 1e6 {
        value.to_string()
    } else {
        count(value)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn estimates_are_read_as_people_write_them() {
        let rates = "35k requests/s|35,000 req/sec|35K QPS|0.035 million writes per second|\
            about 35 thousand rps at peak|35000 messages/s|35k msgs/s|3.5 x 10^4|35000 tps|\
            1e9 / 86400 * 3 = 35k (peak)|≈35k/s|350*100|1,008M / 86,400 x 3";
        let sizes =
            "2 TB|2 terabytes|2,000 GiB|2e12 bytes|2 trillion bytes|2 KB * 1B|1B * 2 KB|1M*1k*2KB";
        let bandwidths = "1 GB/s|1 GBps|8 Gbps|8 Gb/s|8 gigabits per second|1 gb/s|1000 MiB/sec";
        for (measure, texts, exact) in [
            (Measure::Qps, rates, 35e3),
            (Measure::Storage, sizes, 2e12),
            (Measure::Bandwidth, bandwidths, 1e9),
        ] {
            for text in texts.split('|') {
                assert_eq!(measure.parse(text).map(f64::round), Some(exact), "{text}");
            }
        }
        for text in [
            "35k requests/day",
            "35k per minute",
            "35 MB/s",
            "35 ms",
            "many",
            "5 / 0",
            "5 * 7 MB",
        ] {
            assert_eq!(Measure::Qps.parse(text), None, "{text}");
        }
    }
}

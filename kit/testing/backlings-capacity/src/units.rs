//! Parses and formats the numbers and units of request rates, sizes and bandwidths.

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
/// The ways to write "per day".
const PER_DAY: [&str; 3] = ["/day", "per day", "a day"];
/// The ways to write the unit of a divisor, as in `10M / 4 s`.
const SECONDS: [&str; 6] = ["s", "sec", "secs", "second", "seconds", "s/day"];
/// The symbols for powers of 1,024, from 1,024 upward.
const BINARY_MULTIPLES: [&str; 6] = ["ki", "mi", "gi", "ti", "pi", "ei"];
/// The words for powers of 1,000, from 1,000 upward.
const MULTIPLES: [&[&str]; 6] = [
    &["k", "kilo", "thousand"],
    &["m", "mega", "million"],
    &["g", "giga", "billion", "bn"],
    &["t", "tera", "trillion"],
    &["p", "peta"],
    &["e", "exa"],
];

/// A quantity that the learner estimates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// Requests per second at peak.
    Qps,
    /// Bytes stored, without replication.
    Storage,
    /// Bytes per second at peak.
    Bandwidth,
}

impl Measure {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Qps => "qps",
            Self::Storage => "storage",
            Self::Bandwidth => "bandwidth",
        }
    }

    /// Describes the values that an estimate can have.
    pub(crate) fn expected(self) -> &'static str {
        match self {
            Self::Qps => "a number such as 800, 12k or 1.5M requests/s",
            Self::Storage => "a size with a unit, such as 40 GB or 2.5 PB",
            Self::Bandwidth => "a rate with a unit, such as 300 MB/s or 8 Gbps",
        }
    }

    pub(crate) fn format(self, value: f64) -> String {
        match self {
            Self::Qps => count(value),
            Self::Storage => size(value),
            Self::Bandwidth => format!("{}/s", size(value)),
        }
    }
}

/// What a number counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dimension {
    Count,
    Bytes,
    /// The number has the suffix "B". It counts as billions, unless it turns out to be a size.
    BytesOrBillions,
}

/// A number and its unit.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Quantity {
    pub(crate) value: f64,
    pub(crate) dimension: Dimension,
    /// Whether it is written as "per second".
    pub(crate) is_rate: bool,
}

impl Quantity {
    pub(crate) fn count(value: f64) -> Self {
        Self {
            value,
            dimension: Dimension::Count,
            is_rate: false,
        }
    }

    /// Returns the value of a quantity that is known to be a size.
    pub(crate) fn in_bytes(self) -> f64 {
        match self.dimension {
            Dimension::BytesOrBillions => self.value / 1e9,
            Dimension::Bytes | Dimension::Count => self.value,
        }
    }
}

pub(crate) fn is_filler(word: &str) -> bool {
    FILLERS.iter().any(|it| it.eq_ignore_ascii_case(word))
}

pub(crate) fn is_seconds(unit: &str) -> bool {
    SECONDS
        .iter()
        .any(|it| it.eq_ignore_ascii_case(unit.trim()))
}

/// Returns the rest of a unit that ends with "per day".
pub(crate) fn strip_per_day(unit: &str) -> Option<String> {
    let unit = unit.trim_end().replace("/ ", "/");
    let rest = PER_DAY.iter().find_map(|it| unit.strip_suffix(it))?;
    Some(rest.into())
}

/// Returns the value of a unit such as "k requests/s" or "Gbps".
pub(crate) fn unit(text: &str, measure: Measure) -> Option<Quantity> {
    const MAX_LENGTH: usize = 60;
    let words = text.split(|next: char| next.is_whitespace() || next == '~');
    let original_case: String = words.filter(|word| !is_filler(word)).collect();
    if original_case.len() > MAX_LENGTH {
        return None;
    }

    // "Gb/s" means gigabits, but "gb/s" is someone typing in a hurry. "GBPS" and "gbps" mean
    // gigabits too, and only "GBps" means gigabytes.
    let lowercase = original_case.to_ascii_lowercase();
    let is_bits = |amount: &str| {
        if lowercase.ends_with("bps") {
            return !original_case.ends_with("Bps");
        }
        original_case != lowercase && original_case[..amount.len()].ends_with('b')
    };

    for suffix in PER_SECOND.iter() {
        let quantity = match lowercase.strip_suffix(suffix) {
            None => continue,
            // In "tps", the letter stands for transactions.
            Some("t") => Some(Quantity::count(1.0)),
            Some(amount) => amount_in(amount, is_bits(amount)),
        };
        if let Some(quantity) = quantity {
            return Some(Quantity {
                is_rate: true,
                ..quantity
            });
        }
    }

    let counts_bits = measure == Measure::Bandwidth && is_bits(&lowercase);
    amount_in(&lowercase, counts_bits)
}

/// Returns the value of a lowercase unit that isn't a rate. `is_bits` says what a final "b" means.
fn amount_in(unit: &str, is_bits: bool) -> Option<Quantity> {
    let (value, dimension) = match unit {
        "%" => (0.01, Dimension::Count),
        "b" if !is_bits => (1e9, Dimension::BytesOrBillions),
        _ => match bytes(unit, is_bits) {
            Some(bytes) => (bytes, Dimension::Bytes),
            None => (requests(unit)?, Dimension::Count),
        },
    };
    Some(Quantity {
        value,
        dimension,
        is_rate: false,
    })
}

/// Splits text such as "1,200 GB" into its number and the rest. A comma or a space is only a
/// thousands separator, so that "1,5" isn't read as 15.
pub(crate) fn split_number(text: &str) -> Option<(f64, &str)> {
    let leading_digits = |text: &str| text.bytes().take_while(u8::is_ascii_digit).count();
    let is_numeric = |next: char| next.is_ascii_digit() || "._".contains(next);
    let is_separator = |next: char| next == ',' || next.is_whitespace();

    let mut rest = text.trim_start_matches(is_numeric);
    while let Some(group) = rest.strip_prefix(is_separator)
        && leading_digits(group) == 3
    {
        rest = group.trim_start_matches(is_numeric);
    }

    if let Some(signed_exponent) = rest.strip_prefix(['e', 'E']) {
        let exponent = signed_exponent
            .strip_prefix(['+', '-'])
            .unwrap_or(signed_exponent);
        if leading_digits(exponent) > 0 {
            rest = &exponent[leading_digits(exponent)..];
        }
    }

    let literal = &text[..text.len() - rest.len()];
    let number = literal.replace(|next| next == '_' || is_separator(next), "");
    Some((number.parse().ok()?, rest))
}

/// Parses a whole number such as "12", "1,900" or "2k".
pub(crate) fn integer(text: &str) -> Option<f64> {
    let (number, unit) = split_number(text.trim_start_matches(['~', '+']))?;
    let value = number * scale(unit)?;
    ((value - value.round()).abs() < 1e-6).then(|| value.round())
}

/// Returns the value of a unit such as "k", "kq" (from "k QPS") or "millionwrites".
fn requests(unit: &str) -> Option<f64> {
    // The longest prefix comes first, so that "t" is a trillion.
    (0..=unit.len()).rev().find_map(|end| {
        let (prefix, noun) = unit.split_at_checked(end)?;
        let factor = if prefix == "b" { 1e9 } else { scale(prefix)? };
        (noun.is_empty() || is_request(noun)).then_some(factor)
    })
}

/// Returns whether a word names something that a system handles per second.
fn is_request(word: &str) -> bool {
    const NOUNS: &str = "q r t op req request query queries read write call lookup check message \
        msg event update insert link url redirect post page fetch fetches upload download view \
        commit change segment search searches trip like photo location connection connect record";
    let singular = word.strip_suffix('s').unwrap_or(word);
    NOUNS
        .split(' ')
        .any(|noun| noun == word || noun == singular)
}

/// Returns the number of bytes in a unit such as "gb", "tib" or "terabytes".
fn bytes(unit: &str, is_bits: bool) -> Option<f64> {
    let letter = if is_bits { 0.125 } else { 1.0 };
    let endings = [
        ("bytes", 1.0),
        ("byte", 1.0),
        ("bits", 0.125),
        ("bit", 0.125),
        ("b", letter),
    ];
    let mut endings = endings.into_iter();
    let (prefix, size) = endings.find_map(|(end, size)| Some((unit.strip_suffix(end)?, size)))?;

    let mut binary = BINARY_MULTIPLES.iter().zip(1..);
    match binary.find(|(symbol, _)| **symbol == prefix) {
        Some((_, power)) => Some(size * 1024f64.powi(power)),
        None => Some(size * scale(prefix)?),
    }
}

fn scale(prefix: &str) -> Option<f64> {
    let mut multiples = MULTIPLES.iter().zip(1..);
    let power = multiples.find_map(|(names, power)| names.contains(&prefix).then_some(power));
    power
        .or(prefix.is_empty().then_some(0))
        .map(|power| 1000f64.powi(power))
}

/// Formats a number such as "347", "34.7k" or "2.5M".
pub(crate) fn count(value: f64) -> String {
    scaled(value, &COUNTS)
}

/// Formats a number of bytes, such as "9.13 TB".
pub(crate) fn size(bytes: f64) -> String {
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
pub(crate) fn factor(value: f64) -> String {
    if value < 1e6 {
        value.to_string()
    } else {
        count(value)
    }
}

/// Formats an availability, such as "99.99%".
pub(crate) fn percent(fraction: f64) -> String {
    format!("{}%", (fraction * 1e7).round() / 1e5)
}

/// Formats a whole number in full, such as "1,404", so that it can't look the same as a nearby limit.
pub(crate) fn exact(value: f64) -> String {
    let digits = format!("{value:.0}");
    let mut text = String::new();
    for (index, digit) in digits.char_indices() {
        if index > 0 && (digits.len() - index) % 3 == 0 {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// Compares a value with its limit, tolerating rounding errors when it is exactly at the limit.
pub(crate) fn at_most(value: f64, limit: f64) -> bool {
    value <= limit * (1.0 + 1e-12)
}

//! Evaluates an estimate, which is a quantity such as `35k/s` or a calculation such as
//! `3B / (24 * 3600)`. Any text that has no effect on the result gets a note.

use std::mem;

use crate::units::{self, Dimension, Measure, Quantity};

/// How deeply parentheses can be nested.
const MAX_DEPTH: usize = 16;
/// How far a result may be from the learner's own calculation without a note, as a fraction of it.
const ROUNDING: f64 = 0.2;

/// A calculation that divides by this much has turned days into seconds, even if it rounds 86,400.
const MIN_SECONDS_PER_DAY: f64 = 50_000.0;

/// The value of an estimate.
pub(crate) struct Evaluated {
    /// Requests per second, bytes, or bytes per second.
    pub(crate) value: f64,
    /// Sentences about the text that doesn't count.
    pub(crate) notes: Vec<String>,
}

/// Evaluates an estimate. In `CALCULATION = RESULT`, only the result counts. An error is a clause
/// that says what is wrong.
pub(crate) fn evaluate(text: &str, measure: Measure) -> Result<Evaluated, String> {
    let (work, result) = split_result(text);
    let mut evaluated = Parser::evaluate(result, measure)?;

    let (_, last_step) = split_result(work);
    if let Ok(calculated) = Parser::evaluate(last_step, measure)
        && (evaluated.value / calculated.value - 1.0).abs() > ROUNDING
    {
        evaluated.notes.push(format!(
            "`{:.60}` is {}, but only the result after it counts.",
            last_step.trim(),
            measure.format(calculated.value)
        ));
    }
    Ok(evaluated)
}

/// Replaces the names of earlier estimates in a calculation with their values. `lookup` returns an
/// estimate's value and measure.
pub(crate) fn substitute(text: &str, lookup: impl Fn(&str) -> Option<(f64, Measure)>) -> String {
    let is_separator = |character: char| !character.is_alphanumeric() && character != '_';
    let mut substituted = String::new();
    for chunk in text.split_inclusive(is_separator) {
        let word = chunk.trim_end_matches(is_separator);
        let separator = &chunk[word.len()..];
        match lookup(&word.to_lowercase()) {
            Some((value, Measure::Qps)) => substituted += &format!("({value}){separator}"),
            Some((value, Measure::Storage)) => {
                substituted += &format!("({value} bytes){separator}")
            }
            Some((value, Measure::Bandwidth)) => {
                substituted += &format!("({value} bytes/s){separator}")
            }
            None => substituted += chunk,
        }
    }
    substituted
}

/// Splits text at the last sign outside parentheses that introduces a result.
fn split_result(text: &str) -> (&str, &str) {
    let mut parts = ("", text);
    let mut depth = 0_usize;
    for (at, character) in text.char_indices() {
        let before = &text[..at];
        let after = &text[at + character.len_utf8()..];
        match character {
            '(' => depth += 1,
            ')' => depth = depth.saturating_sub(1),
            '=' | '≈' if depth == 0 => parts = (before, after),
            // After an operator, `~` only marks one number as approximate.
            '~' if depth == 0 && ends_with_operand(before) && !after.is_empty() => {
                parts = (before, after);
            }
            _ => {}
        }
    }
    parts
}

fn ends_with_operand(text: &str) -> bool {
    let text = text.trim_end();
    let is_operator = text.ends_with(" x") || text.ends_with(" X");
    text.ends_with(|last: char| last.is_alphanumeric() || last == ')') && !is_operator
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Operator {
    Add,
    Subtract,
    Multiply,
    Divide,
}

impl Operator {
    /// Returns the operator that `text` starts with, and the text after it.
    fn split(text: &str) -> Option<(Self, &str)> {
        let mut characters = text.chars();
        let first = characters.next()?;
        let rest = characters.as_str();
        let operator = match first {
            '+' => Self::Add,
            '-' | '−' => Self::Subtract,
            '*' | '×' | '·' => Self::Multiply,
            'x' | 'X' if !rest.starts_with(char::is_alphabetic) => Self::Multiply,
            '÷' => Self::Divide,
            // The slash in "MB/s" belongs to the unit.
            '/' if !rest.trim_start().starts_with(char::is_alphabetic) => Self::Divide,
            _ => return None,
        };
        Some((operator, rest))
    }

    /// Applies the operator to two quantities. Fails if their units don't allow it.
    fn apply(self, left: Quantity, right: Quantity) -> Result<Quantity, String> {
        use Dimension::{Bytes, BytesOrBillions, Count};

        let is_sum = matches!(self, Self::Add | Self::Subtract);
        let dimension = match (self, left.dimension, right.dimension) {
            (_, Count, Count) => Count,
            (_, Bytes, Count) | (_, Count, Bytes) if is_sum => {
                return Err("a size can't be added to a number without a unit".into());
            }
            (_, Count, _) | (_, _, Count) if is_sum => Count,
            (Self::Multiply, Bytes, Bytes) => return Err("two sizes can't be multiplied".into()),
            (Self::Divide, Bytes, Bytes) => Count,
            (Self::Divide, _, Bytes) => return Err("only a size can be divided by a size".into()),
            (Self::Divide, dividend, _) => dividend,
            (_, Bytes, _) | (_, _, Bytes) => Bytes,
            _ => BytesOrBillions,
        };

        let summand = |quantity: Quantity| match dimension {
            Bytes => quantity.in_bytes(),
            Count | BytesOrBillions => quantity.value,
        };
        let value = match self {
            Self::Add => summand(left) + summand(right),
            Self::Subtract => summand(left) - summand(right),
            Self::Multiply => left.value * right.value,
            Self::Divide => left.value / right.value,
        };
        Ok(Quantity {
            value,
            dimension,
            is_rate: left.is_rate || right.is_rate,
        })
    }
}

/// A recursive descent parser that evaluates as it reads.
struct Parser<'a> {
    rest: &'a str,
    measure: Measure,
    depth: usize,
    has_operators: bool,
    /// Whether the operand being read is a divisor, or part of one.
    is_in_divisor: bool,
    /// The product of the divisors so far.
    divisor: f64,
    /// Whether an operand is "per day".
    is_daily: bool,
    /// Whether a sum has a term that is "per second" and a term that isn't.
    has_mixed_sum: bool,
    notes: Vec<String>,
}

impl<'a> Parser<'a> {
    /// Evaluates the whole text, and checks that the result is a valid value of `measure`.
    fn evaluate(text: &'a str, measure: Measure) -> Result<Evaluated, String> {
        let mut parser = Self {
            rest: text,
            measure,
            depth: 0,
            has_operators: false,
            is_in_divisor: false,
            divisor: 1.0,
            is_daily: false,
            has_mixed_sum: false,
            notes: Vec::new(),
        };
        let mut quantity = parser.sum()?;
        if !parser.rest.is_empty() {
            return Err(parser.expected("an operator"));
        }

        if parser.is_daily && measure == Measure::Storage {
            quantity.is_rate = true;
        } else if parser.is_daily && parser.divisor < MIN_SECONDS_PER_DAY {
            if parser.has_mixed_sum {
                return Err("a rate per day can't be added to a rate per second".into());
            }
            quantity.value /= 86_400.0;
            quantity.is_rate = true;
        }

        // A calculation can also get its "per second" from a division by 86,400.
        let has_stated_rate = quantity.is_rate && !parser.has_operators;
        let may_be_rate = quantity.is_rate || parser.has_operators;
        let value = match (measure, quantity.dimension) {
            (Measure::Qps, Dimension::Bytes) => return Err("that is a size".into()),
            (Measure::Qps, _) => quantity.value,
            (_, Dimension::Count) => return Err("there is no unit of size".into()),
            (Measure::Storage, _) if has_stated_rate => return Err("that is a rate".into()),
            (Measure::Bandwidth, _) if !may_be_rate => return Err("`/s` is missing".into()),
            _ => quantity.in_bytes(),
        };

        if !value.is_finite() {
            return Err("the result is too large, or has a division by zero".into());
        }
        if value < 0.0 {
            return Err("`-` subtracts, so pick one value instead of a range".into());
        }
        Ok(Evaluated {
            value,
            notes: parser.notes,
        })
    }

    fn sum(&mut self) -> Result<Quantity, String> {
        let mut sum = self.product()?;
        while let Some(operator) = self.operator([Operator::Add, Operator::Subtract]) {
            let term = self.product()?;
            self.has_mixed_sum |= term.is_rate != sum.is_rate;
            sum = operator.apply(sum, term)?;
        }
        Ok(sum)
    }

    fn product(&mut self) -> Result<Quantity, String> {
        let mut product = self.operand()?;
        while let Some(operator) = self.operator([Operator::Multiply, Operator::Divide]) {
            let operand = match operator {
                Operator::Divide => self.divisor()?,
                _ => self.operand()?,
            };
            product = operator.apply(product, operand)?;
        }
        Ok(product)
    }

    fn divisor(&mut self) -> Result<Quantity, String> {
        let was_in_divisor = mem::replace(&mut self.is_in_divisor, true);
        let divisor = self.operand()?;
        self.is_in_divisor = was_in_divisor;
        self.divisor *= divisor.value;
        Ok(divisor)
    }

    /// Consumes the next operator if it is one of `wanted`.
    fn operator(&mut self, wanted: [Operator; 2]) -> Option<Operator> {
        let (operator, rest) = Operator::split(self.rest)?;
        if !wanted.contains(&operator) {
            return None;
        }

        self.rest = rest;
        self.has_operators = true;
        Some(operator)
    }

    /// Reads a number or a calculation in parentheses, and its unit.
    fn operand(&mut self) -> Result<Quantity, String> {
        self.skip_fillers();
        let quantity = match self.rest.strip_prefix('(') {
            Some(inside) => self.group(inside)?,
            None => Quantity::count(self.power()?),
        };
        Operator::Multiply.apply(quantity, self.unit()?)
    }

    fn skip_fillers(&mut self) {
        loop {
            let is_blank = |next: char| next.is_whitespace() || "~≈".contains(next);
            self.rest = self.rest.trim_start_matches(is_blank);

            let after = self.rest.trim_start_matches(char::is_alphabetic);
            let word = &self.rest[..self.rest.len() - after.len()];
            if !units::is_filler(word) {
                return;
            }
            self.rest = after;
        }
    }

    fn group(&mut self, inside: &'a str) -> Result<Quantity, String> {
        if self.depth == MAX_DEPTH {
            return Err(format!("parentheses can only be nested {MAX_DEPTH} deep"));
        }

        self.rest = inside;
        self.depth += 1;
        let quantity = self.sum()?;
        self.depth -= 1;

        let Some(after) = self.rest.strip_prefix(')') else {
            return Err(self.expected("an operator or `)`"));
        };
        self.rest = after;
        Ok(quantity)
    }

    /// Reads a number, which may have an exponent as in `10^9`.
    fn power(&mut self) -> Result<f64, String> {
        let base = self.number()?;
        let Some(exponent) = self.rest.trim_start().strip_prefix('^') else {
            return Ok(base);
        };

        let exponent = exponent.trim_start();
        let sign = if exponent.starts_with('-') { -1.0 } else { 1.0 };
        self.rest = exponent.strip_prefix(['-', '+']).unwrap_or(exponent);
        Ok(base.powf(sign * self.number()?))
    }

    fn number(&mut self) -> Result<f64, String> {
        let Some((number, rest)) = units::split_number(self.rest) else {
            return Err(self.expected("a number"));
        };
        if let Some(digits) = rest.strip_prefix(',')
            && digits.starts_with(|next: char| next.is_ascii_digit())
        {
            return Err("a comma can only separate thousands, so write a decimal point".into());
        }

        self.rest = rest;
        Ok(number)
    }

    /// Reads what follows an operand, up to the next operator. Words in parentheses are part of the
    /// unit if they can be, as in `35 (thousand)`. Otherwise, they are a remark.
    fn unit(&mut self) -> Result<Quantity, String> {
        let (text, rest) = self.rest.split_at(unit_length(self.rest));
        self.rest = rest;

        let is_days = self.measure == Measure::Storage && text.trim() == "days";
        if is_days || (self.is_in_divisor && units::is_seconds(text)) {
            return Ok(Quantity::count(1.0));
        }
        if let Some(amount) = units::strip_per_day(text)
            && let Some(quantity) = units::unit(&amount, self.measure)
        {
            self.is_daily = true;
            return Ok(quantity);
        }

        let (unit, remark) = text.split_at(text.find('(').unwrap_or(text.len()));
        if let Some(whole) = units::unit(&text.replace(['(', ')'], " "), self.measure) {
            return Ok(whole);
        }
        let Some(unit) = units::unit(unit, self.measure) else {
            return Err(format!("`{:.60}` isn't a known unit", unit.trim()));
        };

        self.notes.push(format!(
            "`{:.60}` is read as a remark, so it doesn't change the estimate.",
            remark.trim()
        ));
        Ok(unit)
    }

    fn expected(&self, what: &str) -> String {
        match self.rest.trim() {
            "" => format!("{what} is missing at the end"),
            rest => format!("{what} is missing before `{rest:.20}`"),
        }
    }
}

/// Returns the number of bytes before the next operator, number or unmatched `)`.
fn unit_length(text: &str) -> usize {
    let mut depth = 0_usize;
    let mut previous = ' ';
    for (at, character) in text.char_indices() {
        // The last letter of "max" isn't an operator.
        let is_in_word = previous.is_alphabetic() && character.is_alphabetic();
        let is_operator = !is_in_word && Operator::split(&text[at..]).is_some();

        if character == '(' {
            depth += 1;
        } else if depth > 0 {
            if character == ')' {
                depth -= 1;
            }
        } else if character == ')' || character.is_ascii_digit() || is_operator {
            return at;
        }
        previous = character;
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks estimates that are separated by `|`.
    #[track_caller]
    fn assert_all(measure: Measure, expected: f64, texts: &str) {
        for text in texts.split('|') {
            let evaluated = evaluate(text, measure).map(|it| (it.value.round(), it.notes));
            assert_eq!(evaluated, Ok((expected, Vec::new())), "{text}");
        }
    }

    #[test]
    fn quantities_are_read_as_people_write_them() {
        assert_all(
            Measure::Qps,
            35e3,
            "35k requests/s|35,000 req/sec|35K QPS|0.035 million writes per second|35 000|\
             about 35 thousand rps at peak|35000 messages/s|35k msgs/s|3.5 x 10^4|35000 tps|\
             ≈35k/s|35k ops|35 (thousand)|35k (peak)|35k / s|3.5e4|35_000",
        );
        assert_all(
            Measure::Storage,
            2e12,
            "2 TB|2 terabytes|2e12 bytes|2 trillion bytes|2 (TB)|2 x 10^12 bytes|16 terabits",
        );
        assert_all(Measure::Storage, 2048.0, "2 KiB|2^11 B");
        assert_all(
            Measure::Bandwidth,
            1e9,
            "1 GB/s|1 GBps|8 Gbps|8 GBPS|8 Gb/s|8 gigabits per second|1 gb/s|1 GB (per second)",
        );
    }

    #[test]
    fn every_part_of_a_calculation_counts() {
        assert_all(
            Measure::Qps,
            35e3,
            "350*100|350 (writes) * 100|1,008M / 86,400 x 3|3.024B / (24 * 3600)|30k + 2 * 2,500|\
             (300 + 50) * 100|(1 - 80%) * 175k|1e9 / 86400 * 3 = 35k (peak)|350 * ~100|\
             349 * 100 ~ 35k|0.035T / 1M|(7 * 5) thousand/s|140k / 4s|3.024B / 86400 s|\
             3.024B requests/day|1,008M per day * 3|1,008M/day / (24 * 3600 s) * 3|\
             3B/day + 24M/day|864M/day / 86,400 + 25k/s",
        );
        assert_all(
            Measure::Storage,
            2e12,
            "2 KB * 1B|1B * 2 KB|1M*1k*2KB|2000B * 1B|1B * (1.5 KB + 500 B)|2T * 1 byte|\
             2,000 (bytes) * 1B (records)|2 MB/s * 1M|20 GB/day * 100 days",
        );
        assert_all(
            Measure::Bandwidth,
            1e9,
            "1M/s * 1 KB|1M * 1 KB/s|86.4B * 1 KB / 86,400|2 * 4 Gbps",
        );
    }

    #[test]
    fn text_that_has_no_effect_is_named() {
        for (text, ignored) in [
            ("350 (x 100)", "`(x 100)`"),
            ("350 (per day)", "`(per day)`"),
            ("350 (= 7 * 50)", "`(= 7 * 50)`"),
            ("175 (new links) * 2", "`(new links)`"),
            ("350 (writes * 100", "`(writes * 100`"),
            ("350 * 100 = 350", "`350 * 100` is 35k"),
        ] {
            let evaluated = evaluate(text, Measure::Qps).unwrap();
            assert_eq!(evaluated.value, 350.0, "{text}");
            assert!(evaluated.notes.concat().contains(ignored), "{text}");
        }
    }

    #[test]
    fn an_error_names_its_cause() {
        for (text, cause) in [
            ("35 s", "`s`"),
            ("35k per minute", "`k per minute`"),
            ("35 ms", "`ms`"),
            ("35 MB/s", "size"),
            ("5 * 7 MB", "size"),
            ("many", "number"),
            ("5 / 0", "zero"),
            ("1e999", "too large"),
            ("300-400", "range"),
            ("1M/day + 500/s", "per day"),
            ("3,5k", "comma"),
            ("3 5k", "operator"),
            ("350 (writes) 100", "operator"),
            ("(350 * 100", "`)`"),
            (&"(".repeat(50_000), "nested"),
        ] {
            let error = evaluate(text, Measure::Qps).err().unwrap_or_default();
            assert!(error.contains(cause), "{text}: {error}");
        }
    }
}

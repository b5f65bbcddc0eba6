//! Exact decimal arithmetic for `N` values.

use crate::Result;
use crate::input::not_emulated;
use std::cmp::Ordering;

/// Two numbers as integer multiples of the same power of ten.
pub(super) struct Operands {
    left: i128,
    right: i128,
    decimal_places: usize,
}

fn in_range<T>(value: Option<T>) -> Result<T> {
    value.ok_or_else(|| not_emulated("exponents or more than 38 digits in expressions"))
}

impl Operands {
    pub(super) fn parse(left: &str, right: &str) -> Result<Self> {
        let parts = [left, right].map(|number| number.split_once('.').unwrap_or((number, "")));
        let decimal_places = parts[0].1.len().max(parts[1].1.len());
        let [left, right] = parts.map(|(whole, fraction)| {
            in_range(format!("{whole}{fraction:0<decimal_places$}").parse().ok())
        });
        Ok(Self {
            left: left?,
            right: right?,
            decimal_places,
        })
    }

    pub(super) fn compare(&self) -> Ordering {
        self.left.cmp(&self.right)
    }

    /// Returns the result of `operation`, without trailing zeros after the decimal point.
    pub(super) fn compute(&self, operation: fn(i128, i128) -> Option<i128>) -> Result<String> {
        let result = in_range(operation(self.left, self.right))?;
        let width = self.decimal_places + 1;
        let digits = format!("{:0width$}", result.unsigned_abs());
        let (whole, fraction) = digits.split_at(digits.len() - self.decimal_places);
        let sign = if result < 0 { "-" } else { "" };
        Ok(match fraction.trim_end_matches('0') {
            "" => format!("{sign}{whole}"),
            fraction => format!("{sign}{whole}.{fraction}"),
        })
    }
}

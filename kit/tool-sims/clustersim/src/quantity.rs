//! Quantities and percentages, such as `200m`, `64Mi` and `25%`.

use crate::field::Field;

/// Parses a quantity into thousandths of a unit, or returns `None` if the field is not a quantity.
pub(crate) fn milli(field: &Field) -> Option<i64> {
    let amount = field
        .value
        .as_f64()
        .or_else(|| parse(field.text().trim()))?;
    Some((amount * 1e3).round() as i64)
}

fn parse(text: &str) -> Option<f64> {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let power = |units: &[&str]| Some(units.iter().position(|each| *each == unit)? as i32);
    let factor = if let Some(power) = power(&["", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"]) {
        (1_u64 << (10 * power)) as f64
    } else if let Some(power) = power(&["n", "u", "m", "", "k", "M", "G", "T", "P", "E"]) {
        1000_f64.powi(power - 3)
    } else {
        10_f64.powi(unit.strip_prefix(['e', 'E'])?.parse().ok()?)
    };
    Some(number.parse::<f64>().ok()? * factor)
}

/// An absolute number of pods or a percentage.
#[derive(Clone, Copy)]
pub(crate) enum Share {
    Pods(i64),
    Percent(i64),
}

impl Share {
    pub fn read(field: &Field) -> Option<Self> {
        if let Some(pods) = field.value.as_i64() {
            return Some(Self::Pods(pods));
        }
        let percent: u32 = field.text().strip_suffix('%')?.parse().ok()?;
        Some(Self::Percent(percent.into()))
    }

    pub fn rounded_up(self, total: i64) -> i64 {
        match self {
            Self::Pods(pods) => pods,
            Self::Percent(percent) => (total * percent + 99) / 100,
        }
    }

    pub fn rounded_down(self, total: i64) -> i64 {
        match self {
            Self::Pods(pods) => pods,
            Self::Percent(percent) => total * percent / 100,
        }
    }
}

//! Formats measurements, and chooses round limits for a graph's value axis.

use backlings_ops::evidence::{Series, Unit};

/// Formats a value with about three significant digits: "120 ms", "61.2%", "1.5 MiB", "12k/s".
pub(super) fn format(value: f64, unit: Unit) -> String {
    const COUNTS: [(f64, &str); 4] = [(1.0, ""), (1e3, "k"), (1e6, "M"), (1e9, "G")];
    const KIB: f64 = 1024.0;
    const BYTES: [(f64, &str); 4] = [
        (1.0, " B"),
        (KIB, " KiB"),
        (KIB * KIB, " MiB"),
        (KIB * KIB * KIB, " GiB"),
    ];

    match unit {
        Unit::Number => scaled(value, &COUNTS),
        Unit::PerSecond => scaled(value, &COUNTS) + "/s",
        Unit::Ratio => digits(value * 100.0) + "%",
        Unit::Seconds => scaled(value, &[(1e-3, " ms"), (1.0, " s")]),
        Unit::Bytes => scaled(value, &BYTES),
    }
}

/// Formats a value in the largest of the ascending `units` that it reaches, or else in the smallest.
fn scaled(value: f64, units: &[(f64, &str)]) -> String {
    // The margin keeps 999.7 from being shown as 1000.
    let largest = units.iter().rfind(|(size, _)| value.abs() >= size * 0.9995);
    let (size, suffix) = largest.unwrap_or(&units[0]);
    format!("{}{suffix}", digits(value / size))
}

/// Like [`format`], but shows a missing value as a dash.
pub(super) fn optional(value: Option<f64>, unit: Unit) -> String {
    value.map_or("-".into(), |value| format(value, unit))
}

fn digits(value: f64) -> String {
    if value == 0.0 {
        return "0".into();
    }
    if !(1e-4..1e6).contains(&value.abs()) {
        return format!("{value:.1e}");
    }
    let decimals = (2.0 - value.abs().log10().floor()).max(0.0) as usize;
    let text = format!("{value:.decimals$}");
    match decimals {
        0 => text,
        _ => text.trim_end_matches('0').trim_end_matches('.').into(),
    }
}

/// The range of a value axis. It always includes zero.
#[derive(Clone, Copy)]
pub(super) struct Scale {
    low: f64,
    high: f64,
}

impl Scale {
    pub(super) fn of(series: &[&Series], unit: Unit) -> Self {
        let lowest = series.iter().filter_map(|it| it.min()).fold(0.0, f64::min);
        let highest = series.iter().filter_map(|it| it.max()).fold(0.0, f64::max);
        let low = -round_up(-lowest, unit);
        let high = round_up(highest, unit);
        if low == high {
            Self { low, high: 1.0 }
        } else {
            Self { low, high }
        }
    }

    /// Extends the axis of a ratio to 100%, so that a low utilization looks low without labels.
    pub(super) fn at_least_whole(mut self, unit: Unit) -> Self {
        if unit == Unit::Ratio {
            self.high = self.high.max(1.0);
        }
        self
    }

    /// Returns the height of a value, from 0 at the bottom of the axis to 1 at the top.
    pub(super) fn height(self, value: f64) -> f64 {
        ((value - self.low) / (self.high - self.low)).clamp(0.0, 1.0)
    }

    /// Returns the value at a height.
    pub(super) fn value(self, height: f64) -> f64 {
        self.low + height * (self.high - self.low)
    }
}

/// Rounds up to a number whose half is also easy to read.
fn round_up(value: f64, unit: Unit) -> f64 {
    if value <= 0.0 {
        return 0.0;
    }
    // Allow for floating-point error, so that a ratio of 1.0000000002 doesn't need 120%.
    let value = value * (1.0 - 1e-9);
    if unit == Unit::Bytes {
        let power = value.log2().ceil().exp2();
        return if value <= power * 0.75 {
            power * 0.75
        } else {
            power
        };
    }
    let power = 10_f64.powf(value.log10().floor());
    let limits = [1.2, 1.6, 2.0, 3.0, 4.0, 5.0, 6.0, 8.0].map(|factor| factor * power);
    let limit = limits.into_iter().find(|limit| *limit >= value);
    limit.unwrap_or(10.0 * power)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_have_units_and_three_digits() {
        for (value, unit, text) in [
            (0.1204, Unit::Seconds, "120 ms"),
            (0.99997, Unit::Seconds, "1 s"),
            (0.00025, Unit::Seconds, "0.25 ms"),
            (0.6123, Unit::Ratio, "61.2%"),
            (1_572_864.0, Unit::Bytes, "1.5 MiB"),
            (12_040.0, Unit::PerSecond, "12k/s"),
            (-100.0, Unit::Number, "-100"),
            (-0.0, Unit::Number, "0"),
        ] {
            assert_eq!(format(value, unit), text);
        }
    }

    #[test]
    fn axis_limits_are_round() {
        assert_eq!(round_up(1.0 + 1e-12, Unit::Ratio), 1.0);
        assert_eq!(round_up(37.0, Unit::Number), 40.0);
        assert_eq!(round_up(81.0, Unit::Number), 100.0);
        assert_eq!(round_up(2500.0, Unit::Bytes), 3072.0);
    }
}

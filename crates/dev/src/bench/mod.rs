//! Benchmarks that check whether backlings meets its performance targets on this machine.
//!
//! Wall-clock times are noisy on a busy machine, so measurements that are compared with each other
//! are interleaved, and each result is the median and p95 of many samples.

mod contender;
// The watch mode helpers are unused on platforms without pseudo-terminals.
#[cfg_attr(not(unix), allow(dead_code))]
mod fixture;
pub mod sample;
mod startup;
#[cfg_attr(not(unix), allow(dead_code))]
mod stats;

#[cfg(unix)]
mod baseline;
#[cfg(unix)]
pub mod parts;
#[cfg(unix)]
pub mod project;
#[cfg(unix)]
mod rustlings;
#[cfg(unix)]
mod watch;
#[cfg(unix)]
mod watched_stage;

use std::path::Path;

use serde::Serialize;

use stats::Samples;

/// The size of a benchmark run.
#[derive(Clone, Copy, Debug)]
pub struct Plan {
    /// The number of samples per measurement.
    pub samples: usize,
    /// The number of saves to judge before measuring watch mode's memory.
    pub verdicts: u32,
    /// The number of exercises in the large course.
    pub exercises: usize,
}

impl Plan {
    /// Enough samples for a meaningful p95.
    pub const FULL: Self = Self {
        samples: 40,
        verdicts: 50,
        exercises: 1_000,
    };
    /// Enough samples to catch a large regression.
    pub const QUICK: Self = Self {
        samples: 8,
        ..Self::FULL
    };
}

/// One benchmark result.
#[derive(Clone, Debug, Serialize)]
pub struct Row {
    /// Identifies the measurement in JSON output, so it must stay stable.
    pub name: String,
    /// Describes the measurement in text output.
    #[serde(skip)]
    pub label: String,
    /// The unit of the values.
    pub unit: &'static str,
    /// The median, or the value itself for a single measurement.
    pub value: f64,
    /// The 95th percentile.
    pub p95: Option<f64>,
    /// The number of samples.
    pub samples: usize,
    /// The performance target, as an upper bound.
    pub bar: Option<f64>,
    /// Whether the target applies to the p95 instead of the median.
    pub bar_of_p95: bool,
    /// Whether the target is met, or `None` if there is no target.
    pub holds: Option<bool>,
}

impl Row {
    fn number(name: &str, unit: &'static str, value: f64) -> Self {
        Self {
            name: name.to_string(),
            label: name.to_string(),
            unit,
            value,
            p95: None,
            samples: 1,
            bar: None,
            bar_of_p95: false,
            holds: None,
        }
    }

    fn samples(name: &str, unit: &'static str, samples: &Samples) -> Self {
        Self {
            p95: Some(samples.p95()),
            samples: samples.len(),
            ..Self::number(name, unit, samples.median())
        }
    }

    fn labeled(mut self, label: impl Into<String>) -> Self {
        self.label = label.into();
        self
    }

    fn at_most(mut self, bar: f64) -> Self {
        self.bar = Some(bar);
        self.holds = Some(self.value <= bar);
        self
    }

    #[cfg_attr(not(unix), allow(dead_code))]
    fn p95_at_most(mut self, bar: f64) -> Self {
        self.bar = Some(bar);
        self.bar_of_p95 = true;
        self.holds = Some(self.p95.is_some_and(|p95| p95 <= bar));
        self
    }
}

/// Benchmarks the executable at `program`, passing a description of each step to `on`.
///
/// # Errors
/// Fails if one of the benchmarked operations fails.
pub fn run(program: &Path, plan: &Plan, on: &mut dyn FnMut(&str)) -> anyhow::Result<Vec<Row>> {
    let temp_dir = tempfile::TempDir::with_prefix("backlings-bench-")?;
    let (dir, mut rows) = (temp_dir.path(), Vec::new());
    #[cfg(unix)]
    {
        rows.extend(watch::measure(&dir.join("one"), program, plan, on)?);
        rows.extend(rustlings::measure(&dir.join("rustlings"), &rows, plan, on)?);
    }
    rows.extend(startup::measure(&dir.join("thousand"), program, plan, on)?);
    Ok(rows)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn target_is_an_inclusive_upper_bound() {
        let row = |value| Row::number("x", "ms", value).at_most(2.0).holds;
        assert_eq!((row(2.0), row(2.1)), (Some(true), Some(false)));
        assert_eq!(row(f64::NAN), Some(false));
        let mut samples = Samples::default();
        samples.push(1.0);
        samples.push(9.0);
        let row = Row::samples("x", "ms", &samples).p95_at_most(8.0);
        assert_eq!((row.value, row.holds), (1.0, Some(false)));
    }
}

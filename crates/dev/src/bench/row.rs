//! A benchmark's result and its performance target.

use serde::Serialize;

use super::stats::Samples;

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
    /// The 90th percentile, for a measurement that is reported with it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p90: Option<f64>,
    /// The 95th percentile.
    pub p95: Option<f64>,
    /// The number of samples.
    pub samples: usize,
    /// The performance target, as an upper bound.
    pub bar: Option<f64>,
    /// Whether the target applies to the p95 instead of the median.
    pub bar_of_p95: bool,
    /// A second target, for the p90.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p90_bar: Option<f64>,
    /// Whether the targets are met, or `None` if there is no target.
    pub holds: Option<bool>,
}

impl Row {
    pub(super) fn number(name: &str, unit: &'static str, value: f64) -> Self {
        Self {
            name: name.to_string(),
            label: name.to_string(),
            unit,
            value,
            p90: None,
            p95: None,
            samples: 1,
            bar: None,
            bar_of_p95: false,
            p90_bar: None,
            holds: None,
        }
    }

    pub(super) fn samples(name: &str, unit: &'static str, samples: &Samples) -> Self {
        Self {
            p95: Some(samples.p95()),
            samples: samples.len(),
            ..Self::number(name, unit, samples.median())
        }
    }

    #[cfg(unix)]
    pub(super) fn with_p90(name: &str, unit: &'static str, samples: &Samples) -> Self {
        Self {
            p90: Some(samples.p90()),
            ..Self::samples(name, unit, samples)
        }
    }

    /// Adds a target to that of the median.
    #[cfg(unix)]
    pub(super) fn and_p90_at_most(mut self, bar: f64) -> Self {
        let is_met = self.p90.is_some_and(|p90| p90 <= bar);
        self.p90_bar = Some(bar);
        self.holds = Some(is_met && self.holds != Some(false));
        self
    }

    pub(super) fn labeled(mut self, label: impl Into<String>) -> Self {
        self.label = label.into();
        self
    }

    pub(super) fn at_most(mut self, bar: f64) -> Self {
        self.bar = Some(bar);
        self.holds = Some(self.value <= bar);
        self
    }

    #[cfg_attr(not(unix), allow(dead_code))]
    pub(super) fn p95_at_most(mut self, bar: f64) -> Self {
        self.bar = Some(bar);
        self.bar_of_p95 = true;
        self.holds = Some(self.p95.is_some_and(|p95| p95 <= bar));
        self
    }
}

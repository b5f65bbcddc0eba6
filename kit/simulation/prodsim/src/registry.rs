//! Stores counters, gauges and histograms.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use metrics::{Key, Label};
use promsim::{Labels, NAME};

use crate::lock;

/// The upper bounds of every histogram's buckets.
const BUCKETS: [f64; 13] = [
    0.005,
    0.01,
    0.025,
    0.05,
    0.1,
    0.25,
    0.5,
    1.0,
    2.5,
    5.0,
    10.0,
    30.0,
    f64::INFINITY,
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Counter,
    Gauge,
    Histogram,
}

impl Kind {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Counter => "counter",
            Self::Gauge => "gauge",
            Self::Histogram => "histogram",
        }
    }
}

/// The current value of one time series.
#[derive(Clone, Debug, PartialEq)]
pub struct Sample {
    /// The series' labels, including its name under `__name__`.
    pub labels: Labels,
    /// The value.
    pub value: f64,
    pub(crate) kind: Kind,
}

impl Sample {
    /// Returns the series' name. A histogram's names end in `_bucket`, `_sum` and `_count`.
    pub fn name(&self) -> &str {
        &self.labels[NAME]
    }
}

pub(crate) struct Metric {
    kind: Kind,
    /// The value of a counter or gauge, or the sum of a histogram.
    value: Mutex<f64>,
    /// A histogram's cumulative counts.
    counts: Mutex<[u32; BUCKETS.len()]>,
}

impl Metric {
    pub(crate) fn add(&self, value: f64) {
        *lock(&self.value) += value;
    }

    pub(crate) fn raise_to(&self, value: f64) {
        let mut current = lock(&self.value);
        *current = current.max(value);
    }

    pub(crate) fn set(&self, value: f64) {
        *lock(&self.value) = value;
    }

    pub(crate) fn observe(&self, value: f64) {
        self.add(value);
        for (count, bound) in lock(&self.counts).iter_mut().zip(BUCKETS) {
            *count += u32::from(value <= bound);
        }
    }
}

#[derive(Default)]
pub(crate) struct Registry(Mutex<HashMap<Key, Arc<Metric>>>);

impl Registry {
    /// Adds to a counter, sets a gauge or records an observation.
    pub(crate) fn record(
        &self,
        kind: Kind,
        name: &'static str,
        labels: &[(&'static str, &str)],
        value: f64,
    ) {
        let label = |&(name, value): &(&'static str, &str)| Label::new(name, value.to_string());
        let labels: Vec<Label> = labels.iter().map(label).collect();
        let metric = self.metric(kind, &Key::from_parts(name, labels));
        match kind {
            Kind::Counter => metric.add(value),
            Kind::Gauge => metric.set(value),
            Kind::Histogram => metric.observe(value),
        }
    }

    pub(crate) fn metric(&self, kind: Kind, key: &Key) -> Arc<Metric> {
        let mut metrics = lock(&self.0);
        let metric = metrics.entry(key.clone()).or_insert_with(|| {
            Arc::new(Metric {
                kind,
                value: Mutex::default(),
                counts: Mutex::default(),
            })
        });
        Arc::clone(metric)
    }

    /// Returns the number of samples in a scrape.
    pub(crate) fn series_count(&self) -> usize {
        let series = |metric: &Arc<Metric>| match metric.kind {
            Kind::Histogram => BUCKETS.len() + 2,
            Kind::Counter | Kind::Gauge => 1,
        };
        lock(&self.0).values().map(series).sum()
    }

    pub(crate) fn clear(&self) {
        lock(&self.0).clear();
    }

    /// Returns every series, in no particular order.
    pub(crate) fn scrape(&self) -> Vec<Sample> {
        let mut samples = Vec::new();
        for (key, metric) in lock(&self.0).iter() {
            let mut add = |suffix: &str, bound: Option<f64>, value: f64| {
                let mut labels: Labels = key
                    .labels()
                    .filter(|label| !label.value().is_empty())
                    .map(|label| (label.key().into(), label.value().into()))
                    .collect();
                labels.insert(NAME.into(), format!("{}{suffix}", key.name()));
                if let Some(bound) = bound {
                    labels.insert("le".into(), bound.to_string().replace("inf", "+Inf"));
                }
                samples.push(Sample {
                    labels,
                    value,
                    kind: metric.kind,
                });
            };
            let value = *lock(&metric.value);
            if metric.kind == Kind::Histogram {
                let counts = lock(&metric.counts).map(f64::from);
                for (bound, count) in BUCKETS.into_iter().zip(counts) {
                    add("_bucket", Some(bound), count);
                }
                add("_sum", None, value);
                add("_count", None, counts[BUCKETS.len() - 1]);
            } else {
                add("", None, value);
            }
        }
        samples
    }
}

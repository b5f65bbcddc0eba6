//! An in-memory time series database.

use std::collections::BTreeMap;

use crate::error::Result;
use crate::{Labels, Query, Vector, labels, show};

/// Time series and their samples. Timestamps are in milliseconds.
#[derive(Clone, Debug, Default)]
pub struct Store {
    /// Samples are stored oldest first. `None` is a staleness marker.
    pub(crate) series: BTreeMap<Labels, Vec<(u64, Option<f64>)>>,
}

impl Store {
    /// Appends a sample. Panics unless it is newer than everything else in the series.
    #[track_caller]
    pub fn append(&mut self, series: &Labels, at: u64, value: f64) {
        self.push(series, at, Some(value));
    }

    /// Appends a staleness marker. Panics unless it is newer than everything else in the series.
    #[track_caller]
    pub fn mark_stale(&mut self, series: &Labels, at: u64) {
        self.push(series, at, None);
    }

    /// Replaces all of a series' entries at once, which is much faster than appending them. `None`
    /// is a staleness marker. Panics unless the timestamps increase.
    #[track_caller]
    pub fn insert(&mut self, series: Labels, points: Vec<(u64, Option<f64>)>) {
        let increase = points.is_sorted_by(|a, b| a.0 < b.0);
        assert!(
            increase,
            "the timestamps of {} must increase",
            show(&series)
        );
        self.series.insert(series, points);
    }

    /// Parses a query and evaluates it at a point in time.
    pub fn query(&self, query: &str, at: u64) -> Result<Vector> {
        Query::parse(query)?.eval(self, at)
    }

    /// Returns the entries with exactly this timestamp, formatted as `up{job="shop"} 1` or
    /// `up{job="shop"} stale`.
    pub fn written_at(&self, at: u64) -> Vec<String> {
        let lines = self.series.iter().filter_map(|(labels, points)| {
            let (_, value) = points.iter().find(|point| point.0 == at)?;
            let value = value.map_or("stale".into(), |value| value.to_string());
            Some(format!("{} {value}", show(labels)))
        });
        lines.collect()
    }

    /// Loads a test series with one value every `step`, starting at time 0. Panics if the notation
    /// is invalid.
    ///
    /// The notation is that of `promtool test rules`: `1+2x3` is `1 3 5 7`, `1x2` is `1 1 1`, `_`
    /// is a gap and `stale` is a staleness marker.
    #[track_caller]
    pub fn load(&mut self, series: &str, step: u64, values: &str) {
        let series = labels(series);
        let mut at = 0;
        for word in values.split_whitespace() {
            if word == "stale" {
                self.mark_stale(&series, at);
            }
            if word == "stale" || word == "_" {
                at += step;
                continue;
            }
            let (first, more) = word.split_once('x').unwrap_or((word, "0"));
            let (first, growth) = first.split_once('+').unwrap_or((first, "0"));
            let [first, growth] =
                [first, growth].map(|n| n.parse::<f64>().expect("expected a number"));
            for i in 0..=more.parse::<u32>().expect("expected a count after x") {
                self.append(&series, at, first + growth * f64::from(i));
                at += step;
            }
        }
    }

    pub(crate) fn has(&self, series: &Labels, at: u64) -> bool {
        let last = self.series.get(series).and_then(|points| points.last());
        last.is_some_and(|last| last.0 >= at)
    }

    #[track_caller]
    fn push(&mut self, series: &Labels, at: u64, value: Option<f64>) {
        let Some(points) = self.series.get_mut(series) else {
            self.series.insert(series.clone(), vec![(at, value)]);
            return;
        };
        assert!(
            points.last().is_none_or(|last| last.0 < at),
            "{} got a sample or staleness marker at {at}, but it already has one at that time \
             or later",
            show(series)
        );
        points.push((at, value));
    }
}

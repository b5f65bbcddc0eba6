//! Builds the time series that queries read: the run's scrapes, and an hour of steady state before
//! them.
//!
//! The steady state is extrapolated from the baseline, which is the healthy start of the run.
//! Counters grow at their average rate in the baseline, and gauges hold their first value. Counters
//! reset when the run starts, so that their totals agree with its logs and traces.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use promsim::evidence::Graphs;
use promsim::{Labels, NAME, Query, Store};

use super::{Dashboard, STEP_SECONDS};
use crate::context::START;
use crate::registry::Kind;

const STEP: u64 = STEP_SECONDS * 1000;
/// The number of scrapes before the run.
const EARLIER_SCRAPES: u64 = 3600 / STEP_SECONDS;
/// The limits of the baseline's length, in scrape intervals.
const BASELINE: RangeInclusive<usize> = 2..=10;
/// How many scrapes before an alert's condition first holds the trouble is assumed to have begun.
const ALERT_DELAY: usize = 4;

/// A series' type and its value at each scrape, up to the last one that included it.
pub(super) type Scraped = BTreeMap<Labels, (Kind, Vec<Option<f64>>)>;

pub(super) struct History {
    store: Store,
    scrapes: usize,
}

impl History {
    pub(super) fn new(series: &Scraped, scrapes: usize, dashboard: &Dashboard) -> Self {
        let run = Self::build(series, scrapes, None);
        let alert = Query::parse(dashboard.alert.query).and_then(|query| run.graphs().eval(&query));
        let alerted = alert.iter().flatten().position(|result| !result.is_empty());
        let changes = dashboard.changes.iter().filter(|change| change.at > 0);
        let ends = changes
            .map(|change| change.at as usize / STEP_SECONDS as usize)
            .chain(alerted.map(|scrape| scrape.saturating_sub(ALERT_DELAY)))
            .chain(
                series
                    .iter()
                    .filter_map(|(labels, (_, values))| last_healthy(labels, values)),
            );
        let end = ends
            .fold(*BASELINE.end(), usize::min)
            .max(*BASELINE.start());
        Self::build(series, scrapes, Some(end).filter(|end| *end < scrapes))
    }

    /// `baseline` is the last scrape of the baseline. Without it, there is nothing before the run.
    fn build(series: &Scraped, scrapes: usize, baseline: Option<usize>) -> Self {
        let mut store = Store::default();
        for (labels, (kind, values)) in series {
            let mut values = values.clone();
            values.resize(scrapes, None);
            let first = values.iter().position(Option::is_some).unwrap_or(0);
            let baseline = baseline.and_then(|end| Some((end, values[end]?)));
            let mut points = Vec::new();
            let earlier =
                (0..=EARLIER_SCRAPES).map(|n| (n, time(0) - (EARLIER_SCRAPES - n) * STEP));
            match (kind, baseline) {
                (Kind::Gauge, None) => {}
                (Kind::Gauge, Some(_)) => {
                    let value = values[first];
                    values[..first].fill(value);
                    points.extend(earlier.map(|(_, at)| (at - STEP, value)));
                }
                (_, None) => start_from_zero(&mut values),
                (_, Some((end, total))) => {
                    // The last of these samples is just before the reset, so no increase is lost.
                    let growth = total / end as f64;
                    points.extend(earlier.map(|(n, at)| (at - 1, Some(growth * n as f64))));
                    values[..first].fill(Some(0.0));
                    start_from_zero(&mut values);
                    values[0] = None;
                }
            }
            let run = values.into_iter().enumerate();
            points.extend(run.map(|(scrape, value)| (time(scrape), value)));
            store.insert(labels.clone(), points);
        }
        Self { store, scrapes }
    }

    /// Returns graphs that have a point for every scrape of the run.
    pub(super) fn graphs(&self) -> Graphs<'_> {
        Graphs {
            store: &self.store,
            period: time(0)..=time(self.scrapes.saturating_sub(1)),
            step: STEP,
        }
    }
}

/// Returns the Unix time of a scrape, in milliseconds.
fn time(scrape: usize) -> u64 {
    START * 1000 + scrape as u64 * STEP
}

/// Returns the last scrape before a series shows a server error or a pod that is down or gone.
fn last_healthy(labels: &Labels, values: &[Option<f64>]) -> Option<usize> {
    let first = values.iter().position(Option::is_some)?;
    if labels
        .get("status")
        .is_some_and(|status| status.starts_with('5'))
    {
        return Some(first.saturating_sub(1));
    }
    let up = values[first..]
        .iter()
        .take_while(|value| **value == Some(1.0));
    (labels[NAME] == "up").then(|| (first + up.count()).saturating_sub(1))
}

/// Gives a counter a zero at the scrape before it appears, as Prometheus does if it knows when the
/// counter was created. Otherwise `rate` would miss the first burst of a new error.
fn start_from_zero(values: &mut [Option<f64>]) {
    for scrape in 1..values.len() {
        if values[scrape].is_some() {
            values[scrape - 1].get_or_insert(0.0);
        }
    }
}

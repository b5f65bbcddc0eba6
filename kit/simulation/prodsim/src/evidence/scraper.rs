//! Scrapes a simulation's metrics at regular intervals, as Prometheus does.

use std::collections::{BTreeMap, BTreeSet};

use promsim::{Labels, NAME};
use serde_json::{Value, json};

use super::dashboard::series_name;
use super::history::{History, Scraped};
use super::{Dashboard, STEP_SECONDS};
use crate::Simulation;
use crate::registry::Kind;

#[derive(Default)]
pub(super) struct Scraper {
    series: Scraped,
    scrapes: usize,
}

impl Scraper {
    /// Scrapes until the future is dropped.
    pub(super) async fn run(&mut self, sim: &Simulation) {
        loop {
            sim.at(self.scrapes as u64 * STEP_SECONDS).await;
            self.scrape(sim);
        }
    }

    fn scrape(&mut self, sim: &Simulation) {
        for sample in sim.scrape() {
            let series = self.series.entry(sample.labels);
            let (_, values) = series.or_insert((sample.kind, Vec::new()));
            values.resize(self.scrapes, None);
            values.push(Some(sample.value));
        }
        self.scrapes += 1;
    }

    pub(super) fn history(&self, dashboard: &Dashboard) -> History {
        History::new(&self.series, self.scrapes, dashboard)
    }

    /// Groups the last scrape's series by metric name.
    fn by_name(&self) -> BTreeMap<&str, Vec<(&Labels, Kind, f64)>> {
        let mut metrics = BTreeMap::<_, Vec<_>>::new();
        for (labels, (kind, values)) in &self.series {
            if let Some(&Some(value)) = values.get(self.scrapes - 1) {
                let series = metrics.entry(labels[NAME].as_str()).or_default();
                series.push((labels, *kind, value));
            }
        }
        metrics
    }

    /// Returns the last scrape in the Prometheus text format.
    pub(super) fn exposition(&self) -> String {
        let series = self.by_name().into_values().flatten();
        let lines = series.map(|(labels, _, value)| format!("{} {value}\n", series_name(labels)));
        lines.collect()
    }

    /// Lists the metrics with their types, label names and numbers of series.
    pub(super) fn catalog(&self) -> Vec<Value> {
        let metrics = self.by_name().into_iter().map(|(name, series)| {
            let labels = series.iter().flat_map(|(labels, ..)| labels.keys());
            let labels: BTreeSet<_> = labels.filter(|label| *label != NAME).collect();
            let kind = series[0].1.name();
            json!({ "name": name, "type": kind, "labels": labels, "series": series.len() })
        });
        metrics.collect()
    }
}

//! Scrapes a simulation's metrics at regular intervals, as Prometheus does.

use promsim::{Labels, NAME, evidence};
use serde_json::Value;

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

    /// Returns the last scrape's series, in order of their metric names.
    fn last_scrape(&self) -> Vec<(&Labels, Kind, f64)> {
        let mut samples = Vec::new();
        for (labels, (kind, values)) in &self.series {
            if let Some(&Some(value)) = values.get(self.scrapes - 1) {
                samples.push((labels, *kind, value));
            }
        }
        samples.sort_by_key(|(labels, ..)| &labels[NAME]);
        samples
    }

    /// Returns the last scrape in the Prometheus text format.
    pub(super) fn exposition(&self) -> String {
        let samples = self.last_scrape().into_iter();
        evidence::exposition(samples.map(|(labels, _, value)| (labels, value)))
    }

    /// Lists the metrics with their types, label names and numbers of series.
    pub(super) fn catalog(&self) -> Vec<Value> {
        let samples = self.last_scrape().into_iter();
        evidence::catalog(samples.map(|(labels, kind, _)| (labels, kind.name())))
    }
}

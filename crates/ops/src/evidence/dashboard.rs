//! The contents of `dashboard.json`. `docs/teaching/writing-incidents.md` describes the format.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::text::Text;

const FORMAT_VERSION: u32 = 1;
/// The most panels, objectives or changes that a dashboard may have, and details per change.
const MAX_ITEMS: usize = 50;
/// The most points that a series may have.
const MAX_POINTS: usize = 2000;
/// The longest step between points, in seconds.
const MAX_STEP: f64 = 86_400.0;

/// What an on-call engineer would see.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub struct Dashboard {
    #[serde(skip_serializing)]
    format_version: u32,
    pub service: Text,
    /// The time of the first point, in Unix seconds. All other times are seconds after it.
    pub start: i64,
    pub step_seconds: f64,
    /// The length of the time axis, in case no panel has data.
    #[serde(default, skip_serializing)]
    points: usize,
    /// A dashboard that only has graphs has no alert.
    pub alert: Option<Alert>,
    pub objectives: Vec<Objective>,
    /// The deploy history, oldest first.
    pub changes: Vec<Change>,
    pub panels: Vec<Panel>,
    pub metrics: Vec<Metric>,
    /// The result of the learner's query, if there was one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub query: Option<QueryResult>,
}

#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub struct Alert {
    pub name: Text,
    pub query: Text,
    /// When the alert began to fire, if it ever did.
    pub firing_since: Option<f64>,
    /// Whether it is firing at the end of the run.
    pub firing: bool,
}

/// A service level objective (SLO) and its measured value.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub struct Objective {
    pub objective: Text,
    pub measured: Text,
    pub met: bool,
}

/// An entry in the deploy history.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub struct Change {
    pub at: f64,
    pub kind: Text,
    pub summary: Text,
    #[serde(default)]
    pub details: Vec<Text>,
}

/// A graph of one query.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub struct Panel {
    pub title: Text,
    pub unit: Unit,
    pub query: Text,
    pub series: Vec<Series>,
    /// Whether the query chose the order of the series.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    sorted: bool,
    /// Why there is no data, if the evidence test knows.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub why_empty: Option<Text>,
    /// Whether the reason for the missing data is something that the learner has to fix.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub broken: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Unit {
    Number,
    PerSecond,
    Seconds,
    Ratio,
    Bytes,
}

/// A time series. A value is `None` where there was no data.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub struct Series {
    pub name: Text,
    pub values: Vec<Option<f64>>,
}

/// A metric that can be queried.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub struct Metric {
    pub name: Text,
    #[serde(rename = "type")]
    pub kind: Text,
    pub labels: Vec<Text>,
    pub series: u64,
}

#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
#[serde(untagged)]
pub enum QueryResult {
    Invalid { error: Text },
    Panel(Panel),
}

impl Dashboard {
    /// Parses a dashboard, and checks that it is small enough to display.
    pub(super) fn parse(json: &[u8]) -> Result<Self, String> {
        let mut dashboard: Self = serde_json::from_slice(json).map_err(|it| it.to_string())?;
        if dashboard.format_version != FORMAT_VERSION {
            return Err(format!("`format_version` must be {FORMAT_VERSION}"));
        }

        if !(0.001..=MAX_STEP).contains(&dashboard.step_seconds) {
            return Err(format!("`step_seconds` must be from 0.001 to {MAX_STEP}"));
        }
        if Timestamp::from_second(dashboard.start).is_err() {
            return Err("`start` must be a time in Unix seconds".into());
        }
        if dashboard.points() > MAX_POINTS {
            return Err(format!("a series may have at most {MAX_POINTS} values"));
        }

        let detail_counts = dashboard.changes.iter().map(|change| change.details.len());
        for (name, count) in [
            ("panels", dashboard.panels.len()),
            ("objectives", dashboard.objectives.len()),
            ("changes", dashboard.changes.len()),
            ("details", detail_counts.max().unwrap_or(0)),
        ] {
            if count > MAX_ITEMS {
                return Err(format!("`{name}` may have at most {MAX_ITEMS} entries"));
            }
        }

        dashboard.alert.take_if(|alert| alert.name.is_empty());
        dashboard.changes.sort_by(|a, b| a.at.total_cmp(&b.at));
        Ok(dashboard)
    }

    /// Whether there is neither an alert nor a graph, as for a service that only has traces.
    pub fn is_blank(&self) -> bool {
        self.alert.is_none() && self.panels.is_empty()
    }

    /// Returns when the alert began to fire, if there is one and it ever did.
    pub fn firing_since(&self) -> Option<f64> {
        self.alert.as_ref()?.firing_since
    }

    /// Returns the result of the learner's query, if there was a valid one.
    pub fn query_panel(&self) -> Option<&Panel> {
        match &self.query {
            Some(QueryResult::Panel(panel)) => Some(panel),
            _ => None,
        }
    }

    /// Returns the number of points on the time axis, which is at least two.
    pub fn points(&self) -> usize {
        let panels = self.panels.iter().chain(self.query_panel());
        let series = panels.flat_map(|panel| &panel.series);
        let lengths = series.map(|it| it.values.len());
        lengths.fold(self.points.max(2), usize::max)
    }

    /// Returns the seconds between the first point and the last.
    pub fn duration(&self) -> f64 {
        (self.points() - 1) as f64 * self.step_seconds
    }
}

impl Panel {
    /// Returns the `count` series with the highest peaks, highest first, unless the query chose
    /// another order.
    pub fn top_series(&self, count: usize) -> Vec<&Series> {
        if self.sorted {
            return self.series.iter().take(count).collect();
        }
        let peak = |series: &Series| series.max().unwrap_or(f64::NEG_INFINITY);
        let mut ranked: Vec<_> = self.series.iter().map(|it| (peak(it), it)).collect();
        ranked.sort_by(|(a, _), (b, _)| b.total_cmp(a));
        ranked.into_iter().take(count).map(|(_, it)| it).collect()
    }

    /// Describes the series that [`Self::top_series`] leaves out, if there are any.
    pub fn omitted(&self, count: usize) -> Option<String> {
        let more = self.series.len().saturating_sub(count);
        if more == 0 {
            return None;
        }

        let which = if self.sorted {
            ""
        } else {
            " with lower or equal peaks"
        };
        Some(format!("and {more} more series{which}"))
    }

    pub fn has_data(&self) -> bool {
        self.series.iter().any(|series| series.end().is_some())
    }
}

impl Series {
    /// Returns the labels in a name such as `up{job="shop"}`. Values are still escaped.
    pub fn labels(&self) -> Vec<(&str, &str)> {
        let pairs = self
            .name
            .split_once('{')
            .and_then(|(_, rest)| rest.strip_suffix("\"}"));
        let pairs = pairs.into_iter().flat_map(|pairs| pairs.split("\","));
        pairs
            .filter_map(|pair| pair.trim_start().split_once("=\""))
            .collect()
    }

    /// Returns the values of the labels, or the name if there are none.
    pub fn short_name(&self) -> String {
        let values: Vec<_> = self.labels().into_iter().map(|(_, value)| value).collect();
        if values.is_empty() {
            return self.name.to_string();
        }
        values.join(" ")
    }

    fn known(&self) -> impl Iterator<Item = f64> {
        self.values.iter().flatten().copied()
    }

    /// Returns the index of the most recent value.
    pub fn end(&self) -> Option<usize> {
        self.values.iter().rposition(Option::is_some)
    }

    /// Returns the value at a point.
    pub fn at(&self, point: usize) -> Option<f64> {
        *self.values.get(point)?
    }

    pub fn min(&self) -> Option<f64> {
        self.known().reduce(f64::min)
    }

    pub fn max(&self) -> Option<f64> {
        self.known().reduce(f64::max)
    }
}

//! Rule evaluation and alert state.

mod file;
mod template;
mod template_syntax;

use std::collections::BTreeMap;

use crate::error::{Result, invalid, unsupported};
use crate::labels::{distinct, unnamed};
use crate::{Labels, NAME, Query, Store, Vector};

/// A recording or alerting rule. Durations are in milliseconds.
#[derive(Clone, Debug)]
pub struct Rule {
    /// The value of `alert` or `record`.
    pub name: String,
    /// Whether this is a recording rule rather than an alerting rule.
    pub records: bool,
    /// The `expr` field.
    pub query: Query,
    /// The `for` duration.
    pub hold: u64,
    /// The `keep_firing_for` duration.
    pub keep_firing: u64,
    /// The group's `interval`, or 0 if it has none.
    pub interval: u64,
    /// The rule's `labels`, merged with those of its group.
    pub labels: Labels,
    /// The annotations as written. Their templates are validated but not expanded.
    pub annotations: Labels,
}

/// An alert that is pending or firing.
#[derive(Clone, Debug, PartialEq)]
pub struct Alert {
    /// The alert's labels, including `alertname`.
    pub labels: Labels,
    /// Whether the alert is firing rather than pending.
    pub firing: bool,
    since: u64,
    false_since: Option<u64>,
}

/// A rule file and its evaluation state. The `ALERTS` series is written only if the file
/// mentions it.
#[derive(Clone, Debug)]
pub struct Rules(Vec<Running>);

#[derive(Clone, Debug)]
struct Running {
    rule: Rule,
    group: Group,
    alerts: BTreeMap<Labels, Alert>,
    recorded: Vector,
    due: u64,
}

/// The settings that a rule gets from its group and its file.
#[derive(Clone, Copy, Debug)]
struct Group {
    /// The maximum number of alerts or series that one evaluation may produce.
    limit: usize,
    query_offset: u64,
    writes_alerts: bool,
}

impl Rules {
    /// Parses a rule file.
    pub fn parse(yaml: &str) -> Result<Self> {
        let start = |(rule, group)| Running {
            rule,
            group,
            alerts: BTreeMap::new(),
            recorded: Vec::new(),
            due: 0,
        };
        Ok(Self(file::parse(yaml)?.into_iter().map(start).collect()))
    }

    /// Returns the rules in file order.
    pub fn rules(&self) -> Vec<Rule> {
        self.0.iter().map(|running| running.rule.clone()).collect()
    }

    /// Returns [`Error::Unsupported`](crate::Error::Unsupported) if a rule reads a range of a recorded
    /// series. Such a rule gets wrong results in a test that skips evaluations.
    pub fn check_skippable(&self) -> Result<()> {
        let rules = || self.0.iter().map(|running| &running.rule);
        for recorded in rules().filter(|rule| rule.records) {
            if rules().any(|rule| rule.query.reads_history(&recorded.name)) {
                return unsupported(
                    format!(
                        "a range over the recorded series `{}` in this exercise",
                        recorded.name
                    ),
                    "Compute each window directly from the counters.",
                );
            }
        }
        Ok(())
    }

    /// Evaluates the rules whose interval has elapsed, in order, and returns all active alerts.
    /// `at` must increase with each call.
    pub fn eval(&mut self, store: &mut Store, at: u64) -> Result<Vec<Alert>> {
        for running in self.0.iter_mut().filter(|running| running.due <= at) {
            running
                .eval(store, at)
                .map_err(|error| error.within(&running.rule.name))?;
        }
        Ok(self
            .0
            .iter()
            .flat_map(|running| running.alerts.values().cloned())
            .collect())
    }
}

impl Rule {
    fn labelled(&self, series: &Labels, value: f64) -> Result<Labels> {
        let mut labels = unnamed(series.clone());
        for (name, text) in &self.labels {
            let text = if self.records {
                text.clone()
            } else {
                template::expand(text, series, value)?
            };
            labels.insert(name.clone(), text);
        }
        let name = if self.records { NAME } else { "alertname" };
        labels.insert(name.into(), self.name.clone());
        labels.retain(|_, value| !value.is_empty());
        Ok(labels)
    }
}

impl Alert {
    /// Returns the labels of the alert's `ALERTS` series.
    fn series(&self) -> Labels {
        let state = if self.firing { "firing" } else { "pending" };
        let mut labels = self.labels.clone();
        labels.insert(NAME.into(), "ALERTS".into());
        labels.insert("alertstate".into(), state.into());
        labels
    }
}

impl Running {
    fn eval(&mut self, store: &mut Store, at: u64) -> Result<()> {
        self.due = at.saturating_add(self.rule.interval);
        let Some(at) = at.checked_sub(self.group.query_offset) else {
            return Ok(());
        };
        let mut found = self.rule.query.eval(store, at)?;
        for (labels, value) in &mut found {
            *labels = self.rule.labelled(labels, *value)?;
        }
        let found = distinct(found)?;
        if found.len() > self.group.limit {
            let (limit, count) = (self.group.limit, found.len());
            return invalid(format!("exceeded limit of {limit} with {count} results"));
        }
        if self.rule.records {
            return self.record(found, store, at);
        }
        self.alert(found, at);
        if self.group.writes_alerts {
            let series = self.alerts.values().map(|alert| (alert.series(), 1.0));
            self.record(series.collect(), store, at)?;
        }
        Ok(())
    }

    fn record(&mut self, found: Vector, store: &mut Store, at: u64) -> Result<()> {
        for (labels, value) in &found {
            if store.has(labels, at) {
                return unsupported(
                    "series with more than one writer",
                    "Give each rule its own name or labels.",
                );
            }
            store.append(labels, at, *value);
        }
        for (labels, _) in std::mem::replace(&mut self.recorded, found) {
            if !store.has(&labels, at) {
                store.mark_stale(&labels, at);
            }
        }
        Ok(())
    }

    fn alert(&mut self, found: Vector, at: u64) {
        let mut before = std::mem::take(&mut self.alerts);
        for (labels, _) in found {
            let since = before.remove(&labels).map_or(at, |alert| alert.since);
            let firing = at - since >= self.rule.hold;
            self.alerts.insert(
                labels.clone(),
                Alert {
                    labels,
                    firing,
                    since,
                    false_since: None,
                },
            );
        }
        before.retain(|_, alert| {
            alert.firing && at - *alert.false_since.get_or_insert(at) < self.rule.keep_firing
        });
        self.alerts.append(&mut before);
    }
}

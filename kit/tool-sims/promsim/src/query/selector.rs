//! Selectors, which choose the series and samples that a query reads.

use std::fmt;

use regex::Regex;

use super::pattern;
use super::scope::Scope;
use super::shift::Shift;
use super::window::Window;
use crate::cursor::Cursor;
use crate::error::{Result, invalid};
use crate::labels::value_of;
use crate::{Labels, NAME, Store, Vector};

/// The lookback delta: without a staleness marker, a series disappears this long after its last
/// sample.
const LOOKBACK: u64 = 300_000;

#[derive(Clone, Debug)]
pub(super) struct Selector {
    pub(super) matchers: Vec<Matcher>,
    pub(super) shift: Shift,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Matcher {
    pub(super) name: String,
    pub(super) value: String,
    pub(super) regex: Option<Regex>,
    negated: bool,
}

impl Matcher {
    fn metric(name: &str) -> Self {
        Self {
            name: NAME.into(),
            value: name.into(),
            ..Self::default()
        }
    }

    fn read(cursor: &mut Cursor) -> Result<Self> {
        let is_quoted = cursor.at_quote();
        let name = cursor.label_name()?;
        if is_quoted && cursor.rest().starts_with([',', '}']) {
            return Ok(Self::metric(&name));
        }
        let Some(op) = ["=~", "!~", "!=", "="]
            .into_iter()
            .find(|op| cursor.eat(op))
        else {
            return cursor.expected("=, !=, =~ or !~");
        };
        let value = cursor.string()?;
        let regex = op
            .ends_with('~')
            .then(|| pattern::compile(&value))
            .transpose()?;
        Ok(Self {
            name,
            value,
            regex,
            negated: op.starts_with('!'),
        })
    }

    pub(super) fn fits(&self, labels: &Labels) -> bool {
        let value = value_of(labels, &self.name);
        let found = match &self.regex {
            Some(regex) => regex.is_match(value),
            None => value == self.value,
        };
        found != self.negated
    }
}

impl fmt::Display for Matcher {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let op = match (self.negated, &self.regex) {
            (false, None) => "=",
            (true, None) => "!=",
            (false, Some(_)) => "=~",
            (true, Some(_)) => "!~",
        };
        write!(f, "{}{op}{:?}", self.name, self.value)
    }
}

impl Selector {
    pub(super) fn read(metric: &str, cursor: &mut Cursor) -> Result<Self> {
        let mut matchers = Vec::new();
        if cursor.eat("{") {
            matchers = cursor.list("}", Matcher::read)?;
        }
        if !metric.is_empty() {
            if matchers.iter().any(|matcher| matcher.name == NAME) {
                return invalid("the metric name is specified twice");
            }
            matchers.insert(0, Matcher::metric(metric));
        }
        let selector = Self {
            matchers,
            shift: Shift::default(),
        };
        if selector.fits(&Labels::new()) {
            return invalid(
                "a selector needs a metric name or a matcher that does not match the empty string",
            );
        }
        Ok(selector)
    }

    /// Returns what `read` makes of the timestamp and value of each series' latest sample.
    pub(super) fn instant(&self, scope: &Scope, at: u64, read: fn(u64, f64) -> f64) -> Vector {
        let Some(end) = self.shift.apply(scope, at) else {
            return Vec::new();
        };
        let found = self.points(scope.store, end, LOOKBACK);
        let latest = found.filter_map(|(labels, points)| {
            let &(time, value) = points.last()?;
            Some((labels.clone(), read(time, value?)))
        });
        latest.collect()
    }

    pub(super) fn windows(&self, scope: &Scope, at: u64, range: u64) -> Vec<(Labels, Window)> {
        let Some(end) = self.shift.apply(scope, at) else {
            return Vec::new();
        };
        let windows = self
            .points(scope.store, end, range)
            .filter_map(|(labels, points)| {
                let window = Window::new(points, end, range, at)?;
                Some((labels.clone(), window))
            });
        windows.collect()
    }

    /// Returns the labels that `absent` adds to its result.
    pub(super) fn fixed_labels(&self) -> Labels {
        let mut labels = Labels::new();
        let mut seen = vec![NAME];
        for matcher in &self.matchers {
            if matcher.regex.is_none() && !matcher.negated && !seen.contains(&matcher.name.as_str())
            {
                labels.insert(matcher.name.clone(), matcher.value.clone());
                seen.push(&matcher.name);
            } else {
                labels.remove(&matcher.name);
            }
        }
        labels.retain(|_, value| !value.is_empty());
        labels
    }

    fn fits(&self, labels: &Labels) -> bool {
        self.matchers.iter().all(|matcher| matcher.fits(labels))
    }

    fn points<'a>(
        &self,
        store: &'a Store,
        end: u64,
        range: u64,
    ) -> impl Iterator<Item = (&'a Labels, &'a [(u64, Option<f64>)])> {
        let found = store.series.iter().filter(|(labels, _)| self.fits(labels));
        found.map(move |(labels, points)| {
            let points = &points[..points.partition_point(|point| point.0 <= end)];
            (
                labels,
                &points[points.partition_point(|point| end - point.0 >= range)..],
            )
        })
    }
}

//! Service level objectives (SLOs).

use std::time::Duration;

use crate::traffic::Exchange;

/// An objective, and how a run measured up to it.
#[derive(Clone, Debug, PartialEq)]
pub struct Objective {
    /// The objective, as in "99% of requests succeed".
    pub description: String,
    /// The measured value, with its unit.
    pub measured: String,
    /// Whether the objective was met.
    pub met: bool,
}

impl Objective {
    /// Creates an objective that the test has evaluated itself.
    pub fn new(description: impl Into<String>, measured: impl ToString, met: bool) -> Self {
        Self {
            description: description.into(),
            measured: measured.to_string(),
            met,
        }
    }

    /// Requires a fraction of the requests to get a status other than 429 and 5xx.
    pub fn availability(exchanges: &[Exchange], target: f64) -> Self {
        let description = format!("{}% of requests succeed", percent(target));
        let succeeded = |it: &Exchange| it.response.status < 500 && it.response.status != 429;
        Self::fraction(description, exchanges, target, succeeded)
    }

    /// Requires a fraction of the requests to get a response within `limit`.
    pub fn latency(exchanges: &[Exchange], target: f64, limit: Duration) -> Self {
        let description = format!(
            "{}% of requests finish within {} ms",
            percent(target),
            limit.as_millis()
        );
        Self::fraction(description, exchanges, target, |it| it.latency <= limit)
    }

    /// Requires a fraction of the items to be good. It isn't met if there are no items.
    pub fn fraction<T>(
        description: impl Into<String>,
        items: &[T],
        target: f64,
        is_good: impl Fn(&T) -> bool,
    ) -> Self {
        let (good, total) = (items.iter().filter(|it| is_good(it)).count(), items.len());
        let fraction = good as f64 / total.max(1) as f64;
        let measured = format!("{:.1}% ({good} of {total})", fraction * 100.0);
        Self::new(description, measured, fraction >= target)
    }

    /// Replaces the description.
    #[must_use]
    pub fn described_as(mut self, description: impl Into<String>) -> Self {
        self.description = description.into();
        self
    }

    /// Returns the error budget of a [`Self::fraction`] whose description starts with its target,
    /// as in "99% of".
    pub(crate) fn error_budget(&self) -> Option<ErrorBudget> {
        let target: f64 = self.description.split_once('%')?.0.parse().ok()?;
        let (spent, total) = self.bad_events()?;
        Some(ErrorBudget {
            allowed: total as f64 * (100.0 - target) / 100.0,
            spent,
        })
    }

    /// Returns the number of bad events in a [`Self::fraction`], and the number of all events.
    pub(crate) fn bad_events(&self) -> Option<(u64, u64)> {
        let counts = self.measured.split_once("% (")?.1.strip_suffix(')')?;
        let (good, total) = counts.split_once(" of ")?;
        let (good, total): (u64, u64) = (good.parse().ok()?, total.parse().ok()?);
        Some((total.checked_sub(good)?, total))
    }
}

/// How many bad events an objective allows during a run, and how many there were.
pub(crate) struct ErrorBudget {
    pub(crate) allowed: f64,
    pub(crate) spent: u64,
}

fn percent(fraction: f64) -> f64 {
    (fraction * 1e6).round() / 1e4
}

/// Panics unless all the objectives are met.
///
/// The measurements are printed instead of being part of the panic message. That way, two attempts
/// that miss the same objectives fail identically, and backlings can recognize a known mistake.
#[track_caller]
pub fn assert_met(objectives: &[Objective]) {
    let mut missed = Vec::new();
    for objective in objectives.iter().filter(|objective| !objective.met) {
        println!("{}: measured {}", objective.description, objective.measured);
        missed.push(format!("objective missed: {}", objective.description));
    }
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}

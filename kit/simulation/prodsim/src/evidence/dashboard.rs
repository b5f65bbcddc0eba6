//! Describes a service's dashboard, and evaluates its alert.

use promsim::Query;
use promsim::evidence::Unit;
use serde_json::{Value, json};

use super::STEP_SECONDS;
use super::history::History;

/// What the on-call engineer sees.
#[derive(Clone, Debug)]
pub struct Dashboard {
    /// The service's name.
    pub service: &'static str,
    /// The alert that paged.
    pub alert: Alert,
    /// The recent changes to production, oldest first.
    pub changes: Vec<Change>,
    /// The graphs.
    pub panels: Vec<Panel>,
}

/// An alerting rule.
#[derive(Clone, Copy, Debug)]
pub struct Alert {
    /// The alert's name.
    pub name: &'static str,
    /// A PromQL expression that returns a result while something is wrong.
    pub query: &'static str,
    /// How long the expression must return a result before the alert fires.
    pub for_seconds: u64,
}

/// An entry in the deploy history.
#[derive(Clone, Copy, Debug)]
pub struct Change {
    /// When it happened, in seconds after the start of the simulation. Negative times are earlier.
    pub at: i64,
    /// The kind of change.
    pub kind: ChangeKind,
    /// One line, such as a version.
    pub summary: &'static str,
    /// More lines, such as commit messages.
    pub details: &'static [&'static str],
}

/// A kind of change to production.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum ChangeKind {
    Deploy,
    Config,
    Migration,
    Infrastructure,
}

/// A graph.
#[derive(Clone, Copy, Debug)]
pub struct Panel {
    /// The graph's title.
    pub title: &'static str,
    /// The unit of its values.
    pub unit: Unit,
    /// Its PromQL query.
    pub query: &'static str,
}

impl Panel {
    /// The request rate by status code.
    pub const REQUESTS: Self = Self::new(
        "Requests by status",
        Unit::PerSecond,
        "sum by (status) (rate(http_requests_total[10s]))",
    );
    /// The 99th percentile of latency, by route.
    pub const LATENCY: Self = Self::new(
        "Latency (p99)",
        Unit::Seconds,
        "histogram_quantile(0.99, sum by (le, route) (rate(http_request_duration_seconds_bucket[10s])))",
    );
    /// The number of requests that are being handled.
    pub const IN_FLIGHT: Self = Self::new(
        "Requests in flight",
        Unit::Number,
        "sum(http_requests_in_flight)",
    );
    /// The CPU utilization of each database.
    pub const DATABASE_CPU: Self = Self::new(
        "Database CPU",
        Unit::Ratio,
        "clamp_max(sum by (database) (rate(db_cpu_seconds_total[10s])) / db_cores, 1)",
    );
    /// The statement rate of each database.
    pub const DATABASE_STATEMENTS: Self = Self::new(
        "Database statements",
        Unit::PerSecond,
        "sum by (database) (rate(db_statements_total[10s]))",
    );
    /// The number of checked-out connections.
    pub const POOL: Self = Self::new(
        "Pool connections in use",
        Unit::Number,
        "sum by (database) (db_pool_in_use)",
    );
    /// The rate of calls to other services.
    pub const UPSTREAM_REQUESTS: Self = Self::new(
        "Requests received by upstream services",
        Unit::PerSecond,
        "sum by (upstream, status) (rate(upstream_requests_total[10s]))",
    );
    /// The 99th percentile of other services' latency.
    pub const UPSTREAM_LATENCY: Self = Self::new(
        "Upstream latency (p99)",
        Unit::Seconds,
        "histogram_quantile(0.99, sum by (le, upstream) (rate(upstream_request_duration_seconds_bucket[10s])))",
    );
    /// The memory usage of a pod.
    pub const MEMORY: Self = Self::new("Memory", Unit::Bytes, "max(container_memory_bytes)");
    /// The number of pods that receive traffic.
    pub const PODS: Self = Self::new("Pods receiving traffic", Unit::Number, "sum(pods_ready)");

    /// Creates a panel.
    pub const fn new(title: &'static str, unit: Unit, query: &'static str) -> Self {
        Self { title, unit, query }
    }
}

impl Change {
    pub(super) fn to_json(self) -> Value {
        let kind = match self.kind {
            ChangeKind::Deploy => "deploy",
            ChangeKind::Config => "config",
            ChangeKind::Migration => "migration",
            ChangeKind::Infrastructure => "infrastructure",
        };
        json!({ "at": self.at, "kind": kind, "summary": self.summary, "details": self.details })
    }
}

impl History {
    pub(super) fn alert(&self, alert: Alert) -> Result<Value, promsim::Error> {
        let results = self.graphs().eval(&Query::parse(alert.query)?)?;
        let (mut active_since, mut firing_since, mut firing) = (None, None, false);
        for (scrape, result) in (0..).zip(results) {
            let now = scrape * STEP_SECONDS;
            let active = !result.is_empty();
            active_since = active.then(|| active_since.unwrap_or(now));
            firing = active_since.is_some_and(|since| now - since >= alert.for_seconds);
            firing_since = firing_since.or(firing.then_some(now));
        }
        Ok(json!({
            "name": alert.name,
            "query": alert.query,
            "firing_since": firing_since,
            "firing": firing,
        }))
    }
}

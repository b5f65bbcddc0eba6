//! Prometheus metrics.

use std::time::Instant;

use axum::extract::{MatchedPath, Request, State};
use axum::http::Method;
use axum::middleware::Next;
use axum::response::Response;
use prometheus::core::Collector;
use prometheus::{
    HistogramOpts, HistogramVec, IntCounterVec, IntGauge, Opts, Registry, TextEncoder,
};

/// Each combination of values is a series that stays in memory, so every label has a fixed set.
const LABELS: &[&str] = &["method", "route", "status"];

/// These are requested all the time by machines, which would dilute the error ratio.
const UNRECORDED_ROUTES: &[&str] = &["/health", "/metrics", "/ready"];

/// Clones share their counters.
#[derive(Clone)]
pub struct Metrics {
    registry: Registry,
    requests: IntCounterVec,
    durations: HistogramVec,
}

impl Metrics {
    pub fn new() -> prometheus::Result<Self> {
        let opts = Opts::new("http_requests_total", "Requests handled.");
        let requests = IntCounterVec::new(opts, LABELS)?;
        // The default buckets range from 5 ms to 10 s.
        let opts = HistogramOpts::new("http_request_duration_seconds", "How long requests took.");
        let durations = HistogramVec::new(opts, LABELS)?;

        let registry = Registry::new();
        registry.register(Box::new(requests.clone()))?;
        registry.register(Box::new(durations.clone()))?;
        Ok(Self {
            registry,
            requests,
            durations,
        })
    }

    /// Returns the text format. An unknown backlog is left out, because 0 would mean all is well.
    pub fn render(&self, pending_notifications: Option<i64>) -> prometheus::Result<String> {
        let mut families = self.registry.gather();
        if let Some(pending) = pending_notifications {
            let help = "Notifications that have been neither delivered nor rejected.";
            let gauge = IntGauge::new("outbox_pending_notifications", help)?;
            gauge.set(pending);
            families.extend(gauge.collect());
        }
        TextEncoder::new().encode_to_string(&families)
    }
}

/// Middleware that counts and times each request.
pub async fn record_request(
    State(metrics): State<Metrics>,
    request: Request,
    next: Next,
) -> Response {
    let started = Instant::now();
    let method = request.method().clone();
    // This is the template, such as `/api/articles/{slug}`, and not the path that the client chose.
    let matched = request.extensions().get::<MatchedPath>().cloned();
    let route = matched.as_ref().map_or("unknown", MatchedPath::as_str);

    let response = next.run(request).await;

    if !UNRECORDED_ROUTES.contains(&route) {
        let status = response.status();
        let labels = [method_label(&method), route, status.as_str()];
        let seconds = started.elapsed().as_secs_f64();
        metrics.requests.with_label_values(&labels).inc();
        metrics
            .durations
            .with_label_values(&labels)
            .observe(seconds);
    }
    response
}

/// HTTP allows almost any word as a method.
fn method_label(method: &Method) -> &str {
    match method.as_str() {
        name @ ("GET" | "HEAD" | "POST" | "PUT" | "PATCH" | "DELETE" | "OPTIONS") => name,
        name @ ("CONNECT" | "TRACE") => name,
        _ => "OTHER",
    }
}

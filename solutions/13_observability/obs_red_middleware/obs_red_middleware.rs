mod body;
mod metrics;

use std::sync::Arc;

use axum::Router;
use axum::extract::{MatchedPath, Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use axum::routing::get;
use promsim::Page;
use tokio::time::Instant;

use body::keep_until_sent;
use metrics::{Counter, Duplicate, Family, Gauge, Histogram, Registry};

pub const METHODS: [&str; 7] = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"];
pub const BOUNDS: [f64; 3] = [0.1, 0.5, 1.0];
const REQUESTS: &str = "http_requests_total";
const SECONDS: &str = "http_request_duration_seconds";

#[derive(Clone)]
struct Metrics {
    requests: Arc<Family<Counter>>,
    seconds: Arc<Family<Histogram>>,
    in_flight: Arc<Gauge>,
}

/// Provided. Wraps all of the app's routes in `track` and adds `/metrics`, which is not
/// instrumented.
pub fn instrument(app: Router) -> Result<Router, Duplicate> {
    let mut registry = Registry::default();
    let labels = ["method", "route", "status"];
    let in_flight = registry.gauge("http_requests_in_flight", "Requests under way.", &[])?;
    let metrics = Metrics {
        requests: registry.counter(REQUESTS, "Requests that have ended.", &labels)?,
        seconds: registry.histogram(SECONDS, "How long they took.", &labels, &BOUNDS)?,
        in_flight: in_flight.with(&[]),
    };
    let registry = Arc::new(registry);
    let page = move || async move { registry.render() };
    let app = app.layer(from_fn_with_state(metrics, track));
    Ok(app.route("/metrics", get(page)))
}

/// Records the request when dropped, which also happens after a panic or a disconnect.
struct Guard {
    metrics: Metrics,
    method: &'static str,
    route: String,
    /// `None` until the handler has returned a response.
    status: Option<u16>,
    start: Instant,
}

impl Drop for Guard {
    fn drop(&mut self) {
        let status = match self.status {
            Some(code) => format!("{}xx", code / 100),
            None if std::thread::panicking() => "5xx".into(),
            None => "cancelled".into(),
        };
        let labels = [self.method, &self.route, &status];
        let seconds = self.start.elapsed().as_secs_f64();
        self.metrics.requests.with(&labels).add(1.0);
        self.metrics.seconds.with(&labels).observe(seconds);
        self.metrics.in_flight.add(-1.0);
    }
}

async fn track(State(metrics): State<Metrics>, request: Request, next: Next) -> Response {
    // Each label value creates a time series, so use only values from a bounded set. With raw paths
    // or methods, a scanner could create any number of them.
    let method = METHODS.into_iter().find(|known| request.method() == *known);
    let route = request.extensions().get::<MatchedPath>();

    metrics.in_flight.add(1.0);
    let mut guard = Guard {
        metrics,
        method: method.unwrap_or("other"),
        route: route.map_or("unmatched", MatchedPath::as_str).into(),
        status: None,
        start: Instant::now(),
    };

    let response = next.run(request).await;
    guard.status = Some(response.status().as_u16());
    // The request isn't over until its body has been sent.
    keep_until_sent(response, guard)
}

/// Two ratios, each between 0 and 1.
#[derive(Debug)]
pub struct Sli {
    pub available: f64,
    pub fast: f64,
}

/// Computes the SLIs for the period between two scrapes.
pub fn sli(before: &Page, after: &Page, limit: f64) -> Option<Sli> {
    // Counters are cumulative, so subtract the earlier scrape. A series that it lacks started at 0.
    let increase = |name: &str, labels: &str| {
        let series = format!("{name}{{{labels}}}");
        after.sum(&series).unwrap_or(0.0) - before.sum(&series).unwrap_or(0.0)
    };
    // A canceled request has no outcome, so it counts as neither a success nor a failure.
    let answered = |name, labels: &str| {
        increase(name, labels) - increase(name, &format!("status='cancelled',{labels}"))
    };

    let buckets = format!("{SECONDS}_bucket");
    let total = answered(REQUESTS, "");
    let failed = increase(REQUESTS, "status='5xx'");
    let fast = answered(&buckets, &format!("le='{limit}'"));
    (total > 0.0).then(|| Sli {
        available: (total - failed) / total,
        fast: fast / total,
    })
}

/// Provided. Runs the test service with your middleware until you press Ctrl-C.
#[test]
#[ignore = "runs until stopped"]
fn serve_until_stopped() {
    tests::serve();
}

#[cfg(test)]
mod tests;

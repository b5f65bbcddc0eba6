//! The load balancer in front of a service, which records every request.

use std::sync::Once;
use std::sync::atomic::Ordering::Relaxed;

use test_events::{Facts, Kind};
use tokio::time::{Instant, timeout_at};
use tracing::field::Empty;
use tracing::{Instrument, Span, error, info, info_span};

use super::Deployment;
use super::deployment::panic_message;
use crate::http::{Request, Response};
use crate::lock;
use crate::traffic::Exchange;

const PANIC_PREFIX: &str = "handler panicked: ";

impl Deployment {
    /// Sends one request through the ingress. It responds with 503 if no pod is ready, 502 if the
    /// connection fails, 504 if the pod takes too long and 429 if the request is shed.
    pub async fn send(&self, request: Request) -> Response {
        self.send_at(Instant::now(), request).await
    }

    /// Returns the completed requests, in the order of their responses.
    pub fn exchanges(&self) -> Vec<Exchange> {
        lock(&self.0.exchanges).clone()
    }

    /// Sends a request that arrived at `arrival`, which is in the past if the runtime was blocked.
    pub(crate) async fn send_at(&self, arrival: Instant, request: Request) -> Response {
        let context = &self.0.context;
        let route = request.route();
        let span = info_span!(
            parent: None,
            "request",
            otel.name = route,
            uri = request.uri,
            queued_ms = arrival.elapsed().as_millis() as u64,
            pod = Empty,
            status = Empty,
        );
        let mut pod = String::new();
        let forwarded = self.forward(arrival, request.clone(), &span, &mut pod);
        let (response, problem) = match forwarded.await {
            Ok(response) => (response, None),
            Err((status, problem)) => (Response::error(status, &problem), Some(problem)),
        };
        let (status, latency) = (response.status, arrival.elapsed());
        span.record("status", status);
        let (uri, duration_ms) = (&request.uri, latency.as_millis() as u64);
        if status >= 500 {
            error!(target: "ingress", parent: &span, route, uri, status, duration_ms, error = problem, "request failed");
        } else {
            info!(target: "ingress", parent: &span, route, uri, status, duration_ms, "request completed");
        }
        let labels = [
            ("route", route.as_str()),
            ("pod", &pod),
            ("status", &status.to_string()),
        ];
        context.count("http_requests_total", &labels, 1.0);
        context.time("http_request_duration_seconds", &labels[..2], latency);
        lock(&self.0.exchanges).push(Exchange {
            sent_at: arrival - context.start,
            latency,
            request,
            response: response.clone(),
        });
        response
    }

    /// Passes a request to the next pod, whose name it stores in `pod`. An error is the status and
    /// message of the ingress's own response.
    async fn forward(
        &self,
        arrival: Instant,
        request: Request,
        span: &Span,
        pod: &mut String,
    ) -> Result<Response, (u16, String)> {
        if self.sheds(&request.uri) {
            return Err((429, "load shed".into()));
        }
        let mut endpoints = lock(&self.0.replicas).clone();
        endpoints.retain(|replica| replica.is_endpoint.load(Relaxed));
        if endpoints.is_empty() {
            return Err((503, "no healthy upstream".into()));
        }
        let process = endpoints[self.0.next.fetch_add(1, Relaxed) % endpoints.len()].process();
        span.record("pod", &process.pod);
        pod.clone_from(&process.pod);
        let handler = info_span!(parent: span, "handler");
        let accepted = handler.in_scope(|| process.listener()?.accept(request));
        drop(handler);
        let task = accepted.ok_or((502, "connection refused".to_string()))?;
        let deadline = arrival + self.0.spec.request_timeout;
        match timeout_at(deadline, task).instrument(span.clone()).await {
            Ok(Ok(response)) => Ok(response),
            Ok(Err(error)) => Err(match panic_message(error) {
                Some(message) => {
                    // A handler can panic for each of thousands of requests.
                    static REPORT: Once = Once::new();
                    REPORT.call_once(|| Facts::about(PANIC_PREFIX).kind(Kind::Crash).report());
                    (500, format!("{PANIC_PREFIX}{message}"))
                }
                None => (502, "connection reset by peer".into()),
            }),
            Err(_) => Err((504, "upstream request timeout".into())),
        }
    }
}

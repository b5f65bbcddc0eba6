//! Structured logs: one line of JSON for each request.

use std::time::Instant;

use axum::extract::Request;
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use tracing::Instrument;

use crate::trace_context::TraceContext;

/// Sends log events to stdout. JSON escapes line breaks, so a request can't forge a log line.
pub fn init() {
    tracing_subscriber::fmt()
        .json()
        .flatten_event(true)
        .with_span_list(false)
        .init();
}

/// Every event that is logged inside this span has the two IDs, in an object named `span`.
pub fn span(trace: &TraceContext) -> tracing::Span {
    tracing::info_span!(
        "trace",
        request_id = trace.request_id,
        trace_id = trace.trace_id
    )
}

/// Middleware that gives each request a `TraceContext` and logs its outcome.
///
/// Headers, bodies and query strings may hold passwords and tokens, so only the IDs are logged.
pub async fn log_request(mut request: Request, next: Next) -> Response {
    let started = Instant::now();
    let trace = TraceContext::from_headers(request.headers());
    request.extensions_mut().insert(trace.clone());
    let method = request.method().to_string();
    let path = request.uri().path().to_string();

    let response = next.run(request).instrument(span(&trace)).await;

    let status = response.status().as_u16();
    let duration_ms = started.elapsed().as_micros() as f64 / 1000.0;
    let TraceContext {
        request_id,
        trace_id,
        ..
    } = trace;
    tracing::info!(
        request_id,
        trace_id,
        method,
        path,
        status,
        duration_ms,
        "request"
    );
    ([("x-request-id", request_id)], response).into_response()
}

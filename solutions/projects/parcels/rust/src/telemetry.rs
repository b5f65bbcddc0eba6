//! Sets up the OpenTelemetry SDK, which reads the `OTEL_*` variables itself, and creates spans.

use std::collections::HashMap;
use std::time::Duration;

use axum::extract::Request;
use axum::middleware::Next;
use axum::response::Response;
use opentelemetry::context::FutureExt as _;
use opentelemetry::propagation::TextMapPropagator as _;
use opentelemetry::trace::{SpanKind, Status as SpanStatus, TraceContextExt as _, Tracer as _};
use opentelemetry::{Context, KeyValue, global};
use opentelemetry_otlp::SpanExporter;
use opentelemetry_sdk::propagation::TraceContextPropagator;
use opentelemetry_sdk::trace::SdkTracerProvider;
use tonic::metadata::{AsciiMetadataKey, MetadataMap};
use tonic::{Code, Status};

use crate::config;

const FLUSH_TIMEOUT: Duration = Duration::from_secs(2);

/// The other codes are a caller's mistakes, which shouldn't count toward our error rate.
const SERVER_FAULTS: [Code; 6] = [
    Code::Unknown,
    Code::DeadlineExceeded,
    Code::Unimplemented,
    Code::Internal,
    Code::Unavailable,
    Code::DataLoss,
];

pub fn start() -> anyhow::Result<Option<SdkTracerProvider>> {
    if !config::is_set("OTEL_EXPORTER_OTLP_ENDPOINT") {
        return Ok(None);
    }

    // Batches are exported from another thread, so no call waits for the collector.
    // The default sampler follows the caller's decision, and samples every new trace.
    let exporter = SpanExporter::builder().with_tonic().build()?;
    let provider = SdkTracerProvider::builder()
        .with_batch_exporter(exporter)
        .build();

    global::set_tracer_provider(provider.clone());
    Ok(Some(provider))
}

/// The global provider is never dropped, so the last batch would be lost without this.
pub fn flush(provider: &SdkTracerProvider) {
    // This blocks the main thread, while the runtime's workers drive the exporter's connection.
    if let Err(error) = provider.shutdown_with_timeout(FLUSH_TIMEOUT) {
        eprintln!("exporting the last spans: {error}");
    }
}

/// Continues the caller's trace. A stream's span only lasts until the stream is open.
pub async fn server_span(request: Request, next: Next) -> Response {
    let headers = request.headers().iter();
    let parent = extract(headers.map(|(key, value)| (key.as_str(), value.as_bytes())));

    let name = request.uri().path().trim_start_matches('/');
    let context = start_span(name, SpanKind::Server, &parent);

    // The current context is thread-local, so it has to be set whenever the future is polled.
    let response = next.run(request).with_context(context.clone()).await;

    // A call that fails before its first message has its status in the headers.
    if let Some(status) = Status::from_header_map(response.headers())
        && SERVER_FAULTS.contains(&status.code())
    {
        set_error(&context, status.message());
    }
    response
}

/// Returns a context with a new span. Dropping it ends the span, even in a canceled call.
pub fn start_span(name: &str, kind: SpanKind, parent: &Context) -> Context {
    let tracer = global::tracer("parcels");
    let builder = tracer.span_builder(name.to_string()).with_kind(kind);
    parent.with_span(builder.start_with_context(&tracer, parent))
}

pub fn set_error(context: &Context, description: &str) {
    let status = SpanStatus::error(description.to_string());
    context.span().set_status(status);
}

pub fn add_parcel_id_to_span(id: &str) {
    let attribute = KeyValue::new("parcel.id", id.to_string());
    Context::current().span().set_attribute(attribute);
}

/// Returns the context that the headers `traceparent` and `tracestate` describe.
pub fn extract<'a>(headers: impl Iterator<Item = (&'a str, &'a [u8])>) -> Context {
    let carrier: HashMap<String, String> = headers
        .map(|(key, value)| (key.into(), String::from_utf8_lossy(value).into()))
        .collect();
    TraceContextPropagator::new().extract(&carrier)
}

/// Returns the headers that name the context's span as the parent.
pub fn trace_headers(context: &Context) -> HashMap<String, String> {
    let mut carrier = HashMap::new();
    TraceContextPropagator::new().inject_context(context, &mut carrier);
    carrier
}

pub fn inject(context: &Context, metadata: &mut MetadataMap) {
    for (key, value) in trace_headers(context) {
        if let Ok(key) = key.parse::<AsciiMetadataKey>()
            && let Ok(value) = value.parse()
        {
            metadata.insert(key, value);
        }
    }
}

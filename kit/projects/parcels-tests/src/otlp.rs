//! Decodes the spans in an export of the OpenTelemetry Protocol (OTLP). The messages only have the
//! fields that the tests read.

use std::collections::BTreeMap;
use std::fmt::{self, Display, Formatter};
use std::time::Duration;

use prost::Message;

use crate::grpc::rpc;
use crate::text_format::display;

const STATUS_CODE_ERROR: i32 = 2;

/// A span's role in a call or a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[expect(missing_docs, reason = "OpenTelemetry defines the kinds")]
pub enum SpanKind {
    Unspecified = 0,
    Internal = 1,
    Server = 2,
    Client = 3,
    Producer = 4,
    Consumer = 5,
}

/// A span that the service has exported. Its IDs are hexadecimal.
#[derive(Clone, Debug, Default)]
pub struct Span {
    /// The trace's ID.
    pub trace_id: String,
    /// The span's own ID.
    pub span_id: String,
    /// The parent's ID, which is empty for a root span.
    pub parent_id: String,
    /// The name, without a leading slash.
    pub name: String,
    /// The kind.
    pub kind: SpanKind,
    /// The start, as the time since the Unix epoch.
    pub start: Duration,
    /// The time from the start to the end.
    pub duration: Duration,
    /// Whether the status is `ERROR`.
    pub is_error: bool,
    /// The attributes that are strings or integers.
    pub attributes: BTreeMap<String, String>,
    /// The resource's `service.name`.
    pub service: String,
}

impl Display for Span {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        let kind = format!("{:?}", self.kind).to_uppercase();
        let status = if self.is_error { ", ERROR" } else { "" };
        let parent = if self.parent_id.is_empty() {
            "none"
        } else {
            &self.parent_id
        };

        write!(
            formatter,
            "{kind} {} (trace {:.6}, ID {:.6}, parent {parent:.6}{status})",
            self.name, self.trace_id, self.span_id
        )
    }
}

rpc!("/opentelemetry.proto.collector.trace.v1.TraceService/Export": ExportRequest => ExportResponse);

/// A batch of spans.
#[derive(Message)]
pub struct ExportRequest {
    #[prost(message, repeated, tag = "1")]
    resource_spans: Vec<ResourceSpans>,
}

impl ExportRequest {
    pub(crate) fn spans(&self) -> Vec<Span> {
        let mut spans = Vec::new();
        for group in &self.resource_spans {
            let mut resource = attributes(&group.resource.attributes);
            let service = resource.remove("service.name").unwrap_or_default();

            let messages = group.scope_spans.iter().flat_map(|scope| &scope.spans);
            spans.extend(messages.map(|message| message.to_span(&service)));
        }
        spans
    }
}

impl Display for ExportRequest {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        write!(formatter, "{{spans: {}}}", self.spans().len())
    }
}

#[derive(Clone, Message)]
pub struct ExportResponse {}
display!(ExportResponse:);

#[derive(Message)]
struct ResourceSpans {
    #[prost(message, required, tag = "1")]
    resource: Resource,
    #[prost(message, repeated, tag = "2")]
    scope_spans: Vec<ScopeSpans>,
}

#[derive(Message)]
struct Resource {
    #[prost(message, repeated, tag = "1")]
    attributes: Vec<KeyValue>,
}

#[derive(Message)]
struct ScopeSpans {
    #[prost(message, repeated, tag = "2")]
    spans: Vec<SpanMessage>,
}

#[derive(Message)]
struct SpanMessage {
    #[prost(bytes = "vec", tag = "1")]
    trace_id: Vec<u8>,
    #[prost(bytes = "vec", tag = "2")]
    span_id: Vec<u8>,
    #[prost(bytes = "vec", tag = "4")]
    parent_span_id: Vec<u8>,
    #[prost(string, tag = "5")]
    name: String,
    #[prost(enumeration = "SpanKind", tag = "6")]
    kind: i32,
    #[prost(fixed64, tag = "7")]
    start_time_unix_nano: u64,
    #[prost(fixed64, tag = "8")]
    end_time_unix_nano: u64,
    #[prost(message, repeated, tag = "9")]
    attributes: Vec<KeyValue>,
    #[prost(message, required, tag = "15")]
    status: SpanStatus,
}

impl SpanMessage {
    fn to_span(&self, service: &str) -> Span {
        let start = Duration::from_nanos(self.start_time_unix_nano);
        let end = Duration::from_nanos(self.end_time_unix_nano);

        Span {
            trace_id: hex(&self.trace_id),
            span_id: hex(&self.span_id),
            parent_id: hex(&self.parent_span_id),
            name: self.name.trim_start_matches('/').into(),
            kind: self.kind(),
            start,
            duration: end.saturating_sub(start),
            is_error: self.status.code == STATUS_CODE_ERROR,
            attributes: attributes(&self.attributes),
            service: service.into(),
        }
    }
}

#[derive(Message)]
struct SpanStatus {
    #[prost(int32, tag = "3")]
    code: i32,
}

#[derive(Message)]
struct KeyValue {
    #[prost(string, tag = "1")]
    key: String,
    #[prost(message, required, tag = "2")]
    value: AnyValue,
}

#[derive(Message)]
struct AnyValue {
    #[prost(string, optional, tag = "1")]
    string_value: Option<String>,
    #[prost(int64, optional, tag = "3")]
    int_value: Option<i64>,
}

fn attributes(pairs: &[KeyValue]) -> BTreeMap<String, String> {
    let mut attributes = BTreeMap::new();
    for KeyValue { key, value } in pairs {
        let number = value.int_value.map(|it| it.to_string());
        if let Some(text) = value.string_value.clone().or(number) {
            attributes.insert(key.clone(), text);
        }
    }
    attributes
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

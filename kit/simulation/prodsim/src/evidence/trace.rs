//! The spans that a replay has recorded.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::{Map, Value, json};

use super::timestamp;

/// One operation in a [`Trace`].
#[derive(Clone, Debug, Default)]
pub struct Span {
    pub(crate) trace_id: String,
    pub(crate) id: String,
    pub(crate) parent_id: Option<String>,
    /// The name. For a request, it is the route.
    pub name: String,
    /// When it started, measured from the start of the simulation.
    pub start: Duration,
    /// How long it took, if it ended.
    pub duration: Option<Duration>,
    /// Whether it has an error or a 5xx status.
    pub failed: bool,
    pub(crate) attributes: Map<String, Value>,
}

impl Span {
    /// Returns the value of an attribute as text.
    pub fn attribute(&self, name: &str) -> Option<String> {
        let value = self.attributes.get(name)?;
        Some(value.as_str().map_or_else(|| value.to_string(), Into::into))
    }

    /// Returns whether the span ended, but only after more than `millis` milliseconds.
    pub fn took_over(&self, millis: u64) -> bool {
        self.duration > Some(Duration::from_millis(millis))
    }

    pub(super) fn to_json_line(&self) -> String {
        let line = json!({
            "trace_id": self.trace_id,
            "span_id": self.id,
            "parent_id": self.parent_id,
            "name": self.name,
            "start": timestamp(self.start),
            "start_ms": self.start.as_millis() as u64,
            "duration_ms": self.duration.map(|it| it.as_millis() as u64),
            "error": self.failed,
            "attributes": self.attributes,
        });
        format!("{line}\n")
    }
}

/// The spans of one request or background job.
#[derive(Clone, Debug)]
pub struct Trace(Vec<Span>);

impl Trace {
    /// Groups spans, which are in the order of their creation.
    pub(crate) fn group(spans: Vec<Span>) -> Vec<Self> {
        let mut traces = BTreeMap::<String, Vec<Span>>::new();
        for span in spans {
            traces.entry(span.trace_id.clone()).or_default().push(span);
        }
        traces.into_values().map(Self).collect()
    }

    /// Returns the span that contains the others.
    pub fn root(&self) -> &Span {
        &self.0[0]
    }

    /// Returns all spans, starting with the root.
    pub fn spans(&self) -> impl Iterator<Item = &Span> {
        self.0.iter()
    }

    /// Returns the status of the response, if this is a completed request that came through the
    /// ingress.
    pub fn status(&self) -> Option<u64> {
        let root = &self.root().attributes;
        // The name of an outgoing call has a third word, which is the upstream's name.
        let is_request = root.contains_key("uri") && self.root().name.split(' ').count() == 2;
        root.get("status").filter(|_| is_request)?.as_u64()
    }

    /// Returns whether this is a request that got a 5xx status.
    pub fn is_error(&self) -> bool {
        self.status() >= Some(500)
    }

    /// Returns whether this is a request that took more than `millis` milliseconds.
    pub fn is_slower_than(&self, millis: u64) -> bool {
        self.status().is_some() && self.root().took_over(millis)
    }

    /// Returns the value of an attribute in the first span that has it.
    pub fn attribute(&self, name: &str) -> Option<String> {
        self.spans().find_map(|span| span.attribute(name))
    }

    /// Returns whether the name or an attribute of any span contains `text`.
    pub fn mentions(&self, text: &str) -> bool {
        self.spans().any(|span| {
            let mut values = span.attributes.values().filter_map(Value::as_str);
            span.name.contains(text) || values.any(|value| value.contains(text))
        })
    }
}

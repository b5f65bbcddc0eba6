//! Records the `tracing` crate's events as logs and its spans as traces, on the virtual clock.

use std::fmt::Debug;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use serde_json::{Map, Value};
use tokio::time::Instant;
use tracing::field::{Field, Visit};
use tracing::span::{Attributes, Id, Record};
use tracing::{Event, Level, Metadata, Subscriber};
use tracing_core::span::Current;

use super::{POD_SPAN, timestamp};
use crate::lock;

/// The field that gives a span a name computed at run time, as in `tracing-opentelemetry`.
const NAME_FIELD: &str = "otel.name";
/// Later log lines are dropped, so that a logging loop can't fill the disk.
const MAX_LOG_LINES: usize = 100_000;

struct Span {
    metadata: &'static Metadata<'static>,
    parent: Option<usize>,
    /// The index of the trace's root span.
    root: usize,
    pod: Option<Value>,
    fields: Fields,
    start: Duration,
    end: Option<Duration>,
    failed: bool,
    handles: usize,
}

impl Span {
    /// A pod's span only provides the pod's name. It isn't part of any trace.
    fn is_traced(&self) -> bool {
        self.metadata.name() != POD_SPAN
    }
}

#[derive(Default)]
struct State {
    spans: Vec<Span>,
    /// The indices of the entered spans, innermost last.
    entered: Vec<usize>,
    logs: Vec<String>,
}

impl State {
    fn parent(&self, explicit: Option<&Id>, is_contextual: bool) -> Option<usize> {
        let contextual = self.entered.last().copied().filter(|_| is_contextual);
        explicit.map(index).or(contextual)
    }
}

#[derive(Clone)]
pub(super) struct Recorder {
    start: Instant,
    state: Arc<Mutex<State>>,
}

impl Recorder {
    pub(super) fn new(start: Instant) -> Self {
        let state = Arc::default();
        Self { start, state }
    }

    /// Returns the logs, with one JSON object per line.
    pub(super) fn logs(&self) -> String {
        lock(&self.state).logs.concat()
    }

    /// Returns the spans, in the order of their creation.
    pub(super) fn spans(&self) -> Vec<super::Span> {
        let state = lock(&self.state);
        let spans = state.spans.iter().enumerate();
        let spans = spans
            .filter(|(_, span)| span.is_traced())
            .map(|(id, span)| {
                let mut attributes = span.fields.0.clone();
                let name = attributes.remove(NAME_FIELD);
                let name = name.as_ref().and_then(Value::as_str);
                let status = attributes.get("status").and_then(Value::as_u64);
                super::Span {
                    trace_id: hex_id(span.root),
                    id: hex_id(id),
                    parent_id: span.parent.map(hex_id),
                    name: name.unwrap_or(span.metadata.name()).into(),
                    start: span.start,
                    duration: span.end.map(|end| end - span.start),
                    failed: span.failed || attributes.contains_key("error") || status >= Some(500),
                    attributes,
                }
            });
        spans.collect()
    }
}

/// Returns the name of the pod whose span the running code is in.
pub(crate) fn current_pod() -> Option<String> {
    tracing::dispatcher::get_default(|dispatch| {
        let state = lock(&dispatch.downcast_ref::<Recorder>()?.state);
        let mut entered = state.entered.iter().rev();
        let pod = entered.find_map(|&span| state.spans[span].pod.as_ref())?;
        pod.as_str().map(String::from)
    })
}

impl Subscriber for Recorder {
    fn enabled(&self, _: &Metadata<'_>) -> bool {
        true
    }

    fn new_span(&self, attributes: &Attributes<'_>) -> Id {
        let mut fields = Fields::default();
        attributes.record(&mut fields);
        let state = &mut *lock(&self.state);
        let parent = state.parent(attributes.parent(), attributes.is_contextual());
        let inherited_pod = parent.and_then(|parent| state.spans[parent].pod.clone());
        let parent = parent.filter(|&parent| state.spans[parent].is_traced());
        // A request's trace starts when it arrived, even if the runtime was blocked at the time.
        let queued = fields.0.remove("queued_ms").and_then(|ms| ms.as_u64());
        let queued = Duration::from_millis(queued.unwrap_or(0));
        state.spans.push(Span {
            metadata: attributes.metadata(),
            parent,
            root: parent.map_or(state.spans.len(), |parent| state.spans[parent].root),
            pod: fields.0.get("pod").cloned().or(inherited_pod),
            fields,
            start: self.start.elapsed().saturating_sub(queued),
            end: None,
            failed: false,
            handles: 1,
        });
        Id::from_u64(state.spans.len() as u64)
    }

    fn record(&self, span: &Id, values: &Record<'_>) {
        let mut fields = Fields::default();
        values.record(&mut fields);
        let span = &mut lock(&self.state).spans[index(span)];
        span.pod = fields.0.get("pod").cloned().or(span.pod.take());
        span.fields.0.extend(fields.0);
    }

    fn record_follows_from(&self, _: &Id, _: &Id) {}

    fn event(&self, event: &Event<'_>) {
        let mut fields = Fields::default();
        event.record(&mut fields);
        let mut fields = fields.0;
        let state = &mut *lock(&self.state);
        let level = *event.metadata().level();
        if let Some(parent) = state.parent(event.parent(), event.is_contextual()) {
            let span = &mut state.spans[parent];
            span.failed |= level == Level::ERROR;
            for (name, value) in span.fields.0.iter().filter(|it| it.0 != NAME_FIELD) {
                fields.entry(name).or_insert_with(|| value.clone());
            }
            if let Some(pod) = &span.pod {
                fields.entry("pod").or_insert_with(|| pod.clone());
            }
            if span.is_traced() {
                fields.insert("trace_id".into(), hex_id(span.root).into());
            }
        }
        // The standard fields come first, which a JSON map wouldn't guarantee.
        let standard = [
            ("timestamp", timestamp(self.start.elapsed()).into()),
            ("level", level.as_str().into()),
            ("target", event.metadata().target().into()),
            ("message", fields.remove("message").unwrap_or_default()),
        ];
        let standard = standard.map(|(name, value)| (name.to_string(), value));
        let pairs = standard.into_iter().chain(fields);
        let pairs: Vec<_> = pairs
            .map(|(name, value)| format!("{}:{value}", Value::from(name)))
            .collect();
        if state.logs.len() < MAX_LOG_LINES {
            state.logs.push(format!("{{{}}}\n", pairs.join(",")));
        }
    }

    fn enter(&self, span: &Id) {
        lock(&self.state).entered.push(index(span));
    }

    fn exit(&self, span: &Id) {
        let entered = &mut lock(&self.state).entered;
        if let Some(position) = entered.iter().rposition(|&it| it == index(span)) {
            entered.remove(position);
        }
    }

    fn clone_span(&self, span: &Id) -> Id {
        lock(&self.state).spans[index(span)].handles += 1;
        span.clone()
    }

    fn try_close(&self, span: Id) -> bool {
        let span = &mut lock(&self.state).spans[index(&span)];
        span.handles -= 1;
        if span.handles == 0 {
            span.end = Some(self.start.elapsed());
        }
        span.handles == 0
    }

    fn current_span(&self) -> Current {
        let state = lock(&self.state);
        state.entered.last().map_or_else(Current::none, |&span| {
            Current::new(Id::from_u64(span as u64 + 1), state.spans[span].metadata)
        })
    }
}

fn index(id: &Id) -> usize {
    id.into_u64() as usize - 1
}

/// Turns a span's index into an ID that looks random but is the same in every run.
fn hex_id(index: usize) -> String {
    format!("{:016x}", seeded::Rng::new(index as u64).next_u64())
}

#[derive(Default)]
struct Fields(Map<String, Value>);

impl Fields {
    fn set(&mut self, field: &Field, value: impl Into<Value>) {
        self.0.insert(field.name().into(), value.into());
    }
}

impl Visit for Fields {
    fn record_f64(&mut self, field: &Field, value: f64) {
        self.set(field, value);
    }

    fn record_i64(&mut self, field: &Field, value: i64) {
        self.set(field, value);
    }

    fn record_u64(&mut self, field: &Field, value: u64) {
        self.set(field, value);
    }

    fn record_bool(&mut self, field: &Field, value: bool) {
        self.set(field, value);
    }

    fn record_str(&mut self, field: &Field, value: &str) {
        self.set(field, value);
    }

    fn record_debug(&mut self, field: &Field, value: &dyn Debug) {
        self.set(field, format!("{value:?}"));
    }
}

//! Records the service's own traces for `backlings inspect`.

use std::path::PathBuf;
use std::time::{Duration, UNIX_EPOCH};
use std::{env, fs, thread};

use serde_json::{Value, json};
use subprocess::{PATIENCE, Signal, poll};

use crate::grpc::Code;
use crate::otlp::{Span, SpanKind};
use crate::proto::Route;
use crate::requests::estimate;
use crate::service::Env;
use crate::system::System;
use crate::trace_context::{TraceContext, random_id};

const ROUTING_LATENCY: Duration = Duration::from_millis(30);

/// How long to wait for the spans of a service that doesn't flush them on shutdown yet.
const EXPORT_WAIT: Duration = Duration::from_secs(2);

/// Asks for one estimate that succeeds and one that fails, and writes the files that `inspect` reads.
pub fn collect_evidence() {
    let dir = env::var_os("BACKLINGS_EVIDENCE_DIR")
        .expect("BACKLINGS_EVIDENCE_DIR is not set. Run this with `backlings inspect`.");
    let start = now();
    let system = System::traced(Env::new());
    let spans = run_workload(&system);

    let traces: String = spans
        .iter()
        .map(|span| format!("{}\n", span_json(span, start)))
        .collect();
    let log = system.service.log();
    let logs: String = log
        .iter()
        .map(|line| format!("{}\n", json!({"message": line})))
        .collect();
    let blank_dashboard = json!({
        "format_version": 1, "service": "parcels", "start": start.as_secs(), "step_seconds": 1,
        "alert": {"name": "", "query": "", "firing_since": null, "firing": false},
        "objectives": [], "changes": [], "panels": [], "metrics": [],
    });

    for (name, text) in [
        ("traces.jsonl", traces),
        ("logs.jsonl", logs),
        ("metrics.prom", String::new()),
        ("dashboard.json", blank_dashboard.to_string()),
    ] {
        fs::write(PathBuf::from(&dir).join(name), text).expect("the evidence can't be written");
    }
}

fn run_workload(system: &System) -> Vec<Span> {
    let id = system.client.with_trace(&fixed_trace("a1")).new_parcel();
    let last_trace = fixed_trace("c3");

    let mut spans = Vec::new();
    spans.extend(request_estimate(system, &id, &fixed_trace("b2"), Code::Ok));
    spans.extend(request_estimate(system, &id, &last_trace, Code::Internal));

    let is_last =
        |span: &Span| span.trace_id == last_trace.trace_id && span.kind == SpanKind::Server;
    poll(EXPORT_WAIT, || {
        system.collector.spans().into_iter().find(is_last)
    });
    system.service.signal(Signal::Term);
    system.service.process().wait(PATIENCE);

    spans.extend(system.collector.spans());
    spans
}

/// Returns a trace whose ID is the same in every run, so that `--trace` finds it again.
fn fixed_trace(byte: &str) -> TraceContext {
    TraceContext {
        trace_id: byte.repeat(16),
        ..TraceContext::random()
    }
}

/// Makes the routing service respond with `code`, and returns its span if it was told about a trace.
fn request_estimate(system: &System, id: &str, trace: &TraceContext, code: Code) -> Option<Span> {
    let call = system.client.with_trace(trace).send(estimate(id));
    let plan = system.routing.call_for(&call);

    let start = now();
    thread::sleep(ROUTING_LATENCY);
    let duration = now().saturating_sub(start);
    match code {
        Code::Ok => plan.reply(Route { hours: 36 }),
        _ => plan.fail(code),
    }
    call.status("EstimateDelivery must respond");

    let parent = TraceContext::parse(&plan.metadata("traceparent")?)?;
    Some(Span {
        trace_id: parent.trace_id,
        span_id: random_id(),
        parent_id: parent.span_id,
        name: "in the routing service".into(),
        start,
        duration,
        is_error: code != Code::Ok,
        ..Span::default()
    })
}

fn span_json(span: &Span, run_start: Duration) -> Value {
    let milliseconds = |duration: Duration| duration.as_secs_f64() * 1000.0;
    json!({
        "trace_id": span.trace_id,
        "span_id": span.span_id,
        "parent_id": (!span.parent_id.is_empty()).then_some(&span.parent_id),
        "name": span.name,
        "start": rfc_3339(span.start),
        "start_ms": milliseconds(span.start.saturating_sub(run_start)),
        "duration_ms": milliseconds(span.duration),
        "error": span.is_error,
        "attributes": span.attributes,
    })
}

fn now() -> Duration {
    UNIX_EPOCH.elapsed().unwrap_or_default()
}

fn rfc_3339(since_epoch: Duration) -> String {
    let time = time::OffsetDateTime::UNIX_EPOCH + since_epoch;
    let (hour, minute, second) = time.to_hms();
    format!("{}T{hour:02}:{minute:02}:{second:02}Z", time.date())
}

const DASHBOARD: &str = r#"{
    "format_version": 1, "service": "shop", "start": 1790000000, "step_seconds": 5,
    "alert": {"name": "Slow", "query": "latency > 1", "firing_since": 5, "firing": true},
    "objectives": [{"objective": "fast", "measured": "3 s", "met": false}],
    "changes": [{"at": 1, "kind": "deploy", "summary": "shop v2", "details": ["Shrink the pool"]}],
    "panels": [PANEL, {"title": "Errors", "unit": "ratio", "query": "errors", "series": []}],
    "metrics": [{"name": "latency", "type": "gauge", "labels": ["route"], "series": 1}],
    "query": PANEL
}"#;

const PANEL: &str = r#"{
    "title": "Latency", "unit": "seconds", "query": "latency", "sorted": true, "why_empty": "No data.",
    "series": [{"name": "checkout", "values": [null, 3]}]
}"#;

const RESPONSE: &str = r#"{
    "scenario": "peak", "scenarios": [{"name": "peak", "description": "The evening peak"}],
    "paged_at": 5, "mitigation_file": "mitigation.txt",
    "available_actions": [{"action": "rollback", "description": "Undo the deploy"}],
    "actions": [{"at": 5, "action": "rollback"}],
    "effects": [{
        "objective": "fast", "error_budget": 0.5,
        "without": {"measured": "3 s", "met": false, "bad_events": 9},
        "with": {"measured": "1 s", "met": true, "bad_events": 1}
    }]
}"#;

const SPANS: [&str; 2] = [
    r#""span_id": "1", "parent_id": null, "duration_ms": 90, "attributes": {"route": "/orders"}"#,
    r#""span_id": "2", "parent_id": "1", "duration_ms": null"#,
];

#[test]
fn the_pool_is_large_enough() {
    assert!(super::POOL_SIZE > 1);
}

#[test]
#[ignore]
fn collect_evidence() {
    let dir = std::path::PathBuf::from(std::env::var("BACKLINGS_EVIDENCE_DIR").unwrap());
    let write = |name, text: &str| std::fs::write(dir.join(name), text).unwrap();
    let mut dashboard = DASHBOARD.to_string();
    if std::env::var("BACKLINGS_PROMQL").unwrap_or_default().is_empty() {
        dashboard = dashboard.replace("\"query\": PANEL", "\"query\": null");
    }
    write("dashboard.json", &dashboard.replace("PANEL", PANEL));
    write("response.json", RESPONSE);
    let common = r#""trace_id": "aa11", "name": "checkout", "start": "2026-09-21T14:13:20Z", "start_ms": 0"#;
    let spans = SPANS.map(|span| format!("{{{common}, \"error\": true, {span}}}\n"));
    write("traces.jsonl", &spans.concat());
    write("logs.jsonl", "");
    write("metrics.prom", "");
}

//! Draws the dashboard for `backlings inspect`, with the samples that the tests use.

use std::env;

use promsim::evidence::{self, Graphs};
use promsim::grafana::{self, Variables};
use promsim::{NAME, Store};
use serde_json::{Value, json};

use super::{MINUTE, START, world};

/// The graphs begin once a rate has enough samples.
const FIRST_MINUTE: u64 = 5;
const LAST_MINUTE: u64 = 59;

/// The time at which the last hour is shown to begin: 2026-03-10 14:00 UTC.
const UNIX_START: u64 = 1_773_151_200;

/// What the learner can select as `$instance`.
const SCENARIOS: [(&str, &str, &[&str]); 4] = [
    ("all", "Every instance is selected", &["a", "b", "c"]),
    ("a", "Only instance a, which stays healthy", &["a"]),
    ("b", "Only instance b, which restarts", &["b"]),
    ("c", "Only instance c, which is degraded", &["c"]),
];

pub fn draw() {
    match files(&world()) {
        Ok(files) => evidence::write(files),
        Err(message) => evidence::reject(&message),
    }
}

fn files(store: &Store) -> Result<[(&'static str, String); 5], String> {
    if env::var_os("BACKLINGS_ACTIONS").is_some() {
        return Err("this dashboard has no actions to take; run it without `--do`".into());
    }
    let scenario = env::var("BACKLINGS_SCENARIO").unwrap_or("all".into());
    let Some((.., instances)) = SCENARIOS.iter().find(|it| it.0 == scenario) else {
        return Err(format!(
            "there is no scenario named `{scenario}`; choose all, a, b or c"
        ));
    };

    let dashboard = read_dashboard()?;
    let variables = variables(&dashboard)?.with("instance", instances);
    let end = (START + LAST_MINUTE) * MINUTE;
    let graphs = Graphs {
        store,
        period: (START + FIRST_MINUTE) * MINUTE..=end,
        step: MINUTE,
    };

    let panels = grafana::preview(&dashboard, &variables, &graphs);
    if panels.is_empty() {
        return Err("dashboard.json has nothing to draw; add a panel to its `panels` list".into());
    }

    let samples = store.query("{job=~'.+'}", end).expect("the query is valid");
    let types = samples.iter().map(|it| (&it.0, metric_type(&it.0[NAME])));
    let mut summary = json!({
        "format_version": 1,
        "service": dashboard["title"].as_str().unwrap_or("Untitled"),
        "start": UNIX_START + FIRST_MINUTE * 60,
        "step_seconds": 60,
        "points": LAST_MINUTE - FIRST_MINUTE + 1,
        "objectives": [],
        "changes": [change(20, "Instance c becomes degraded"), change(40, "Instance b restarts")],
        "panels": panels,
        "metrics": evidence::catalog(types),
    });
    if let Some(query) = evidence::requested_query() {
        summary["query"] = match variables.interpolate(&query) {
            Ok(query) => graphs.query_result(&query),
            Err(error) => json!({ "error": error.to_string() }),
        };
    }

    let scenarios = SCENARIOS.map(|(name, about, _)| json!({ "name": name, "description": about }));
    let response = json!({ "scenario": scenario, "scenarios": scenarios });
    let page = evidence::exposition(samples.iter().map(|(labels, value)| (labels, *value)));
    Ok([
        ("dashboard.json", summary.to_string()),
        ("response.json", response.to_string()),
        ("metrics.prom", page),
        ("logs.jsonl", String::new()),
        ("traces.jsonl", String::new()),
    ])
}

fn read(file: &str) -> Result<String, String> {
    learner_files::decode(file, learner_files::read_bytes(file))
}

fn read_dashboard() -> Result<Value, String> {
    serde_json::from_str(&read("dashboard.json")?)
        .map_err(|error| format!("dashboard.json isn't valid JSON: {error}"))
}

/// Returns the variables as Grafana would set them with the learner's data source.
fn variables(dashboard: &Value) -> Result<Variables, String> {
    let file: Value = yaml_serde::from_str(&read("datasource.yml")?)
        .map_err(|error| format!("datasource.yml isn't valid YAML: {error}"))?;
    let interval = file["datasources"][0]["jsonData"]["timeInterval"].as_str();

    Variables::of(dashboard)
        .with_last_hour(interval)
        .map_err(|error| format!("datasource.yml: timeInterval: {error}"))
}

fn metric_type(name: &str) -> &'static str {
    match name {
        "http_requests_total" => "counter",
        "http_request_duration_seconds_bucket" => "histogram",
        "http_latency_seconds" => "summary",
        _ => "gauge",
    }
}

fn change(minute: u64, summary: &str) -> Value {
    json!({ "at": (minute - FIRST_MINUTE) * 60, "kind": "infrastructure", "summary": summary })
}

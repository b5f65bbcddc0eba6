//! Puts the service under load, and writes the files that `backlings inspect` shows.
//!
//! Each batch of calls is followed by a scrape, and counts as one scrape interval. The simulator
//! evaluates the learner's rules, because a real Prometheus would have to wait for that time to pass.

use std::net::TcpStream;
use std::ops::Range;
use std::panic;
use std::time::{Duration, UNIX_EPOCH};

use parcels_tests::System;
use prometheus_lab::{MINUTE, RuleFile, Seconds};
use promsim::evidence::{self, Graphs, Unit};
use promsim::{Labels, NAME, Page, Rules, Store};
use serde_json::{Value, json};
use subprocess::poll_silently;

use crate::endpoint::is_cumulative;
use crate::files::read;
use crate::traffic::Traffic;
use crate::{CALLS, DURATION, Endpoint, INTERVAL, JOB, Outcome, RULE_FILE};

const SLI: &str = "job:grpc_errors:ratio_rate5m";
const ALERT: &str = "ParcelsHighErrorRate";

const LENGTH: Seconds = 40 * MINUTE;
const CLIENT_MISTAKES: Range<Seconds> = 3 * MINUTE..8 * MINUTE;
const ROUTING_OUTAGE: Range<Seconds> = 14 * MINUTE..29 * MINUTE;

/// How many calls each real one stands for, so that the traffic is as heavy as in the tests.
const WEIGHT: f64 = 30.0;

/// How long after gRPC's port the one for metrics may open.
const METRICS_PORT_WAIT: Duration = Duration::from_secs(3);

/// What a run of the service has left behind.
struct Run {
    store: Store,
    last_scrape: Page,
    log: Vec<String>,
}

/// Replays clients' mistakes and a routing outage, and writes the evidence.
pub fn collect_evidence() {
    // A check that fails panics with the requirement that the service doesn't meet.
    match panic::catch_unwind(run_service) {
        Ok(run) => write(run),
        Err(panic) => {
            let formatted = panic.downcast_ref::<String>().map(String::as_str);
            let requirement = formatted.or(panic.downcast_ref::<&str>().copied());
            evidence::reject(&format!(
                "there is nothing to draw yet, because {}; for details, run `backlings run \
                 parcels_paging`",
                requirement.unwrap_or("the service failed")
            ));
        }
    }
}

fn run_service() -> Run {
    let endpoint = Endpoint::reserve();
    let traffic = Traffic::new(System::with_env(endpoint.env()));
    let connect = || TcpStream::connect(endpoint.address()).ok();
    let is_listening = poll_silently(METRICS_PORT_WAIT, connect).is_some();
    assert!(
        is_listening,
        "the service must serve /metrics on METRICS_PORT"
    );

    let mut store = Store::default();
    let mut last_scrape = Page::default();
    for time in scrape_times() {
        // These calls come before the scrape, so they belong to the interval that ends with it.
        let start = time.saturating_sub(INTERVAL);
        if CLIENT_MISTAKES.contains(&start) {
            traffic.send(10, Outcome::Invalid);
        }
        traffic.send_batch(ROUTING_OUTAGE.contains(&start));

        last_scrape = endpoint.scrape();
        let up = (promsim::labels("up"), 1.0);
        for (labels, value) in last_scrape.samples.iter().chain([&up]) {
            let is_count = is_cumulative(&last_scrape, labels);
            let weight = if is_count { WEIGHT } else { 1.0 };
            store.append(&with_target(labels), time * 1000, value * weight);
        }
    }

    Run {
        store,
        last_scrape,
        log: traffic.system.service.log(),
    }
}

fn scrape_times() -> impl Iterator<Item = Seconds> {
    (0..=LENGTH).step_by(INTERVAL as usize)
}

fn with_target(labels: &Labels) -> Labels {
    let mut labels = labels.clone();
    labels.insert("job".into(), JOB.into());
    labels.insert("instance".into(), format!("{JOB}-1:9100"));
    labels
}

fn write(mut run: Run) {
    // This comes first, because recording rules add series to the store.
    let alert = evaluate_rules(&mut run.store);
    let graphs = Graphs {
        store: &run.store,
        period: 0..=LENGTH * 1000,
        step: INTERVAL * 1000,
    };

    let calls = format!("sum by (grpc_code) (rate({CALLS}[2m]))");
    let buckets = format!("sum by (le, grpc_method) (rate({DURATION}_bucket[2m]))");
    let latency = format!("histogram_quantile(0.99, {buckets})");
    let panels = [
        graphs.learner_panel("Calls by status", Unit::PerSecond, &calls),
        graphs.learner_panel("Latency (p99)", Unit::Seconds, &latency),
        match &alert {
            Ok(_) => graphs.learner_panel("Error ratio (your SLI)", Unit::Ratio, SLI),
            Err(error) => evidence::broken_panel("Error ratio (your SLI)", SLI, error),
        },
    ];

    let page = &run.last_scrape;
    let types = page
        .samples
        .iter()
        .map(|it| (&it.0, page.type_of(&it.0[NAME])));
    let now = UNIX_EPOCH.elapsed().unwrap_or_default().as_secs();
    let mut dashboard = json!({
        "format_version": 1,
        "service": JOB,
        "start": (now / MINUTE * MINUTE).saturating_sub(LENGTH),
        "step_seconds": INTERVAL,
        "points": scrape_times().count(),
        "alert": alert.unwrap_or_default(),
        "objectives": [],
        "changes": [
            change(CLIENT_MISTAKES.start, "A shop sends invalid requests for 5 minutes"),
            change(ROUTING_OUTAGE.start, "The routing service goes down"),
            change(ROUTING_OUTAGE.end, "The routing service recovers"),
        ],
        "panels": panels,
        "metrics": evidence::catalog(types),
    });
    if let Some(query) = evidence::requested_query() {
        dashboard["query"] = graphs.query_result(&query);
    }

    let samples = page.samples.iter().map(|(labels, value)| (labels, *value));
    let logs = run.log.iter().map(|line| json!({ "message": line }));
    evidence::write([
        ("dashboard.json", dashboard.to_string()),
        ("metrics.prom", evidence::exposition(samples)),
        ("logs.jsonl", logs.map(|it| format!("{it}\n")).collect()),
        ("traces.jsonl", String::new()),
    ]);
}

fn change(at: Seconds, summary: &str) -> Value {
    json!({ "at": at, "kind": "infrastructure", "summary": summary })
}

/// Evaluates the rules after every scrape, and returns the state of the error alert if there is one.
fn evaluate_rules(store: &mut Store) -> Result<Option<Value>, String> {
    let text = read(RULE_FILE)?;
    let file = RuleFile::parse(&text)?;
    let describe = |error| format!("{RULE_FILE}: {error}");
    let mut rules = Rules::parse(&text).map_err(describe)?;

    let mut firing_since = None;
    let mut is_firing = false;
    for time in scrape_times() {
        let alerts = rules.eval(store, time * 1000).map_err(describe)?;
        is_firing = alerts
            .iter()
            .any(|alert| alert.firing && alert.labels["alertname"] == ALERT);
        if is_firing {
            firing_since.get_or_insert(time);
        }
    }

    let Some(rule) = file.rules().find(|rule| rule["alert"] == ALERT) else {
        return Ok(None);
    };
    let words = rule["expr"].as_str().unwrap_or_default().split_whitespace();
    Ok(Some(json!({
        "name": ALERT,
        "query": Vec::from_iter(words).join(" "),
        "firing_since": firing_since,
        "firing": is_firing,
    })))
}

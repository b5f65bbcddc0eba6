//! Puts the service under load, and writes the files that `backlings inspect` shows.
//!
//! Each round of requests is followed by a scrape, and counts as one scrape interval.

use std::time::{Instant, SystemTime};

use conduit_api::{Authenticate, User, create_article, register};
use conduit_system::{moderator, new_comment, notifier, replica, verdict, worker};
use fault_injection::fake::Reply;
use http_tests::{Database, Launch, Service, Value, concurrently, json};
use promsim::evidence::{self, Graphs, Unit};
use promsim::{NAME, Page, Store};
use seeded::Rng;

use crate::scrape::{ERROR_ALERT, RULE_FILE, SCRAPE_SECONDS, read_rules, scrape, with_target};

const SCRAPES: u64 = 25 * 60 / SCRAPE_SECONDS + 1;

/// The minutes at which each outside service goes down and comes back.
const NOTIFIER_OUTAGE: [u64; 2] = [3, 6];
const MODERATOR_OUTAGE: [u64; 2] = [9, 19];

/// The title, unit and query of each graph.
const PANELS: [(&str, Unit, &str); 5] = [
    (
        "Requests by status",
        Unit::PerSecond,
        "sum by (status) (rate(http_requests_total[2m]))",
    ),
    (
        "Error ratio",
        Unit::Ratio,
        "(sum(rate(http_requests_total{status=~'5..'}[2m])) or vector(0)) \
            / sum(rate(http_requests_total[2m]))",
    ),
    (
        "Latency (p50)",
        Unit::Seconds,
        "histogram_quantile(0.5, sum by (le) (rate(http_request_duration_seconds_bucket[2m])))",
    ),
    (
        "Latency (p99) by method",
        Unit::Seconds,
        "histogram_quantile(0.99, sum by (le, method) (rate(http_request_duration_seconds_bucket[2m])))",
    ),
    (
        "Outbox backlog",
        Unit::Number,
        "max(outbox_pending_notifications)",
    ),
];

pub fn collect() {
    let (database, moderator, notifier) = (Database::create(), moderator(), notifier());
    let api = |name| {
        replica(&database, name)
            .env("MODERATION_URL", moderator.url("/checks"))
            .env("MODERATION_BACKOFF_MS", "10")
            .env("BREAKER_COOLDOWN_MS", "50")
    };
    let processes = Launch::start_together([
        api("replica A"),
        api("replica B"),
        worker(&database, &notifier),
    ]);
    let replicas = &processes[..2];
    let ada = register(&replicas[0], "ada");
    let slugs = Vec::from_iter(
        (1..=8).map(|n| create_article(&replicas[0], &ada, &format!("Post {n}"), &["news"])),
    );

    let (mut store, mut outcomes, mut page) = (Store::default(), Vec::new(), Page::default());
    for round in 0..SCRAPES {
        let seconds = round * SCRAPE_SECONDS;
        let reply = |[from, to]: [u64; 2], usual| {
            let is_down = from * 60 < seconds && seconds <= to * 60;
            if is_down { Reply::status(503) } else { usual }
        };
        moderator.always(reply(MODERATOR_OUTAGE, verdict(true)));
        notifier.always(reply(NOTIFIER_OUTAGE, Reply::status(202)));
        let batches = concurrently(4, |client| {
            let mut rng = Rng::new(round * 4 + client as u64);
            rng.vec(3, |rng| send(&replicas[client % 2], &ada, &slugs, rng))
        });
        outcomes.extend(batches.concat());
        for (index, replica) in replicas.iter().enumerate() {
            page = scrape(replica);
            for (labels, value) in page.samples.iter().chain([&(promsim::labels("up"), 1.0)]) {
                store.append(&with_target(labels, index), seconds * 1000, *value);
            }
        }
    }

    // This comes first, because recording rules add series to the store.
    let alert = alert(&mut store);
    let graphs = Graphs {
        store: &store,
        period: 0..=(SCRAPES - 1) * SCRAPE_SECONDS * 1000,
        step: SCRAPE_SECONDS * 1000,
    };
    let panels = PANELS.map(|(title, unit, query)| graphs.learner_panel(title, unit, query));
    let series = page.samples.iter().map(|(labels, _)| labels);
    let types = series.map(|labels| (labels, page.type_of(&labels[NAME])));

    let now = SystemTime::UNIX_EPOCH
        .elapsed()
        .unwrap_or_default()
        .as_secs();
    let changes = [
        outage("notification", NOTIFIER_OUTAGE),
        outage("moderation", MODERATOR_OUTAGE),
    ];
    let mut dashboard = json!({
        "format_version": 1,
        "service": "conduit",
        "start": now / 60 * 60 - (SCRAPES - 1) * SCRAPE_SECONDS,
        "step_seconds": SCRAPE_SECONDS,
        "points": SCRAPES,
        "alert": alert,
        "objectives": objectives(outcomes),
        "changes": changes.concat(),
        "panels": panels,
        "metrics": evidence::catalog(types),
    });
    if let Some(query) = evidence::requested_query() {
        dashboard["query"] = graphs.query_result(&query);
    }

    evidence::write([
        ("dashboard.json", dashboard.to_string()),
        ("metrics.prom", replicas[0].get("/metrics").send().text()),
        ("logs.jsonl", logs(&processes)),
        ("traces.jsonl", String::new()),
    ]);
}

/// What a client saw of one request.
#[derive(Clone)]
struct Outcome {
    is_read: bool,
    status: u16,
    milliseconds: f64,
}

/// Sends a random request.
fn send(api: &Service, user: &User, slugs: &[String], rng: &mut Rng) -> Outcome {
    let slug = rng.pick(slugs);
    let read = match rng.weighted(&[8, 3, 2, 2, 1, 4]) {
        0 => Some(api.get(&format!("/api/articles/{slug}"))),
        1 => Some(api.get("/api/articles")),
        2 => Some(api.get("/api/articles/feed").by(user)),
        3 => Some(api.get(&format!("/api/articles/{slug}/comments"))),
        4 => Some(api.get(&format!("/api/articles/{}", rng.word(8)))),
        _ => None,
    };
    let is_read = read.is_some();
    let request = read.unwrap_or_else(|| new_comment(api, user, slug, "Nice post"));
    let start = Instant::now();
    let status = request.send().status();
    Outcome {
        is_read,
        status,
        milliseconds: start.elapsed().as_secs_f64() * 1000.0,
    }
}

/// Summarizes what readers saw, independently of the service's metrics. Comments are left out,
/// because a correct service has to reject them while moderation is down.
fn objectives(mut outcomes: Vec<Outcome>) -> Value {
    outcomes.retain(|it| it.is_read);
    outcomes.sort_by(|a, b| a.milliseconds.total_cmp(&b.milliseconds));
    let [p50, p99] = [50, 99].map(|percent| outcomes[outcomes.len() * percent / 100].milliseconds);
    let successes = outcomes.iter().filter(|it| it.status < 500).count();
    let percent = 100.0 * successes as f64 / outcomes.len() as f64;
    let objective =
        |text, measured, met| json!({"objective": text, "measured": measured, "met": met});
    Value::from_iter([
        objective(
            "99% of reads succeed despite the scripted outages",
            format!("{percent:.1}%"),
            percent >= 99.0,
        ),
        objective(
            "The p50 of reads is under 50 ms",
            format!("{p50:.1} ms"),
            p50 < 50.0,
        ),
        objective(
            "The p99 of reads is under 250 ms",
            format!("{p99:.1} ms"),
            p99 < 250.0,
        ),
    ])
}

fn outage(service: &str, [from, to]: [u64; 2]) -> [Value; 2] {
    [(from, "goes down"), (to, "recovers")].map(|(minute, event)| {
        let summary = format!("The {service} service {event}");
        json!({"at": minute * 60, "kind": "infrastructure", "summary": summary, "details": []})
    })
}

/// Evaluates the project's rules after every scrape, and returns the state of the error alert.
fn alert(store: &mut Store) -> Value {
    let mut state = json!({"name": ERROR_ALERT, "firing_since": null, "firing": false});
    let result = read_rules().and_then(|(text, mut rules)| {
        for seconds in (0..SCRAPES).map(|scrape| scrape * SCRAPE_SECONDS) {
            let alerts = rules
                .eval(store, seconds * 1000)
                .map_err(|error| error.to_string())?;
            let is_firing = alerts
                .iter()
                .any(|it| it.firing && it.labels["alertname"] == ERROR_ALERT);
            state["firing"] = is_firing.into();
            if is_firing && state["firing_since"].is_null() {
                state["firing_since"] = seconds.into();
            }
        }
        expression(&text).ok_or(format!("{RULE_FILE} doesn't have this alert yet"))
    });
    state["query"] = result
        .unwrap_or_else(|reason| format!("none: {reason}"))
        .into();
    state
}

/// Returns the error alert's `expr` on one line.
fn expression(rule_file: &str) -> Option<String> {
    let file: Value = yaml_serde::from_str(rule_file.trim_start_matches('\u{feff}')).ok()?;
    let groups = file["groups"].as_array()?.iter();
    let mut rules = groups
        .filter_map(|group| group["rules"].as_array())
        .flatten();
    let expression = rules.find(|rule| rule["alert"] == ERROR_ALERT)?["expr"].as_str()?;
    Some(Vec::from_iter(expression.split_whitespace()).join(" "))
}

/// Returns each process's log as JSON lines, with the field `process` added.
fn logs(processes: &[Service]) -> String {
    let mut text = String::new();
    for (process, name) in processes.iter().zip(["replica A", "replica B", "worker"]) {
        for line in process.logs() {
            let entry = serde_json::from_str(&line).ok().filter(Value::is_object);
            let mut entry = entry.unwrap_or_else(|| json!({"message": line}));
            entry["process"] = name.into();
            text += &format!("{entry}\n");
        }
    }
    text
}

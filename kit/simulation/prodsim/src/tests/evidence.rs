use serde_json::{Value, json};

use super::ms;
use crate::evidence::Evidence;
use crate::http::{Request, Response};
use crate::traffic::User;
use crate::{Alert, Dashboard, Objective, Panel, Pod, Simulation, Spec};

/// While a process has only one subscriber, tracing disables a span for all threads if it is first
/// reached on a thread without that subscriber, as it is in the other tests. A second one prevents that.
fn record(seed: u64, scenario: impl AsyncFnOnce(&Simulation) -> Vec<Objective>) -> Evidence {
    let _second = tracing::Dispatch::new(tracing::subscriber::NoSubscriber::default());
    crate::evidence::record(seed, scenario)
}

/// Serves requests for ten seconds, and then hangs on every request.
async fn scenario(sim: &Simulation) -> Vec<Objective> {
    let start = tokio::time::Instant::now();
    let main = move |pod: Pod| async move {
        let _server = pod.serve(move |_| async move {
            if start.elapsed() > ms(10_000) {
                tracing::warn!(note = "a \"quoted\"\nline", "stuck");
                std::future::pending::<()>().await;
            }
            Response::ok(1)
        });
        pod.sigterm().await;
    };
    let service = sim.deploy(Spec::new("web"), main).await;
    let visit = |mut user: User| async move {
        user.send(Request::get(format!("/books/{}", user.id))).await;
    };
    service.traffic(ms(30_000), |_| 5.0, visit).await;
    vec![Objective::availability(&service.exchanges(), 0.99)]
}

fn lines(text: &str) -> Vec<Value> {
    let parse = |line| serde_json::from_str(line).unwrap();
    text.lines().map(parse).collect()
}

#[test]
fn logs_traces_and_metrics_describe_the_same_failure() {
    let dashboard = Dashboard {
        service: "web",
        alert: Alert {
            name: "Errors",
            query: r#"sum(rate(http_requests_total{status="504"}[10s])) > 0"#,
            for_seconds: 4,
        },
        changes: vec![],
        panels: vec![Panel::REQUESTS, Panel::LATENCY, Panel::DATABASE_CPU],
    };
    let files = || record(1, scenario).files(&dashboard, Some("rate("));
    let [summary, metrics, logs, traces] = files().map(|(_, text)| text);
    assert_eq!(files()[3].1, traces, "the evidence is reproducible");

    let summary: Value = serde_json::from_str(&summary).unwrap();
    assert_eq!(summary["alert"]["firing_since"], 20);
    assert_eq!(summary["objectives"][0]["met"], false);
    assert_eq!(
        summary["panels"][0]["series"][1]["name"],
        r#"{status="504"}"#
    );
    assert!(summary["query"]["error"].is_string());
    assert!(
        metrics.contains(r#"http_requests_total{pod="web-1",route="GET /books/:id",status="504"}"#)
    );

    let logs = lines(&logs);
    let stuck = logs.iter().find(|it| it["message"] == "stuck").unwrap();
    assert_eq!(stuck["pod"], "web-1");
    let mut spans = lines(&traces);
    spans.retain(|span| span["trace_id"] == stuck["trace_id"]);
    let outline =
        |span: &Value| json!([span["name"], span["duration_ms"].is_null(), span["error"]]);
    assert_eq!(
        spans.iter().map(outline).collect::<Value>(),
        json!([["GET /books/:id", false, true], ["handler", true, false]])
    );
}

/// Serves 10 requests per second from two pods. At 30 s, `web-2` crashes.
async fn crash(sim: &Simulation) -> Vec<Objective> {
    let start = tokio::time::Instant::now();
    let main = move |pod: Pod| async move {
        let _server = pod.serve(|_| async {
            metrics::counter!("hits_total").increment(1);
            Response::ok(1)
        });
        if pod.name() == "web-2" && start.elapsed() < ms(30_000) {
            return tokio::time::sleep(ms(30_500)).await;
        }
        pod.sigterm().await;
    };
    let spec = Spec {
        replicas: 2,
        ..Spec::new("web")
    };
    let service = sim.deploy(spec, main).await;
    for _ in 0..500 {
        service.send(Request::get("/")).await;
        tokio::time::sleep(ms(100)).await;
    }
    vec![]
}

/// Runs [`crash`] and returns a panel for each query.
fn graphs<const N: usize>(queries: [&'static str; N]) -> [Value; N] {
    let dashboard = Dashboard {
        service: "web",
        alert: Alert {
            name: "Down",
            query: "up == 0",
            for_seconds: 0,
        },
        changes: vec![],
        panels: queries
            .map(|it| Panel::new("", crate::Unit::Number, it))
            .into(),
    };
    let files = record(1, crash).files(&dashboard, None);
    let summary: Value = serde_json::from_str(&files[0].1).unwrap();
    std::array::from_fn(|index| summary["panels"][index].clone())
}

#[test]
fn rates_are_right_from_the_first_point_and_totals_count_the_run() {
    let [total, rates @ ..] = graphs([
        "sum(http_requests_total)",
        "sum(rate(http_requests_total[10s]))",
        "sum(rate(http_requests_total[5m]))",
        "sum(rate(hits_total[30m] offset 10m))",
    ]);
    assert_eq!(total["series"][0]["values"][10], 200.0);
    for panel in rates {
        for rate in panel["series"][0]["values"].as_array().unwrap() {
            assert!((rate.as_f64().unwrap() - 10.0).abs() < 0.5, "{panel}");
        }
    }
}

#[test]
fn a_crash_only_affects_the_series_of_its_pod() {
    let [up, hits, typo] = graphs(["up", "hits_total", "hit_total"]);
    assert_eq!(up["series"][1]["name"], r#"up{job="web",pod="web-2"}"#);
    let at = |panel: &Value, pod: usize| {
        [14, 17, 22].map(|it| panel["series"][pod]["values"][it].as_f64())
    };
    assert_eq!(at(&up, 0), [Some(1.0); 3]);
    assert_eq!(at(&up, 1), [Some(1.0), Some(0.0), Some(1.0)]);
    assert!(at(&hits, 0).is_sorted());
    let [before, during, after] = at(&hits, 1);
    assert!(
        during.is_none() && after.is_some() && after < before,
        "{hits}"
    );
    assert!(typo["why_empty"].as_str().unwrap().contains("`hits_total`"));
}

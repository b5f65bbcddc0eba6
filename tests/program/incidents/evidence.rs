//! Tests how `inspect` shows evidence that the tests make up.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use serde_json::{Value, json};

use super::{NAME, assert_fails, assert_mentions, author, course, course_file, start};
use crate::support::{TestProject, shared_dir, stderr, stdout, write};

/// Copies the files that [`Staged::stage`] writes, and echoes the request.
const TESTS: &str = r#"#[test]
#[ignore]
fn collect_evidence() {
    let dir = std::path::PathBuf::from(std::env::var("BACKLINGS_EVIDENCE_DIR").unwrap());
    let variable = |name| std::env::var(name).unwrap_or_default().replace('\n', "; ");
    for file in std::fs::read_dir(variable("STAGED_EVIDENCE")).unwrap().map(Result::unwrap) {
        let text = std::fs::read_to_string(file.path()).unwrap();
        let text = text.replace("$QUERY", &variable("BACKLINGS_PROMQL"));
        let text = text.replace("$SCENARIO", &variable("BACKLINGS_SCENARIO"));
        let text = text.replace("$ACTIONS", &variable("BACKLINGS_ACTIONS"));
        std::fs::write(dir.join(file.file_name()), text).unwrap();
    }
}
"#;

/// An incident whose evidence is whatever the test has staged. It is an on-call version with
/// prebuilt tests, because `inspect` would compile the Rust version every time.
struct Staged {
    project: TestProject,
    program: PathBuf,
}

impl Staged {
    fn new() -> Self {
        let project = course();
        let own = |file: &str| course_file(&project, "exercises", &format!("any/{file}"));
        let keys = "kind = 'incident'\nfiles = ['mitigation.txt']\n";
        write(&own("exercise.toml"), keys);
        write(&own("tests.rs"), TESTS);
        write(&own("mitigation.txt"), "nothing\n");

        let backlings = Path::new(env!("CARGO_BIN_EXE_backlings"));
        let name = backlings.file_name().unwrap();
        let installation = shared_dir("staged-evidence", |dir| {
            fs::hard_link(backlings, dir.join(name)).unwrap();
            let output = author(&project, &["prebuild", dir.to_str().unwrap()]);
            assert!(output.status.success(), "{}", stderr(&output));
        });
        let incident = Self {
            project: start(project),
            program: installation.join(name),
        };
        incident.project.succeed(&["reset", NAME, "--language=any"]);
        incident.stage("dashboard.json", &dashboard().to_string());
        for file in ["logs.jsonl", "traces.jsonl", "metrics.prom"] {
            incident.stage(file, "");
        }
        incident
    }

    fn stage(&self, file: &str, text: &str) {
        write(&self.project.path().join("staged").join(file), text);
    }

    fn command(&self, args: &[&str]) -> Command {
        let args = [&["inspect", NAME], args].concat();
        let mut command = self.project.command_with(&self.program, &args);
        command.env("STAGED_EVIDENCE", self.project.path().join("staged"));
        command.env("LC_ALL", "C.UTF-8").env("TERM", "xterm");
        command
    }

    fn inspect(&self, args: &[&str]) -> Output {
        self.command(args).output().unwrap()
    }

    fn json(&self, args: &[&str]) -> Value {
        let output = self.inspect(&[args, &["--format=json"]].concat());
        serde_json::from_slice(&output.stdout).unwrap()
    }
}

/// A panel whose series `n` rises from 0 to `n` seconds.
fn panel(title: &str, series: u32) -> Value {
    let series = (1..=series).map(|n| {
        let values: Value = (0..=60).map(|at| f64::from(at * n) / 60.0).collect();
        json!({"name": format!("{{route=\"/r{n}\"}}"), "values": values})
    });
    json!({"title": title, "unit": "seconds", "query": "q($QUERY)", "series": series.collect::<Value>()})
}

fn dashboard() -> Value {
    json!({
        "format_version": 1, "service": "shop", "start": 1_790_000_000, "step_seconds": 5,
        "alert": {"name": "Slow", "query": "latency > 1", "firing_since": 95, "firing": true},
        "objectives": [{"objective": "fast", "measured": "3 s", "met": false}],
        "changes": [
            {"at": 60, "kind": "config", "summary": "smaller pool", "details": []},
            {"at": -3600, "kind": "deploy", "summary": "shop v2", "details": ["Add coupons"]},
        ],
        "panels": [panel("Latency", 3), panel("Nothing", 0)],
        "metrics": [{"name": "latency", "type": "gauge", "labels": ["route", "pod"], "series": 3}],
    })
}

#[test]
fn a_dashboard_without_an_alert_is_drawn_in_full() {
    let incident = Staged::new();
    let mut board = dashboard();
    board["alert"] = Value::Null;
    board["panels"] = json!([panel("Latency", 1), panel("First", 0), panel("Second", 0)]);
    for broken in [1, 2] {
        board["panels"][broken]["broken"] = true.into();
        board["panels"][broken]["why_empty"] = "It has a typo.".into();
    }
    incident.stage("dashboard.json", &board.to_string());

    let screen = stdout(&incident.inspect(&[]));
    assert_mentions(&screen, &["First: It has a typo.", "q()", "last 1 s"]);
    assert!(!screen.contains("Second: "), "{screen}");
    assert!(!screen.contains("Alert"), "{screen}");
    assert!(!stdout(&incident.inspect(&["--format=html"])).contains("Alert"));
}

#[test]
fn the_traces_are_drawn_instead_of_a_blank_dashboard() {
    let incident = Staged::new();
    let mut blank = dashboard();
    blank["alert"]["name"] = json!("");
    blank["panels"] = json!([]);
    incident.stage("dashboard.json", &blank.to_string());
    assert_mentions(&stdout(&incident.inspect(&[])), &["recorded no traces"]);

    let span = json!({
        "trace_id": "4bf9", "span_id": "01", "parent_id": null, "name": "GetParcel",
        "start": "2026-09-21T14:13:21Z", "start_ms": 0, "duration_ms": 2, "error": false,
    });
    incident.stage("traces.jsonl", &span.to_string());

    let shown = stdout(&incident.inspect(&[]));
    assert_mentions(&shown, &["Trace 4bf9: 1 span", "GetParcel"]);
    assert!(!shown.contains("Alert"), "{shown}");
}

#[test]
fn graphs_are_readable_without_color_or_unicode() {
    let incident = Staged::new();
    let text = stdout(&incident.inspect(&["--all"]));
    let expected = [
        "shop: 2026-09-21 14:13:20 to 14:18:20 UTC",
        "3 s ┤",
        "── {route=\"/r3\"} last 3 s",
        "━━ {route=\"/r2\"} last 2 s",
        "No data",
        "1 h earlier, deploy: shop v2",
        "A 14:14:20, config: smaller pool",
    ];
    assert_mentions(&text, &expected);
    assert!(
        text.lines().all(|line| line.chars().count() <= 80),
        "{text}"
    );
    let axis = text.lines().find(|line| line.contains('└')).unwrap();
    let column = |marker| axis.chars().position(|it| it == marker).unwrap();
    // The 70 columns after the margin of 10 cover 300 seconds.
    assert_eq!((column('A'), column('!')), (24, 32));

    let mut command = incident.command(&["--all"]);
    let ascii = stdout(&command.env("LC_ALL", "C").output().unwrap());
    assert!(ascii.is_ascii(), "{ascii}");
    assert_mentions(&ascii, &["** {route=\"/r3\"}", "oo {route=\"/r2\"}"]);

    let metrics = stdout(&incident.inspect(&["--metrics"]));
    assert_mentions(&metrics, &["latency gauge 3 route, pod"]);
    let json = incident.json(&[]);
    assert_eq!(json["panels"][0]["series"][2]["values"][60], 3.0);
}

/// A dashboard with seven panels. The first has failures, a series that ends and two near zero.
fn busy_dashboard() -> Value {
    let series = |status: &str, value: fn(u32) -> Option<f64>| {
        let values: Vec<_> = (0..=60).map(value).collect();
        json!({"name": format!("{{status=\"{status}\"}}"), "values": values})
    };
    let mut panels = vec![panel("Latency", 3); 7];
    panels[0] = json!({"title": "Requests", "unit": "per_second", "query": "q", "series": [
        series("200", |_| Some(60.0)),
        series("502", |at| (20..=30).contains(&at).then_some(30.0)),
        series("404", |at| Some(f64::from(at % 2) * 6.0)),
        series("201", |_| Some(1.0)),
    ]});
    let mut board = dashboard();
    board["panels"] = panels.into();
    board
}

#[test]
fn the_first_screen_summarizes_the_incident() {
    let incident = Staged::new();
    incident.stage("dashboard.json", &busy_dashboard().to_string());
    let text = stdout(&incident.inspect(&[]));
    let screen = text.lines().take(23).collect::<Vec<_>>().join("\n");
    let expected = [
        "Alert Slow",
        "SLO missed",
        "█ 30/s 502",
        "─A─",
        "A 14:14:20, config",
        "! 14:14:55",
    ];
    assert_mentions(&screen, &expected);
    assert_eq!(screen.matches("3 s /r3").count(), 6, "{screen}");

    assert!(text.lines().count() <= 30, "{text}");

    let text = stdout(&incident.inspect(&["--all"]));
    assert_mentions(&text, &["Add coupons", "latency > 1", "grep "]);
    assert_mentions(&text, &["{status=\"502\"} ended 14:15:50 max 30/s"]);
    let bottom = text.lines().find(|line| line.contains(" 0/s ┤")).unwrap();
    assert!(bottom.ends_with(&"═".repeat(70)), "{text}");

    let page = stdout(&incident.inspect(&["--format", "html"]));
    let lines = ["line s0 good", "line s1 bad", "line s2 warn"];
    assert_mentions(&page, &lines);
    let tooltip = page
        .lines()
        .find(|line| line.contains("\"tip\"") && line.contains("14:15:00"));
    assert_mentions(tooltip.unwrap(), &[">502<", ">30/s<"]);
}

#[test]
fn the_summary_lists_every_change_in_full() {
    let incident = Staged::new();
    let summary = |day| format!("{}change {day}", "very long ".repeat(8));
    let change = |day: i32| json!({"at": -86_400 * day, "kind": "config", "summary": summary(day), "details": []});
    let mut board = dashboard();
    board["changes"] = (1..=5).map(change).collect();
    incident.stage("dashboard.json", &board.to_string());
    assert_mentions(&stdout(&incident.inspect(&[])), &["change 5", "change 1"]);
}

#[test]
fn queries_show_the_top_series_or_the_error() {
    let incident = Staged::new();
    let mut board = dashboard();
    board["query"] = panel("Query", 1000);
    incident.stage("dashboard.json", &board.to_string());
    let text = stdout(&incident.inspect(&["--query", "-up"]));
    let top = "{route=\"/r1000\"} last 1000 s min 0 ms max 1000 s";
    assert_mentions(&text, &["q(-up)", top, "and 990 more series"]);
    let json = incident.json(&["--query", "up"]);
    assert_eq!(json["query"]["series"].as_array().unwrap().len(), 1000);

    board["query"] = panel("Query", 2);
    board["query"]["sorted"] = true.into();
    incident.stage("dashboard.json", &board.to_string());
    let text = stdout(&incident.inspect(&["--query", "sort(up)"]));
    assert_mentions(&text, &["── {route=\"/r1\"}"]);

    board["query"] = panel("Query", 0);
    board["query"]["why_empty"] = "There is no $QUERY.".into();
    incident.stage("dashboard.json", &board.to_string());
    let text = stdout(&incident.inspect(&["--query", "upp"]));
    assert_mentions(&text, &["No data. There is no upp."]);

    board["query"] = json!({"error": "cannot parse $QUERY"});
    incident.stage("dashboard.json", &board.to_string());
    assert_fails(
        &incident.inspect(&["--query", "up("]),
        2,
        "cannot parse up(",
    );
}

#[test]
fn traces_are_listed_and_drawn() {
    let incident = Staged::new();
    let span = |trace: &str, id: u32, parent: Option<&str>, name: &str, took: Option<u32>| {
        let span = json!({
            "trace_id": trace, "span_id": id.to_string(), "parent_id": parent, "name": name,
            "start": "2026-09-21T14:13:20Z", "start_ms": id * 2, "duration_ms": took,
            "error": name == "charge", "attributes": {"sql": format!("SELECT {id}")},
        });
        format!("{span}\n")
    };
    let mut spans = span("aa11", 0, None, "GET /orders", Some(90));
    spans.extend((1..=40).map(|id| span("aa11", id, Some("0"), "db.query", Some(2))));
    spans += &span("aa11", 41, Some("0"), "charge", Some(5));
    spans += &span("aa22", 0, None, "GET /stuck", None);
    spans += &span("bb33", 1, Some("1"), "its own parent", Some(1));
    incident.stage("traces.jsonl", &spans);

    assert_mentions(&stdout(&incident.inspect(&[])), &["--traces"]);
    assert_mentions(&stdout(&incident.inspect(&["--all"])), &["jq ", "--traces"]);
    let list = stdout(&incident.inspect(&["--traces"]));
    let slowest = "aa11 14:13:20 90 ms 42 error GET /orders aa22 14:13:20 unfinished 1 open";
    assert_mentions(&list, &[slowest, "1 trace with errors"]);
    let waterfall = stdout(&incident.inspect(&["--trace", "aa1"]));
    assert_mentions(
        &waterfall,
        &["db.query ×40 80 ms █", "2 ms each", "charge error 5 ms"],
    );
    assert_eq!(waterfall.matches("db.query").count(), 1);
    assert_mentions(
        &stdout(&incident.inspect(&["--trace", "aa2"])),
        &["unfinished ░"],
    );
    assert_mentions(
        &stdout(&incident.inspect(&["--trace", "b"])),
        &["its own parent"],
    );
    assert_fails(
        &incident.inspect(&["--trace", "aa"]),
        2,
        "2 trace IDs start with",
    );
    assert_fails(
        &incident.inspect(&["--trace", "c"]),
        2,
        "no trace ID starts with",
    );

    let mut spans = span("retry", 0, None, "GET /quote", Some(90));
    let names = ["backoff", "charge"];
    spans.extend((1..=7).map(|id| span("retry", id, Some("0"), names[id as usize % 2], Some(2))));
    spans += &span("retry", 8, Some("0"), "respond", Some(1));
    incident.stage("traces.jsonl", &spans);
    let waterfall = stdout(&incident.inspect(&["--trace", "retry"]));
    assert_mentions(
        &waterfall,
        &["charge ×4 error", "backoff ×3", "respond 1 ms"],
    );
    assert_eq!(waterfall.matches("charge").count(), 1);

    // Many similar traces don't hide the others, and one that had only just started isn't slow.
    let mut spans = span("late", 500, None, "GET /late", None);
    spans += &span("rare", 0, None, "GET /rare", Some(5));
    spans += &span("rare", 1, Some("0"), "leaked", None);
    spans.extend((1..=21).map(|ms| span(&format!("t{ms}"), 0, None, "GET /busy", Some(ms * 10))));
    incident.stage("traces.jsonl", &spans);
    assert_mentions(
        &stdout(&incident.inspect(&["--traces"])),
        &[
            "t19 14:13:20 190 ms 1 ok GET /busy rare 14:13:20 5 ms 2 open GET /rare late",
            "Typical successful traces trace start duration spans status name t11 ",
        ],
    );
    incident.stage("traces.jsonl", "{\n");
    assert_fails(&incident.inspect(&["--traces"]), 3, "invalid traces.jsonl");
}

#[test]
fn evidence_is_sanitized_and_bounded() {
    let incident = Staged::new();
    let nasty = "<script>\u{1b}[2J\u{9b}\u{202e}";
    let mut board = dashboard();
    board["service"] = nasty.into();
    board["changes"][0]["details"] = json!([nasty.repeat(10_000)]);
    board["panels"][0]["series"][0] = json!({"name": nasty, "values": [1e308, null, -1e308]});
    incident.stage("dashboard.json", &board.to_string());
    let record = json!({"message": nasty});
    incident.stage("logs.jsonl", &format!("{record}\n").repeat(20_000));

    for args in [&[][..], &["--all"], &["--format", "html"], &["--logs"]] {
        let text = stdout(&incident.inspect(args));
        assert!(text.contains("script"), "{args:?}");
        assert!(!text.contains(['\u{1b}', '\u{9b}', '\u{202e}']), "{args:?}");
        match args {
            ["--logs"] => {
                let first = text.lines().next().unwrap();
                assert_eq!(serde_json::from_str::<Value>(first).unwrap(), record);
            }
            [] | ["--all"] => assert!(text.len() < 20_000),
            _ => assert!(!text.contains("<script")),
        }
    }

    let mut command = incident.command(&["--logs"]);
    let mut child = command.stdout(Stdio::piped()).spawn().unwrap();
    drop(child.stdout.take());
    assert!(
        child.wait().unwrap().success(),
        "a closed pipe is not an error"
    );

    board["step_seconds"] = 0.into();
    incident.stage("dashboard.json", &board.to_string());
    assert_fails(&incident.inspect(&[]), 3, "invalid dashboard.json");
}

#[test]
fn inspect_replays_the_chosen_scenario_with_the_learners_actions() {
    let incident = Staged::new();
    let rejected = incident.inspect(&["--do", "restart"]);
    assert_fails(&rejected, 2, "has no scenarios or actions");

    let effect = |objective, bad: u64| {
        json!({
            "objective": objective, "error_budget": 10,
            "without": {"measured": "", "met": false, "bad_events": 100},
            "with": {"measured": "", "met": false, "bad_events": bad},
        })
    };
    let response = json!({
        "scenario": "$SCENARIO", "paged_at": 95,
        "scenarios": [{"name": "today", "description": "Today"}, {"name": "sale", "description": "A sale"}],
        "available_actions": [{"action": "rollback shop", "description": "Deploy v1"}],
        "actions": [{"at": 100, "action": "$ACTIONS"}],
        "effects": [effect("fast", 25), effect("up", 100), effect("right", 120)],
    });
    incident.stage("response.json", &response.to_string());
    let args = [
        "--scenario",
        "sale",
        "--do",
        "scale to 2",
        "--do",
        "restart",
    ];
    let expected = [
        "Scenario sale: A sale",
        "14:15:00 scale to 2; restart",
        "Better, but not enough: 25 bad events instead of 100. The SLO's error budget allows 10.",
        "No effect: 100 bad events either way.",
        "Worse: 120 bad events instead of 100.",
        "SLO missed",
    ];
    let outcome = stdout(&incident.inspect(&args));
    assert_mentions(&outcome, &expected);
    assert!(outcome.lines().count() < 24, "{outcome}");
    let all = stdout(&incident.inspect(&[&args[..], &["--all"]].concat()));
    assert_mentions(
        &all,
        &[
            "Better, but not enough: 25",
            "3 s ┤",
            r"--do restart \ --metrics",
        ],
    );
    let listed = stdout(&incident.inspect(&["--scenarios"]));
    assert_mentions(&listed, &["today Today sale A sale"]);
    let listed = stdout(&incident.inspect(&["--actions"]));
    assert_mentions(&listed, &["Deploy v1", "14:14:55", "--do 'rollback shop'"]);
    let json = incident.json(&[]);
    assert_eq!(json["response"]["effects"][0]["with"]["bad_events"], 25);

    incident.stage("response.json", r#"{"error": "no such pod"}"#);
    assert_fails(&incident.inspect(&args), 2, "no such pod");
}

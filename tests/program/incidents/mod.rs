//! Tests production incidents and `backlings inspect`, using the example that `dev new` creates.

mod on_call;
#[cfg(unix)]
mod without_rust;

use std::fs;
use std::path::PathBuf;
use std::process::{Output, Stdio};

use serde_json::{Value, json};

use crate::support::{Exercise, TestProject, stderr, stdout, write};

const NAME: &str = "outage";

/// A course with one incident and one ordinary exercise, and no optional house rules.
fn course() -> TestProject {
    let project = TestProject::course(&[Exercise::answer("plain")]);
    replace(
        project.course_dir().join("info.toml"),
        "name =",
        "house_rules = []\nname =",
    );
    let output = author(&project, &["new", "basics", NAME, "--kind", "incident"]);
    assert!(output.status.success(), "{}", stderr(&output));
    project
}

fn author(project: &TestProject, args: &[&str]) -> Output {
    let mut command = project.command(&[&["dev"], args].concat());
    command.current_dir(project.course_dir()).output().unwrap()
}

fn course_file(project: &TestProject, part: &str, file: &str) -> PathBuf {
    let dir = project.course_dir().join(part).join("01_basics");
    dir.join(NAME).join(file)
}

fn replace(path: PathBuf, old: &str, new: &str) {
    let text = fs::read_to_string(&path).unwrap();
    assert!(text.contains(old), "{text}");
    write(&path, &text.replacen(old, new, 1));
}

fn start(project: TestProject) -> TestProject {
    let output = project.init(&[]);
    assert!(output.status.success(), "{}", stderr(&output));
    project
}

fn fix(project: &TestProject) {
    let fixed = course_file(project, "solutions", "checkout.rs");
    fs::copy(fixed, project.folder(NAME).join("checkout.rs")).unwrap();
}

fn inspect(project: &TestProject, args: &[&str]) -> Output {
    let mut command = project.command(&[&["inspect", NAME], args].concat());
    command.env("LC_ALL", "C.UTF-8").env("TERM", "xterm");
    command.output().unwrap()
}

#[track_caller]
fn assert_mentions(text: &str, expected: &[&str]) {
    let joined = text.split_whitespace().collect::<Vec<_>>().join(" ");
    for expected in expected {
        assert!(joined.contains(expected), "no {expected:?} in:\n{text}");
    }
}

#[track_caller]
fn assert_fails(output: &Output, code: i32, expected: &str) {
    assert_mentions(&stderr(output), &[expected]);
    assert_eq!(output.status.code(), Some(code));
}

/// A workspace whose evidence test copies the files that [`stage`] writes, and echoes the request.
fn staged_project() -> TestProject {
    let project = course();
    let tests = r#"#[test]
#[ignore]
fn collect_evidence() {
    let dir = std::path::PathBuf::from(std::env::var("BACKLINGS_EVIDENCE_DIR").unwrap());
    let variable = |name| std::env::var(name).unwrap_or_default().replace('\n', "; ");
    for file in std::fs::read_dir(STAGED).unwrap().map(Result::unwrap) {
        let text = std::fs::read_to_string(file.path()).unwrap();
        let text = text.replace("$QUERY", &variable("BACKLINGS_PROMQL"));
        let text = text.replace("$SCENARIO", &variable("BACKLINGS_SCENARIO"));
        let text = text.replace("$ACTIONS", &variable("BACKLINGS_ACTIONS"));
        std::fs::write(dir.join(file.file_name()), text).unwrap();
    }
}
"#;
    let tests = tests.replace("STAGED", &format!("{:?}", project.path().join("staged")));
    write(&course_file(&project, "exercises", "tests.rs"), &tests);
    stage(&project, "dashboard.json", &dashboard().to_string());
    for file in ["logs.jsonl", "traces.jsonl", "metrics.prom"] {
        stage(&project, file, "");
    }
    start(project)
}

fn stage(project: &TestProject, file: &str, text: &str) {
    write(&project.path().join("staged").join(file), text);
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
#[ignore = "slow tier"]
fn slow_dev_check_applies_the_rules_for_incidents() {
    let project = course();
    let check = |args: &[&str]| {
        let output = author(
            &project,
            &[&["check", "--no-agree", "-j1", NAME], args].concat(),
        );
        (output.status.success(), stdout(&output) + &stderr(&output))
    };
    // This wrong answer undoes the fix, and also changes a file that the solution omits.
    let diff = "why: It leaks.\nhint: A misleading hint.\n\
        --- a/checkout.rs\n+++ b/checkout.rs\n@@ -1,2 +1 @@\n\
        -            self.idle_connections += 1;\n             return 400;\n\
        --- a/outage.rs\n+++ b/outage.rs\n@@ -1 +1 @@\n-pub mod checkout;\n+mod checkout;\n";
    write(&course_file(&project, "solutions", "wrong/same.diff"), diff);
    let (passed, report) = check(&["--write"]);
    assert!(passed, "{report}");
    let (passed, report) = check(&["--records"]);
    assert!(passed, "{report}");

    assert!(project.init(&[]).status.success());
    let (_, verdict) = project.verdict(NAME);
    assert_eq!(
        (&verdict["passed"], &verdict["failed"]),
        (&json!(1), &json!(1))
    );
    assert_eq!(verdict["misconception"], Value::Null);

    let own = |file| course_file(&project, "exercises", file);
    fs::copy(
        course_file(&project, "solutions", "checkout.rs"),
        own("checkout.rs"),
    )
    .unwrap();
    replace(
        own("checkout.rs"),
        "pub struct",
        "fn later() { todo!() }\npub struct",
    );
    replace(own("tests.rs"), "fn collect_evidence", "fn collect");
    replace(own("exercise.toml"), "given = [\"RUNBOOK.md\"]", "");
    replace(
        project.course_dir().join("info.toml"),
        "= []",
        "= [\"hints\", \"steps\", \"wrong_answers\"]",
    );
    let (passed, report) = check(&[]);
    assert!(!passed);
    let expected = [
        "must fail at least one test",
        "code must be complete",
        "fn collect_evidence()",
        "needs a runbook",
        "expected 3 to 5 hints",
        "at least 3 wrong answers",
    ];
    assert_mentions(&report, &expected);
    assert!(!report.contains("no steps"), "{report}");
}

#[test]
fn the_evidence_follows_the_learners_code() {
    let project = start(course());
    let report = stdout(&project.run(&["run", NAME]));
    assert_mentions(
        &report,
        &[
            "1 of 2 tests failed",
            "RUNBOOK.md",
            "`backlings inspect outage`",
        ],
    );
    assert_mentions(&stdout(&project.run(&["show", NAME])), &["RUNBOOK.md"]);
    let (_, list) = project.json(&["list", "kind=incident"]);
    assert_eq!(list["exercises"].as_array().unwrap().len(), 1);
    let solution = stdout(&project.run(&["solution", NAME, "--spoil"]));
    assert!(solution.starts_with("checkout.rs\n"), "{solution}");

    let output = inspect(&project, &[]);
    assert!(output.status.success(), "{}", stderr(&output));
    assert_mentions(
        &stdout(&output),
        &["SLO missed", "firing since 14:14:00", "--logs"],
    );
    assert!(!stdout(&output).contains("--traces"), "there are none");
    let read = |file| fs::read_to_string(project.workspace().join("evidence/outage").join(file));
    assert!(read("logs.jsonl").unwrap().contains("503"));
    assert!(read("dashboard.html").unwrap().contains("<svg"));
    assert_eq!(read(".gitignore").unwrap(), "*\n");

    fix(&project);
    assert_mentions(
        &stdout(&inspect(&project, &[])),
        &["SLO met", "did not fire"],
    );
    assert!(!read("logs.jsonl").unwrap().contains("503"));
    assert!(!project.is_done(NAME));
    let output = project.run(&["run", NAME]);
    assert!(output.status.success());
    assert_mentions(&stdout(&output), &["ends with the postmortem"]);
}

#[test]
fn failures_are_explained() {
    let project = course();
    let spec = course_file(&project, "exercises", "exercise.toml");
    replace(spec, "hints = []", "limits = { seconds = 1 }");
    let project = start(project);
    assert_fails(
        &project.run(&["inspect", "plain"]),
        2,
        "are incidents: outage",
    );
    assert_fails(
        &inspect(&project, &["--query", "up"]),
        2,
        "doesn't support queries",
    );
    assert_fails(
        &inspect(&project, &["--logs", "--format", "html"]),
        2,
        "only works",
    );

    let service = project.folder(NAME).join("checkout.rs");
    let original = fs::read_to_string(&service).unwrap();
    let with = |code: &str, args: &[&str]| {
        write(&service, &original.replace("return 503;", code));
        inspect(&project, args)
    };
    let output = with("return \"x\";", &[]);
    assert_eq!(output.status.code(), Some(1));
    assert_mentions(&stdout(&output), &["mismatched types"]);
    assert_fails(&inspect(&project, &["--logs"]), 1, "mismatched types");
    assert_fails(&with("panic!(\"pool is empty\");", &[]), 1, "pool is empty");
    assert_fails(&with("loop {}", &[]), 1, "timed out after 1 s");
    assert_fails(
        &with("std::process::exit(0);", &[]),
        3,
        "did not write dashboard.json",
    );
}

#[test]
fn graphs_are_readable_without_color_or_unicode() {
    let project = staged_project();
    let text = stdout(&inspect(&project, &["--all"]));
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

    let mut command = project.command(&["inspect", NAME, "--all"]);
    let ascii = stdout(&command.env("LC_ALL", "C").output().unwrap());
    assert!(ascii.is_ascii(), "{ascii}");
    assert_mentions(&ascii, &["** {route=\"/r3\"}", "oo {route=\"/r2\"}"]);

    let metrics = stdout(&inspect(&project, &["--metrics"]));
    assert_mentions(&metrics, &["latency gauge 3 route, pod"]);
    let (_, json) = project.json(&["inspect", NAME]);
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
    let project = staged_project();
    stage(&project, "dashboard.json", &busy_dashboard().to_string());
    let text = stdout(&inspect(&project, &[]));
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

    let text = stdout(&inspect(&project, &["--all"]));
    assert_mentions(&text, &["Add coupons", "latency > 1", "grep "]);
    assert_mentions(&text, &["{status=\"502\"} ended 14:15:50 max 30/s"]);
    let bottom = text.lines().find(|line| line.contains(" 0/s ┤")).unwrap();
    assert!(bottom.ends_with(&"═".repeat(70)), "{text}");

    let page = stdout(&inspect(&project, &["--format", "html"]));
    let lines = ["line s0 good", "line s1 bad", "line s2 warn"];
    assert_mentions(&page, &lines);
    let tooltip = page
        .lines()
        .find(|line| line.contains("\"tip\"") && line.contains("14:15:00"));
    assert_mentions(tooltip.unwrap(), &[">502<", ">30/s<"]);
}

#[test]
fn the_summary_lists_every_change_in_full() {
    let project = staged_project();
    let summary = |day| format!("{}change {day}", "very long ".repeat(8));
    let change = |day: i32| json!({"at": -86_400 * day, "kind": "config", "summary": summary(day), "details": []});
    let mut board = dashboard();
    board["changes"] = (1..=5).map(change).collect();
    stage(&project, "dashboard.json", &board.to_string());
    assert_mentions(&stdout(&inspect(&project, &[])), &["change 5", "change 1"]);
}

#[test]
fn queries_show_the_top_series_or_the_error() {
    let project = staged_project();
    let mut board = dashboard();
    board["query"] = panel("Query", 1000);
    stage(&project, "dashboard.json", &board.to_string());
    let text = stdout(&inspect(&project, &["--query", "-up"]));
    let top = "{route=\"/r1000\"} last 1000 s min 0 ms max 1000 s";
    assert_mentions(&text, &["q(-up)", top, "and 990 more series"]);
    let (_, json) = project.json(&["inspect", NAME, "--query", "up"]);
    assert_eq!(json["query"]["series"].as_array().unwrap().len(), 1000);

    board["query"] = panel("Query", 2);
    board["query"]["sorted"] = true.into();
    stage(&project, "dashboard.json", &board.to_string());
    let text = stdout(&inspect(&project, &["--query", "sort(up)"]));
    assert_mentions(&text, &["── {route=\"/r1\"}"]);

    board["query"] = panel("Query", 0);
    board["query"]["why_empty"] = "There is no $QUERY.".into();
    stage(&project, "dashboard.json", &board.to_string());
    let text = stdout(&inspect(&project, &["--query", "upp"]));
    assert_mentions(&text, &["No data. There is no upp."]);

    board["query"] = json!({"error": "cannot parse $QUERY"});
    stage(&project, "dashboard.json", &board.to_string());
    assert_fails(
        &inspect(&project, &["--query", "up("]),
        2,
        "cannot parse up(",
    );
}

#[test]
fn inspect_defaults_to_the_last_incident_if_the_current_exercise_is_not_one() {
    let project = start(course());
    assert_fails(&project.run(&["inspect"]), 2, "plain is not an incident");
    assert!(inspect(&project, &[]).status.success());
    assert_eq!(project.json(&["inspect"]).1["exercise"], NAME);
    assert_fails(&project.run(&["inspect", "plain"]), 2, "not an incident");
}

#[test]
fn traces_are_listed_and_drawn() {
    let project = staged_project();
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
    stage(&project, "traces.jsonl", &spans);

    assert_mentions(&stdout(&inspect(&project, &[])), &["--traces"]);
    assert_mentions(
        &stdout(&inspect(&project, &["--all"])),
        &["jq ", "--traces"],
    );
    let list = stdout(&inspect(&project, &["--traces"]));
    let slowest = "aa11 14:13:20 90 ms 42 error GET /orders aa22 14:13:20 unfinished 1 open";
    assert_mentions(&list, &[slowest, "1 trace with errors"]);
    let waterfall = stdout(&inspect(&project, &["--trace", "aa1"]));
    assert_mentions(
        &waterfall,
        &["db.query ×40 80 ms █", "2 ms each", "charge error 5 ms"],
    );
    assert_eq!(waterfall.matches("db.query").count(), 1);
    assert_mentions(
        &stdout(&inspect(&project, &["--trace", "aa2"])),
        &["unfinished ░"],
    );
    assert_mentions(
        &stdout(&inspect(&project, &["--trace", "b"])),
        &["its own parent"],
    );
    assert_fails(
        &inspect(&project, &["--trace", "aa"]),
        2,
        "2 trace IDs start with",
    );
    assert_fails(
        &inspect(&project, &["--trace", "c"]),
        2,
        "no trace ID starts with",
    );

    let mut spans = span("retry", 0, None, "GET /quote", Some(90));
    let names = ["backoff", "charge"];
    spans.extend((1..=7).map(|id| span("retry", id, Some("0"), names[id as usize % 2], Some(2))));
    spans += &span("retry", 8, Some("0"), "respond", Some(1));
    stage(&project, "traces.jsonl", &spans);
    let waterfall = stdout(&inspect(&project, &["--trace", "retry"]));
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
    stage(&project, "traces.jsonl", &spans);
    assert_mentions(
        &stdout(&inspect(&project, &["--traces"])),
        &[
            "t19 14:13:20 190 ms 1 ok GET /busy rare 14:13:20 5 ms 2 open GET /rare late",
            "Typical successful traces trace start duration spans status name t11 ",
        ],
    );
    stage(&project, "traces.jsonl", "{\n");
    assert_fails(&inspect(&project, &["--traces"]), 3, "invalid traces.jsonl");
}

#[test]
fn evidence_is_sanitized_and_bounded() {
    let project = staged_project();
    let nasty = "<script>\u{1b}[2J\u{9b}\u{202e}";
    let mut board = dashboard();
    board["service"] = nasty.into();
    board["changes"][0]["details"] = json!([nasty.repeat(10_000)]);
    board["panels"][0]["series"][0] = json!({"name": nasty, "values": [1e308, null, -1e308]});
    stage(&project, "dashboard.json", &board.to_string());
    let record = json!({"message": nasty});
    stage(
        &project,
        "logs.jsonl",
        &format!("{record}\n").repeat(20_000),
    );

    for args in [&[][..], &["--all"], &["--format", "html"], &["--logs"]] {
        let text = stdout(&inspect(&project, args));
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

    let mut command = project.command(&["inspect", NAME, "--logs"]);
    let mut child = command.stdout(Stdio::piped()).spawn().unwrap();
    drop(child.stdout.take());
    assert!(
        child.wait().unwrap().success(),
        "a closed pipe is not an error"
    );

    board["step_seconds"] = 0.into();
    stage(&project, "dashboard.json", &board.to_string());
    assert_fails(&inspect(&project, &[]), 3, "invalid dashboard.json");
}

#[cfg(unix)]
#[test]
fn watch_mode_shows_the_failures_and_a_live_dashboard() {
    let project = start(course());
    let args = ["watch", NAME];
    let watch = crate::support::pty::Terminal::spawn(&project.workspace(), &args);
    let screen = watch.wait_for_text("1 of 2 tests failed");
    assert_mentions(&screen, &["RUNBOOK.md", "Mitigate", "i dashboard"]);
    watch.send("i");
    watch.wait_for_text("measured: 20 errors");
    let service = project.folder(NAME).join("checkout.rs");
    replace(service, "quantity == 0", "quantity <= 1");
    watch.wait_for_text("measured: 40 errors");
    fix(&project);
    watch.wait_for_text("Passed: 2 tests");
    watch.send("i");
    watch.wait_for_text("SLO met");
}

/// `dev check` doesn't collect evidence, so this is what checks the official dashboards.
#[test]
#[ignore = "deep tier"]
fn deep_incidents_alert_until_they_are_fixed() {
    let project = TestProject::course(&[]);
    let init = project.run(&["init", "workspace", "--no-git"]);
    assert!(init.status.success(), "{}", stderr(&init));
    let course = backlings::course::Course::official().unwrap();
    let (_, list) = project.json(&["list", "kind=incident"]);
    let incidents = list["exercises"].as_array().unwrap();
    assert!(!incidents.is_empty());
    for name in incidents.iter().map(|it| it["name"].as_str().unwrap()) {
        let variants = course.exercise(name).unwrap().variants();
        for (cause, incident) in variants.iter().enumerate() {
            let dir = project.workspace().join(incident.dir());
            let what = format!("{name} {:?}", incident.causes().get(cause));
            let has_causes = !incident.causes().is_empty();
            if has_causes {
                assert!(project.run(&["reset", name]).status.success());
                write(&dir.join("seed.txt"), &cause.to_string());
            }
            let fired = |json: &Value| !json["alert"]["firing_since"].is_null();
            let met = |json: &Value| {
                let objectives = json["objectives"].as_array().unwrap();
                objectives.iter().all(|it| it["met"] == true)
            };
            let (_, before) = project.json(&["inspect", name]);
            // One of several causes can be a false alert.
            assert!(fired(&before) && (has_causes || !met(&before)), "{what}");
            let scenarios = before["response"]["scenarios"].as_array().unwrap();
            for scenario in scenarios.iter().map(|it| it["name"].as_str().unwrap()) {
                let output = project.run(&["inspect", name, "--scenario", scenario]);
                assert!(output.status.success(), "{what}: {}", stderr(&output));
            }

            for file in course.solution(incident).unwrap() {
                fs::write(dir.join(&file.name), &file.bytes).unwrap();
            }
            let (_, after) = project.json(&["inspect", name]);
            // A required mitigation begins only after the alert.
            let is_mitigated = !after["response"]["mitigation_file"].is_null();
            assert!(met(&after) && (is_mitigated || !fired(&after)), "{what}");
        }
    }
}

use std::cmp::Reverse;
use std::collections::BTreeMap;

use bash_runner::Shell;
use seeded::Rng;
use serde_json::{Value, json};

const FILE: &str = "all pods.jsonl";
const ODD_ID: &str = r#"job\t "7".*"#;
/// These are in order, but their minutes and their seconds aren't.
const SECONDS: [&str; 7] = [
    "09:14:58", "09:14:59", "09:15:00", "09:59:30", "10:00:02", "10:14:01", "23:08:09",
];

#[test]
fn error_messages_are_plain_text() {
    let model = |lines: &[&str]| errors(lines).map(|it| text(&it, "msg")).collect();
    let mut shell = Shell::new("error_messages.sh");
    check_sample(&shell, &["app.jsonl"], model);
    shell.check_log(&[FILE], &random_log(&[]), model);
}

#[test]
fn follow_request_prints_one_request_in_order() {
    let model = |lines: &[&str], id: &str| {
        let own = entries(lines).filter(|it| it["req"] == id);
        let mut lines = Vec::from_iter(
            own.map(|it| ["ts", "service", "msg"].map(|key| text(&it, key)).join(" ")),
        );
        lines.sort();
        lines
    };
    let mut shell = Shell::new("follow_request.sh");
    check_sample(&shell, &["app.jsonl", "r1"], |lines| model(lines, "r1"));
    for id in ["r1", ODD_ID, "null", "007", ""] {
        shell.check_log(&[FILE, id], &random_log(&[]), |lines| model(lines, id));
    }
}

#[test]
fn slowest_lists_only_entries_with_a_duration() {
    let model = |lines: &[&str], limit| {
        let timed =
            entries(lines).filter_map(|it| Some((it["http"]["ms"].as_u64()?, text(&it, "req"))));
        let mut timed = Vec::from_iter(timed);
        timed.sort_by_key(|it| Reverse(it.0));
        timed
            .iter()
            .take(limit)
            .map(|(ms, id)| format!("{ms} {id}"))
            .collect()
    };
    let mut shell = Shell::new("slowest.sh");
    check_sample(&shell, &["app.jsonl", "1"], |lines| model(lines, 1));
    for limit in [3, 50] {
        shell.check_log(&[FILE, &limit.to_string()], &random_log(&[]), |lines| {
            model(lines, limit)
        });
    }
}

#[test]
fn errors_by_service_skips_invalid_lines() {
    let model = |lines: &[&str]| {
        let mut counts = BTreeMap::new();
        for entry in errors(lines) {
            *counts.entry(text(&entry, "service")).or_insert(0) += 1;
        }
        counts
            .iter()
            .map(|(service, count)| format!("{service} {count}"))
            .collect()
    };
    let invalid = [
        "Traceback (most recent call last):",
        r#"{"level":"error","service":"api","msg":"out of mem"#,
        r#"{"level":"error","service":"pay","http":{"ms":7}"#,
        "",
        "137",
        r#"[{"level":"error","service":"api"}]"#,
        r#"retrying {"level":"error","service":"api"}"#,
    ];
    let mut shell = Shell::new("errors_by_service.sh");
    check_sample(&shell, &["app.jsonl"], model);
    shell.check_log(&[FILE], &random_log(&invalid), model);
}

fn entries(lines: &[&str]) -> impl Iterator<Item = Value> {
    lines.iter().filter_map(|it| serde_json::from_str(it).ok())
}

fn errors(lines: &[&str]) -> impl Iterator<Item = Value> {
    entries(lines).filter(|it| it["level"] == "error")
}

fn text(entry: &Value, key: &str) -> String {
    entry[key].as_str().unwrap().into()
}

fn check_sample(shell: &Shell, args: &[&str], model: impl Fn(&[&str]) -> Vec<String>) {
    let sample = include_str!("app.jsonl");
    shell.write("app.jsonl", sample);
    shell
        .run(args)
        .prints(model(&Vec::from_iter(sample.lines())));
}

fn random_log(other_lines: &[&str]) -> String {
    let mut rng = Rng::new(1);
    let mut lines = Vec::from_iter((0..59).map(|index| random_entry(&mut rng, index)));
    lines.extend(other_lines.iter().map(|it| it.to_string()));
    rng.shuffle(&mut lines);
    lines.join("\n")
}

fn random_entry(rng: &mut Rng, index: usize) -> String {
    let messages = [
        "no error",
        "-n",
        "retry of r1",
        r#"bad name "Zoë""#,
        r"no C:\tmp, 100%",
    ];
    let mut fields = vec![
        (
            "ts",
            json!(format!("{}.{:03}", SECONDS[index / 9], index % 9 * 111)),
        ),
        (
            "level",
            json!(rng.pick(&["info", "warn", "fatal", "error", "error"])),
        ),
        (
            "service",
            json!(rng.pick(&["api", "api-v2", "pay", "pay", "stock"])),
        ),
        ("msg", json!(rng.pick(&messages))),
    ];
    let id = rng.pick(&["r1", "r1", "R1", "r12", "007", ODD_ID]);
    fields.extend(match index % 5 {
        0 => vec![
            ("req", json!(format!("r1{index}"))),
            ("http", json!({ "ms": (index * 17 % 59).pow(2) })),
        ],
        1 => vec![("cause", json!({ "level": "error", "req": "r1" }))],
        2 => vec![("req", json!(id)), ("http", json!({ "method": "GET" }))],
        _ => vec![("req", json!(id))],
    });
    rng.shuffle(&mut fields);
    let space = rng.pick(&["", " "]);
    let fields = fields
        .iter()
        .map(|(key, value)| format!("\"{key}\":{space}{value}"));
    format!("{{{}}}", Vec::from_iter(fields).join(","))
}

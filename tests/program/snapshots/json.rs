//! Snapshots the keys and types of every command's JSON.
//!
//! A snapshot is named after its command, and merges several states so that optional fields appear
//! both with and without a value.

use std::fs;
use std::path::Path;

use clap::CommandFactory as _;
use serde_json::{Value, json};

use super::fixture::{Learner, day, json_of};
use super::shape::Shape;
use crate::support::scripts::{path_with, write_script};
use crate::support::{Exercise, TestProject, write};

#[track_caller]
fn assert_shape(name: &str, documents: &[Value]) {
    assert_partial_shape(name, documents, &[]);
}

/// Like [`assert_shape`], for documents that have no example of the `empty` paths.
#[track_caller]
fn assert_partial_shape(name: &str, documents: &[Value], empty: &[&str]) {
    let shape = Shape::of(documents);
    super::assert_snapshot("json", name, &shape.to_string());
    let found = shape.empty_paths();
    assert_eq!(found, empty, "{name} needs a state that fills these in");
}

/// Runs each command for each learner.
fn outputs(learners: &[Learner], lines: &[&str]) -> Vec<Value> {
    let of = |learner: &Learner| Vec::from_iter(lines.iter().map(|line| learner.json(line)));
    learners.iter().flat_map(of).collect()
}

/// Returns a learner of Rust with a history, a schedule and a plan, and a new learner of Python.
fn learners() -> [Learner; 2] {
    let returning = Learner::returning();
    returning.succeed("roadmap --hours 2");
    returning.plan("");
    [returning, Learner::new("python")]
}

/// Returns the snapshot names of the subcommands that accept `--format json`.
fn json_commands(parent: &clap::Command, prefix: &str) -> Vec<String> {
    let mut names = Vec::new();
    for command in parent.get_subcommands() {
        let name = format!("{prefix}{}", command.get_name());
        names.extend(json_commands(command, &format!("{name}_")));
        let mut values = command
            .get_arguments()
            .flat_map(clap::Arg::get_possible_values);
        names.extend(values.any(|it| it.get_name() == "json").then_some(name));
    }
    names
}

#[test]
fn every_command_that_prints_json_has_a_snapshot() {
    let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/program/snapshots/json");
    let mut names = json_commands(&backlings::cli::Cli::command(), "");
    assert!(names.iter().any(|name| name == "dev_check"), "{names:?}");
    names.retain(|name| !dir.join(format!("{name}.snap")).exists());
    assert!(names.is_empty(), "add a snapshot for {names:?}");
}

#[test]
fn the_examples_in_the_manual_have_only_keys_from_the_snapshots() {
    let read = |path: &str| fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path));
    let page = read("docs/reference/scripting.md").unwrap();
    let chunks = Vec::from_iter(page.split("```json"));
    assert!(chunks.len() > 1, "the page has no examples");
    for (before, rest) in chunks.iter().zip(&chunks[1..]) {
        // An example is the output of the last command that the text before it mentions.
        let (_, arguments) = before.rsplit_once("`backlings ").unwrap();
        let (command, _) = arguments.split_once(' ').unwrap();
        let snapshot = read(&format!("tests/program/snapshots/json/{command}.snap")).unwrap();
        let (example, _) = rest.split_once("```").unwrap();
        let shape = Shape::of(&[serde_json::from_str(example).unwrap()]).to_string();
        for (path, _) in shape.lines().filter_map(|line| line.split_once(':')) {
            let is_known = snapshot.contains(&format!("\n{path}:"));
            assert!(is_known, "the snapshot of `{command}` has no {path}");
        }
    }
}

#[test]
fn list_and_show() {
    let learners = [Learner::returning(), Learner::new("python")];
    // A project's language is unknown without its configuration.
    let config = "projects/shop/backlings.toml";
    write(&learners[0].project.workspace().join(config), "");
    assert_shape("list", &outputs(&learners, &["list"]));
    let names = ["add", "double", "ledger", "cache_lab", "greet", "outage"];
    let mut shown = Vec::from(names.map(|name| learners[0].json(&format!("show {name}"))));
    shown.extend(outputs(&learners[1..], &["show double", "show typo"]));
    assert_shape("show", &shown);
}

/// Returns the progress of a learner who is stuck outside their roadmap, before and after a week ends.
fn progress_with_unfinished_work() -> [serde_json::Value; 2] {
    let learner = Learner::returning();
    let history = [
        r#"{"at":"2020-01-05T11:00:00Z","exercise":"square","event":"hint","shown":2}"#,
        r#"{"at":"2020-01-05T11:01:00Z","exercise":"square","verdict":"tests_failed"}"#,
    ];
    let path = learner.project.workspace().join(".backlings/history.jsonl");
    let earlier = fs::read_to_string(&path).unwrap();
    write(&path, &format!("{earlier}{}\n", history.join("\n")));
    learner.succeed(&format!("roadmap --start {}", day(0)));

    let during_the_week = learner.json("progress");
    learner.succeed("skip double ledger");
    [during_the_week, learner.json("progress")]
}

#[test]
fn progress_roadmap_and_checklist() {
    let learners = learners();
    assert_shape("checklist", &outputs(&learners, &["checklist"]));
    let mut reports = outputs(&learners, &["progress"]);
    reports.extend(progress_with_unfinished_work());
    assert_shape("progress", &reports);
    let mut roadmaps = outputs(&learners, &["roadmap"]);
    let [_, python] = &learners;
    roadmaps.push(python.json("roadmap --project-first"));
    assert_shape("roadmap", &roadmaps);
}

#[test]
fn plan() {
    let (rust, python) = (Learner::new("rust"), Learner::new("python"));
    let mut plans = vec![rust.json("plan")];
    rust.plan("--company acme --days-off sun");
    let today = day(0);
    let after_a_missed_day = format!(
        r#"[interview_plan]
pace_changed = "{today}"
pace = {{ coding = 120 }}
adjustment = {{ date = "{today}", missed = 1, early = 0, dropped = ["square"], added = ["double"], retries = ["add"] }}"#
    );
    rust.edit_progress("[interview_plan]", &after_a_missed_day);
    python.plan("");
    plans.extend(outputs(&[rust, python], &["plan"]));
    assert_shape("plan", &plans);
}

#[test]
fn review_and_skip() {
    let learner = Learner::returning();
    let mut reviews = vec![learner.json("review")];
    learner.succeed("review add");
    reviews.push(learner.json("review --all"));
    assert_shape("review", &reviews);
    assert_shape("skip", &outputs(&[learner], &["skip double", "skip"]));
}

#[test]
fn read_glossary_and_quiz() {
    let learners = [Learner::new("rust")];
    let rating = json!({"at": "2020-01-05T12:00:00Z", "card": "term/operand", "rating": "good"});
    learners[0].write_state("quiz.jsonl", &format!("{rating}\n"));
    let chapters = ["read arithmetic", "read accounting", "read building"];
    assert_shape("read", &outputs(&learners, &chapters));
    let topics = ["read basics", "read service"];
    assert_shape("read_topic", &outputs(&learners, &topics));
    assert_shape("glossary", &outputs(&learners, &["glossary"]));
    assert_shape("quiz", &outputs(&learners, &["quiz"]));
}

#[test]
fn placement() {
    let learner = Learner::new("rust");
    learner.edit_progress("[done]", "[placement]\nsums = [true]\n[done]");
    let lines = ["placement", "placement --apply"];
    assert_shape("placement", &outputs(&[learner], &lines));
}

#[test]
fn mock() {
    let learner = Learner::new("rust");
    let coding = r#"
kind = "coding"
started = "2020-01-05T12:00:00Z"
ended = "2020-01-05T12:45:00Z"
minutes = 45
company = "acme"

[[problem]]
name = "add"
passed = "2020-01-05T12:05:00Z"
seconds = 300
attempts = 2
help = ["hint"]
complexity.time = { answer = "O(1)", reference = "O(1)", accepted = true }
complexity.space = { reference = "O(1)", accepted = false }

[[problem]]
name = "ledger"
parts = 1
complexity.time = { reference = "O(n)", accepted = false }
complexity.space = { answer = "O(1)", reference = "O(1)", accepted = true }
"#;
    learner.write_state("mocks/coding.toml", coding);
    let design = r#"
kind = "design"
started = "2020-01-06T12:00:00Z"
minutes = 45
problem = [{ name = "notes" }]
"#;
    learner.write_state("mocks/design.toml", design);
    let in_progress = learner.json("mock");
    let attempt = r#"
folder = "interviews/notes"
capacity_problems = 1
self_score = { mid = { covered = 1, total = 2 }, senior = { covered = 0, total = 1 } }
"#;
    learner.write_state("mocks/design/attempt.toml", attempt);
    assert_shape("mock", &[in_progress, learner.json("mock")]);
}

#[test]
fn run_and_check() {
    let learner = Learner::new("rust");
    learner.save_add("a.abs_diff(b)");
    fs::remove_file(learner.project.file("double")).unwrap();
    let learners = [learner];
    let runs = ["run add", "run double", "run ledger", "run greet"];
    assert_shape("run", &outputs(&learners, &runs));
    let checks = ["check difficulty=medium", "check add greet"];
    assert_shape("check", &outputs(&learners, &checks));
}

#[test]
fn run_with_a_real_tool() {
    let learner = Learner::new("rust");
    let bin = learner.project.path().join("bin");
    let run = || json_of(learner.command("run image --real").env("PATH", &bin));
    let without_tool = run();
    write_script(&bin.join("hadolint"), "echo hadolint 2.12.0");
    // The other keys are those of `run`.
    let documents = [without_tool, run()].map(|it| json!({"real": it["real"]}));
    assert_shape("run_real", &documents);
}

#[test]
fn inspect() {
    let learner = Learner::new("rust");
    assert_shape("inspect", &[learner.json("inspect outage")]);
    for (name, option) in [
        ("inspect_actions", "--actions"),
        ("inspect_metrics", "--metrics"),
        ("inspect_query", "--query latency"),
        ("inspect_scenarios", "--scenarios"),
        ("inspect_trace", "--trace aa11"),
        ("inspect_traces", "--traces"),
    ] {
        assert_shape(name, &[learner.json(&format!("inspect outage {option}"))]);
    }
    let code = "exercises/04_incidents/outage/outage.rs";
    write(&learner.project.workspace().join(code), "not Rust");
    let verdict = [learner.json("inspect outage")];
    let empty = [".failures", ".misconception"];
    assert_partial_shape("inspect_compile_error", &verdict, &empty);
}

#[test]
fn doctor() {
    let learner = Learner::new("rust");
    let report = json_of(learner.command("doctor").env("PATH", ""));
    assert_shape("doctor", &[report]);
}

#[test]
fn grade() {
    let teacher = Learner::without_workspace();
    for file in [
        "canvas/adamsada_late_1_11_add.rs",
        "canvas/adamsada_late_1_12_add-1.rs",
        "folders/bob/notes.txt",
    ] {
        write(&teacher.project.path().join(file), "not Rust");
    }
    for (name, option) in [("grade_dry_run", "--dry-run"), ("grade", "--no-fence")] {
        let grade = |class| {
            let journal = format!("--journal {class}.jsonl");
            teacher.json(&format!(
                "--track track grade {class} add {option} {journal}"
            ))
        };
        assert_shape(name, &["canvas", "folders"].map(grade));
    }
}

#[test]
fn dev_check_and_stats() {
    let author = Learner::without_workspace();
    let dev = |line| author.json(&format!("--track track dev {line}"));
    let guide = "focus = [\"Integers\", \"Floats\"]";
    write(&author.project.path().join("study.toml"), guide);
    let before = dev("stats");
    let checks = [
        dev("check --records"),
        dev(
            "check section=arithmetic,deploying difficulty=medium --sample=1 --repeat 1 --no-agree",
        ),
    ];
    assert_shape("dev_stats", &[before, dev("stats --guide study.toml")]);
    // Filling this in would take a wrong answer that uses half of its CPU time.
    let empty = [".exercises[].near_limit"];
    assert_partial_shape("dev_check", &checks, &empty);
}

#[test]
fn dev_mutants() {
    let author = Learner::without_workspace();
    let bin = author.project.path().join("bin");
    // `double` has a mutant that survives, and `square` has no solution.
    let mutants = json!([{
        "name": "src/lib.rs:4:7: replace * with + in double",
        "diff": "--- src/lib.rs\n+++ replace\n@@ -4 +4 @@\n-    n * 2\n+    n + 2\n",
    }]);
    let script = format!("cat <<'END'\n{mutants}\nEND");
    write_script(&bin.join("cargo-mutants"), &script);
    fs::remove_dir_all(
        author
            .project
            .course_dir()
            .join("solutions/01_basics/square"),
    )
    .unwrap();
    let mut command = author.command("--track track dev mutants double square");
    let report = json_of(command.env("PATH", path_with(&bin)));
    assert_shape("dev_mutants", &[report]);
}

#[test]
fn dev_bench() {
    let bench = |project: &TestProject, args: &[&str]| {
        let command = ["--track", "track", "dev", "bench", "--quick"];
        let (_, mut report) = project.json(&[&command, args].concat());
        if cfg!(not(target_os = "linux")) {
            // Only Linux reports its load.
            report["load"] = 0.0.into();
        }
        report
    };
    let project = TestProject::course(&[Exercise::answer("first")]);
    let against = ["--sample", "--against", env!("CARGO_BIN_EXE_backlings")];
    let mut reports = vec![bench(&project, &["--sample"]), bench(&project, &against)];
    project.write_project_course();
    reports.push(bench(&project, &["--project=counter", "--stages=one"]));
    assert_shape("dev_bench", &reports);
}

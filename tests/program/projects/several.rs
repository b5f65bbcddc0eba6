//! Tests a course with a main project, `counter`, and a second one, `echo`, which is only on the
//! roadmap of learners who don't write Rust.

use std::fs;

use serde_json::{Value, json};

use super::fixture::{STAGES, stage_of};
use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject, assert_has, stderr, write};

const ECHO_STAGES: [&str; 2] = ["ping", "pong"];

const INFO: &str = r#"
format_version = 1
name = "sandbox"
house_rules = []

[[topic]]
id = "basics"
number = 1
title = "Basics"
category = "Fundamentals"
weeks = "1"
exercises = ["plain", "one", "two", "three"]

[[project]]
name = "counter"
about = "numbers in words"
languages = ["rust", "sh"]
env = { GREETING = "hello" }

[[roadmap]]
name = "short"
title = "Short"
goal = "everything"
phase = [{ title = "All", block = [{ weeks = "1", topics = ["basics"] }] }]
"#;

const ECHO: &str = r#"
[[topic]]
id = "sockets"
number = 2
title = "Sockets"
category = "Projects"
weeks = "1"
exercises = ["ping", "pong"]

[[project]]
name = "echo"
about = "an echo server"
languages = ["rust", "sh"]
reference = "sh"
env = { GREETING = "hello" }
variables = ["PORT"]
scheme = "tcp"
client = "nc {host} {port}"
"#;

/// Writes the course as it was before it had the second project.
fn earlier_course() -> TestProject {
    let mut plain = Exercise::answer("plain");
    for name in ["exercise.toml", "plain.py", "test_plain.py"] {
        (plain.files).push((format!("python/{name}"), "# Python\n".into()));
    }
    let mut exercises = vec![plain];
    exercises.extend((0..3).map(|index| stage_of("counter", &STAGES, index)));
    exercises.extend((0..2).map(|index| stage_of("echo", &ECHO_STAGES, index)));
    let project = TestProject::course(&exercises);
    for root in ["exercises", "solutions"].map(|it| project.course_dir().join(it)) {
        fs::create_dir(root.join("02_sockets")).unwrap();
        for name in ECHO_STAGES {
            let [from, to] = ["01_basics", "02_sockets"].map(|it| root.join(it).join(name));
            fs::rename(from, to).unwrap();
        }
    }
    write(&project.course_dir().join("info.toml"), INFO);
    project
}

fn add_echo(project: &TestProject) {
    let info = INFO
        .replace(r#"["basics"]"#, r#"["basics", "sockets"]"#)
        .replace("goal =", "without_rust = [\"sockets\"]\ngoal =");
    write(&project.course_dir().join("info.toml"), &(info + ECHO));
}

fn init(project: &TestProject, args: &[&str]) {
    let output = project.init(&[&["--roadmap", "short", "--minimal"], args].concat());
    assert!(output.status.success(), "{}", stderr(&output));
}

fn workspace(args: &[&str]) -> TestProject {
    let project = earlier_course();
    add_echo(&project);
    init(&project, args);
    project
}

fn listed(project: &TestProject, filter: &str) -> Vec<Value> {
    let mut list = project.json(&["list", filter]).1;
    let exercises = list["exercises"].as_array_mut().unwrap().iter_mut();
    exercises.map(|it| it["name"].take()).collect()
}

fn echo_config(project: &TestProject) -> String {
    fs::read_to_string(project.workspace().join("projects/echo/backlings.toml")).unwrap()
}

#[test]
fn the_second_project_is_a_suggestion_for_rust_learners() {
    let project = workspace(&[]);
    let roadmap = project.json(&["roadmap"]).1;
    let block = &roadmap["blocks"][0];
    assert_eq!(block["exercises"], json!(["plain", "one", "two", "three"]));
    assert_eq!(block["topics"].as_array().unwrap().len(), 1);
    assert_eq!(roadmap["optional"][0]["total"], 2);
    let text = project.succeed(&["roadmap"]);
    assert_has(&text, "echo, an echo server: `backlings watch ping`");
    assert_has(&text, "list project=echo`");
    assert_eq!(listed(&project, "roadmap=short").len(), 4);
    assert_eq!(listed(&project, "roadmap=full").len(), 6);
    assert_eq!(listed(&project, "project=echo"), ECHO_STAGES);
    assert_has(&project.fail(2, &["list", "project=ecco"]), "echo");
}

#[test]
fn the_second_project_is_on_the_roadmap_of_everyone_else() {
    let project = workspace(&["--language", "python"]);
    let roadmap = project.json(&["roadmap"]).1;
    assert_eq!(roadmap["blocks"][0]["exercises"][5], "pong");
    assert_eq!(roadmap["optional"], json!([]));
    assert_has(&project.succeed(&["roadmap"]), "0/6");
    assert_eq!(listed(&project, "roadmap=short").len(), 6);
    assert_eq!(project.json(&["roadmap", "--rust"]).1["total"], 6);
}

#[test]
fn tab_puts_the_current_project_first_and_the_flag_still_means_the_main_one() {
    let project = workspace(&["--language", "sh", "--problem-language", "rust"]);
    project.succeed(&["solution", "ping", "--spoil", "--take"]);
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch", "ping"]));
    terminal.wait_for_text("Press Tab to continue this project with pong");
    terminal.send("\t");
    terminal.wait_for_text("The echo project now comes first");
    terminal.wait_for_text("· pong");
    let roadmap = project.json(&["roadmap"]).1;
    assert_eq!(roadmap["first_project"], "echo");
    assert_eq!(roadmap["project_first"], false);

    // Away from any stage, the key returns to the project with the latest pass.
    terminal.send("\t");
    terminal.wait_for_text("· plain");
    terminal.send("\t");
    terminal.wait_for_text("· pong");

    let roadmap = project.json(&["roadmap", "--project-first"]).1;
    assert_eq!(roadmap["first_project"], "counter");
    assert_eq!(roadmap["project_first"], true);
    terminal.wait_for_text("stage 1/3");
    let roadmap = project.json(&["roadmap", "--no-project-first"]).1;
    assert_eq!(roadmap["first_project"], Value::Null);
}

#[test]
fn project_first_covers_all_projects_of_a_course_that_describes_none() {
    let project = earlier_course();
    add_echo(&project);
    let path = project.course_dir().join("info.toml");
    let info = fs::read_to_string(&path).unwrap();
    write(&path, &info.replace("about =", "# about ="));
    init(&project, &[]);
    project.succeed(&["roadmap", "--project-first"]);
    let order = ["one", "two", "three", "ping", "pong", "plain"];
    assert_eq!(listed(&project, "status=pending"), order);

    write(&path, &info);
    let order = ["one", "two", "three", "plain", "ping", "pong"];
    assert_eq!(listed(&project, "status=pending"), order);
}

#[test]
fn a_new_learner_can_start_with_any_project() {
    let project = earlier_course();
    add_echo(&project);
    let init = ["init", "workspace", "--no-git", "--language", "rust"];
    let mut command = project.command(&init);
    command
        .current_dir(project.path())
        .arg("--track")
        .arg(project.course_dir());
    let mut terminal = Terminal::run(project.path(), command);
    terminal.wait_for_text("Which roadmap?");
    terminal.send("\r");
    terminal.wait_for_text("A project, in Rust");
    terminal.send("project\r");
    terminal.wait_for_text("an echo server");
    terminal.send("echo\r");
    assert!(terminal.wait_for_exit().success());
    assert_eq!(project.json(&["progress"]).1["current"], "ping");
}

#[test]
fn update_adds_a_project_in_the_language_that_the_learner_uses() {
    for has_chosen in [true, false] {
        let project = earlier_course();
        if has_chosen {
            init(&project, &["--language", "sh"]);
        } else {
            init(&project, &[]);
            project.succeed(&["reset", "one", "--language", "sh"]);
        }
        add_echo(&project);
        assert_has(&project.succeed(&["update"]), "projects/echo/main.sh");
        assert_has(&project.fail(1, &["run", "ping"]), "Not started");
        write(&project.workspace().join("projects/echo/main.sh"), "edited");
        project.succeed(&["reset", "ping", "--yes"]);
        assert_has(&echo_config(&project), "language = \"sh\"");
    }
}

#[test]
fn the_starter_is_in_the_first_language_even_if_the_reference_is_in_another() {
    let project = workspace(&[]);
    assert_has(&echo_config(&project), "language = \"rust\"");
    let config = project.workspace().join("projects/echo/backlings.toml");
    write(&config, "start = [\"node\", \"main.js\"]\n");
    assert_has(
        &project.succeed(&["solution", "ping", "--spoil"]),
        "main.sh",
    );
}

#[test]
fn serve_prints_an_address_and_a_client_for_the_protocol() {
    let project = workspace(&[]);
    let serve = project.command(&["serve", "ping", "--port", "0"]);
    let screen = Terminal::run(&project.workspace(), serve).wait_for_text("`.");
    let (_, rest) = screen.split_once("echo at tcp://127.0.0.1:").unwrap();
    let (port, _) = rest.split_once('.').unwrap();
    assert_has(&screen, &format!("nc 127.0.0.1 {port}"));
    assert!(!screen.contains("DATA_DIR"), "{screen}");
}

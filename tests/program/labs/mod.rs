//! Tests labs with a fake `redis-server`. `deep` uses the real servers.

mod alternatives;
mod deep;
mod installing;
#[cfg(target_os = "linux")]
mod isolation;
mod kafka;
mod kubernetes;
#[cfg(target_os = "linux")]
mod monitoring;
mod outages;
mod serve;
mod terraform;

use std::fs;
use std::path::Path;

use rustix::process::{Signal, kill_process};
use serde_json::{Value, json};

pub use crate::support::fixtures::labs as fixture;
use crate::support::pty::Terminal;
use crate::support::pty::eventually;
use crate::support::scripts::write_script;
use crate::support::{TestProject, write};
use fixture::{bin, command, install_fake_redis, is_gone, lab, project, run, starts};

fn install_script(project: &TestProject, version: &str, body: &str) {
    let path = bin(project).join("redis-server");
    let script = format!("[ $1 = --version ] && echo v={version} && exit\n{body}");
    write_script(&path, &script);
}

fn run_json(project: &TestProject, args: &[&str]) -> Value {
    let output = command(project, args).arg("--format=json").output();
    serde_json::from_slice(&output.unwrap().stdout).unwrap()
}

fn save_answer(project: &TestProject, name: &str, answer: u32) {
    project.save(name, &format!("pub fn answer() -> u32 {{ {answer} }}"));
}

#[test]
fn asking_for_a_lab_without_its_server_says_how_to_install_it() {
    let project = project();
    let course = project.course_dir();
    let course = course.to_str().unwrap();
    for args in [
        &["run", "cache"][..],
        &["run", "cache", "--format=json"],
        &["check", "cache"],
        &["check", "first", "cache"],
        &["serve", "cache"],
        &["watch", "cache"],
        &["review", "cache"],
        &["--track", course, "dev", "check", "cache"],
    ] {
        let (code, text) = run(&project, args);
        assert_eq!(code, 3, "{args:?}: {text}");
        assert!(text.contains("backlings doctor"), "{args:?}: {text}");
    }
}

#[test]
fn a_lab_without_its_server_is_skipped() {
    let project = project();
    project.solve("first");
    let (_, text) = run(&project, &["run", "first"]);
    assert!(text.contains("cache is skipped for now"), "{text}");
    assert!(text.contains("next: last"), "{text}");

    project.solve("last");
    for args in [&["check"][..], &["check", "status=pending"]] {
        let (code, text) = run(&project, args);
        assert_eq!(code, 0, "{text}");
        assert!(
            text.contains("Skipped cache: Redis was not found"),
            "{text}"
        );
    }
    let checked = run_json(&project, &["check"]);
    assert_eq!(checked["skipped_labs"][0]["exercises"], json!(["cache"]));
    let listed = &run_json(&project, &["list"])["exercises"][1];
    assert_eq!(listed["server"], "redis");
    assert_eq!(listed["skipped"], true);

    install_script(&project, "7.0.0", "");
    assert_eq!(
        run_json(&project, &["list"])["exercises"][1]["skipped"],
        false
    );
}

#[test]
fn a_server_is_asked_for_its_version_once_until_doctor_finds_it_broken() {
    let project = project();
    let (calls, broken) = (bin(&project).join("calls"), bin(&project).join("broken"));
    let script = format!("echo >>{calls:?}; [ ! -e {broken:?} ] && echo v=7.0.0");
    write_script(&bin(&project).join("redis-server"), &script);

    project.solve("first");
    for _ in 0..2 {
        let (code, text) = run(&project, &["run", "first"]);
        assert_eq!(code, 0, "{text}");
    }
    assert_eq!(fs::read_to_string(&calls).unwrap().lines().count(), 1);

    write(&broken, "");
    run(&project, &["doctor"]);
    let listed = &run_json(&project, &["list"])["exercises"][1];
    assert_eq!(listed["skipped"], true);
}

#[test]
fn watch_mode_advances_past_a_lab_without_its_server() {
    let project = project();
    let watch = Terminal::run(&project.workspace(), command(&project, &["watch"]));
    watch.wait_for_text("· first");
    project.solve("first");
    watch.wait_for_text("cache is skipped for now");
    watch.send("\r");
    watch.wait_for_text("· last");
    project.solve("last");
    watch.wait_for_text("checked again: all pass");
}

#[test]
fn an_unusable_server_is_an_environment_error() {
    let project = project();
    install_script(&project, "6.2.1", "");
    let (code, text) = run(&project, &["run", "cache"]);
    assert_eq!(code, 3, "{text}");
    assert!(text.contains("6.2.1") && !text.contains("apt "), "{text}");

    install_script(&project, "7.0.0", "echo no memory; exit 1");
    let (code, text) = run(&project, &["run", "cache"]);
    assert_eq!(code, 3, "{text}");
    assert!(text.contains("no memory"), "{text}");
}

#[test]
fn watch_mode_keeps_a_server_only_while_it_is_needed() {
    let project = project();
    install_fake_redis(&project);
    save_answer(&project, "cache", 1);
    let watch = Terminal::run(&project.workspace(), command(&project, &["watch", "cache"]));
    watch.wait_for_text("REDISCLI_AUTH=");
    save_answer(&project, "cache", 2);
    watch.wait_for_text("left: 2");
    assert_eq!(starts(&project).len(), 1);

    kill_process(starts(&project)[0].0, Signal::KILL).unwrap();
    eventually("the server to be cleaned up", || {
        is_gone(&starts(&project)[0])
    });
    save_answer(&project, "cache", 3);
    watch.wait_for_text("left: 3");
    assert_eq!(starts(&project).len(), 2);

    watch.send("nn");
    eventually("the server to stop", || is_gone(&starts(&project)[1]));
}

#[test]
fn the_suggested_client_is_the_one_that_came_with_the_server() {
    let project = project();
    install_fake_redis(&project);
    let bin = bin(&project);
    fs::rename(bin.join("redis-server"), bin.join("valkey-server")).unwrap();
    let serve = Terminal::run(&project.workspace(), command(&project, &["serve", "cache"]));
    serve.wait_for_text("valkey-cli -u");
}

#[test]
fn a_served_lab_ends_when_backlings_is_killed() {
    let project = project();
    install_fake_redis(&project);
    let serve = Terminal::run(&project.workspace(), command(&project, &["serve", "cache"]));
    serve.wait_for_text("export BACKLINGS_REDIS_URL=redis://");
    assert!(!is_gone(&starts(&project)[0]));
    serve.signal(Signal::KILL);
    eventually("the server to stop", || is_gone(&starts(&project)[0]));
}

#[test]
fn dev_check_records_a_lab_only_if_it_ran() {
    let project = project();
    let course = project.course_dir();
    let args = ["--track", course.to_str().unwrap(), "dev", "check"];
    let check = || run_json(&project, &[&args[..], &["--write", "-j1"]].concat());
    let record = |name: &str| course.join(Path::new("solutions/01_basics").join(name));
    let files = |name: &str| fs::read_dir(record(name)).unwrap().count();

    let before = files("cache");
    let report = check();
    assert_eq!(report["skipped_labs"][0]["exercises"], json!(["cache"]));
    assert_eq!(report["exercises"][1]["judged"], false);
    assert_eq!(files("cache"), before);
    assert!(files("first") > before);

    install_fake_redis(&project);
    let report = check();
    assert_eq!(report["exercises"][1]["judged"], true);
    let findings = report["exercises"][1]["findings"].as_array().unwrap();
    for rule in ["environment", "solution", "agreement"] {
        assert!(
            findings.iter().all(|it| it["rule"] != rule),
            "{findings:#?}"
        );
    }
    assert_eq!(files("cache"), files("first"));
}

#[test]
fn labs_are_never_graded() {
    let project = project();
    install_script(&project, "7.0.0", "");
    let class = project.path().join("class");
    for name in ["first", "last"] {
        project.solve(name);
        let answer = fs::read_to_string(project.file(name)).unwrap();
        write(&class.join(format!("student/{name}.rs")), &answer);
    }
    let course = project.course_dir();
    let (course, class) = (course.to_str().unwrap(), class.to_str().unwrap());
    let (code, text) = run(&project, &["--track", course, "grade", class]);
    assert_eq!(code, 0, "{text}");
    assert!(text.contains("labs are not graded"), "{text}");
    let (code, text) = run(&project, &["--track", course, "grade", class, "cache"]);
    assert_eq!(code, 3, "{text}");
}

/// Slow enough for watch mode to want to start the failed test first, in a process of its own.
const SLOW_LAB_TESTS: &str = r#"
#[test]
fn slow() {
    let start = std::time::Instant::now();
    while start.elapsed().as_millis() < 250 {}
}

#[test]
fn failing() {
    let is_alone = std::env::args().any(|it| it == "--exact");
    panic!("answer {}, alone: {is_alone}.", super::answer());
}
"#;

#[test]
fn a_labs_tests_stay_in_one_process_after_a_failure() {
    let project = TestProject::new(&[lab("cache", "redis", SLOW_LAB_TESTS)]);
    install_fake_redis(&project);
    save_answer(&project, "cache", 1);
    let watch = Terminal::run(&project.workspace(), command(&project, &["watch"]));
    for answer in [1, 2] {
        save_answer(&project, "cache", answer);
        let screen = watch.wait_for("the verdict", |it| {
            it.contains(&format!("answer {answer},")) && it.contains("1 of 2 tests failed")
        });
        assert!(screen.contains("alone: false."), "{screen}");
    }
}

//! Tests the stages that run on request, with a script in place of Docker.

use std::process::Command;
use std::{fs, thread};

use serde_json::Value;

use super::{CHECK, assert_cleaned_up, calls, install_engine, serve_on};
use crate::support::pty::{Terminal, eventually};
use crate::support::{Exercise, TestProject, assert_has, stderr, stdout, write};

const STAGE_SETTINGS: &str = r#"
volume = "STORE"
defaults = { HOST = "0.0.0.0" }
after_restart = [{ method = "GET", path = "/{id}", status = 200, expect = { "/path" = "/seven" } }]
"#;

/// An engine whose containers run until they get a signal, and write their ports to `~/ports`.
const WORKING_ENGINE: &str = r#"
'image inspect'*) echo '{"Env": ["HOST=0.0.0.0", "STORE=/data"]}';;
run*) rm -f ~/signal; port=${6#*:}; echo ${port%:*} >>~/ports;;
kill*) echo $2 >~/signal;;
'container inspect'*) [ -e ~/signal ] && echo false 0 || echo true 0;;"#;

fn side_stage(name: &'static str, runtime: &str) -> Exercise {
    let keys =
        format!("kind = \"stage\"\nproject = \"counter\"\nside = true\nruns_in = \"{runtime}\"\n");
    let mut stage = Exercise::answer(name).with_toml(&keys);
    stage.files = vec![("README.md".into(), "# Run it\n\nFor real.\n".into())];
    stage.solution.remove(0);
    stage
}

/// Creates a project whose stage `one` is followed by `boxed` and `deployed`, which run its image.
pub(super) fn project() -> TestProject {
    let project = TestProject::course(&[]);
    let stages = vec![
        side_stage("boxed", "container"),
        side_stage("deployed", "cluster"),
    ];
    project.write_project_course_with(stages);
    let output = project.init(&[]);
    assert!(output.status.success(), "init: {}", stderr(&output));

    let folder = project.folder("one");
    let folder = folder.strip_prefix(project.workspace()).unwrap();
    let toml = project.course_dir().join(folder).join("exercise.toml");
    let settings = fs::read_to_string(&toml).unwrap() + CHECK + STAGE_SETTINGS;
    write(&toml, &settings);
    write(&project.own("Dockerfile"), "FROM scratch\n");
    write(&project.own("pod.yaml"), "");
    project
}

/// Returns a command that finds no program except those that the test has installed.
pub(super) fn command(project: &TestProject, args: &[&str]) -> Command {
    let bin = project.path().join("bin");
    let mut command = project.command(args);
    command.env("PATH", &bin).env("BACKLINGS_SERVER_PATH", &bin);
    command.env("HOME", project.path());
    command
}

pub(super) fn json(project: &TestProject, args: &[&str]) -> Value {
    let output = command(project, &[args, &["--format=json"]].concat()).output();
    let output = output.unwrap();
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", stderr(&output)))
}

/// Runs a stage, and returns its report.
#[track_caller]
pub(super) fn assert_run(project: &TestProject, stage: &str, verdict: &str, text: &str) -> Value {
    let report = json(project, &["run", stage]);
    assert_eq!(report["verdict"], verdict, "{report:#}");
    assert_has(&report.to_string(), text);
    report
}

/// Plays the service on each of the two ports that a script writes to `~/ports`.
pub(super) fn serve_twice(project: &TestProject, loses_data: bool) {
    let home = project.path().to_path_buf();
    thread::spawn(move || {
        for (index, path) in ["/seven", if loses_data { "" } else { "/seven" }]
            .into_iter()
            .enumerate()
        {
            let ports = || fs::read_to_string(home.join("ports")).unwrap_or_default();
            eventually("a port", || ports().matches('\n').count() > index);
            let port = ports().lines().nth(index).unwrap().to_string();
            let home = home.clone();
            thread::spawn(move || serve_on(&home, &port, path));
        }
    });
}

fn is_done(project: &TestProject, name: &str) -> bool {
    let done = command(project, &["list", "status=done", "--format=json"]).output();
    stdout(&done.unwrap()).contains(&format!("\"{name}\""))
}

#[test]
fn a_pass_completes_only_that_stage_and_leaves_nothing_behind() {
    let project = project();
    install_engine(&project, "docker", WORKING_ENGINE);
    serve_twice(&project, false);

    let report = assert_run(&project, "boxed", "passed", "");

    assert_eq!(report["recorded"], true);
    assert!(is_done(&project, "boxed") && !is_done(&project, "one"));
    let calls = calls(&project);
    assert_eq!(calls.matches(":/data localhost/backlings-").count(), 2);
    assert!(!calls.contains("--env=HOST"), "{calls}");
    assert_cleaned_up(&calls);
}

#[test]
fn data_that_doesnt_outlive_the_container_fails() {
    let project = project();
    install_engine(&project, "docker", WORKING_ENGINE);
    serve_twice(&project, true);

    let report = assert_run(&project, "boxed", "tests_failed", "has lost the data");

    assert_has(
        &report["failures"].to_string(),
        "the_data_outlives_the_container",
    );
}

#[test]
fn an_image_needs_its_own_settings() {
    let project = project();
    install_engine(&project, "podman", "");

    assert_run(&project, "boxed", "tests_failed", "set HOST and STORE");

    let calls = calls(&project);
    assert!(!calls.contains("podman run") && !calls.contains("--layers"));
}

#[test]
fn settings_that_cant_be_read_are_not_the_learners_fault() {
    let project = project();
    install_engine(&project, "docker", "'image inspect'*) echo garbled;;");

    assert_run(&project, "boxed", "environment", "`docker image` failed");
}

#[test]
fn a_missing_engine_is_told_apart_from_one_that_isnt_running() {
    let project = project();
    let doctor = || stdout(&command(&project, &["doctor"]).output().unwrap());
    let is_passed_over = || json(&project, &["list", "boxed"])["exercises"][0]["skipped"] == true;

    assert_run(&project, "boxed", "environment", "neither docker nor");
    assert_has(&doctor(), "neither docker nor");
    assert!(is_passed_over());

    let stopped = "ps*) echo Cannot connect to the Docker daemon >&2; exit 1;;";
    install_engine(&project, "docker", stopped);
    assert_run(&project, "boxed", "environment", "isn't running");
    assert_has(&doctor(), "isn't running");
    assert!(!is_passed_over());
}

#[test]
fn a_project_that_needs_a_server_is_not_blamed() {
    let project = project();
    install_engine(&project, "docker", "");
    let config = project.read_own("backlings.toml") + "servers = [\"postgres\"]\n";
    write(&project.own("backlings.toml"), &config);

    for stage in ["boxed", "deployed"] {
        let report = assert_run(&project, stage, "environment", "now needs PostgreSQL");
        assert_eq!(report["recorded"], false);
    }
    assert_eq!(calls(&project), "");
}

#[test]
fn no_other_command_builds_the_image() {
    let project = project();
    install_engine(&project, "docker", "");

    for (args, text) in [
        (&["check", "boxed"][..], "backlings run boxed"),
        (&["solution", "boxed", "--spoil"], "backlings solution one"),
        (&["run", "boxed", "--test", "builds"], "without `--test`"),
        (&["show", "boxed"], "the image builds"),
        (&["hint", "boxed"], "hint 1 of 2"),
    ] {
        let output = command(&project, args).output().unwrap();
        assert_has(&(stdout(&output) + &stderr(&output)), text);
    }
    assert_eq!(calls(&project), "");
}

#[test]
fn watch_mode_only_builds_after_a_key_and_cleans_up_after_ctrl_c() {
    let project = project();
    let endless_build = "build*) echo 'Step 2/5 : RUN make'; exec tail -f /dev/null;;";
    install_engine(&project, "docker", endless_build);
    let mut watch = Terminal::run(&project.workspace(), command(&project, &["watch", "boxed"]));
    watch.wait_for_text("Press e");
    assert_eq!(calls(&project), "");

    watch.send("e");
    watch.wait_for_text("Building the image: 2/5 RUN make");
    watch.send("\x03");

    watch.wait_for_exit();
    assert_cleaned_up(&calls(&project));
}

#[test]
fn a_small_screen_shows_why_a_build_failed() {
    let project = project();
    let build = "build*) echo 'Step 2/5 : RUN make'; echo 'error: no such crate'; seq 50; exit 1;;";
    install_engine(&project, "docker", build);
    let watch = Terminal::run(&project.workspace(), command(&project, &["watch", "boxed"]));
    watch.wait_for_text("Press e");
    watch.resize(89, 14);

    watch.send("e");

    let screen = watch.wait_for_text("The build failed at `RUN make`");
    assert_has(&screen, "error: no such crate");
}

//! Tests the container check with scripts in place of Docker and Podman. `deep` uses the real ones.

mod cluster;
#[cfg(target_os = "linux")]
mod deep;
mod stage;

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, thread};

use serde_json::Value;

use super::{install, real, with_scripts};
use crate::support::decoy::Decoy;
use crate::support::fixtures::projects::{pass, script};
use crate::support::pty::eventually;
use crate::support::{TestProject, assert_has, write};

const CHECK: &str = r#"
[real]
check = "container"
manifest = "pod.yaml"
port = 8080
env = { DATA_DIR = "/mnt/data" }
tmpfs = ["/mnt/data"]
health = { method = "GET", path = "/health", status = 200, save = { id = "/id" } }
requests = [{ method = "GET", path = "/{id}", status = 200, expect = { "/path" = "/seven" } }]
in_flight = { method = "POST", path = "/", body = "{}", status = 200 }
"#;

fn project() -> TestProject {
    project_that_checks("one")
}

fn project_that_checks(stage: &str) -> TestProject {
    let project = TestProject::with_project();
    let folder = project.folder(stage);
    let folder = folder.strip_prefix(project.workspace()).unwrap();
    let toml = project.course_dir().join(folder).join("exercise.toml");
    write(&toml, &(fs::read_to_string(&toml).unwrap() + CHECK));
    write(&project.own("Dockerfile"), "FROM scratch\n");
    write(&project.own("pod.yaml"), "");
    project
}

/// Returns a command that finds no program except those that the test has installed.
fn check(project: &TestProject) -> Command {
    let mut command = project.command(&["run", "one", "--real", "--format=json"]);
    let bin = project.path().join("bin");
    command.env("PATH", &bin).env("BACKLINGS_SERVER_PATH", &bin);
    command.env("HOME", project.path());
    command
        .env_remove("DOCKER_HOST")
        .env_remove("DOCKER_CONTEXT");
    command
}

/// Installs a local engine that logs its calls, and whose containers exit at once. `cases` are
/// branches of a shell `case` that take precedence.
fn install_engine(project: &TestProject, name: &str, cases: &str) {
    let body = format!(
        r#"echo {name} "$*" @ $DOCKER_HOST $DOCKER_CONTEXT $BUILDX_BUILDER $CONTAINER_HOST $CONTAINER_CONNECTION >>~/calls
case "$*" in
{cases}
--help) echo --runtime-flag;;
context*) echo unix:///fake.sock;;
"image inspect"*) echo '{{"ExposedPorts": {{"3000/tcp": {{}}}}}}';;
"container inspect"*) echo false 7;;
logs*) echo libssl is missing >&2;;
esac"#
    );
    install(project, name, "28.0.0", &body);
}

/// Returns the calls since the last time.
fn calls(project: &TestProject) -> String {
    let path = project.path().join("calls");
    let calls = fs::read_to_string(&path).unwrap_or_default();
    write(&path, "");
    calls
}

#[track_caller]
fn assert_verdict(command: &mut Command, verdict: &str, text: &str) {
    let report = real(command);
    assert_eq!(report["verdict"], verdict, "{report:#}");
    assert_has(&report.to_string(), text);
}

/// Asserts that the last three calls remove the container, the volume and the image.
#[track_caller]
fn assert_cleaned_up(calls: &str) {
    let (_, label) = calls.split_once("--label=").unwrap();
    let (name, _) = label.split_once(' ').unwrap();
    let kinds = ["image rm", "volume rm", "container rm"];
    for (call, kind) in calls.lines().rev().zip(kinds) {
        assert!(call.contains(kind) && call.contains(name), "{calls}");
    }
}

#[test]
fn a_stage_that_has_passed_reruns_no_earlier_stage_before_the_build() {
    let project = project_that_checks("two");
    let engine = "case $1 in context) echo unix:///fake.sock;; build) exit 1;; esac";
    install(&project, "docker", "28.0.0", engine);
    let run = |args: &[&str]| -> Value {
        let args = [&["run", "two", "--format=json"], args].concat();
        let output = with_scripts(&project, &args).output().unwrap();
        serde_json::from_slice(&output.stdout).unwrap()
    };
    project.succeed(&["reset", "one", "--language", "sh"]);
    write(&project.own("Dockerfile"), "FROM scratch\n");

    pass(&project, "two", "one two");
    write(&project.own("main.sh"), &script("two"));

    let report = run(&["--real"]);
    assert_eq!(report["verdict"], "passed", "{report:#}");
    assert_eq!(report["recorded"], false);
    assert_has(&report["real"].to_string(), "docker build");
    assert_eq!(run(&[])["verdict"], "tests_failed");
}

#[test]
fn a_remote_docker_is_never_used() {
    let project = project();
    let remote = Decoy::new().url().replace("http", "tcp");
    assert_verdict(&mut check(&project), "environment", "neither docker nor");
    install_engine(
        &project,
        "docker",
        &format!("context*prod) echo {remote};;"),
    );
    for (name, value) in [("DOCKER_HOST", &*remote), ("DOCKER_CONTEXT", "prod")] {
        assert_verdict(check(&project).env(name, value), "environment", &remote);
    }
    install_engine(&project, "docker", &format!("context*) echo {remote};;"));
    assert_verdict(&mut check(&project), "environment", "local engine");
    assert!(
        calls(&project)
            .lines()
            .all(|it| it.starts_with("docker context inspect"))
    );

    install_engine(&project, "podman", "");
    assert_verdict(
        check(&project).env("CONTAINER_HOST", &remote),
        "failed",
        "podman build",
    );
    assert!(!calls(&project).contains(&remote));
}

#[test]
fn a_podman_client_only_connects_to_a_local_machine() {
    let (project, decoy) = (project(), Decoy::new());
    let uri = decoy.url().replace("http://", "ssh://core@");
    for (is_machine, verdict) in [(false, "environment"), (true, "failed")] {
        let list = serde_json::json!([{"Name": "vm", "URI": uri, "Default": true, "IsMachine": is_machine}]);
        install_engine(
            &project,
            "podman",
            &format!("--help) ;; system*) echo '{list}';;"),
        );
        assert_eq!(real(&mut check(&project))["verdict"], verdict);
        let calls = calls(&project);
        assert_eq!(
            calls.lines().nth(2),
            is_machine.then_some("podman ps --quiet @ vm")
        );
    }
}

#[test]
fn a_container_that_exits_is_reported_with_its_log_and_removed() {
    let project = project();
    install_engine(&project, "docker", "");
    let text = r"exited with status 7\nLog:      libssl is missing";
    assert_verdict(
        check(&project).env("BUILDX_BUILDER", "cloud"),
        "failed",
        text,
    );
    let calls = calls(&project);
    assert_has(&calls, " . @ unix:///fake.sock default\n");
    assert_has(&calls, "--publish=127.0.0.1:");
    assert_has(&calls, ":3000 --env=PORT=3000 --env=DATA_DIR=/mnt/data");
    assert_cleaned_up(&calls);
}

#[test]
fn the_learner_is_only_blamed_for_their_own_files() {
    let project = project();
    for (command, error, verdict) in [
        ("ps", "Cannot connect to the Docker daemon", "environment"),
        ("build", "dial tcp: no such host", "environment"),
        ("build", "carg: not found", "failed"),
        ("'image inspect'", "no such template", "environment"),
        ("run", "port is already allocated", "environment"),
        ("run", "executable file not found", "failed"),
    ] {
        install_engine(
            &project,
            "docker",
            &format!("{command}*) echo {error} >&2; exit 1;;"),
        );
        assert_verdict(&mut check(&project), verdict, error);
    }
    fs::remove_file(project.own("Dockerfile")).unwrap();
    assert_verdict(
        &mut check(&project),
        "failed",
        "Create projects/counter/Dockerfile",
    );
}

#[test]
fn a_failed_build_is_classified_by_its_phase() {
    let project = project();
    let metadata = "------\n > [internal] load metadata for docker.io/library/rust:1:\n------";
    let layer = " > [build 1/4] FROM docker.io/library/rust:1@sha256:0a:";
    let from = "[1/2] STEP 1/2: RUN true\n[2/2] STEP 1/3: FROM debian";
    let run = "#2 [internal] load metadata for rust\n > [build 3/4] RUN make:";
    for (step, error, verdict) in [
        (metadata, "unexpected status: 429", "environment"),
        (metadata, "helper: executable file not found", "environment"),
        (metadata, "rust:1: not found", "failed"),
        (layer, "connection reset by peer", "environment"),
        (from, "unexpected EOF", "environment"),
        (from, "manifest unknown", "failed"),
        ("Step 1/9 : FROM rust", "proxy error", "environment"),
        (" > exporting to image:", "read-only", "environment"),
        ("", "error getting credentials", "environment"),
        ("", "dockerfile parse error on line 1", "failed"),
        (run, "test of connection reset and credentials", "failed"),
        (run, "dial tcp 127.0.0.1:5432: connection refused", "failed"),
        (run, "Could not resolve host", "environment"),
        ("STEP 2/3: COPY a b", "no such file", "failed"),
    ] {
        let build = format!("build*) echo '{step}\nERROR: {error}' >&2; exit 1;;");
        install_engine(&project, "docker", &build);
        assert_verdict(&mut check(&project), verdict, error);
    }
}

/// Plays the container's service, on the port that the engine writes to `home/port`.
fn serve_as_container(home: PathBuf) {
    let port = || fs::read_to_string(home.join("port")).unwrap_or_default();
    eventually("the container to start", || port().ends_with('\n'));
    serve_on(&home, port().trim(), "/seven");
}

/// Plays a service that has stored `path`. Once `home/signal` exists, it only finishes the request in
/// flight.
fn serve_on(home: &Path, port: &str, path: &'static str) {
    let listener = TcpListener::bind(format!("127.0.0.1:{port}")).unwrap();
    write(&home.join(format!("listening-{port}")), "");
    for mut stream in listener.incoming().flatten() {
        if home.join("signal").exists() {
            return;
        }
        thread::spawn(move || {
            let (mut reader, mut head) = (BufReader::new(&stream), String::new());
            while reader.read_line(&mut head)? > 2 {}
            if head.starts_with("POST") {
                reader.read_exact(&mut [0; 2])?;
            }
            let body = serde_json::json!({"id": "seven", "path": path});
            stream.write_all(format!("HTTP/1.0 200 OK\r\n\r\n{body}").as_bytes())
        });
    }
}

#[test]
fn the_container_is_stopped_with_the_images_stop_signal() {
    for (configured, sent, status, verdict) in [
        ("", "TERM", 143, "passed"),
        ("SIGQUIT", "QUIT", 0, "passed"),
        ("2", "INT", 130, "passed"),
        ("SIGINT", "INT", 143, "failed"),
    ] {
        let project = project();
        let cases = format!(
            r#"'image inspect'*) echo '{{"StopSignal": "{configured}"}}';;
run*) port=${{6#*:}}; echo ${{port%:*}} >~/port;;
kill*) echo $2 >~/signal;;
'container inspect'*) [ -e ~/signal ] && echo false {status} || echo true 0;;"#
        );
        install_engine(&project, "docker", &cases);
        let home = project.path().to_path_buf();
        thread::spawn(|| serve_as_container(home));
        assert_verdict(&mut check(&project), verdict, &format!("SIG{sent} during"));
        assert_has(&calls(&project), &format!("kill --signal={sent} "));
    }
}

#[test]
fn the_report_says_what_was_skipped_or_left_behind() {
    let project = project();
    install_engine(&project, "docker", "'image rm'*) exit 1;;");
    let config = project.read_own("backlings.toml") + "servers = [\"postgres\"]\n";
    write(&project.own("backlings.toml"), &config);
    let messages = real(&mut check(&project))["messages"].to_string();
    for text in [
        "not started",
        "Run `docker image rm",
        "pod.yaml wasn't validated",
    ] {
        assert_has(&messages, text);
    }
}

#[test]
fn ctrl_c_removes_the_container_and_the_image() {
    let project = project();
    for cases in [
        "build*) kill -INT $PPID; exec tail -f /dev/null;;",
        "'container inspect'*) kill -INT $PPID; echo true 0;;",
    ] {
        install_engine(&project, "docker", cases);
        assert_eq!(check(&project).output().unwrap().status.code(), Some(130));
        assert_cleaned_up(&calls(&project));
    }
}

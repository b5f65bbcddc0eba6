//! Uses the references in Chromium and from a shell, and gets paged by a real Prometheus and Alertmanager.

use std::fs;
use std::net::TcpStream;
use std::process::Command;

use rustix::process::{Pid, Signal, kill_process};

use super::{address_after, call};
use crate::support::browser::browser;
use crate::support::installers::{SERVERS, install, with_servers};
use crate::support::pty::Terminal;
use crate::support::pty::eventually;
use crate::support::{TestProject, assert_has, stderr, stdout, write};

fn workspace() -> TestProject {
    let project = TestProject::course(&[]);
    project.succeed(&["init", "workspace", "--no-git", "--roadmap=junior"]);
    project
}

/// Runs `serve` in a terminal so tall that nothing scrolls away.
fn serve(project: &TestProject, stage: &str, server_path: &str) -> Terminal {
    let mut command = project.command(&["serve", stage, "--port=0", "--empty"]);
    command.env("BACKLINGS_SERVER_PATH", server_path);
    command.env("BREAKER_COOLDOWN_MS", "1000");
    let terminal = Terminal::run(&project.workspace(), command);
    terminal.set_size(200, 1000);
    terminal
}

fn install_playwright() -> String {
    install(&[(
        "playwright/bin",
        "python3 -m venv playwright && \
         playwright/bin/pip install --disable-pip-version-check playwright",
    )])
}

#[test]
#[ignore = "needs outside tools"]
fn deep_chat_page_talks_to_a_tcp_client() {
    let (bin, project, stage) = (install_playwright(), workspace(), "chat_websocket");
    project.succeed(&["solution", stage, "--spoil", "--take", "--language=python"]);
    // The first build may take longer than a terminal waits.
    project.succeed(&["run", stage, "--test", "the_handshake"]);
    let terminal = serve(&project, stage, "");
    let page = address_after(&terminal, "chat page is at");
    let screen = terminal.wait_for_text("Connect with");
    let (_, rest) = screen.split_once("tcp://127.0.0.1:").unwrap();
    let (port, _) = rest.split_once(|it: char| !it.is_ascii_digit()).unwrap();
    let mut script = Command::new(format!("{bin}/python"));
    script.current_dir(env!("CARGO_MANIFEST_DIR"));
    script.args([
        "-B",
        "tests/program/projects/serving/chat_page.py",
        &page,
        port,
    ]);
    let output = script.arg(browser()).output().unwrap();
    assert!(output.status.success(), "{}", stderr(&output));
}

#[test]
#[ignore = "needs outside tools"]
fn deep_web_client_works_with_an_early_and_a_complete_service() {
    let bin = install_playwright();
    let project = workspace();
    for stage in ["conduit_login", "conduit_articles", "conduit_feed"] {
        project.succeed(&["solution", stage, "--spoil", "--take"]);
        // The first build may take longer than a terminal waits.
        project.succeed(&["run", "conduit_health"]);
        let terminal = serve(&project, stage, "");
        let client = address_after(&terminal, "web client is at");
        let mut script = Command::new(format!("{bin}/python"));
        script.args(["-c", include_str!("web_client.py"), stage, &client]);
        let output = script.arg(browser()).output().unwrap();
        assert!(output.status.success(), "{stage}: {}", stderr(&output));
    }
}

/// `BACKLINGS_PASTE_STAGES` is a regular expression that selects the stages.
#[test]
#[ignore = "needs outside tools"]
fn deep_pasted_commands_work_against_the_references() {
    let stages = std::env::var("BACKLINGS_PASTE_STAGES");
    let stages = stages.unwrap_or("(conduit|chat|httpd|respd|gateway)_.*".into());
    let project = workspace();
    let backlings = with_servers(&project, &[]);

    let mut script = Command::new("python3");
    for (name, value) in backlings.get_envs() {
        match value {
            Some(value) => script.env(name, value),
            None => script.env_remove(name),
        };
    }
    script.args(["-c", include_str!("paste.py")]);
    script.arg(backlings.get_program());
    script.arg(env!("CARGO_MANIFEST_DIR"));
    script.arg(project.workspace()).arg(stages);
    assert!(script.status().unwrap().success());
}

#[test]
#[ignore = "needs outside tools"]
fn deep_killed_replica_drops_requests_until_its_lease_expires() {
    let stage = "conduit_gateway";
    let project = workspace();
    project.succeed(&["solution", stage, "--spoil", "--take", "--language=python"]);
    // The first build may take longer than a terminal waits.
    let mut build = with_servers(&project, &["run", stage, "--test", "no_such_test"]);
    build.output().unwrap();

    let command = with_servers(&project, &["serve", stage, "--port=0"]);
    let terminal = Terminal::run(&project.workspace(), command);
    terminal.set_size(200, 1000);
    terminal.wait_for_text("(replica B) is active");
    let screen = terminal.wait_for_text("every request succeeds");

    let (_, overview) = screen.split_once("replica B      http").unwrap();
    let pid = overview.split(['(', ')']).nth(1).unwrap();
    let pid = Pid::from_raw(pid.trim_start_matches("PID ").parse().unwrap());
    kill_process(pid.unwrap(), Signal::KILL).unwrap();

    let screen = terminal.wait_for_text("requests failed (502)");
    assert!(!screen.contains("Parent changed"), "{screen}");
}

/// The command that reproduces a failed test of the worker sets `ROLE`.
#[test]
#[ignore = "needs outside tools"]
fn deep_worker_role_gives_the_main_port_to_the_worker() {
    let stage = "conduit_outbox";
    let project = workspace();
    project.succeed(&["solution", stage, "--spoil", "--take", "--language=python"]);
    // The first build may take longer than a terminal waits.
    let mut build = with_servers(&project, &["run", stage, "--test", "no_such_test"]);
    build.output().unwrap();

    let mut command = with_servers(&project, &["serve", stage, "--port=0"]);
    command.env("ROLE", "worker");
    let terminal = Terminal::run(&project.workspace(), command);
    terminal.set_size(200, 1000);

    let main = address_after(&terminal, "Serving conduit at");
    let replica = address_after(&terminal, "replica A     ");
    assert_has(&call(&main, "GET /health"), " 200 ");
    assert_has(&call(&main, "GET /api/tags"), " 404 ");
    assert_has(&call(&replica, "GET /api/tags"), " 200 ");
}

#[test]
#[ignore = "needs outside tools"]
fn deep_monitoring_pages_for_an_outage_and_resolves() {
    let stage = "conduit_metrics";
    let project = workspace();
    project.succeed(&["solution", stage, "--spoil", "--take"]);
    let mut inspect = with_servers(&project, &["inspect", stage, "--format=json"]);
    let output = inspect.output().unwrap();
    assert!(output.status.success(), "{}", stderr(&output));
    let dashboard: serde_json::Value = stdout(&output).parse().unwrap();
    assert_eq!(dashboard["objectives"][0]["met"], true);

    let file = project
        .workspace()
        .join("projects/conduit/monitoring/alerts.yml");
    let rules = fs::read_to_string(&file).unwrap();
    write(&file, &rules.replace("max(", "maximum("));
    let mut terminal = serve(&project, stage, SERVERS.to_str().unwrap());
    let service = address_after(&terminal, "Serving conduit at");
    assert_has(&call(&service, "GET /health"), " 200 ");
    let screen = terminal.wait_for_text("unknown function with name \"maximum\"");
    assert_has(&screen, "it rejected your rules");

    let rules = rules.replace("[2m]", "[20s]").replace("for: 5m", "for: 5s");
    write(&file, &format!("\u{feff}{}", rules.replace('\n', "\r\n")));
    terminal.wait_for("a second start", |screen| {
        screen.matches("will appear here").count() == 2
    });
    let controls = address_after(&terminal, "curl -X PUT");
    assert_has(&call(&controls, "PUT /outages/nothing"), " 404 ");
    call(&controls, "PUT /traffic");
    terminal.wait_for_text("comments get 201");
    call(&controls, "PUT /outages/moderation");
    terminal.wait_for_text("FIRING ConduitHighErrorRate severity=page");
    terminal.wait_for_text("of Conduit's requests are failing");
    call(&controls, "DELETE /outages/moderation");
    terminal.wait_for_text("RESOLVED ConduitHighErrorRate");

    let [client, prometheus, alertmanager] = ["web client", "Prometheus", "Alertmanager"]
        .map(|name| address_after(&terminal, &format!("{name} is at")));
    assert_has(&call(&client, "GET /api/articles"), "Simulated traffic");
    assert_has(
        &call(&prometheus, "GET /api/v1/query?query=count(up)"),
        "\"2\"]",
    );
    assert_has(
        &call(&alertmanager, "GET /api/v2/status"),
        "\"status\":\"disabled\"",
    );
    terminal.signal(Signal::KILL);
    terminal.wait_for_exit();
    for address in [prometheus, alertmanager] {
        eventually("the server to end", || {
            TcpStream::connect(&address).is_err()
        });
    }
}

//! Serves and inspects `parcels_paging`, with the real Prometheus and Alertmanager.

use std::fs;
use std::net::{TcpListener, TcpStream};
use std::path::PathBuf;

use rustix::process::Signal;
use serde_json::Value;

use super::{address_after, call};
use crate::support::installers::{keep_dependencies, with_servers};
use crate::support::pty::{Terminal, eventually};
use crate::support::{TestProject, assert_has, stderr, stdout, write};

const STAGE: &str = "parcels_paging";

/// Returns a workspace that has the Python reference as of `stage`, and has built it.
fn workspace_after(stage: &str) -> TestProject {
    let project = TestProject::course(&[]);
    project.succeed(&["init", "workspace", "--no-git", "--roadmap=senior"]);
    keep_dependencies(&project.workspace(), &format!("paging-after-{stage}"));
    project.succeed(&["solution", stage, "--spoil", "--take", "--language=python"]);

    // The first build may take longer than a terminal waits.
    with_servers(&project, &["inspect", STAGE])
        .output()
        .unwrap();
    project
}

fn monitoring_file(project: &TestProject, name: &str) -> PathBuf {
    let dir = project.workspace().join("projects/parcels/monitoring");
    dir.join(name)
}

/// Runs `serve` in a terminal so tall that nothing scrolls away.
fn serve(project: &TestProject) -> Terminal {
    let command = with_servers(project, &["serve", STAGE, "--port=0"]);
    let terminal = Terminal::run(&project.workspace(), command);
    terminal.set_size(200, 1000);
    terminal
}

fn inspect(project: &TestProject) -> Value {
    let mut command = with_servers(project, &["inspect", STAGE, "--format=json"]);
    let output = command.output().unwrap();
    assert!(output.status.success(), "{}", stderr(&output));
    stdout(&output).parse().unwrap()
}

/// Checks that the signal ends the servers and every replica.
fn assert_ends_everything(project: &TestProject, mut terminal: Terminal, signal: Signal) {
    let labels = ["Prometheus   ", "Alertmanager ", "curl -X PUT"];
    let addresses = labels.map(|label| address_after(&terminal, label));
    let root = project.path().canonicalize().unwrap();
    let count_processes = || {
        let processes = fs::read_dir("/proc").unwrap().flatten();
        let dirs = processes.filter_map(|it| fs::read_link(it.path().join("cwd")).ok());
        dirs.filter(|dir| dir.starts_with(&root)).count()
    };
    assert!(count_processes() > 3, "backlings and three replicas");

    terminal.signal(signal);
    terminal.wait_for_exit();

    eventually("the replicas to end", || count_processes() == 0);
    for address in addresses {
        eventually("the server to end", || {
            TcpStream::connect(&address).is_err()
        });
    }
}

#[test]
#[ignore = "needs outside tools"]
fn deep_paging_drill_pages_for_an_outage_and_resolves() {
    let project = workspace_after(STAGE);
    let dashboard = inspect(&project);
    let outage_start = dashboard["changes"][1]["at"].as_f64().unwrap();
    assert!(dashboard["alert"]["firing_since"].as_f64().unwrap() > outage_start);
    assert_eq!(dashboard["alert"]["firing"], false);
    assert!(!dashboard.to_string().contains("why_empty"), "{dashboard}");

    let terminal = serve(&project);
    let controls = address_after(&terminal, "curl -X PUT");
    terminal.wait_for_text("3 of 3 replicas can be scraped");
    terminal.wait_for_text("FIRING Watchdog");
    assert_has(&call(&controls, "PUT /outages/nothing"), " 404 ");

    call(&controls, "PUT /outages/routing");
    terminal.wait_for_text("FIRING ParcelsHighErrorRate");
    terminal.wait_for_text("runbook_url: ");
    call(&controls, "DELETE /outages/routing");
    terminal.wait_for_text("RESOLVED ParcelsHighErrorRate");

    call(&controls, "PUT /outages/service");
    let screen = terminal.wait_for_text("FIRING ParcelsDown");
    assert_eq!(screen.matches("FIRING Watchdog").count(), 1, "{screen}");
    assert_ends_everything(&project, terminal, Signal::KILL);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_paging_tests_that_wait_at_once_use_different_ports() {
    let project = workspace_after("parcels_tracing");
    project.succeed(&["solution", STAGE, "--spoil", "--part", "--take"]);

    let output = with_servers(&project, &["run", STAGE]).output().unwrap();

    let text = stdout(&output) + &stderr(&output);
    assert_has(&text, "grpc_server_handling_seconds_count must count");
    assert!(!text.contains("already in use"), "{text}");
}

#[test]
#[ignore = "needs outside tools"]
fn deep_paging_drill_runs_before_the_stage_is_done() {
    let project = workspace_after("parcels_tracing");
    let output = with_servers(&project, &["inspect", STAGE]).output();
    assert_has(&stderr(&output.unwrap()), "must serve /metrics");

    let terminal = serve(&project);
    terminal.wait_for_text("Prometheus has no rules");
    terminal.wait_for_text("Alertmanager has no routes");
    terminal.wait_for_text("0 of 3 replicas can be scraped");

    let rules = monitoring_file(&project, "rules.yml");
    let watchdog = "groups: [{name: a, rules: [{alert: Watchdog, expr: vector(1)}]}]\n";
    write(&rules, &watchdog.replace("vector", "vektor"));
    terminal.wait_for_text("unknown function with name \"vektor\"");

    // This listener stands for a real system, which no receiver may reach.
    let outside = TcpListener::bind("127.0.0.1:0").unwrap();
    let routes = format!(
        "route: {{receiver: a}}\n\
         receivers: [{{name: a, webhook_configs: [{{url: 'http://{}/'}}]}}]\n",
        outside.local_addr().unwrap()
    );
    write(&monitoring_file(&project, "alertmanager.yml"), &routes);
    write(&rules, watchdog);
    terminal.wait_for_text("Watchdog is firing");
    terminal.wait_for_text("only reaches its own hosts");
    outside.set_nonblocking(true).unwrap();
    assert!(outside.accept().is_err());

    assert_ends_everything(&project, terminal, Signal::INT);
}

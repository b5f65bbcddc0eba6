//! Tests which variables of the learner's shell a service gets.

use std::fs;

use super::fixture::{SH_CONFIG, run_with};
use crate::support::pty::Terminal;
use crate::support::{TestProject, assert_has_all, write};

/// The course defines `STORE_*`.
const SHELL: [(&str, &str); 7] = [
    ("AWS_SECRET_ACCESS_KEY", "from-shell"),
    ("GITHUB_TOKEN", "from-shell"),
    ("MY_FLAG", "from-shell"),
    ("PGPASSWORD", "from-shell"),
    ("SSL_CERT_DIR", "from-shell"),
    ("STORE_SIZE", "from-shell"),
    ("STORE_URL", "postgres://from-shell@127.0.0.1:1/real"),
];

fn project_with(setting: &str) -> TestProject {
    let project = TestProject::with_script_project();
    let script =
        "#!/bin/sh\nenv | grep from-shell | cut -d= -f1 | sort >seen.log\necho hello one\n";
    write(&project.own("main.sh"), script);
    let config = format!("{SH_CONFIG}{setting}");
    write(&project.own("backlings.toml"), &config);
    project
}

fn seen(project: &TestProject) -> Vec<String> {
    let names = fs::read_to_string(project.own("seen.log")).unwrap();
    names.lines().map(String::from).collect()
}

/// Runs `serve` until the service has recorded its variables, and returns the screen.
fn serve(project: &TestProject) -> String {
    let mut command = project.command(&["serve", "one", "--port=0"]);
    command.envs(SHELL);
    Terminal::run(&project.workspace(), command).wait_for_text("hello one")
}

#[test]
fn the_tests_pass_on_only_the_tools_settings_and_serve_adds_the_projects() {
    let project = project_with("");
    run_with(&project, &SHELL, 0);
    assert_eq!(seen(&project), ["SSL_CERT_DIR"]);

    let screen = serve(&project);
    assert_eq!(seen(&project), ["SSL_CERT_DIR", "STORE_SIZE"]);
    assert_has_all(&screen, &["Ignoring STORE_URL", "pass_env"]);
}

#[test]
fn the_learner_can_pass_on_others_but_not_change_the_tests_settings() {
    let project = project_with("pass_env = ['MY_*', 'PGPASSWORD', 'STORE_URL']");
    let in_tests = ["MY_FLAG", "PGPASSWORD", "SSL_CERT_DIR"];
    run_with(&project, &SHELL, 0);
    assert_eq!(seen(&project), in_tests);

    serve(&project);
    let served = [&in_tests[..], &["STORE_SIZE", "STORE_URL"]].concat();
    assert_eq!(seen(&project), served);
}

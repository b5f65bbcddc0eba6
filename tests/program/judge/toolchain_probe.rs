//! Tests a `rustc` that hangs or fails when backlings asks about it.

use std::fs;

use crate::support::pty::{Terminal, eventually};
use crate::support::scripts::{path_with, write_script};
use crate::support::{Exercise, TestProject, assert_has, one_line, stderr, stdout};

/// Starts watch mode with a `rustc` that adds a line to the file `probes`, and then runs `script`.
fn watch_with_rustc(script: &str) -> (TestProject, Terminal) {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let (bin, log) = (project.path().join("bin"), project.path().join("probes"));
    let script = format!("pwd -P >> '{}'\n{script}", log.display());
    write_script(&bin.join("rustc"), &script);
    let mut command = project.command(&["watch"]);
    command.env("PATH", path_with(&bin));
    let terminal = Terminal::run(&project.workspace(), command);
    (project, terminal)
}

/// Counts the probes in the workspace. After a failure, there is another one in the root directory.
fn probes(project: &TestProject) -> usize {
    let log = fs::read_to_string(project.path().join("probes")).unwrap_or_default();
    log.lines().filter(|dir| *dir != "/").count()
}

#[test]
fn quitting_does_not_wait_for_a_probe() {
    // This prints until backlings has exited and closed the pipe.
    let (project, mut terminal) = watch_with_rustc("while echo; do sleep 1; done");
    eventually("the probe starts", || probes(&project) > 0);
    terminal.send("q");
    assert!(terminal.wait_for_exit().success());
}

#[test]
fn a_failed_probe_is_repeated_once_for_each_save() {
    let (project, terminal) = watch_with_rustc("echo uninstalled >&2; exit 1");
    terminal.wait_for_text("uninstalled");
    assert_eq!(probes(&project), 1);
    write_script(
        &project.path().join("bin/rustc"),
        "echo incomplete >&2; exit 1",
    );
    project.solve("first");
    terminal.wait_for_text("incomplete");
}

#[test]
fn a_probe_that_hangs_is_an_environment_error() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let bin = project.path().join("bin");
    write_script(&bin.join("rustc"), "sleep 1000");
    project.solve("first");

    let mut command = project.command(&["run", "first"]);
    let output = command.env("PATH", path_with(&bin)).output().unwrap();
    let text = one_line(&(stdout(&output) + &stderr(&output)));
    assert_has(&text, "didn't finish within");
    assert_eq!(output.status.code(), Some(3));
}

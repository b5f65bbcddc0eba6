//! Tests the diagnostic log, and the advice to turn it on.

use std::fs;

use crate::support::{Exercise, TestProject, stderr, stdout};

#[test]
fn doctor_ends_with_how_to_turn_on_the_log() {
    let project = TestProject::new(&[Exercise::answer("first")]);

    let output = project
        .command(&["doctor"])
        .env("PATH", "")
        .output()
        .unwrap();

    let text = stdout(&output);
    let last_line = text.lines().last().unwrap();
    assert!(last_line.contains("BACKLINGS_LOG=FILE"), "{text}");
}

#[test]
fn an_unwritable_log_is_an_environment_error() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let path = project.path().join("missing").join("log.txt");

    let output = project
        .command(&["list"])
        .env("BACKLINGS_LOG", &path)
        .output()
        .unwrap();

    let error = stderr(&output);
    assert_eq!(output.status.code(), Some(3), "{error}");
    assert!(error.contains("log.txt"), "{error}");
    assert!(error.contains("BACKLINGS_LOG"), "{error}");
    assert_eq!(stdout(&output), "");
}

#[test]
fn the_log_describes_the_command_and_how_it_ended() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let path = project.path().join("log.txt");

    let mut command = project.command(&["show", "no_such_exercise"]);
    let output = command.env("BACKLINGS_LOG", &path).output().unwrap();
    assert_eq!(output.status.code(), Some(2));

    let log = fs::read_to_string(path).unwrap();
    for expected in [
        env!("CARGO_PKG_VERSION"),
        std::env::consts::OS,
        "subcommand: show",
        "workspace: ",
        "no_such_exercise",
        "exit code 2",
    ] {
        assert!(log.contains(expected), "{expected} is missing from:\n{log}");
    }
}

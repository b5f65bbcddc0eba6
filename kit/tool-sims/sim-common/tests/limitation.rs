//! Checks what a failing test prints. Each test runs itself again in a child process.

use std::process::Command;
use std::{env, thread};

use sim_common::limitation::{message, unmodeled};

const CHILD: &str = "SIM_COMMON_TEST_CHILD";
const MARKER: &str = "This is a limitation of the simulator";

struct Printed {
    passed: bool,
    report: String,
    notes: String,
}

/// Runs `body` as a test in a child process. Returns `None` in that process.
fn run_as_test(body: fn()) -> Option<Printed> {
    if env::var_os(CHILD).is_some() {
        body();
        return None;
    }

    let output = Command::new(env::current_exe().unwrap())
        .args(["--exact", thread::current().name().unwrap()])
        .env(CHILD, "1")
        .env_remove("RUST_TEST_NOCAPTURE")
        .output()
        .unwrap();
    Some(Printed {
        passed: output.status.success(),
        report: String::from_utf8(output.stdout).unwrap(),
        notes: String::from_utf8(output.stderr).unwrap(),
    })
}

fn skip_tox() {
    unmodeled("`tox`", "Run `pytest` directly.");
}

#[test]
fn a_passing_test_only_gets_a_note() {
    let Some(printed) = run_as_test(skip_tox) else {
        return;
    };

    assert!(printed.passed);
    assert!(!printed.report.contains(MARKER));
    assert!(printed.notes.contains("The simulator ignores `tox`."));
}

#[test]
fn a_failure_starts_with_the_limitation_and_keeps_its_own_message() {
    let Some(printed) = run_as_test(|| {
        skip_tox();
        panic!("expected a passing `pytest`");
    }) else {
        return;
    };

    let (_, panic) = printed.report.split_once(" panicked at ").unwrap();
    let (location, failure) = panic.split_once(":\n").unwrap();
    assert!(!printed.passed);
    assert!(location.contains("limitation.rs:"));
    assert!(failure.starts_with(&message("`tox`", "Run `pytest` directly.")));
    assert!(failure.contains("expected a passing `pytest`"));
}

#[test]
fn a_failure_that_is_already_a_limitation_is_unchanged() {
    let Some(printed) = run_as_test(|| {
        skip_tox();
        panic!("{}", message("`include`", "Use one file."));
    }) else {
        return;
    };

    assert!(printed.report.contains("`include`"));
    assert!(!printed.report.contains("`tox`"));
}

#[test]
fn another_test_is_not_affected() {
    let Some(printed) = run_as_test(|| {
        thread::spawn(skip_tox).join().unwrap();
        panic!("a real mistake");
    }) else {
        return;
    };

    assert!(printed.report.contains("a real mistake"));
    assert!(!printed.report.contains(MARKER));
}

//! Checks that one of the learner's tests fails on a ticket's original code.

mod tree;

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use http_tests::{Launch, TempDir, Value, project_dir};

use crate::run::{command, run_command, test_words};
use crate::{Request, run};

/// Checks that the learner's tests pass with their code and fail with the previous version's.
///
/// An API test only needs the previous version's service. If none of them fails, the tests run again
/// in a copy of the original code, for the sake of unit tests that import it.
#[track_caller]
pub fn expect_regression_test() {
    run(Launch::new()).expect_pass();
    assert!(
        !run(Launch::new().previous_version()).passed() || has_failing_unit_test(),
        "your tests also pass against the original code. Add a regression test that reproduces the \
         problem, by sending requests to BASE_URL or by calling the code."
    );
}

#[track_caller]
fn has_failing_unit_test() -> bool {
    let previous = env::var_os("BACKLINGS_PREVIOUS_DIR").unwrap_or_default();
    let original = tree::read(Path::new(&previous)).expect("can't read the original code");
    let own = tree::read(&project_dir()).expect("can't read the project");
    let combined = tree::with_tests_of(&original, &own);
    if combined == original {
        return false;
    }
    let dir = TempDir::create();
    tree::write(&combined, dir.path()).expect("can't copy the original code");

    let words = with_all_targets(test_words());
    let service = Launch::new().previous_version();
    let run = run_command(command_in(&words, dir.path()), service, Request::send);
    if run.passed() {
        return false;
    }
    // A compile or import error also stops the API tests, except in Go, which builds each package
    // separately.
    if !run.sent_requests || run.has_go_build_error() {
        run.fail(
            "your tests don't compile or import with the original code, so they can't show its bug. \
             Call only what exists in both versions, or send requests to BASE_URL.",
        );
    }
    if words != test_words() {
        run_command(command(&words), Launch::new(), Request::send).expect_pass();
    }
    true
}

fn is_cargo_test(words: &[String]) -> bool {
    Path::new(&words[0]).ends_with("cargo") && words.get(1).is_some_and(|it| it == "test")
}

/// `cargo test --test api` leaves out the unit tests in `src` and the other files in `tests`.
fn with_all_targets(mut words: Vec<String>) -> Vec<String> {
    if is_cargo_test(&words) {
        let flags = ["--tests", "--no-fail-fast"].map(String::from);
        words.retain(|word| !flags.contains(word));
        words.splice(2..2, flags);
    }
    words
}

/// Returns a command that runs the tests in `dir`, with the project's installed dependencies.
fn command_in(words: &[String], dir: &Path) -> Command {
    if !is_cargo_test(words) {
        let mut command = command(words);
        // An editable install would lead back to the learner's code.
        command.current_dir(dir).env("PYTHONPATH", dir);
        return command;
    }
    // The working directory stays the same, because it selects cargo's configuration.
    let manifest = format!("--manifest-path={}", dir.join("Cargo.toml").display());
    let mut command = command(&[&words[..2], &[manifest], &words[2..]].concat());
    // Cargo keeps the output of a workspace wrapper separate, so only the dependencies are shared.
    command
        .env("CARGO_BUILD_BUILD_DIR", build_dir(&words[0]))
        .env("CARGO_TARGET_DIR", dir.join("target"))
        .env("RUSTC_WORKSPACE_WRAPPER", "env");
    command
}

/// Returns the directory in which cargo has built the project's dependencies.
fn build_dir(cargo: &str) -> PathBuf {
    let words = [cargo, "metadata", "--no-deps", "--format-version=1"].map(String::from);
    let output = command(&words).output().expect("can't run cargo");
    let metadata: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
    let dir = metadata["build_directory"].as_str().unwrap_or("target");
    project_dir().join(dir)
}

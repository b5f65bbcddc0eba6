//! Going on after a ticket's own tests, while the rest of the service is tested in the background.

use std::fs;

use rustix::process::Signal;

use super::background::{is_waiting, watch};
use super::gate::Gate;
use crate::support::fixtures::tickets::{BUGGY, CHECK, FIXED, file, git, read, workspace};
use crate::support::pty::{Terminal, eventually};
use crate::support::{TestProject, assert_has, skip_without_git, write};

const CHECKING: &str = "Checking typo in the background";
/// Passes the ticket's own tests, but not the stage's.
const REGRESSION: &str = "echo world\n";

/// Saves a service that logs the word that each test expects, and stops at the gate in the stage's test.
fn save(project: &TestProject, gate: &Gate, code: &str) {
    let log = project.path().join("words");
    let wait = gate.script("[ $1 = hello ]");
    let main = format!("echo $1 >> {}\n{wait}{code}", log.display());
    write(&file(project, "main.sh"), &main);
}

/// Passes the own tests of `typo` with `code`, and returns while its check is at the gate.
fn waiting_with(code: &str) -> (TestProject, Gate, Terminal) {
    let project = workspace().unconfined();
    let gate = Gate::new(&project, "greet");
    project.succeed(&["skip", "greet"]);
    project.fail(1, &["run", "typo"]);
    write(&file(&project, "tests/check.sh"), CHECK);
    save(&project, &gate, code);

    let terminal = watch(&project, &["typo"]);
    terminal.wait_for_text(CHECKING);
    gate.wait_until_reached();
    (project, gate, terminal)
}

#[test]
fn a_solved_ticket_is_explained_at_once_and_is_done_after_its_check() {
    if skip_without_git() {
        return;
    }
    let (project, gate, terminal) = waiting_with(FIXED);
    let screen = terminal.wait_for_text("the rest of the service, 0/1 tests");
    assert_has(&screen, "This ticket passes its 2 tests");
    assert_has(&screen, "Next: proposal");
    assert!(!screen.contains("stage"), "{screen}");
    assert!(is_waiting(&project, "typo") && !project.is_done("typo"));

    gate.open();
    terminal.wait_for_text("Passed: 3 tests");
    assert!(project.is_done("typo") && !project.is_done("greet"));

    // Each of the ticket's two tests has started the fixed service once.
    let words = fs::read_to_string(project.path().join("words")).unwrap();
    assert_eq!(words.matches("world").count(), 2, "{words}");
}

#[test]
fn a_regression_is_reported_after_a_restart_and_a_fix_of_it_passes() {
    if skip_without_git() {
        return;
    }
    let (project, gate, mut terminal) = waiting_with(REGRESSION);
    terminal.signal(Signal::KILL);
    terminal.wait_for_exit();
    gate.open();
    assert!(is_waiting(&project, "typo"));

    let terminal = watch(&project, &[]);
    terminal.wait_for_text("typo failed its check");
    assert!(!is_waiting(&project, "typo") && !project.is_done("typo"));
    terminal.send("g");
    terminal.wait_for_text("hello is missing");

    write(&file(&project, "main.sh"), FIXED);
    eventually("the pass", || project.is_done("typo"));
}

#[test]
fn the_next_ticket_opens_once_the_check_has_passed() {
    if skip_without_git() {
        return;
    }
    let (project, gate, terminal) = waiting_with(FIXED);
    terminal.send("\r");
    terminal.wait_for_text("This ticket opens after the check");
    assert!(read(&project, "main.sh").ends_with(FIXED));

    gate.open();
    terminal.wait_for_text("Not started");
    assert!(project.is_done("typo"));
    assert_eq!(read(&project, "main.sh"), BUGGY);
}

#[test]
fn a_ticket_that_fails_its_check_is_not_put_aside_for_the_next_one() {
    if skip_without_git() {
        return;
    }
    let (project, gate, terminal) = waiting_with(REGRESSION);
    terminal.send("\r");
    terminal.wait_for_text("This ticket opens after the check");

    gate.open();
    terminal.wait_for_text("hello is missing");
    assert!(!terminal.raw().contains("Opened proposal"));
    assert!(!project.is_done("typo"));
}

#[test]
fn a_ticket_that_is_put_aside_is_checked_when_it_is_opened_again() {
    if skip_without_git() {
        return;
    }
    let (project, gate, terminal) = waiting_with(FIXED);
    terminal.send("\r");
    terminal.wait_for_text("This ticket opens after the check");
    terminal.send("r");
    terminal.wait_for_text("Not started");
    gate.open();
    drop(terminal);
    assert!(is_waiting(&project, "typo"));

    let terminal = watch(&project, &["typo"]);
    terminal.wait_for_text("Passed: 3 tests");
    assert!(project.is_done("typo"));
}

#[test]
fn an_edit_during_the_check_is_checked_instead() {
    if skip_without_git() {
        return;
    }
    let (project, gate, terminal) = waiting_with(FIXED);
    terminal.send("\r");
    terminal.wait_for_text("This ticket opens after the check");

    // The first check is still at the gate, so the failure comes from a second one.
    write(&file(&project, "main.sh"), REGRESSION);
    terminal.wait_for_text("hello is missing");
    assert!(!is_waiting(&project, "typo") && !project.is_done("typo"));
    gate.open();
}

#[test]
fn a_stash_during_the_check_neither_fails_nor_passes_the_ticket() {
    if skip_without_git() {
        return;
    }
    let (project, gate, terminal) = waiting_with(FIXED);
    terminal.send("\r");
    terminal.wait_for_text("This ticket opens after the check");

    git(&project, "stash");
    terminal.wait_for_text("This ticket isn't open yet");
    gate.open();
    project.fail(1, &["run", "typo"]);
    assert!(is_waiting(&project, "typo"));

    git(&project, "stash pop");
    eventually("the pass", || project.is_done("typo"));
    assert!(!terminal.raw().contains("its check, so"));
}

//! Tests a ticket whose history has traveled with Git, but whose code hasn't.

use std::fs;
use std::time::Duration;

use backlings_progress::{Entry, Store};

use crate::support::fixtures::tickets::uncompiled_workspace;
use crate::support::pty::Terminal;
use crate::support::{TestProject, assert_has, one_line, skip_without_git, stderr};

const EXPLANATION: &str = "another computer";

fn record(project: &TestProject, verdict: &str) {
    let (mut store, _) = Store::open(&project.workspace().join(".backlings")).unwrap();
    let time = Duration::ZERO;
    let entry = Entry::judged(jiff::Timestamp::now(), "typo", verdict, time, time, "hash");
    store.record(&entry).unwrap();
}

/// Opens the ticket, and returns the notes.
fn open(project: &TestProject) -> String {
    let notes = stderr(&project.run(&["run", "typo"]));
    assert_has(&notes, "Opened typo");

    notes
}

fn leave_tickets_behind(project: &TestProject) {
    fs::remove_dir_all(project.workspace().join("tickets")).unwrap();
}

#[test]
fn only_an_unfinished_ticket_that_starts_over_says_where_the_work_is() {
    if skip_without_git() {
        return;
    }
    let project = uncompiled_workspace();
    assert!(!open(&project).contains(EXPLANATION));
    record(&project, "failed");

    project.succeed(&["roadmap", "--language", "python"]);
    assert!(!open(&project).contains(EXPLANATION));

    leave_tickets_behind(&project);
    assert_has(&open(&project), EXPLANATION);

    record(&project, "passed");
    leave_tickets_behind(&project);
    assert!(!open(&project).contains(EXPLANATION));
}

#[test]
fn watch_mode_says_that_a_ticket_was_started_elsewhere() {
    if skip_without_git() {
        return;
    }
    let project = uncompiled_workspace();
    record(&project, "failed");

    let command = project.command(&["watch", "typo"]);
    let watch = Terminal::run(&project.workspace(), command);

    watch.wait_for(EXPLANATION, |screen| one_line(screen).contains(EXPLANATION));
}

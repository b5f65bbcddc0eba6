//! Tests that the work on a ticket travels with the workspace.

use std::fs;
use std::path::{Path, PathBuf};

use super::{clone_to_laptop, run_in};
use crate::support::fixtures::tickets::{self, uncompiled_workspace};
use crate::support::git::{commit, git};
use crate::support::{TestProject, assert_has, skip_without_git, write};

/// Where the clone has the ticket until it is opened.
const TICKET: &str = "tickets/.saved/app-rust/typo";

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap()
}

/// Works on a ticket, and clones the workspace.
fn two_computers() -> Option<(TestProject, PathBuf)> {
    if skip_without_git() {
        return None;
    }
    let project = uncompiled_workspace();
    git(&project.workspace(), "init --quiet --initial-branch=main");
    project.succeed(&["reset", "typo"]);

    write(&tickets::file(&project, "main.sh"), "desktop");
    write(&tickets::file(&project, "tests/new.sh"), "a test");
    tickets::git(&project, "add --all");
    tickets::git(&project, "commit --quiet --message fix");
    write(&tickets::file(&project, "token"), "never committed");
    project.succeed(&["progress"]);

    let laptop = clone_to_laptop(&project);
    assert_has(&run_in(&project, &laptop, "progress"), "token stayed there");
    Some((project, laptop))
}

/// Edits the ticket on the laptop, and pulls that on the desktop. Returns the next command's output.
fn pull_an_edit(project: &TestProject, laptop: &Path) -> String {
    write(&laptop.join(TICKET).join("main.sh"), "laptop");
    run_in(project, laptop, "progress");
    commit(laptop);

    let pull = "pull --quiet --no-edit --no-rebase ../laptop main";
    git(&project.workspace(), pull);
    run_in(project, &project.workspace(), "progress")
}

#[test]
fn work_travels_to_a_clone_and_back() {
    let Some((project, laptop)) = two_computers() else {
        return;
    };
    assert_eq!(read(&laptop.join(TICKET).join("main.sh")), "desktop");
    assert_eq!(read(&laptop.join(TICKET).join("tests/new.sh")), "a test");
    assert!(!laptop.join(TICKET).join("token").exists());

    write(&laptop.join(TICKET).join("tests/new.sh"), "a better test");
    pull_an_edit(&project, &laptop);
    assert_eq!(tickets::read(&project, "main.sh"), "laptop");
    assert_eq!(tickets::read(&project, "tests/new.sh"), "a better test");
    assert_eq!(tickets::read(&project, "token"), "never committed");

    project.succeed(&["restore", "typo"]);
    assert_eq!(tickets::read(&project, "main.sh"), "desktop");
}

#[test]
fn work_on_two_computers_at_once_is_reported_and_both_versions_are_kept() {
    let Some((project, laptop)) = two_computers() else {
        return;
    };
    write(&tickets::file(&project, "main.sh"), "desktop again");
    project.succeed(&["progress"]);
    commit(&project.workspace());

    assert_has(&pull_an_edit(&project, &laptop), "two computers");
    assert_eq!(tickets::read(&project, "main.sh"), "desktop again");

    project.succeed(&["restore", "typo"]);
    assert_eq!(tickets::read(&project, "main.sh"), "laptop");
}

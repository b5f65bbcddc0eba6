//! `dev reference --write` rebases what builds on the reference.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::fixture::diff;
use crate::support::fixtures::tickets::{BUGGY, FIXED, course};
use crate::support::{TestProject, assert_has, skip_without_git, write};

const WRONG: &str = "solutions/01_basics/greet/wrong/other.python.diff";

fn git(dir: &Path, args: &str) -> bool {
    let output = Command::new("git")
        .args(["-c", "user.name=Author", "-c", "user.email="])
        .args(["-c", "commit.gpgsign=false"])
        .args(args.split(' '))
        .env("GIT_EDITOR", "true")
        .current_dir(dir)
        .output();
    output.unwrap().status.success()
}

/// Runs `dev reference` in Python, asserts its exit code and returns its output.
fn reference(project: &TestProject, code: i32, name: &str, dir: &Path, flags: &[&str]) -> String {
    let course = project.course_dir();
    let track = ["--track", course.to_str().unwrap()];
    let command = ["dev", "reference", name, dir.to_str().unwrap()];
    let args = [&track[..], &command, &["--language=python"], flags].concat();
    project.fail(code, &args)
}

/// Returns a course with a wrong answer, and a repository in which its reference has this script.
fn edited_reference(script: &str) -> (TestProject, PathBuf) {
    let project = course();
    let mistake = diff("main.sh", FIXED, "echo hello word\n");
    let answer = format!("why: A typo.\nhint: Look again.\n{mistake}");
    write(&project.course_dir().join(WRONG), &answer);

    let dir = project.path().join("reference");
    reference(&project, 0, "app", &dir, &[]);
    write(&dir.join("main.sh"), script);
    assert!(git(&dir, "commit --all --amend --no-edit"));
    (project, dir)
}

/// Returns the script in the last commit of a ticket.
fn fixed_script(project: &TestProject, ticket: &str) -> String {
    let dir = project.path().join(ticket);
    reference(project, 0, ticket, &dir, &[]);
    fs::read_to_string(dir.join("main.sh")).unwrap()
}

#[test]
fn tickets_and_wrong_answers_are_rebased() {
    if skip_without_git() {
        return;
    }
    let script = "echo hello world # Greet.\n";
    let (project, dir) = edited_reference(script);

    let output = reference(&project, 0, "app", &dir, &["--write"]);

    for name in ["typo", "proposal", WRONG] {
        assert_has(&output, &format!("Rebased {name}\n"));
    }
    assert_eq!(fixed_script(&project, "proposal"), FIXED);

    let again = reference(&project, 0, "app", &dir, &["--write"]);
    assert!(!again.contains("Rebased"), "{again}");
}

#[test]
fn a_conflict_is_named_and_its_remedy_works() {
    if skip_without_git() {
        return;
    }
    let script = "echo hello world >&1\n";
    let (project, dir) = edited_reference(script);

    let output = reference(&project, 1, "app", &dir, &["--write"]);
    assert_has(&output, "Can't rebase typo");
    assert_has(&output, "rebase --onto new-base old-base");
    assert_has(&output, "`backlings dev wrong greet other.python`");

    let conflicts = project.course_dir().join("target/backlings/conflicts");
    let ticket = conflicts.join("typo-python");
    assert!(!git(&ticket, "rebase --onto new-base old-base"));
    let unfinished = reference(&project, 3, "typo", &ticket, &["--write"]);
    assert_has(&unfinished, "git rebase --continue");

    write(&ticket.join("main.sh"), BUGGY);
    assert!(git(&ticket, "add main.sh") && git(&ticket, "rebase --continue"));
    reference(&project, 0, "typo", &ticket, &["--write"]);
    assert_eq!(fixed_script(&project, "typo"), FIXED);
}

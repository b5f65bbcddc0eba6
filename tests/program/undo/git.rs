//! Tests two clones of a workspace with the real Git, which has no configuration for the merge.

use std::fs;
use std::path::{Path, PathBuf};

use crate::support::git::{commit, git};
use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject, assert_has, skip_without_git, stderr, stdout};

/// Returns a workspace in which one exercise has passed, and the path of a clone of it.
fn cloned() -> (TestProject, PathBuf) {
    let project = TestProject::new(&["one", "two", "three", "four", "five"].map(Exercise::answer));
    project.mark_done("one");
    // This packs the snapshot, as the command that passes an exercise would.
    project.succeed(&["progress"]);
    git(&project.workspace(), "init --quiet");
    commit(&project.workspace());

    git(project.path(), "clone --quiet workspace laptop");
    let laptop = project.path().join("laptop");
    (project, laptop)
}

/// Runs a command that must succeed without a note, and returns its output.
fn run_in(project: &TestProject, dir: &Path, args: &[&str]) -> String {
    let output = project.command(args).current_dir(dir).output().unwrap();
    assert_eq!((output.status.code(), &*stderr(&output)), (Some(0), ""));
    stdout(&output)
}

#[test]
fn a_merge_and_a_rebase_have_no_conflict_and_keep_both_sides() {
    if skip_without_git() {
        return;
    }

    for method in ["--no-rebase", "--rebase"] {
        let (project, laptop) = cloned();
        project.mark_done("two");
        project.succeed(&["skip", "three"]);
        project.succeed(&["hint", "five"]);
        commit(&project.workspace());

        run_in(&project, &laptop, &["skip", "four"]);
        commit(&laptop);
        run_in(&project, &laptop, &["reset", "one"]);
        commit(&laptop);

        git(&laptop, &format!("pull --quiet --no-edit {method}"));
        let skipped = run_in(&project, &laptop, &["skip"]);
        assert_has(&skipped, "2 exercises skipped");
        assert_eq!(git(&laptop, "status --porcelain"), "");

        assert_has(
            &run_in(&project, &laptop, &["undo"]),
            "Restored your pass of one",
        );
        commit(&laptop);
        git(&project.workspace(), "pull --quiet --ff-only ../laptop");
        assert!(project.is_done("one") && project.is_done("two"));
        assert_eq!(project.stdout_of(&["skip"]), skipped);
        let index = fs::read_to_string(project.workspace().join("ROADMAP.md")).unwrap();
        assert_eq!(index.matches("[x]").count(), 2);
    }
}

#[cfg(unix)]
#[test]
fn an_edit_to_a_file_that_a_reset_removed_is_a_conflict() {
    use crate::support::write;

    if skip_without_git() {
        return;
    }

    let project = TestProject::with_script_project();
    let workspace = project.workspace();
    let added = project.own("added.sh");
    write(&added, "one\ntwo\n");
    git(&workspace, "init --quiet");
    commit(&workspace);
    git(&workspace, "branch start");

    git(&workspace, "checkout --quiet -b laptop");
    run_in(&project, &workspace, &["reset", "one"]);
    commit(&workspace);
    run_in(&project, &workspace, &["progress"]);

    git(&workspace, "checkout --quiet start");
    write(&added, "one\ntwo\nthree\n");
    commit(&workspace);
    crate::support::git::try_git(&workspace, "merge --quiet --no-edit laptop").unwrap_err();

    assert_eq!(fs::read_to_string(&added).unwrap(), "one\ntwo\nthree\n");
}

#[test]
fn merely_looking_changes_no_tracked_file() {
    if skip_without_git() {
        return;
    }
    let (project, laptop) = cloned();

    for command in [
        "progress",
        "list",
        "show",
        "roadmap",
        "review",
        "solution one",
        "restore one --list",
    ] {
        run_in(&project, &laptop, &Vec::from_iter(command.split(' ')));
    }
    let mut terminal = Terminal::spawn(&laptop, &["watch", "one"]);
    terminal.wait_for_text("Passed");
    terminal.send("n");
    terminal.wait_for_text("two.rs");
    terminal.send("nn");
    terminal.wait_for_text("three.rs");
    terminal.send("q");
    terminal.wait_for_exit();

    assert_eq!(git(&laptop, "status --porcelain"), "");
    assert_has(&run_in(&project, &laptop, &["show"]), "three");
}

//! Tests going back to code whose snapshot is missing, incomplete or mixed.

use std::fs;
use std::path::{Path, PathBuf};

use backlings_base::fs_util::entries;

use super::commands::{code, parts_code, project, with_parts};
use crate::support::{TestProject, assert_has, assert_has_all, write};

fn only_snapshot(project: &TestProject, folder: &str) -> PathBuf {
    // Otherwise, the next command would unpack the snapshot again.
    fs::remove_dir_all(project.workspace().join(".backlings/packed")).unwrap();
    entries(&project.workspace().join(".backlings/attempts").join(folder)).remove(0)
}

fn remove_all(snapshot: &Path) {
    fs::remove_dir_all(snapshot).unwrap();
}

fn remove_answer(snapshot: &Path) {
    fs::remove_file(snapshot.join("first.rs")).unwrap();
}

fn mix(snapshot: &Path) {
    let path = snapshot.join("attempt.toml");
    write(&path, &fs::read_to_string(&path).unwrap().repeat(2));
}

#[test]
fn undo_and_restore_name_the_cause_and_earlier_operations_stay_reachable() {
    for (damage, cause) in [
        (remove_all as fn(&Path), "git add -A"),
        (remove_answer, "git add -A"),
        (mix, "two computers"),
    ] {
        let project = project();
        project.succeed(&["skip", "third"]);
        project.mark_done("first");
        project.succeed(&["reset", "first"]);
        damage(&only_snapshot(&project, "01_basics/first"));

        assert_has_all(&project.fail(3, &["undo"]), &[cause, "--skip-missing"]);
        assert_has(
            &crate::support::stderr(&project.run(&["restore", "first"])),
            cause,
        );
        assert!(!project.is_done("first"));

        assert_has(
            &project.succeed(&["undo", "--skip-missing"]),
            "is unchanged",
        );
        assert_has(&code(&project, "first"), "todo!");
        assert_has(&project.succeed(&["undo"]), "skipping third");
    }
}

#[cfg(unix)]
#[test]
fn restoring_an_unreadable_snapshot_by_its_id_fails() {
    let project = project();
    project.mark_done("first");
    project.succeed(&["reset", "first"]);
    let list = project.succeed(&["restore", "first", "--list"]);
    let first_row = list.lines().nth(1).unwrap();
    let id = first_row.split(' ').next().unwrap();

    // Unlike missing permissions, a broken link can't be read by root either.
    let link = only_snapshot(&project, "01_basics/first").join("notes.md");
    std::os::unix::fs::symlink("nowhere", link).unwrap();

    let error = project.fail(3, &["restore", "first", "--version", id]);
    assert_has(&error, "cannot read");
    assert!(!project.is_done("first"));
}

#[test]
fn resetting_a_part_names_its_missing_snapshot() {
    let project = with_parts();
    project.save("long", &parts_code(1));
    project.fail(1, &["run", "long"]);
    remove_all(&only_snapshot(&project, "01_basics/long"));

    assert_has(&project.fail(3, &["reset", "long", "--part"]), "git add -A");
}

#[test]
fn a_project_needs_its_starters_files_and_names_the_others_that_are_missing() {
    for (name, exit_code) in [("main.sh", 3), ("added.sh", 0)] {
        let project = TestProject::with_script_project();
        write(&project.own("added.sh"), "mine");
        project.succeed(&["reset", "one"]);
        fs::remove_file(only_snapshot(&project, "projects/counter").join(name)).unwrap();

        assert_has(&project.fail(exit_code, &["undo"]), name);
        assert!(project.own("main.sh").exists());
    }
}

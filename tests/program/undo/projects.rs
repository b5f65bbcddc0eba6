//! Tests undoing and restoring in projects and tickets.

use std::fs;

use crate::support::fixtures::projects::{pass, script};
use crate::support::fixtures::tickets;
use crate::support::{TestProject, assert_has, skip_without_git, write};

fn two_stages_passed() -> TestProject {
    let project = TestProject::with_script_project();
    pass(&project, "one", "one");
    pass(&project, "two", "one two");
    project
}

#[test]
fn restoring_a_project_brings_back_the_passes_of_all_its_stages() {
    let project = two_stages_passed();
    project.succeed(&["reset", "project=counter", "--yes"]);
    assert!(!project.is_done("one") && !project.is_done("two"));

    assert_has(
        &project.succeed(&["restore", "one", "--list"]),
        "reset (2 stages passed)",
    );
    project.succeed(&["restore", "one"]);
    assert_eq!(project.read_own("main.sh"), script("one two"));
    assert!(project.is_done("one") && project.is_done("two"));
}

#[test]
fn the_list_of_earlier_code_has_the_named_stage_first() {
    let project = TestProject::with_script_project();
    for (stage, names) in [("one", "my one"), ("two", "my one two")] {
        pass(&project, stage, names);
    }
    for attempt in ["first try", "second try"] {
        write(&project.own("main.sh"), &script(attempt));
        project.fail(1, &["run", "three"]);
    }
    project.succeed(&["reset", "two"]);

    let list = project.stdout_of(&["restore", "three", "--list"]);
    let (own, _) = list.split_once("other stages").unwrap_or((&list, ""));
    assert_has(own, "From three:");
    assert_has(own, "0 of 1 test");

    write(&project.own("main.sh"), &script("edited"));
    let list = project.stdout_of(&["restore", "one", "--list"]);
    let (own, others) = list.split_once("other stages").unwrap();
    assert_has(own, "passed");
    assert!(!own.contains("three") && !own.contains("reset"), "{list}");
    assert_has(others, "in three");
}

#[test]
fn neither_starting_over_nor_undoing_it_touches_notes_ignored_files_or_a_repository() {
    let project = two_stages_passed();
    write(&project.own(".gitignore"), "secret\n");
    let own = ["NOTES.md", "secret", ".git/HEAD"].map(|name| project.own(name));

    for (command, code) in [
        (&["reset", "--all", "--yes"][..], ""),
        (&["undo"], "one two"),
    ] {
        for path in &own {
            write(path, command[0]);
        }
        project.succeed(command);

        assert_eq!(project.read_own("main.sh"), script(code));
        for path in &own {
            assert_eq!(fs::read_to_string(path).unwrap(), command[0]);
        }
    }

    // The stages' starts are back too.
    project.succeed(&["reset", "two"]);
    assert_eq!(project.read_own("main.sh"), script("one"));
}

#[test]
fn a_file_that_was_ignored_after_its_snapshot_is_not_a_later_edit() {
    for still_exists in [true, false] {
        let project = TestProject::with_script_project();
        write(&project.own("main.sh"), &script("mine"));
        write(&project.own("token"), "secret");
        project.succeed(&["reset", "one"]);

        write(&project.own(".gitignore"), "token\n");
        if still_exists {
            write(&project.own("token"), "secret");
        }
        project.succeed(&["restore", "one"]);

        let printed = project.unwrapped(&["undo"]);
        assert_has(&printed, "Undid the restore");
        assert!(!printed.contains("later edits"), "{printed}");
    }
}

#[test]
fn the_history_still_knows_that_a_reference_was_seen() {
    let project = TestProject::with_script_project();
    write(&project.own("main.sh"), &script("mine"));
    project.succeed(&["solution", "one", "--spoil", "--take"]);
    project.succeed(&["undo"]);
    assert_eq!(project.read_own("main.sh"), script("mine"));

    let history = fs::read_to_string(project.workspace().join(".backlings/history.jsonl"));
    assert_has(&history.unwrap(), r#""exercise":"one","event":"solution""#);
}

#[test]
fn undoing_the_reset_of_a_ticket_brings_back_its_repository() {
    if skip_without_git() {
        return;
    }
    let project = tickets::workspace();
    project.fail(1, &["run", "typo"]);
    write(&tickets::file(&project, "main.sh"), tickets::FIXED);
    tickets::git(&project, "commit --quiet --all --message mine");

    for reset in [&["reset", "typo"][..], &["reset", "--all", "--yes"]] {
        // The second reset changes nothing, so there is only one to undo.
        project.succeed(reset);
        project.succeed(reset);
        project.succeed(&["undo"]);
        project.succeed(&["redo"]);
        assert_ne!(tickets::git(&project, "log -1 --format=%s"), "mine");
        assert_eq!(tickets::read(&project, "main.sh"), tickets::BUGGY);

        project.succeed(&["undo"]);
        assert_eq!(tickets::read(&project, "main.sh"), tickets::FIXED);
        assert_eq!(tickets::git(&project, "log -1 --format=%s"), "mine");
    }
}

#[test]
fn going_back_names_the_later_stages_that_lose_their_code() {
    let project = two_stages_passed();
    for command in [&["restore", "one"][..], &["solution", "one", "--take"]] {
        assert_has(&project.succeed(command), "before you passed two");
        project.succeed(&["undo"]);
    }

    // The second reset changes nothing, so there is only one to undo.
    project.succeed(&["reset", "one"]);
    project.succeed(&["reset", "one"]);
    project.succeed(&["undo"]);
    assert_eq!(project.read_own("main.sh"), script("one two"));
}

#[test]
fn undo_names_the_stages_whose_code_it_replaces_and_redo_brings_it_back() {
    let project = TestProject::with_script_project();
    write(&project.own("main.sh"), &script("mine"));
    project.succeed(&["reset", "one"]);
    pass(&project, "one", "one");
    pass(&project, "two", "one two");

    assert_has(&project.succeed(&["undo"]), "which passed one, two");
    project.succeed(&["redo"]);
    assert_eq!(project.read_own("main.sh"), script("one two"));
}

#[test]
fn starting_over_changes_nothing_if_a_project_is_too_large_to_save() {
    let project = TestProject::with_script_project();
    project.mark_done("plain");
    let answer = fs::read(project.file("plain")).unwrap();
    for number in 0..15 {
        let image = fs::File::create(project.own(&format!("{number}.jpg"))).unwrap();
        image.set_len(3_500_000).unwrap();
    }

    project.fail(3, &["reset", "--all", "--yes"]);
    assert_eq!(fs::read(project.file("plain")).unwrap(), answer);
}

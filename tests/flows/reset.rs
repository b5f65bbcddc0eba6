//! Tests resetting several exercises and exercises with added files, and undoing a reset.

mod saved_files;

use std::fs;

use crate::support::{Exercise, TestProject, assert_has_all, stderr, stdout, write};

fn edited_project() -> TestProject {
    let names = ["first", "second", "third"];
    let project = TestProject::new(&names.map(Exercise::answer));
    for name in names {
        project.save(name, "// my work");
    }
    project
}

fn is_edited(project: &TestProject, name: &str) -> bool {
    let text = fs::read_to_string(project.file(name)).unwrap();
    text.contains("my work")
}

#[test]
fn a_script_must_confirm_a_reset_of_several_exercises() {
    let project = edited_project();
    for (args, expected) in [
        (&["reset", "first", "second"][..], "--yes"),
        (&["reset", "topic=basics"], "--yes"),
        (&["reset", "first", "secon", "--yes"], "did you mean"),
    ] {
        let output = project.run(args);
        assert_eq!(output.status.code(), Some(2));
        assert!(stderr(&output).contains(expected), "{}", stderr(&output));
        assert!(is_edited(&project, "first"));
    }
    project.run(&["reset", "first", "second", "--yes"]);
    let edited = ["first", "second", "third"].map(|name| is_edited(&project, name));
    assert_eq!(edited, [false, false, true]);
    let text = stdout(&project.run(&["reset", "topic=basics", "--yes"]));
    assert!(
        text.contains("Reset third") && !text.contains("first"),
        "{text}"
    );
    project.run(&["restore", "second"]);
    assert!(is_edited(&project, "second"));
}

#[cfg(unix)]
#[test]
fn a_reset_of_several_exercises_asks_first() {
    let project = edited_project();
    for (answer, edited) in [("\r", true), ("y\r", false)] {
        let args = ["reset", "first", "third"];
        let mut terminal = crate::support::pty::Terminal::spawn(&project.workspace(), &args);
        terminal.wait_for_text("Reset 2 exercises (first, third)?");
        terminal.send(answer);
        assert!(terminal.wait_for_exit().success());
        assert_eq!(is_edited(&project, "third"), edited);
    }
}

#[test]
fn a_reset_says_when_added_files_still_block_the_tests() {
    let project = edited_project();
    write(&project.folder("first").join("a/b/c/d/e/f/g/h/i/j.rs"), "");
    let text = stdout(&project.run(&["reset", "first"]));
    assert!(text.contains("move it somewhere else"), "{text}");
}

#[test]
fn undo_names_the_later_work_that_it_replaces_and_redo_brings_it_back() {
    let project = edited_project();
    project.succeed(&["reset", "first"]);
    project.mark_done("first");
    let answer = fs::read(project.file("first")).unwrap();

    let list = project.succeed(&["undo", "--list"]);
    assert_has_all(&list, &["reset of first", "later edits"]);
    assert_has_all(
        &project.succeed(&["undo"]),
        &["which passed", "backlings redo"],
    );
    assert!(is_edited(&project, "first"));

    project.succeed(&["redo"]);
    assert_eq!(fs::read(project.file("first")).unwrap(), answer);
    assert!(project.is_done("first"));
    project.fail(2, &["redo"]);
}

#[test]
fn a_reset_without_a_name_names_the_current_exercise_and_needs_confirmation() {
    let project = edited_project();
    assert_has_all(&project.fail(2, &["reset"]), &["reset first", "--yes"]);
    assert_has_all(
        &project.fail(2, &["reset", "--part"]),
        &["first has no parts"],
    );

    #[cfg(unix)]
    {
        let mut terminal = crate::support::pty::Terminal::spawn(&project.workspace(), &["reset"]);
        terminal.wait_for_text("Reset first?");
        terminal.send("\r");
        assert!(terminal.wait_for_exit().success());
    }
    assert!(is_edited(&project, "first"));

    project.succeed(&["reset", "--yes"]);
    assert!(!is_edited(&project, "first") && is_edited(&project, "second"));

    let list = project.stdout_of(&["restore", "first", "--list"]);
    assert_has_all(&list, &["yours", " .backlings/attempts/"]);
}

#[test]
fn a_reset_that_removes_nothing_needs_no_confirmation() {
    let project = TestProject::with_two_exercises();
    for args in [&["reset"][..], &["reset", "--all"]] {
        assert_has_all(&project.succeed(args), &["Nothing to reset"]);
    }

    project.mark_done("first");
    project.succeed(&["skip", "second"]);
    assert_has_all(
        &project.fail(2, &["reset", "--all"]),
        &["your edits, your pass and 1 skip"],
    );
}

#[test]
fn undo_reports_no_edit_if_the_code_is_as_it_was_before_the_reset() {
    let project = edited_project();
    project.succeed(&["reset", "first"]);
    project.save("first", "// my work");

    let text = project.succeed(&["undo"]);
    assert!(!text.contains("later edits"), "{text}");
}

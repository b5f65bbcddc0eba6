//! Watch mode without full-screen mode.

use crate::support::pty::Terminal;
use crate::support::{TestProject, assert_has, assert_has_all, write};

#[test]
fn plain_mode_prints_each_verdict_once_and_advances() {
    let project = TestProject::with_two_exercises();
    let mut command = project.command_with("sh".as_ref(), &["-c"]);
    command.arg("NO_COLOR=1 TERM=dumb exec \"$0\" watch --plain </dev/null");
    command.arg(env!("CARGO_BIN_EXE_backlings"));
    let watch = Terminal::run(&project.workspace(), command);
    watch.wait_for_text("Not started");
    project.solve("first");
    watch.wait_for_text("second/second.rs");
    let text = watch.raw();
    assert_eq!(text.matches("Passed").count(), 1, "{text}");
    assert!(!text.contains('\x1b') && !watch.is_raw(), "{text}");
}

#[test]
fn without_a_terminal_the_default_command_judges_once() {
    let project = TestProject::with_two_exercises();
    assert_has(&project.fail(2, &["watch"]), "watch --plain");
    project.solve("first");
    let expected = ["Passed", "second/second.rs", "Not started", "watch --plain"];
    assert_has_all(&project.succeed(&[]), &expected);
    assert!(project.is_done("first"));
}

#[test]
fn without_a_terminal_a_clone_gets_a_junior_workspace() {
    let project = TestProject::course(&[]);
    write(&project.path().join("Cargo.toml"), "name = \"backlings\"");
    write(&project.path().join("info.toml"), "");
    assert_has_all(&project.fail(2, &["watch"]), &["init", "watch --plain"]);
    let expected = [
        "on the junior roadmap",
        "Edit my-backlings/exercises/",
        "Not started",
    ];
    assert_has_all(&project.succeed(&[]), &expected);
}

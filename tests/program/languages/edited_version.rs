//! Tests which version is judged when a Python learner edits the Rust one.

use std::fs;

use super::fixture::workspace_with;
use crate::support::{TestProject, write};

fn workspace(language: &str) -> TestProject {
    let project = workspace_with(&["--language", language]);
    project.add_rust_versions();
    project
}

fn is_in_rust(project: &TestProject) -> bool {
    project.unwrapped(&["show", "both"]).contains("both.rs")
}

fn edit(project: &TestProject, number: u32) {
    project.save("both", &format!("pub fn answer() -> u32 {{ {number} }}"));
}

#[test]
fn the_edited_version_is_judged_until_the_default_one_is_edited() {
    let project = workspace("go");
    project.solve("both");
    let output = project.unwrapped(&["run", "both"]);
    assert!(
        output.contains("The tests use both.rs, because you edited it"),
        "{output}"
    );
    project.unwrapped(&["reset", "both"]);
    assert!(!is_in_rust(&project));
    project.save("both", "pub fn answer() -> u32 { 6 * 7 }");
    project.unwrapped(&["check", "both"]);
    assert!(project.is_done("both"));
    write(&project.folder("both").join("python/both.py"), "x = 1\n");
    assert!(!is_in_rust(&project));
}

#[test]
fn the_edited_version_can_be_reset_and_restored() {
    let project = workspace("go");
    let code = || fs::read_to_string(project.file("both")).unwrap();
    let stub = code();
    edit(&project, 7);
    let own = code();
    // Repeating the choice isn't a switch.
    project.unwrapped(&["roadmap", "--language", "go"]);
    project.unwrapped(&["reset", "both"]);
    assert_eq!(code(), stub);
    project.unwrapped(&["restore", "both"]);
    assert_eq!(code(), own);
    assert!(is_in_rust(&project));
}

#[test]
fn only_an_edit_after_the_last_switch_or_reset_counts() {
    let project = workspace_with(&[]);
    edit(&project, 0);
    let commands = [
        &["roadmap", "--language", "python"][..],
        &["reset", "both"],
        &["reset", "topic=basics", "--yes"],
        &["reset", "both", "--language", "python"],
    ];
    for (number, args) in (1..).zip(commands) {
        project.unwrapped(args);
        // Git may do this in a clone.
        let code = fs::read_to_string(project.file("both")).unwrap();
        write(&project.file("both"), &code.replace('\n', "\r\n"));
        assert!(!is_in_rust(&project), "{args:?}");
        edit(&project, number);
        assert!(is_in_rust(&project), "{args:?}");
    }
}

#[test]
fn an_answer_from_an_earlier_release_stays_old_when_an_update_rewords_it() {
    let project = workspace("python");
    let stub = fs::read_to_string(project.file("both")).unwrap();
    write(&project.file("both"), &format!("{stub}fn mine() {{}}\n"));
    fs::remove_file(project.workspace().join(".backlings/old-answers.json")).unwrap();
    let original = project
        .course_dir()
        .join("exercises/01_basics/both/both.rs");
    write(&original, &format!("//! Reworded.\n{stub}"));
    assert!(project.unwrapped(&["update"]).contains("merge"));
    assert!(!is_in_rust(&project));
}

#[test]
fn a_review_judges_only_the_default_version() {
    let project = workspace("python");
    project.mark_done("both");
    project.unwrapped(&["review", "both"]);
    project.solve("both");
    assert!(!is_in_rust(&project));
}

#[test]
fn a_mock_interview_judges_only_the_default_version() {
    let project = workspace("python");
    project.unwrapped(&["mock", "coding"]);
    project.solve("both");
    assert!(!is_in_rust(&project));
}

#[cfg(unix)]
#[test]
fn watch_mode_follows_an_edit_or_explains_why_it_does_not() {
    let project = workspace("python");
    let terminal = crate::support::pty::Terminal::spawn(&project.workspace(), &["watch", "both"]);
    terminal.wait_for_text("both.py");
    edit(&project, 1);
    terminal.wait_for_text("The tests use both.rs");
    write(&project.folder("both").join("python/both.py"), "x = 1\n");
    terminal.wait_for_text("The tests use python/both.py, not both.rs");
}

#[cfg(unix)]
#[test]
fn the_notice_after_tab_survives_a_switch_to_the_edited_version() {
    let project = workspace("python");
    project.succeed(&["roadmap", "--project-first"]);
    edit(&project, 7);
    let watch = crate::support::pty::Terminal::spawn(&project.workspace(), &[]);
    watch.wait_for_text("i instructions");
    watch.send("\t");
    watch.wait_for("the notice and the Rust version", |screen| {
        screen.contains("back in the roadmap's order") && screen.contains("both/both.rs")
    });
}

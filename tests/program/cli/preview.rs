//! Tests `list` for someone who has no workspace yet.

use std::fs;
use std::path::Path;

use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject, assert_has_all, one_line, write};

const ROADMAPS: &str = r#"
[[roadmap]]
name = "short"
title = "Short"
goal = "the basics"
phase = [{ title = "All", block = [{ weeks = "1", steps = ["second", "first"] }] }]

[[roadmap]]
name = "long"
title = "Long"
goal = "the rest"
phase = [{ title = "All", block = [
    { weeks = "1", steps = ["first"] },
    { weeks = "2", steps = ["third"] },
] }]
"#;

fn course(roadmaps: &str) -> TestProject {
    let project = TestProject::course(&["first", "second", "third"].map(Exercise::answer));
    let path = project.course_dir().join("info.toml");
    write(&path, &(fs::read_to_string(&path).unwrap() + roadmaps));
    project
}

/// Runs `list` in a terminal, and returns what it shows.
fn preview(dir: &Path, args: &[&str]) -> String {
    let mut terminal = Terminal::spawn(dir, &[&["list"], args].concat());
    terminal.wait_for_text("begin.");
    assert!(terminal.wait_for_exit().success());
    one_line(&terminal.text())
}

#[test]
fn a_terminal_gets_the_default_roadmap_and_nothing_is_created() {
    let dir = tempfile::tempdir().unwrap();

    let text = preview(dir.path(), &[]);

    assert_has_all(&text, &["first_step_back", "junior", "No workspace"]);
    assert_eq!(fs::read_dir(dir.path()).unwrap().count(), 0);
}

#[test]
fn filters_work_and_a_named_roadmap_supplies_the_weeks() {
    let project = course(ROADMAPS);
    let listed = |filters: &[&str]| {
        let text = preview(project.path(), &[&["--track", "track"], filters].concat());
        assert_has_all(&text, &["`backlings --track track`"]);

        let mut names = vec!["first", "second", "third"];
        names.retain(|name| text.contains(name));
        names.sort_by_key(|name| text.find(name));
        names
    };

    assert_eq!(listed(&[]), ["second", "first"]);
    assert_eq!(listed(&["--all"]), ["second", "first", "third"]);
    assert_eq!(listed(&["thi"]), ["third"]);
    assert_eq!(listed(&["roadmap=long"]), ["first", "third"]);
    assert_eq!(listed(&["roadmap=long", "week=2"]), ["third"]);
}

#[test]
fn scripts_and_a_named_workspace_still_get_an_error() {
    let project = course("");
    for args in [&["list", "--format=json"], &["list", "-C."]] {
        let mut terminal = Terminal::spawn(project.path(), args);
        assert_eq!(terminal.wait_for_exit().code(), Some(2), "{args:?}");
    }

    let page = "exercises/README.md";
    assert!(!project.fail(2, &["list"]).contains(page));
    write(&project.path().join(page), "# The course\n");
    assert!(project.fail(2, &["list"]).contains(page));
}

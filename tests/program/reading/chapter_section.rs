//! Tests the `chapter_section` of a part.

use std::fs;

#[cfg(unix)]
use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject, assert_has, stdout, write};

const SECTION: &str = "
[[topic.section]]
id = 'counting'
title = 'How to count'
minutes = 4
core = ['first']
";

/// Creates a workspace whose only exercise begins with a part that names `heading`.
fn project(heading: &str) -> TestProject {
    let parts = format!(
        "[[part]]\ntitle = 'Even'\nchapter_section = '{heading}'\ntests = ['*']\n\
         [[part]]\ntitle = 'Known'\ntests = ['the_answer_is_known']\n"
    );
    let project = TestProject::course(&[Exercise::answer("first").with_toml(&parts)]);

    let course = project.course_dir();
    let info = fs::read_to_string(course.join("info.toml")).unwrap();
    write(&course.join("info.toml"), &(info + SECTION));

    let filler = "Filler.\n\n".repeat(40);
    let chapter = format!(
        "# How to count\n\n## In Rust\n\n### Borrowing\n\n{filler}## In Go\n\nText.\n\n\
         ## Even numbers\n\nThey have no remainder.\n\n{filler}"
    );
    write(&course.join("exercises/01_basics/counting.md"), &chapter);

    assert!(project.init(&[]).status.success());
    project
}

#[cfg(unix)]
#[test]
fn watch_mode_opens_the_chapter_there() {
    let project = project("Even numbers");
    let watch = Terminal::run(&project.workspace(), project.command(&["watch"]));
    watch.wait_for_text("t to read \"Even numbers\"");

    watch.send("t");
    watch.wait_for_text("They have no remainder.");
}

#[cfg(unix)]
#[test]
fn read_starts_the_pager_there_and_prints_the_whole_chapter() {
    let project = project("Even numbers");
    let text = project.stdout_of(&["read", "first"]);
    assert!(text.starts_with("How to count\n"), "{text}");
    let line = 1 + text.lines().position(|it| it == "Even numbers").unwrap();

    for (what, options) in [("first", format!("R +{line}g")), ("counting", "R".into())] {
        let mut command = project.command(&["read", what]);
        command.env("PAGER", "printenv LESS").env("LESS", "R");
        let mut terminal = Terminal::run(&project.workspace(), command);

        assert!(terminal.wait_for_exit().success());
        assert_eq!(terminal.wait_for_text("R").trim(), options);
    }
}

#[test]
fn dev_check_needs_the_heading_in_every_language() {
    let findings = |heading| {
        let project = project(heading);
        let mut command = project.command(&["dev", "check", "first", "--records"]);
        stdout(&command.current_dir(project.course_dir()).output().unwrap())
    };

    assert!(!findings("Even numbers").contains("chapter_section"));
    assert_has(&findings("Even number"), "has no such heading");
    assert_has(&findings("Borrowing"), "doesn't see that heading");
}

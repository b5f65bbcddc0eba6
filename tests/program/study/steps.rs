//! Tests that every screen counts a part as a step, and what skipping does to the count.

use std::fs;

use crate::support::pty::Terminal;
use crate::support::{TestProject, assert_has, assert_has_all};
use crate::undo::commands::{parts_code, with_parts};

fn index(project: &TestProject) -> String {
    fs::read_to_string(project.workspace().join("ROADMAP.md")).unwrap()
}

#[test]
fn the_lists_and_the_index_show_the_same_credit() {
    let project = with_parts();

    for (passed, exit_code) in [(2, 1), (3, 0)] {
        project.save("long", &parts_code(passed));
        let run = project.command(&["run", "long"]).output().unwrap();
        assert_eq!(run.status.code(), Some(exit_code));
        let credit = format!("{passed}/3 parts");

        let index = index(&project);
        let items = Vec::from_iter(index.lines().filter(|line| line.starts_with("- [")));
        assert!(items.len() == 1 && items[0].contains(&credit), "{index}");

        Terminal::run(&project.workspace(), project.command(&["list"])).wait_for_text(&credit);

        let watch = Terminal::run(&project.workspace(), project.command(&["watch", "long"]));
        watch.wait_for_text("long.rs");
        watch.send("l");
        watch.wait_for("the list", |screen| {
            screen.contains("Exercises") && screen.contains(&credit)
        });
    }
}

#[test]
fn skipping_an_exercise_keeps_its_passed_parts() {
    let project = with_parts();
    project.save("long", &parts_code(2));
    project.fail(1, &["run", "long"]);
    project.succeed(&["skip", "long"]);

    assert_has(
        &project.stdout_of(&["progress"]),
        "2/3 steps done, 1 skipped",
    );
    assert_has(&project.stdout_of(&["list"]), "2/3 steps done, 1 skipped");
    assert_has_all(
        &index(&project),
        &["2/3 steps done, 1 skipped", "2/3 parts, skipped"],
    );
}

//! Tests what a reset asks in a terminal, and what watch mode shows afterward.

use super::commands::{parts_code, with_parts};
use crate::support::fixtures::projects::{pass, script};
use crate::support::pty::Terminal;
use crate::support::{TestProject, write};

/// Returns a project in which `one` has passed, and `two` has unfinished work.
fn at_the_second_stage() -> TestProject {
    let project = TestProject::with_script_project();
    pass(&project, "one", "one");
    write(&project.own("main.sh"), &script("one mine"));
    project.fail(1, &["run", "two"]);
    project
}

fn terminal(project: &TestProject, args: &[&str]) -> Terminal {
    Terminal::run(&project.workspace(), project.command(args))
}

#[test]
fn a_question_names_the_other_stage_whose_work_is_at_stake() {
    let project = at_the_second_stage();

    for args in [
        &["reset", "one", "--language", "sh"][..],
        &["reset", "status=done"],
    ] {
        let mut terminal = terminal(&project, args);
        terminal.wait_for("the question", |screen| {
            screen.contains("your code for two") && screen.contains("[y/N]")
        });
        terminal.send("n\r");
        terminal.wait_for_text("Nothing was reset.");
        terminal.wait_for_exit();
        assert_eq!(project.read_own("main.sh"), script("one mine"));
    }
}

#[test]
fn a_named_stage_is_reset_at_once_and_says_what_it_removed() {
    let project = at_the_second_stage();
    let screen = terminal(&project, &["reset", "one"]).wait_for_text("to go back");

    assert!(screen.contains("Removed your pass of one."), "{screen}");
    assert!(
        screen.contains("That also removed your code for two."),
        "{screen}"
    );
    assert_eq!(project.read_own("main.sh"), script(""));
}

#[test]
fn a_reset_from_the_list_names_the_other_stage_and_leaves_the_list_open() {
    let project = at_the_second_stage();
    let watch = terminal(&project, &["watch"]);
    watch.wait_for_text("q quit");
    watch.resize(89, 14);

    watch.send("lgx");
    watch.wait_for_text("your code for two");
    watch.send("y");
    let result = "Reset one, and removed your code for two. Press u to undo.";
    let screen = watch.wait_for("the result below the list", |screen| {
        screen.contains(result) && screen.contains("q back")
    });
    assert!(!screen.contains("attempts"), "{screen}");

    watch.send("u");
    let screen = watch.wait_for_text("Undid the reset of one.");
    assert!(screen.contains("q back"), "{screen}");
    assert!(!screen.contains("attempts"), "{screen}");
    assert_eq!(project.read_own("main.sh"), script("one mine"));
}

#[test]
fn a_part_is_not_offered_if_the_code_is_at_its_start() {
    let project = with_parts();
    project.save("long", &parts_code(1));
    project.fail(1, &["run", "long"]);

    let screen = terminal(&project, &["reset"]).wait_for_text("[y/N]");
    assert!(!screen.contains("--part"), "{screen}");
    terminal(&project, &["reset", "--part"]).wait_for_text("Nothing to reset");

    let watch = terminal(&project, &["watch"]);
    watch.wait_for_text("long.rs");
    watch.send("x");
    let screen = watch.wait_for("the question", |screen| {
        screen.contains("at the start of part 2") && screen.contains("a start over")
    });
    assert!(!screen.contains("reset this part"), "{screen}");

    watch.send("y");
    watch.wait_for_text("Nothing was reset");
    watch.send("xa");
    watch.wait_for_text("Reset long. Press u to undo.");
}

#[test]
fn resetting_the_broken_part_of_a_passed_exercise_keeps_the_pass() {
    let project = with_parts();
    project.save("long", &parts_code(1));
    project.fail(1, &["run", "long"]);
    project.mark_done("long");
    project.save("long", &format!("{}// broken", parts_code(1)));
    project.fail(1, &["run", "long"]);

    let text = project.succeed(&["reset", "long", "--part"]);
    assert!(text.contains("start of part 2"), "{text}");
    assert!(project.is_done("long"));
}

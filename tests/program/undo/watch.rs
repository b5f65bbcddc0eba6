//! Tests `x` and `u` in watch mode.

use std::fs;

use super::commands::{parts_code, with_parts};
use crate::support::pty::Terminal;
use crate::support::{TestProject, assert_has};

fn watch(project: &TestProject) -> Terminal {
    Terminal::run(&project.workspace(), project.command(&["watch"]))
}

#[test]
fn x_and_y_reset_the_part_and_u_undoes_that_after_a_restart() {
    let project = with_parts();
    let code = || fs::read_to_string(project.file("long")).unwrap();
    project.save("long", &parts_code(1));
    project.fail(1, &["run", "long"]);
    project.save("long", "// broken");

    let mut terminal = watch(&project);
    terminal.wait_for_text("long.rs");
    terminal.send("x");
    terminal.wait_for_text("reset this part");
    terminal.send("y");
    terminal.wait_for_text("Reset part 2 of long.");
    assert_has(&code(), &parts_code(1));
    terminal.send("q");
    terminal.wait_for_exit();

    project.save("long", "// newer");
    let terminal = watch(&project);
    terminal.wait_for_text("long.rs");
    terminal.send("u");
    terminal.wait_for_text("Undo the reset of a part of long from");
    terminal.send("y");
    terminal.wait_for_text("Undid the reset");
    assert_has(&code(), "// broken");
}

#[test]
fn watch_mode_follows_a_review_from_another_terminal_and_can_undo_it() {
    let project = TestProject::with_two_exercises();
    project.mark_done("first");
    let terminal = watch(&project);
    terminal.wait_for_text("second.rs");

    project.succeed(&["review", "first"]);
    terminal.wait_for_text("first.rs");

    terminal.send("u");
    terminal.wait_for("the undo", |screen| {
        screen.contains("Undid") && screen.contains("second.rs")
    });
}

#[test]
fn u_asks_first_if_work_has_followed_or_the_operation_is_old() {
    for is_old in [false, true] {
        let project = super::commands::project();
        project.succeed(&["skip", "third"]);
        if is_old {
            let path = project.workspace().join(".backlings/history.jsonl");
            let now = jiff::Timestamp::now().strftime("\"%Y-%m-%d").to_string();
            let history = fs::read_to_string(&path).unwrap();
            fs::write(path, history.replace(&now, "\"2020-01-01")).unwrap();
        } else {
            project.mark_done("second");
        }

        let terminal = watch(&project);
        terminal.wait_for_text("first.rs");
        terminal.send("u");
        terminal.wait_for_text("Undo skipping third from");
        terminal.send("y");
        terminal.wait_for_text("Undid skipping third");
    }
}

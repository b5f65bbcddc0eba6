//! Tests that a review is a detour, and that each round of work is rated by its own help.

use super::commands::{current, project};
use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject, assert_has};

/// Returns a workspace in which `one` and `two` have passed, and the learner has left `behind` for `place`.
fn ahead() -> TestProject {
    let project =
        TestProject::new(&["one", "two", "behind", "place", "last"].map(Exercise::answer));
    project.mark_done("one");
    project.mark_done("two");

    let (mut store, _) =
        backlings_progress::Store::open(&project.workspace().join(".backlings")).unwrap();
    store.browse(|it| it.set_current("place")).unwrap();
    project
}

fn rating(project: &TestProject) -> serde_json::Value {
    project.json(&["review", "--all"]).1["exercises"][0]["rating"].take()
}

#[test]
fn several_reviews_lead_back_to_the_learners_place() {
    let project = ahead();
    project.succeed(&["review", "one"]);
    project.succeed(&["review", "two"]);
    project.pass_review("one");
    project.solve("two");
    assert_has(&project.succeed(&["run", "two"]), "next: place");
    assert_eq!(current(&project), "place");

    project.mark_done("place");
    assert_eq!(current(&project), "last");
}

#[test]
fn a_place_that_is_finished_during_a_review_leads_on_from_there() {
    for is_skipped in [false, true] {
        let project = ahead();
        project.succeed(&["review", "one"]);
        if is_skipped {
            project.succeed(&["skip", "place"]);
        } else {
            project.mark_done("place");
        }

        project.pass_review("one");
        assert_eq!(current(&project), "last");
    }
}

#[test]
fn watch_mode_returns_from_a_review() {
    let project = ahead();
    project.succeed(&["review", "one"]);
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch"]));
    terminal.wait_for_text("one.rs");

    project.solve("one");
    terminal.wait_for_text("Passed");
    terminal.send("n");
    terminal.wait_for_text("place.rs");
}

#[test]
fn each_new_round_starts_at_the_first_hint_and_counts_its_hints() {
    for command in [
        &["review", "first"][..],
        &["reset", "first"],
        &["reset", "--all", "--yes"],
    ] {
        let project = project();
        project.succeed(&["hint", "first"]);
        project.mark_done("first");

        project.succeed(command);
        assert_has(&project.succeed(&["hint", "first"]), "1 of 2");
        project.succeed(&["hint", "first"]);
        project.save("first", "// another answer");
        project.record("first", backlings_judge::VerdictKind::Passed);
        assert_eq!(rating(&project), "hard", "{command:?}");
    }
}

#[test]
fn only_starting_over_forgets_a_solution() {
    for (reset, expected) in [
        (&["reset", "first"][..], "again"),
        (&["reset", "--all", "--yes"], "easy"),
    ] {
        for has_passed in [false, true] {
            let project = project();
            project.succeed(&["solution", "first", "--spoil"]);
            if has_passed {
                project.mark_done("first");
            }

            project.succeed(reset);
            project.mark_done("first");
            assert_eq!(rating(&project), expected);
        }
    }
}

#[test]
fn giving_up_a_review_leads_back_too() {
    let project = ahead();
    project.succeed(&["review", "one"]);
    project.succeed(&["restore", "one"]);
    assert_eq!(current(&project), "place");
}

#[test]
fn the_old_answer_is_not_reported_as_recorded() {
    let project = ahead();
    let attempts = project.attempts();
    project.succeed(&["review", "one"]);
    project.solve("one");

    let (code, json) = project.verdict("one");
    assert_eq!(code, 0, "{json:#}");
    assert_eq!(json["recorded"], false);
    assert_eq!(project.attempts(), attempts);
    assert_eq!(current(&project), "place");
}

#[test]
fn check_says_that_the_old_answer_has_ended_a_review() {
    let project = ahead();
    project.succeed(&["review", "one"]);
    project.solve("one");

    assert_has(&project.succeed(&["check", "one"]), "old answer");
    assert_eq!(current(&project), "place");
}

#[test]
fn the_solution_counts_during_a_review_but_not_before_it() {
    for (is_in_review, expected) in [(false, "easy"), (true, "again")] {
        let project = project();
        project.mark_done("first");
        if !is_in_review {
            project.succeed(&["solution", "first"]);
        }

        project.succeed(&["review", "first"]);
        if is_in_review {
            project.succeed(&["solution", "first"]);
        }
        project.pass_review("first");
        assert_eq!(rating(&project), expected);
    }
}

#[test]
fn the_key_for_the_solution_asks_during_a_review_and_then_counts() {
    let project = project();
    project.mark_done("first");
    project.succeed(&["review", "first"]);

    let mut terminal = Terminal::run(&project.workspace(), project.command(&["watch"]));
    terminal.wait_for_text("You have passed this before");
    terminal.send("s");
    terminal.wait_for_text("Show the solution to first?");
    terminal.send("y");
    terminal.wait_for_text("Solution to first");
    terminal.send("qq");
    terminal.wait_for_exit();

    project.pass_review("first");
    assert_eq!(rating(&project), "again");
}

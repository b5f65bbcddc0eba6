//! The current part, and what undoing a take does to it.

use backlings_workspace::rewind;
use test_support::learner::{Learner, OWN_MARK, PARTS};

/// Returns a learner whose own code has passed the first part, and the reference the second.
fn with_taken_part() -> Learner {
    let mut learner = Learner::new();
    learner.write_parts("one", 1);
    learner.run("one");

    learner.take("one", Some(2));
    learner.run("one");
    assert_eq!(learner.current_part("one"), Some(3));
    learner
}

#[test]
fn breaking_an_earlier_part_keeps_the_current_one() {
    let mut learner = Learner::new();
    learner.write_parts("one", 2);
    learner.run("one");

    learner.break_part("one", 1);
    learner.run("one");
    assert_eq!(learner.current_part("one"), Some(3));
}

#[test]
fn once_all_parts_have_passed_the_current_one_is_the_first_that_fails() {
    let mut learner = Learner::new();
    learner.pass("plain");
    assert_eq!(learner.current_part("plain"), None);

    learner.break_part("plain", 2);
    learner.run("plain");
    assert_eq!(learner.current_part("plain"), Some(2));

    learner.write_parts("plain", PARTS);
    assert_eq!(learner.current_part("plain"), None);
}

#[test]
fn undoing_a_take_takes_back_its_part_until_it_is_redone() {
    let mut learner = with_taken_part();

    let message = learner.undo();
    assert!(message.contains("your pass of part 2 of one"), "{message}");
    assert_eq!(learner.current_part("one"), Some(2));

    learner.redo();
    assert_eq!(learner.current_part("one"), Some(3));

    learner.undo();
    let (copy, store) = learner.editing("one");
    rewind::reset_part(copy, store).unwrap();
    assert!(learner.code("one").contains(OWN_MARK));
}

#[test]
fn an_edit_that_passes_nothing_more_does_not_keep_the_taken_part() {
    let mut learner = with_taken_part();
    learner.edit("one", "a first try");
    learner.run("one");

    learner.undo();
    assert_eq!(learner.current_part("one"), Some(2));
}

#[test]
fn undoing_a_take_keeps_everything_if_own_code_has_passed_more() {
    let mut learner = Learner::new();
    learner.take("one", Some(1));
    learner.run("one");
    learner.write_parts("one", 2);
    learner.run("one");

    learner.undo();
    assert_eq!(learner.passed_parts("one"), 2);
}

#[test]
fn the_edits_that_a_redo_brings_back_are_not_the_reference() {
    let mut learner = Learner::new();
    learner.take("one", Some(1));
    learner.write_parts("one", 2);
    learner.undo();
    learner.redo();
    learner.run("one");

    learner.undo();
    assert_eq!(learner.passed_parts("one"), 2);
}

#[test]
fn takes_are_taken_back_one_at_a_time() {
    let mut learner = with_taken_part();
    learner.take("one", Some(3));
    learner.run("one");
    assert_eq!(learner.place(), "two");

    learner.undo();
    assert_eq!(learner.place(), "one");
    assert_eq!(learner.current_part("one"), Some(3));

    learner.undo();
    assert_eq!(learner.current_part("one"), Some(2));
}

#[test]
fn undoing_a_take_keeps_a_pass_from_before_it() {
    let mut learner = Learner::new();
    learner.pass("one");
    learner.take("two", None);
    learner.run("one");
    learner.run("two");

    learner.undo();
    assert!(learner.progress().is_done("one"));
    assert!(!learner.progress().is_done("two"));
}

#[test]
fn a_stage_that_is_solved_after_undoing_its_take_is_own_code_but_not_unaided() {
    let mut learner = Learner::new();
    learner.take("one", None);
    learner.run("one");
    learner.undo();
    learner.pass("one");

    assert!(!learner.is_solved_unaided("one"));
    if let Some(commits) = learner.own_commits() {
        assert_eq!(commits.trim(), "Count");
    }
}

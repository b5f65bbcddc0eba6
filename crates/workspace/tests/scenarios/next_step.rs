//! The learner's place after a stage or an exercise has become pending again.

use backlings_study::exercise_to_resume;
use backlings_workspace::{planning, rewind};
use test_support::learner::{Learner, PARTS};

#[test]
fn a_reset_leads_back_to_the_stage_that_the_current_one_needs() {
    let mut learner = Learner::new();
    for name in ["one", "two", "plain"] {
        learner.pass(name);
    }

    learner.reset("one");
    assert_eq!(learner.place(), "one");

    learner.undo();
    assert_eq!(learner.place(), "three");
}

#[test]
fn a_failed_check_leads_back_to_its_stage_with_the_last_part_open() {
    let mut learner = Learner::new();
    learner.pass("one");
    learner.break_part("one", 1);
    learner.wait("two");
    learner.go_to("three");

    assert!(!learner.check().unwrap().passed());
    assert_eq!(learner.place(), "two");
    assert_eq!(learner.current_part("two"), Some(PARTS));
}

#[test]
fn a_learner_who_left_off_at_a_blocked_stage_resumes_at_the_one_that_it_needs() {
    let mut learner = Learner::new();
    learner.go_to("three");

    let course = &learner.context.course;
    let context = &learner.context;
    let agenda = planning::agenda(&context.workspace, course, &context.store).unwrap();
    assert_eq!(agenda.week().unwrap().next_exercise(), Some("one"));
    assert_eq!(
        exercise_to_resume(course, learner.progress()).unwrap(),
        "one"
    );
}

#[test]
fn an_exercise_that_is_reset_behind_the_place_is_unfinished() {
    let mut learner = Learner::new();
    for name in ["one", "two", "plain"] {
        learner.pass(name);
    }

    learner.reset("plain");
    assert_eq!(learner.place(), "three");
    assert_eq!(learner.unfinished(), ["plain reset"]);

    learner.go_to("plain");
    assert_eq!(learner.unfinished(), [""; 0]);

    rewind::start_over(&mut learner.context).unwrap();
    learner.go_to("three");
    assert_eq!(learner.unfinished(), [""; 0]);
}

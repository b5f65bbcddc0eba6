//! Stages that are waiting for their check.

use backlings_workspace::planning;
use test_support::learner::{Learner, PARTS};

fn waiting_at_second_stage() -> Learner {
    let mut learner = Learner::new();
    learner.pass("one");
    learner.wait("two");
    learner
}

#[test]
fn the_parts_of_a_waiting_stage_have_passed() {
    let learner = waiting_at_second_stage();

    assert_eq!(learner.passed_parts("two"), PARTS);
    assert_eq!(learner.current_part("two"), None);
    assert_eq!(learner.unfinished(), ["two waiting"]);

    let selected = planning::select(&learner.context, &["status=waiting".into()]).unwrap();
    assert!(selected.iter().map(|it| &it.name).eq(["two"]));
}

#[test]
fn edited_code_is_only_checked_if_no_later_stage_is_left() {
    let mut learner = waiting_at_second_stage();
    learner.edit("two", "tidied");
    assert!(learner.check().is_none());

    let store = &mut learner.context.store;
    store.update(|it| it.set_skipped("three", true)).unwrap();
    assert!(learner.check().unwrap().passed());
    assert!(learner.is_solved_unaided("two"));
}

#[test]
fn a_failure_of_the_last_stages_edited_code_ends_its_wait() {
    let mut learner = waiting_at_second_stage();
    learner.check();
    learner.wait("three");

    learner.break_part("three", 2);
    learner.run("three");
    assert!(!learner.progress().has_passed_own_tests("three"));
}

#[test]
fn a_waiting_stage_passes_unaided_along_with_the_next_one() {
    let mut learner = waiting_at_second_stage();
    learner.pass("three");
    assert!(learner.is_solved_unaided("two"));
}

#[test]
fn a_waiting_stage_stays_own_work_whatever_is_taken_before_its_pass() {
    for tested_stage in ["two", "three"] {
        let mut learner = waiting_at_second_stage();
        learner.take("three", None);
        learner.run(tested_stage);

        assert!(learner.is_solved_unaided("two"), "{tested_stage}");
        assert!(!learner.is_solved_unaided("three"), "{tested_stage}");
        if let Some(commits) = learner.own_commits() {
            // The third commit replaces the learner's lines with the reference.
            assert!(commits.starts_with("Count\nCount\n"), "{commits}");
        }
    }
}

#[test]
fn a_stage_whose_check_has_failed_stays_own_work() {
    let mut learner = waiting_at_second_stage();
    learner.break_part("one", 1);
    learner.run("two");
    learner.take("two", None);
    learner.run("two");

    assert!(learner.is_solved_unaided("two"));
}

#[test]
fn a_later_stages_starting_code_leaves_a_waiting_stage_waiting() {
    let mut learner = waiting_at_second_stage();
    learner.join("three");
    assert!(learner.progress().is_waiting("two"));

    learner.pass("three");
    assert!(learner.is_solved_unaided("two"));
}

#[test]
fn the_courses_code_earns_no_unaided_pass_for_a_stage_that_the_learner_never_wrote() {
    let ways_to_get_it: [fn(&mut Learner); 2] = [
        |learner| learner.take("three", None),
        |learner| {
            learner.join("three");
            let store = &mut learner.context.store;
            store.update(|it| it.set_skipped("two", false)).unwrap();
        },
    ];

    for get_code in ways_to_get_it {
        let mut learner = Learner::new();
        learner.pass("one");
        get_code(&mut learner);
        learner.save("two");
        learner.run("two");

        assert!(learner.progress().is_done("two") && !learner.is_solved_unaided("two"));
    }
}

#[test]
fn a_waiting_stage_is_own_work_again_once_its_code_is_back() {
    let ways_back: [fn(&mut Learner); 2] = [
        |learner| drop(learner.undo()),
        |learner| learner.reset("three"),
    ];

    for go_back in ways_back {
        let mut learner = waiting_at_second_stage();
        learner.take("three", None);
        go_back(&mut learner);

        assert!(learner.check().unwrap().passed());
        assert!(learner.is_solved_unaided("two"));
        if let Some(commits) = learner.own_commits() {
            assert_eq!(commits.trim(), "Count\nCount");
        }
    }
}

#[test]
fn replacing_a_stages_code_ends_its_wait_until_that_is_undone() {
    let replacements: [fn(&mut Learner); 4] = [
        |learner| learner.reset("two"),
        |learner| learner.reset("one"),
        |learner| learner.take("two", Some(1)),
        |learner| learner.take("one", None),
    ];

    for replace in replacements {
        let mut learner = waiting_at_second_stage();
        replace(&mut learner);
        assert!(!learner.progress().is_waiting("two"));

        learner.undo();
        assert!(learner.progress().is_waiting("two"));
        learner.redo();
        assert!(!learner.progress().is_waiting("two"));
    }
}

#[test]
fn a_stage_that_breaks_an_earlier_one_has_failed_its_check_and_not_a_part() {
    for is_watching in [true, false] {
        let mut learner = Learner::new();
        learner.pass("one");
        learner.write_parts("two", PARTS);
        learner.break_part("one", 1);

        if is_watching {
            learner.save("two");
            learner.check();
        } else {
            learner.run("two");
        }
        assert_eq!(learner.passed_parts("two"), PARTS - 1);
        assert_eq!(learner.unfinished(), ["two failed check"]);

        learner.reset("two");
        assert_ne!(learner.unfinished(), ["two failed check"]);
    }
}

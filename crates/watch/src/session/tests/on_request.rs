//! Tests the stages that only run when the learner asks.

use super::*;

/// Creates a session in which `b` and `c` run on request, and opens `b`.
fn at_stage() -> (TestSession, Vec<String>) {
    let mut test = TestSession::new(&[false, false, false]);
    test.session.items[1].runs_on_request = true;
    test.session.items[2].runs_on_request = true;
    let effects = test.open("b");
    (test, effects)
}

fn starts_run(effects: &[String]) -> bool {
    effects.iter().any(|it| it.starts_with("Judge("))
}

#[test]
fn opening_or_saving_only_says_which_key_to_press() {
    let (mut test, effects) = at_stage();
    assert!(!starts_run(&effects), "{effects:?}");

    assert_eq!(test.event(Event::Saved), ["AwaitRequest(1)"]);
    assert!(!starts_run(&test.event(Event::Replaced)));
    assert!(test.screen().contains("Press e"), "{}", test.screen());
}

#[test]
fn a_requested_run_is_an_attempt_without_a_save() {
    for key in ["e", "r"] {
        let (mut test, _) = at_stage();
        assert!(starts_run(&test.keys(key)));

        let effects = test.judged(VerdictKind::TestsFailed);
        assert_eq!(effects[0], "Record(1, tests_failed, Change)");
    }
}

#[test]
fn a_save_ends_the_run_and_keeps_the_last_failure_on_screen() {
    let (mut test, _) = at_stage();
    test.keys("e");
    test.judged(VerdictKind::TestsFailed);
    test.keys("e");

    assert_eq!(test.event(Event::Saved), ["AwaitRequest(1)"]);

    let screen = test.screen();
    assert!(!test.session.is_busy());
    assert!(screen.contains("Press e") && screen.contains("3 were removed"));
}

#[test]
fn a_pass_doesnt_start_the_next_stage_until_its_key_is_pressed() {
    let (mut test, _) = at_stage();
    test.keys("e");
    assert!(!starts_run(&test.judged(VerdictKind::Passed)));

    let effects = test.keys("e");

    assert!(effects.last().unwrap().ends_with(", 2)"), "{effects:?}");
    assert!(test.session.passed.is_none());
}

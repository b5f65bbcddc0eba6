//! Tests for focusing on one test, and for failures that arrive before the verdict.

use backlings_diagnosis::EarlyResult;

use super::*;

#[test]
fn a_focused_pass_runs_all_tests_instead_of_completing_the_exercise() {
    let mut play = TestSession::new(&[false, false]);
    play.keys("f");
    assert_eq!(play.notice(), "There is no failing test to focus on.");
    play.judged(VerdictKind::TestsFailed);
    assert_eq!(play.keys("f"), ["Judge(2, 0)"]);
    assert!(play.session.test_plan().filter.is_some());
    assert_eq!(play.judged(VerdictKind::Passed), ["Judge(3, 0)"]);
    assert_eq!(play.session.test_plan().filter, None);
    assert_eq!(play.session.sequence.completion().done, 0);
}

#[test]
fn switching_exercises_ends_the_focus() {
    let mut play = TestSession::new(&[false, false]);
    play.judged(VerdictKind::TestsFailed);
    play.keys("fnn");
    assert_eq!(play.session.test_plan().filter, None);
}

#[test]
fn the_first_real_failure_is_shown_while_the_tests_run() {
    let mut play = TestSession::new(&[false]);
    let todo = Failure {
        message: "not yet implemented: step 1: look".into(),
        ..failure()
    };
    for one in [todo, failure()] {
        play.event(Event::EarlyResult(
            play.running(),
            EarlyResult::Failed(Box::new(one.into())),
        ));
    }
    assert!(play.screen().contains("3 were removed"));
}

#[test]
fn the_full_view_follows_the_run_in_progress() {
    let mut play = TestSession::new(&[false]);
    play.judged(VerdictKind::TestsFailed);
    play.keys("ra");
    assert!(play.screen().contains("previous result"));

    let new = Failure {
        message: "too many messages".into(),
        ..failure()
    };
    play.event(Event::EarlyResult(
        play.running(),
        EarlyResult::Failed(Box::new(new.into())),
    ));
    let screen = play.screen();
    assert!(screen.contains("too many messages"), "{screen}");
    assert!(!screen.contains("3 were removed"), "{screen}");

    play.judged(VerdictKind::TestsFailed);
    assert!(!play.screen().contains("still running"));
}

#[test]
fn the_focus_goes_to_the_failure_on_screen_instead_of_the_test_that_ended_the_run() {
    let mut play = TestSession::new(&[false]);
    let mut flooded = verdict(VerdictKind::TestsFailed, "v");
    flooded.kind = VerdictKind::TooMuchOutput {
        test: Some("large_input".into()),
    };
    play.judgement(Some(flooded), Some(hash("v")));

    assert_eq!(play.session.failure_to_focus(), Some(&*failure().test));
}

//! Tests for saves, overlapping runs and missing files.

use super::*;

#[test]
fn a_save_is_judged_and_recorded_as_an_attempt() {
    let mut play = TestSession::new(&[false, false]);
    assert_eq!(
        play.judged(VerdictKind::TestsFailed),
        ["Record(0, tests_failed, Looking)"],
        "the initial run is not an attempt"
    );
    assert_eq!(play.event(Event::Saved), ["Judge(2, 0)"]);
    assert_eq!(
        play.judged(VerdictKind::TestsFailed),
        ["Record(0, tests_failed, Change)"]
    );
    assert!(play.screen().contains("1 of 3 tests failed"));
}

#[test]
fn a_save_supersedes_the_current_run() {
    let mut play = TestSession::new(&[false, false]);
    let old = play.running();
    assert_eq!(play.event(Event::Saved), ["Judge(2, 0)"]);
    let stale = Event::Judged {
        id: old,
        judged: Some(judged(verdict(VerdictKind::Passed, "v"))),
        on_disk: Some(hash("v")),
    };
    assert!(play.event(stale).is_empty());
    assert!(!play.is_done(0));
    play.event(Event::Step(old, JudgeStep::Testing { done: 1, total: 2 }));
    assert!(!play.screen().contains("Testing"));
    play.event(Event::Step(2, JudgeStep::Testing { done: 1, total: 2 }));
    assert!(play.screen().contains("Testing: 1 of 2"));
    assert_eq!(
        play.judged(VerdictKind::CompileFailed),
        ["Record(0, compile_failed, Change)"]
    );
}

#[test]
fn a_stale_verdict_triggers_a_new_run() {
    let mut play = TestSession::new(&[false, false]);
    let passed = verdict(VerdictKind::Passed, "old");
    assert_eq!(
        play.judgement(Some(passed), Some(hash("new"))),
        ["Judge(2, 0)"]
    );
    assert!(!play.is_done(0));
    assert_eq!(
        play.judged(VerdictKind::TestsFailed),
        ["Record(0, tests_failed, Change)"]
    );
}

#[test]
fn a_canceled_run_keeps_the_previous_verdict() {
    let mut play = TestSession::new(&[false, false]);
    play.judged(VerdictKind::TestsFailed);
    play.keys("r");
    assert!(play.judgement(None::<Verdict>, None).is_empty());
    assert!(play.screen().contains("1 of 3 tests failed"));
    assert!(!play.session.is_busy());
}

#[test]
fn an_environment_error_does_not_blame_the_learner() {
    let mut play = TestSession::new(&[false, false]);
    play.event(Event::Saved);
    let error = VerdictKind::Environment {
        what: "no rustc".into(),
        help: "Install it: https://rustup.rs".into(),
    };
    play.judged(error);
    assert!(play.screen().contains("not your fault"));
}

#[test]
fn a_missing_file_is_reported_and_reset_restores_it() {
    let mut play = TestSession::new(&[false, false]);
    play.judged(VerdictKind::TestsFailed);
    play.event(Event::Saved);
    let late = play.running();
    assert_eq!(
        play.event(Event::Unreadable(Notice::warn(
            "a.rs is missing. Press x to restore the original."
        ))),
        ["Cancel"]
    );
    assert!(
        play.screen()
            .contains("✗ a.rs is missing. Press x to restore the original.")
    );
    let late = Event::Judged {
        id: late,
        judged: None,
        on_disk: None,
    };
    assert!(play.event(late).is_empty());
    assert_eq!(play.keys("xy"), [r#"Reset("a", Exercise)"#]);
    assert_eq!(play.event(Event::Replaced), ["Judge(3, 0)"]);
    assert_eq!(
        play.judged(VerdictKind::TestsFailed),
        ["Record(0, tests_failed, Looking)"],
        "judging the stub is not an attempt"
    );
    assert!(!play.screen().contains("missing"));
}

#[test]
fn a_reset_closes_the_hint() {
    let mut play = TestSession::new(&[false, false]);
    play.judged(VerdictKind::TestsFailed);
    play.keys("hxy");
    play.event(Event::Replaced);
    play.event(Event::Outcome(Outcome::undoable("Reset a.".into())));
    play.event(Event::Untouched);
    let screen = play.screen();
    assert!(screen.contains("Reset a."), "{screen}");
    assert!(!screen.contains("Hint 1"), "{screen}");
    assert!(play.keys("h").is_empty(), "h shows the same hint again");
    assert!(play.screen().contains("Hint 1"));
}

#[test]
fn a_save_closes_overlays() {
    let mut play = TestSession::new(&[false, false]);
    for keys in ["?", "l", "x"] {
        play.judged(VerdictKind::TestsFailed);
        play.keys(keys);
        assert!(play.session.overlay.is_some());
        play.event(Event::Saved);
        assert!(play.session.overlay.is_none(), "{keys}");
    }
}

#[test]
fn the_details_view_stays_open_and_shows_the_new_verdict() {
    let mut play = TestSession::new(&[false, false]);
    play.judged(VerdictKind::TestsFailed);
    play.keys("a");
    play.event(Event::Saved);
    play.judgement(Some(broken()), Some(hash("v")));
    assert!(play.screen().contains("Details for a"));
    assert!(play.screen().contains("error[E0308]"), "{}", play.screen());
}

#[test]
fn saving_another_exercise_offers_to_switch_to_it() {
    let mut play = TestSession::new(&[false, false, false]);
    play.judged(VerdictKind::TestsFailed);
    assert!(play.event(Event::SavedElsewhere(2)).is_empty());
    assert!(
        play.notice()
            .starts_with("c has changed, but the current exercise is a")
    );
    assert_eq!(play.keys("g"), ["Watch(2)", "SetCurrent(2)", "Judge(2, 2)"]);
    assert!(play.keys("g").is_empty());
}

#[test]
fn polling_shows_a_notice_and_a_permanent_indicator() {
    let mut play = TestSession::new(&[false]);
    play.judged(VerdictKind::TestsFailed);
    play.event(Event::Watching(Some(
        "No file events. Polling every 250 ms.".into(),
    )));
    assert!(
        play.screen()
            .contains("! No file events. Polling every 250 ms.")
    );
    play.keys("h");
    assert!(!play.screen().contains("No file events"));
    assert!(play.screen().contains("polling"));
}

#[test]
fn an_untouched_stub_is_not_started() {
    let mut play = TestSession::new(&[false, false]);
    play.event(Event::Untouched);
    assert!(play.screen().contains("Not started."));
    play.judged(VerdictKind::TestsFailed);
    assert!(!play.screen().contains("failed"), "{}", play.screen());
    play.event(Event::Saved);
    play.event(Event::Untouched);
    play.judged(VerdictKind::TestsFailed);
    play.event(Event::Saved);
    assert!(
        !play.screen().contains("failed"),
        "no verdict on the learner's work yet"
    );
    assert_eq!(
        play.judged(VerdictKind::TestsFailed),
        ["Record(0, tests_failed, Change)"]
    );
    assert!(play.screen().contains("1 of 3 tests failed"));
}

#[test]
fn a_score_is_shown_before_the_first_edit_and_then_next_to_the_previous_one() {
    let measure = |play: &mut TestSession, code: &str, score: &str| {
        let mut result = verdict(VerdictKind::TestsFailed, code);
        result.notes = vec![RunNote::Measurement(format!(
            "Measured: a score of {score} now."
        ))];
        play.judgement(Some(result), Some(hash(code)));
        play.screen()
    };
    let mut play = TestSession::new(&[false]);
    play.event(Event::Untouched);

    let screen = measure(&mut play, "original", "28.0");
    assert!(screen.contains("Not started."), "{screen}");
    assert!(screen.contains("of 28.0 now"), "{screen}");

    play.event(Event::Saved);
    let screen = measure(&mut play, "faster", "12.2");
    assert!(screen.contains("of 12.2 (was 28.0) now"), "{screen}");
}

#[test]
fn an_environment_error_replaces_the_not_started_screen() {
    let mut play = TestSession::new(&[false]);
    play.event(Event::Untouched);
    play.judged(VerdictKind::Environment {
        what: "there is no compiler".into(),
        help: "install one".into(),
    });
    assert!(
        play.screen().contains("there is no compiler"),
        "{}",
        play.screen()
    );
}

#[test]
fn a_save_is_recorded_once_even_if_a_key_restarts_its_run() {
    let mut play = TestSession::new(&[false]);
    play.event(Event::Saved);
    play.keys("d");
    assert_eq!(
        play.judged(VerdictKind::TestsFailed),
        ["Record(0, tests_failed, Change)"]
    );
    play.keys("d");
    assert_eq!(
        play.judged(VerdictKind::TestsFailed),
        ["Record(0, tests_failed, Looking)"]
    );
}

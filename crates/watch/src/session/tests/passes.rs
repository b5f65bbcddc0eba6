//! Tests for recording a pass, the pass screen, advancing and the final recheck.

use super::*;

fn passed(play: &mut TestSession) -> Vec<String> {
    play.event(Event::Saved);
    play.judged(VerdictKind::Passed)
}

#[test]
fn a_pass_is_recorded_first_and_the_next_exercise_becomes_current() {
    let mut play = TestSession::new(&[false, true, false]);
    let effects = passed(&mut play);
    assert_eq!(
        effects,
        [
            "Record(0, passed, Change)",
            "Watch(2)",
            "SetCurrent(2)",
            "Judge(3, 2)",
            "Advise(0)"
        ]
    );
    play.set_after("# What it proved\n\nOrder.".into());
    let screen = play.screen();
    for words in [
        "✓ Passed: 2 tests",
        "Order.",
        "Next: c",
        "2/3 steps done",
        "Next: exercises/01_data_structures/c/c.rs",
        "s solution",
        "All about a",
    ] {
        assert!(screen.contains(words), "{words}:\n{screen}");
    }
}

#[test]
fn saving_the_next_exercise_dismisses_the_pass_screen() {
    let mut play = TestSession::new(&[false, false]);
    passed(&mut play);
    assert_eq!(play.event(Event::Saved), ["Judge(4, 1)"]);
    assert!(play.session.passed.is_none());
    assert!(play.screen().contains("All about b"));
}

#[test]
fn saving_the_passed_exercise_returns_to_it() {
    let mut play = TestSession::new(&[false, false]);
    passed(&mut play);
    assert_eq!(
        play.event(Event::SavedElsewhere(0)),
        ["Watch(0)", "SetCurrent(0)", "Judge(4, 0)"]
    );
    assert_eq!(
        play.judged(VerdictKind::Passed),
        ["Record(0, passed, Change)", "Advise(0)"]
    );
    assert_eq!(
        play.session.current.item, 0,
        "editing a completed exercise doesn't advance"
    );
    assert_eq!(play.keys("n"), ["Watch(1)", "SetCurrent(1)", "Judge(5, 1)"]);
}

#[test]
fn asking_for_the_output_of_passing_tests_returns_to_the_passed_exercise() {
    let mut play = TestSession::new(&[false, false]);
    passed(&mut play);

    play.keys("d");
    assert_eq!(play.session.current.item, 0);
    assert!(play.session.show_output);

    play.judged(VerdictKind::Passed);
    assert_eq!(play.session.current.item, 0, "the rerun doesn't advance");
}

#[test]
fn a_key_dismisses_the_pass_screen_without_skipping() {
    for key in [Key::Enter, Key::Char(' '), Key::Char('n'), Key::Escape] {
        let mut play = TestSession::new(&[false, false, false]);
        passed(&mut play);
        play.judged(VerdictKind::TestsFailed);
        assert!(
            play.session.passed.is_some(),
            "the next verdict doesn't replace the pass screen"
        );
        assert!(play.key(key).is_empty());
        assert!(play.session.passed.is_none());
        assert_eq!(play.session.current.item, 1);
        assert!(play.screen().contains("1 of 3 tests failed"));
    }
}

#[test]
fn a_pass_of_the_next_exercise_is_held_until_the_screen_is_dismissed() {
    let mut play = TestSession::new(&[false, false, false]);
    passed(&mut play);
    assert!(play.judged(VerdictKind::Passed).is_empty());
    assert!(!play.is_done(1));
    let effects = play.key(Key::Enter);
    assert_eq!(effects[0], "Record(1, passed, Looking)");
    assert_eq!(play.session.current.item, 2);
    assert_eq!(play.session.passed.as_ref().unwrap().item, 1);
}

#[test]
fn a_save_discards_the_held_pass() {
    let mut play = TestSession::new(&[false, false, false]);
    passed(&mut play);
    play.judged(VerdictKind::Passed);
    play.event(Event::Saved);
    play.judged(VerdictKind::TestsFailed);
    assert!(!play.is_done(1));
    assert!(play.key(Key::Enter).is_empty());
    assert!(!play.is_done(1));
}

#[test]
fn no_advance_waits_for_a_key() {
    let mut play = TestSession::with(&[false, false], false);
    assert_eq!(
        passed(&mut play),
        ["Record(0, passed, Change)", "Advise(0)"]
    );
    assert_eq!(play.session.current.item, 0);
    assert!(play.screen().contains("Press Enter to continue."));
    assert_eq!(play.keys("n"), ["Watch(1)", "SetCurrent(1)", "Judge(3, 1)"]);
}

#[test]
fn visiting_a_completed_exercise_does_not_advance() {
    let mut play = TestSession::new(&[true, false]);
    play.judged(VerdictKind::TestsFailed);
    play.open("a");
    assert_eq!(
        play.judged(VerdictKind::Passed),
        ["Record(0, passed, Looking)", "Advise(0)"]
    );
    assert_eq!(play.session.current.item, 0);
    play.keys("r");
    play.judged(VerdictKind::TestsFailed);
    assert!(play.is_done(0), "a failing save doesn't undo the pass");
}

#[test]
fn the_pass_screen_shows_the_solution_to_the_passed_exercise() {
    let mut play = TestSession::new(&[false, false]);
    passed(&mut play);
    assert_eq!(play.keys("s"), ["LoadSolution(0)"]);
    let files = vec![("a.rs".into(), "fn a() {}\n".into())];
    play.event(Event::Show(Source::Solution(files), "Solution to a".into()));
    assert!(play.screen().contains("Solution to a"));
    assert!(play.screen().contains("fn a() {}"));
    play.keys("s");
    assert!(
        play.session.passed.is_some(),
        "the pass screen is still open"
    );
    assert_eq!(play.open("a"), ["Watch(0)", "SetCurrent(0)", "Judge(4, 0)"]);
}

#[test]
fn the_pass_screen_shows_the_hints_of_the_passed_exercise_without_counting_them() {
    let mut play = TestSession::new(&[false, false]);
    play.session.items[0].hints = vec!["Use a map.".into()];
    passed(&mut play);

    assert!(play.keys("h").is_empty());
    for words in ["Hints for a", "Use a map."] {
        assert!(play.screen().contains(words), "{}", play.screen());
    }

    play.keys("h");
    assert!(play.screen().contains("Next: b"), "{}", play.screen());
}

#[test]
fn keys_for_the_current_exercise_dismiss_the_pass_screen() {
    for (keys, effect) in [
        ("r", "Judge(4, 1)"),
        ("u", "Undo { is_confirmed: false }"),
        ("o", "Open(1, None)"),
    ] {
        let mut play = TestSession::new(&[false, false]);
        passed(&mut play);
        assert_eq!(play.keys(keys), [effect]);
        assert!(play.session.passed.is_none(), "{keys}");
    }
}

#[test]
fn the_last_pass_rechecks_everything() {
    let mut play = TestSession::new(&[true, false, true]);
    assert_eq!(
        passed(&mut play),
        [
            "Record(1, passed, Change)",
            "Check(3, [0, 1, 2])",
            "Advise(1)"
        ]
    );
    play.event(Event::Checking {
        id: 3,
        done: 2,
        total: 3,
    });
    assert!(
        play.screen()
            .contains("Rechecking completed exercises: 2 of 3")
    );
    play.key(Key::Enter);
    assert!(
        play.session.passed.is_some(),
        "there is no next exercise yet"
    );
    let all = vec![
        (0, AnswerStatus::Passes),
        (1, AnswerStatus::Passes),
        (2, AnswerStatus::Passes),
    ];
    assert!(play.event(Event::Checked(3, Some(all))).is_empty());
    assert!(
        play.notice()
            .contains("3 exercises checked again: all pass")
    );
    assert!(
        !play.screen().contains("Well done"),
        "the explanation is still visible"
    );
    play.key(Key::Enter);
    assert!(play.screen().contains("Well done\n\nThat was all of it."));
}

#[test]
fn exercises_that_fail_the_recheck_become_pending() {
    let mut play = TestSession::new(&[true, true, false, true]);
    passed(&mut play);
    let results = vec![
        (0, AnswerStatus::Passes),
        (1, AnswerStatus::Fails),
        (2, AnswerStatus::Passes),
        (3, AnswerStatus::Fails),
    ];
    assert_eq!(
        play.event(Event::Checked(3, Some(results))),
        ["SetPending([1, 3])"]
    );
    assert!(
        play.screen()
            .contains("2 exercises failed the check and went back to pending: b, d")
    );
    assert_eq!(play.session.sequence.completion().done, 2);
    assert_eq!(play.key(Key::Enter)[0], "Watch(3)");
}

#[test]
fn exercises_that_could_not_be_checked_stay_done() {
    let mut play = TestSession::new(&[true, false]);
    passed(&mut play);
    let results = vec![(0, AnswerStatus::Unknown), (1, AnswerStatus::Passes)];
    assert!(play.event(Event::Checked(3, Some(results))).is_empty());
    assert!(play.notice().contains("Couldn't check a."));
    assert!(!play.session.finished);
    assert_eq!(play.session.sequence.completion().done, 2);
}

#[test]
fn a_save_supersedes_a_check() {
    let mut play = TestSession::new(&[true, false]);
    play.judged(VerdictKind::TestsFailed);
    assert_eq!(brief(&play.session.check()), ["Check(2, [0])"]);
    assert_eq!(play.event(Event::Saved), ["Judge(3, 1)"]);
    let late = Event::Checked(2, Some(vec![(0, AnswerStatus::Fails)]));
    assert!(play.event(late).is_empty());
    assert!(play.is_done(0));
}

#[test]
fn lint_suggestions_appear_only_for_their_exercise() {
    let mut play = TestSession::new(&[false, false]);
    passed(&mut play);
    play.event(Event::Advice(
        1,
        vec!["warning: for another exercise".into()],
    ));
    assert!(!play.screen().contains("suggestion"));
    play.event(Event::Advice(
        0,
        vec!["warning: needless borrow\n --> a.rs:1:1\n".into()],
    ));
    assert!(play.screen().contains("a to read 1 lint suggestion."));
    play.keys("a");
    assert!(
        play.screen()
            .contains("warning: needless borrow\n --> a.rs:1:1")
    );
}

#[test]
fn progress_from_another_process_is_picked_up() {
    let mut play = TestSession::new(&[false, false, false]);
    play.pass_elsewhere("b");
    assert_eq!(play.session.sequence.completion().done, 1);
    passed(&mut play);
    assert_eq!(play.session.current.item, 2);
}

#[test]
fn reset_on_the_pass_screen_applies_to_the_exercise_that_passed() {
    let mut play = TestSession::new(&[false, false]);
    passed(&mut play);
    play.keys("x");
    play.judged(VerdictKind::Passed);
    assert!(play.screen().contains("Reset a?"), "{}", play.screen());
    assert_eq!(play.keys("y"), [r#"Reset("a", Exercise)"#]);
}

#[test]
fn a_stage_is_not_blocked_by_a_passed_stage_outside_the_list() {
    let mut play = TestSession::new(&[false]);
    play.session.sequence.require("a", "unlisted");
    play.event(Event::Untouched);
    assert!(play.screen().contains("This stage builds on unlisted."));
    play.pass_elsewhere("unlisted");
    assert!(!play.screen().contains("builds on"), "{}", play.screen());
}

//! Going on while a stage waits for its check.

use backlings_judge::StageScope;

use super::*;

/// Passes the own tests of the stage `a`, and starts its check.
fn waiting(done: &[bool], advance: bool) -> TestSession {
    let mut play = TestSession::with(done, advance);
    play.session.items[0].kind = Kind::Stage(Stage {
        project: "counter".into(),
        position: Some((2, 3)),
        is_first: false,
        is_last: false,
        earlier: vec!["first".into()],
        comes_first: false,
        is_bypassed: false,
        client: None,
    });
    assert_eq!(play.session.stage_scope(), StageScope::OwnTests);

    let mut pass = verdict(VerdictKind::Passed, "v");
    pass.has_deferred_tests = true;
    play.judgement(Some(pass), None);
    play.event(Event::StageCheck(CheckEvent::Started {
        stage: "a".into(),
        is_ticket: false,
    }));
    play
}

fn end_check(play: &mut TestSession, kind: VerdictKind) -> Vec<String> {
    let mut verdict = verdict(kind, "v");
    verdict.exercise = "a".into();

    play.session.sequence.waiting.clear();
    if verdict.passed() {
        play.pass_elsewhere("a");
    }
    play.event(Event::StageCheck(CheckEvent::Ended(judged(verdict))))
}

#[track_caller]
fn assert_shows(play: &TestSession, text: &str) {
    let screen = play.screen();
    assert!(screen.contains(text), "{screen}");
}

#[test]
fn a_provisional_pass_leads_on_but_completes_nothing() {
    let mut play = waiting(&[false, false], true);
    play.event(Event::Resized(Size::new(89, 14)));
    play.set_after("Why it works.".into());
    for text in [
        "This stage passes its 2 tests",
        "Why it works.",
        "Press Enter",
        "Checking a",
    ] {
        assert_shows(&play, text);
    }
    assert!(play.session.sequence.done.is_empty());

    play.key(Key::Enter);
    assert_eq!(play.session.current(), 1);
    assert_shows(&play, "Checking a in the background");

    end_check(&mut play, VerdictKind::Passed);
    assert!(play.notice().starts_with("a is done"));
    assert!(!play.screen().contains("Checking a"));
}

#[test]
fn a_failed_check_stays_on_screen_until_the_learner_goes_there() {
    let mut play = waiting(&[false, false], true);
    play.key(Key::Enter);
    play.keys("?");
    end_check(&mut play, VerdictKind::TestsFailed);
    assert_shows(&play, "a failed its check. Press q and then g");

    play.event(Event::Saved);
    play.judged(VerdictKind::TestsFailed);
    assert_shows(&play, "a failed its check. Press g");

    play.keys("g");
    assert_eq!(play.session.current(), 0);
    assert!(!play.screen().contains("failed its check"));
}

#[test]
fn a_learner_who_is_still_at_the_stage_sees_the_failure_itself() {
    let mut play = waiting(&[false, false], false);
    end_check(&mut play, VerdictKind::TestsFailed);
    assert_shows(&play, "3 were removed");
}

#[test]
fn a_postponed_run_follows_the_check_unless_a_save_has_replaced_it() {
    let mut play = waiting(&[false, false], true);
    let stopped = Event::StageCheck(CheckEvent::Stopped);

    play.event(Event::StageCheck(CheckEvent::Postponed));
    assert!(!play.session.is_busy());
    assert_eq!(play.event(stopped.clone()), ["Judge(3, 1)"]);

    play.event(Event::StageCheck(CheckEvent::Postponed));
    play.event(Event::Saved);
    assert!(play.event(stopped).is_empty());
}

#[test]
fn an_edit_that_the_check_notices_first_still_counts_as_a_save() {
    let mut play = waiting(&[false, false], true);
    play.event(Event::StageCheck(CheckEvent::Postponed));
    play.event(Event::StageCheck(CheckEvent::Edited));

    assert_eq!(
        play.judged(VerdictKind::TestsFailed),
        ["Record(1, tests_failed, Change)"]
    );
    assert_shows(&play, "3 were removed");
}

#[test]
fn only_a_save_gives_a_waiting_stage_new_code_to_check() {
    let mut play = waiting(&[false, false], true);
    play.open("a");
    assert_eq!(play.session.stage_scope(), StageScope::All);

    play.event(Event::Saved);
    assert_eq!(play.session.stage_scope(), StageScope::OwnTests);
}

#[test]
fn the_course_only_ends_after_the_last_check() {
    let mut play = waiting(&[false], true);
    assert_shows(&play, "Only this stage's check is left.");
    assert!(!play.session.is_busy());

    let effects = end_check(&mut play, VerdictKind::Passed);
    assert_eq!(effects, ["Check(2, [0])", "Advise(0)"]);
    assert_shows(&play, "All exercises are done.");
}

#[test]
fn a_failed_check_leads_back_from_a_stage_that_needs_it() {
    let mut play = waiting(&[false, false], true);
    play.session.sequence.require("b", "a");
    play.key(Key::Enter);

    end_check(&mut play, VerdictKind::TestsFailed);
    assert_eq!(play.session.current(), 0);
    assert_shows(&play, "a failed its check, and b needs it");
}

#[test]
fn leaving_a_stage_for_later_passes_over_the_stages_that_need_it() {
    let mut play = TestSession::new(&[false; 4]);
    play.session.sequence.require("b", "a");
    play.session.sequence.require("c", "b");

    play.keys("nn");
    assert_eq!(play.session.current(), 3);
}

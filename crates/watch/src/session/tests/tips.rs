//! Tests for when a tip appears.

use super::*;

fn new_learner(done: &[bool]) -> TestSession {
    let mut play = TestSession::new(done);
    play.session.tips = Tip::ALL.into();
    play
}

/// Saves, and returns whether a tip was recorded as shown.
fn save(play: &mut TestSession, verdict: Verdict) -> bool {
    play.event(Event::Saved);
    let effects = play.judgement(Some(verdict), Some(hash("v")));
    let is_recorded = effects.iter().any(|it| it.starts_with("RecordTip"));
    assert_eq!(
        play.screen().contains("Tip: "),
        is_recorded,
        "{}",
        play.screen()
    );
    is_recorded
}

#[test]
fn the_agenda_is_taught_once_after_several_passes() {
    let mut play = new_learner(&[false; 4]);
    let earlier = Vec::from_iter((0..6).map(|number| item(&format!("earlier_{number}"))));
    let names = Vec::from_iter(earlier.iter().map(|it| it.name.clone()));
    play.session.items.extend(earlier);
    play.session.sequence = Sequence::new(play.session.items.iter().map(|it| &it.name));
    play.session.sequence.done.extend(names);
    assert!(save(&mut play, verdict(VerdictKind::Passed, "v")));
    play.judged(VerdictKind::TestsFailed);
    assert!(play.notice().contains("press w"), "{}", play.notice());
    assert!(!save(&mut play, verdict(VerdictKind::Passed, "v")));
}

#[test]
fn focus_is_taught_after_several_saves_with_several_failures() {
    let mut play = new_learner(&[false]);
    let mut failed = verdict(VerdictKind::TestsFailed, "v");
    failed.failures.push(failure());
    let shown = [(); 4].map(|()| save(&mut play, failed.clone()));
    assert_eq!(shown, [false, false, true, false]);
}

#[test]
fn the_editor_key_is_only_taught_if_there_is_an_editor() {
    let mut play = new_learner(&[false]);
    play.session.has_editor = false;
    assert!(!save(&mut play, broken()));
    play.session.has_editor = true;
    assert!(save(&mut play, broken()));
    assert!(play.notice().contains("press o"));
}

#[test]
fn a_tip_waits_until_it_can_be_seen() {
    let mut play = new_learner(&[false]);
    play.event(Event::Resized(Size::new(40, 10)));
    assert!(!save(&mut play, broken()));
    play.event(Event::Resized(Size::new(80, 24)));
    play.keys("a");
    assert!(!save(&mut play, broken()));
    play.keys("q");
    assert!(save(&mut play, broken()));
}

//! Tests for searching the pager, and for handing its text to the editor.

use super::*;

fn reading() -> TestSession {
    let filler = "Filler.\n\n".repeat(30);
    let wrapped = format!("{}a load\nfactor of one", "word ".repeat(14));
    let text =
        format!("# Hash tables\n\n{filler}A Tombstone.\n\n{filler}{wrapped}, tombstone two.");

    let mut play = TestSession::new(&[false, false]);
    play.event(Event::Show(Source::Chapter(text), "Chapter".into()));
    play
}

#[test]
fn a_search_ignores_case_and_steps_through_its_matches() {
    let mut play = reading();
    play.keys("/tombs");
    assert!(play.screen().contains("A Tombstone."), "{}", play.screen());
    play.key(Key::Enter);

    for (key, line, position) in [
        ("n", "tombstone two", "2 of 2"),
        ("n", "A Tombstone.", "1 of 2"),
        ("N", "tombstone two", "2 of 2"),
    ] {
        assert!(play.keys(key).is_empty());
        let screen = play.screen();
        assert!(
            screen.contains(line) && screen.contains(position),
            "{screen}"
        );
    }
}

#[test]
fn a_search_finds_a_phrase_that_was_wrapped() {
    let mut play = reading();
    play.keys("/load factor");
    let screen = play.screen();
    assert!(screen.contains("a load\nfactor"), "{screen}");
    assert!(screen.contains("1 of 1"), "{screen}");
}

#[test]
fn typing_a_query_triggers_no_action_and_esc_only_ends_the_search() {
    let mut play = reading();
    assert!(play.keys("/xvqé").is_empty());
    assert!(play.screen().contains("/xvqé_  not found"));

    play.key(Key::Escape);
    assert!(play.screen().contains("Hash tables"));
    assert!(play.keys("nn").contains(&"Watch(1)".into()));
}

#[test]
fn a_chapter_is_named_after_its_title() {
    let effects = reading().keys("v").concat();
    assert!(effects.contains("\"chapter-hash-tables.md\""), "{effects}");
}

#[test]
fn the_editor_gets_the_follow_up_answer_only_after_the_learner_asks_for_it() {
    for advance in [true, false] {
        let mut play = TestSession::with(&[false, false], advance);
        play.event(Event::Saved);
        play.judged(VerdictKind::Passed);
        play.set_after("Why evict?\n\n**Answer.** For room.".into());

        let explanation = play.keys("av").concat();
        assert!(explanation.contains("Why evict?"), "{explanation}");
        assert!(!explanation.contains("For room."), "{explanation}");
        assert!(play.keys("aav").concat().contains("For room."));
    }
}

#[test]
fn nothing_is_handed_over_before_a_pass() {
    let mut play = TestSession::new(&[false]);
    play.judged(VerdictKind::TestsFailed);
    for keys in ["av", "sv"] {
        assert!(!play.keys(keys).concat().contains("OpenDocument"));
    }
}

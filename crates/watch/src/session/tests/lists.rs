//! Tests for the exercise list.

use super::*;

fn shown(play: &TestSession) -> (Vec<usize>, usize) {
    match &play.session.overlay {
        Some(Overlay::List(list)) => (list.visible.clone(), list.selected),
        _ => panic!("the list is not open"),
    }
}

#[test]
fn the_cursor_starts_at_the_current_exercise_and_moves() {
    let mut play = TestSession::new(&[true, false, false, true]);
    play.keys("l");
    assert_eq!(shown(&play), (vec![0, 1, 2, 3], 1));
    play.keys("jj");
    assert_eq!(shown(&play).1, 3);
    play.keys("j");
    assert_eq!(shown(&play).1, 3);
    play.keys("k");
    play.key(Key::Up);
    assert_eq!(shown(&play).1, 1);
    play.keys("G");
    assert_eq!(shown(&play).1, 3);
    play.keys("g");
    assert_eq!(shown(&play).1, 0);
    play.key(Key::PageDown);
    assert_eq!(shown(&play).1, 3);
    play.key(Key::PageUp);
    assert_eq!(shown(&play).1, 0);
}

#[test]
fn enter_opens_the_selected_exercise() {
    let mut play = TestSession::new(&[true, false, false]);
    play.keys("lj");
    assert_eq!(
        play.key(Key::Enter),
        ["Watch(2)", "SetCurrent(2)", "Judge(2, 2)"]
    );
    assert!(play.session.overlay.is_none());
    play.keys("l");
    assert!(
        play.key(Key::Enter).is_empty(),
        "it is already the current exercise"
    );
    assert!(play.session.overlay.is_none());
}

#[test]
fn typing_searches_names_titles_and_topics() {
    let mut play = TestSession::new(&[false, false, false]);
    play.session.items[1].name = "lru_cache".into();
    play.session.items[2].title = "The LRU again".into();
    play.keys("l/LRU");
    assert_eq!(shown(&play).0, [1, 2]);
    play.keys(" cache");
    assert_eq!(shown(&play).0, [1]);
    assert!(play.screen().contains("Exercises  / LRU cache_"));
    for _ in 0.." cache".len() {
        play.key(Key::Backspace);
    }
    assert_eq!(shown(&play).0, [1, 2]);
    play.key(Key::Down);
    assert_eq!(play.key(Key::Enter)[0], "Watch(2)");
}

#[test]
fn a_skipped_exercise_keeps_its_row_and_the_list_stays_open() {
    let list = |play: &mut TestSession, is_skipped| {
        let mut listing = listing(&[false; 3]);
        for (order, item) in listing.items.iter_mut().enumerate() {
            let heading = "Week 1".into();
            item.place = Some(crate::exercise_list::Place { order, heading });
        }
        let mut unlisted = Vec::new();
        if is_skipped {
            listing.sequence = Sequence::new(["a", "c"]);
            unlisted.push(listing.items.remove(1));
            unlisted[0].is_skipped = true;
        }
        play.event(Event::Listed(Box::new(listing)));
        play.event(Event::Unlisted(unlisted));
    };
    let mut play = TestSession::new(&[false]);
    list(&mut play, false);
    assert_eq!(play.keys("ljs"), ["ToggleSkip(\"b\")"]);

    list(&mut play, true);
    assert_eq!(shown(&play), (vec![0, 2, 1], 1));
    assert!(play.screen().contains("s unskip"));

    play.keys("/skipped");
    assert_eq!(shown(&play).0, [2]);
}

#[test]
fn typing_searches_aliases() {
    let mut play = TestSession::new(&[false, false]);
    play.session.items[1].other_titles = vec!["House Robber II".into()];
    play.keys("l/house robber");
    assert_eq!(shown(&play).0, [1]);
}

#[test]
fn a_search_without_matches_shows_a_message_and_escape_clears_it() {
    let mut play = TestSession::new(&[false, false]);
    play.keys("l/zzz");
    assert!(play.screen().contains("No matches."));
    assert!(play.key(Key::Enter).is_empty());
    play.key(Key::Escape);
    assert_eq!(shown(&play).0, [0, 1]);
    play.key(Key::Escape);
    assert!(play.session.overlay.is_none());
}

#[test]
fn command_keys_are_ordinary_text_during_a_search() {
    let mut play = TestSession::new(&[false, false]);
    play.keys("l/q");
    assert!(matches!(&play.session.overlay, Some(Overlay::List(list)) if list.query == "q"));
}

#[test]
fn a_resize_keeps_overlays_open() {
    let mut play = TestSession::new(&[false, false]);
    play.keys("l");
    play.event(Event::Resized(Size::new(40, 10)));
    assert_eq!(shown(&play).0, [0, 1]);
    play.keys("qx");
    play.event(Event::Resized(Size::new(80, 24)));
    assert!(matches!(play.session.overlay, Some(Overlay::Confirm(_))));
}

#[test]
fn a_new_listing_replaces_the_exercises_and_outdates_the_running_judge() {
    let mut play = TestSession::new(&[false]);
    let old_run = play.running();
    let listed = Event::Listed(Box::new(listing(&[true, false, false])));
    assert_eq!(
        play.event(listed),
        ["Watch(1)", "SetCurrent(1)", "Judge(2, 1)"]
    );
    assert_ne!(play.running(), old_run);
    assert!(play.screen().contains("All about b"));
}

#[test]
fn the_reason_for_a_reload_is_shown_along_with_a_warning() {
    let mut play = TestSession::new(&[false]);
    play.event(Event::Notice(Notice::warn("README.md was added")));
    play.event(Event::LeadingNotice(Notice::info("Press Tab to go back.")));
    assert_eq!(play.notice(), "Press Tab to go back. README.md was added");
}

#[test]
fn x_asks_before_it_resets_the_selected_exercise_and_the_learner_stays_in_place() {
    let mut play = TestSession::new(&[true, false, false]);
    assert!(play.keys("lkx").is_empty());
    assert!(play.screen().contains("Reset a? That removes your edits."));

    assert!(play.keys("j").is_empty());
    assert_eq!(shown(&play).1, 0);

    assert_eq!(play.keys("xy"), [r#"Reset("a", Exercise)"#]);
    play.event(Event::Notice(Notice::good("Reset a.")));
    assert!(play.screen().contains("Reset a."));
    assert_eq!((shown(&play).1, play.session.current()), (0, 1));

    assert_eq!(play.keys("jxy"), [r#"Reset("b", Exercise)"#]);
}

#[test]
fn x_is_part_of_a_search() {
    let mut play = TestSession::new(&[true, false]);
    assert!(play.keys("l/xy").is_empty());
    assert!(play.screen().contains("/ xy"));
}

#[test]
fn the_outcome_of_a_reset_outlasts_a_move_and_a_notice_in_one_row() {
    let mut play = TestSession::new(&[true, false]);
    let result = format!("Reset a, and removed {}.", "a lot of work, ".repeat(9));
    play.event(Event::Outcome(Outcome::undoable(result)));
    play.event(Event::Listed(Box::new(listing(&[false, false]))));
    play.event(Event::Notice(Notice::info("Something else.")));

    let is_outcome = |row: &str| row.starts_with("✓ Reset a") && row.ends_with("Press u to undo.");
    assert!(play.screen().lines().any(is_outcome), "{}", play.screen());

    play.event(Event::Saved);
    assert!(!play.screen().contains("Reset a"));
}

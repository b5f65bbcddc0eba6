//! Tests for key handling on each screen.

use backlings_workspace::reading::SolutionAccess;

use super::*;

#[test]
fn hints_are_revealed_one_at_a_time() {
    let mut play = TestSession::new(&[false, false]);
    play.judged(VerdictKind::TestsFailed);
    assert_eq!(play.keys("h"), ["ShowHint(0, 1)"]);
    assert!(
        play.screen()
            .contains("Hint 1 of 2 · Esc dismiss\nLook at `get`.")
    );
    assert_eq!(play.keys("h"), ["ShowHint(0, 2)"]);
    assert!(play.screen().contains("Hint 2 of 2 · s solution"));
    assert!(play.keys("h").is_empty());
    assert!(play.screen().contains("Show the solution to a?"));
    assert!(play.keys("n").is_empty());
    assert_eq!(play.keys("sy"), ["RecordSolutionUse(0)", "LoadSolution(0)"]);
    play.keys("a");
    assert!(play.screen().contains("Hint 1 of 2"));
    play.keys("ann");
    assert!(
        !play.screen().contains("Hint"),
        "switching exercises clears the hints"
    );
    play.session.items[1].hints.clear();
    play.session.current.details.solution_access = SolutionAccess::Free;
    play.keys("h");
    assert_eq!(play.notice(), "There are no hints for this exercise.");
}

#[test]
fn a_reset_asks_only_if_something_would_be_lost() {
    let mut play = TestSession::new(&[false]);
    play.judged(VerdictKind::TestsFailed);
    assert!(play.keys("x").is_empty());
    assert!(play.screen().contains("Reset a?"));
    assert!(play.screen().contains("y reset  any other key cancel"));
    assert!(play.keys("n").is_empty());
    assert_eq!(play.notice(), "Nothing was reset.");
    assert!(play.keys("y").is_empty(), "the prompt is closed");
    assert_eq!(play.keys("xY"), [r#"Reset("a", Exercise)"#]);
    assert_eq!(play.keys("u"), ["Undo { is_confirmed: false }"]);

    play.reset_preview.whole.edits = 0;
    assert_eq!(play.keys("x"), [r#"Reset("a", Exercise)"#]);
}

#[test]
fn the_editor_opens_at_the_first_error() {
    let mut play = TestSession::new(&[false]);
    assert_eq!(play.keys("o"), ["Open(0, None)"]);
    play.judgement(Some(broken()), Some(hash("v")));
    let location = backlings_judge::Location::from("exercises/01_data_structures/b/b.rs:12:5");
    assert_eq!(play.keys("o"), [format!("Open(0, Some({location:?}))")]);
    play.keys("r");
    play.judged(VerdictKind::TestsFailed);
    let location = backlings_judge::Location::from("exercises/01_data_structures/b/tests.rs:41:9");
    assert_eq!(play.keys("o"), [format!("Open(0, Some({location:?}))")]);
}

#[test]
fn the_solution_requires_a_pass() {
    let mut play = TestSession::new(&[true, false]);
    assert!(play.keys("s").is_empty());
    assert!(play.notice().starts_with("The solution to b unlocks"));
    play.open("a");
    play.session.current.details.solution_access = SolutionAccess::Free;
    assert_eq!(play.keys("s"), ["LoadSolution(0)"]);
}

#[test]
fn the_solution_counts_in_a_review_until_that_passes() {
    let mut play = TestSession::new(&[true]);
    play.session.current.details.solution_access = SolutionAccess::InReview;
    assert!(play.keys("s").is_empty());
    assert_eq!(play.keys("y"), ["RecordSolutionUse(0)", "LoadSolution(0)"]);

    play.judged(VerdictKind::Passed);
    assert_eq!(play.keys("s"), ["LoadSolution(0)"]);
}

#[test]
fn keys_work_during_a_run() {
    let mut play = TestSession::new(&[false, false]);
    let step = JudgeStep::Dependencies {
        of: backlings_judge::Dependent::Group("sql".into()),
        done: 12,
        total: 26,
        name: "rusqlite".into(),
    };
    play.event(Event::Step(1, step));
    assert!(
        play.screen()
            .contains("Building dependencies (first time only): 12 of 26 rusqlite")
    );
    assert_eq!(play.keys("h"), ["ShowHint(0, 1)"]);
    assert!(play.screen().contains("12 of 26 rusqlite"));
    play.keys("l");
    assert!(play.screen().contains("Exercises"));
    play.keys("q?");
    assert!(play.screen().contains("the next hint"));
    assert_eq!(
        play.keys("qnn"),
        ["Watch(1)", "SetCurrent(1)", "Judge(2, 1)"]
    );
}

#[test]
fn the_elapsed_time_appears_after_a_second() {
    let mut play = TestSession::new(&[false]);
    play.event(Event::Step(1, JudgeStep::Compiling));
    play.now = Duration::from_millis(999);
    play.event(Event::Tick);
    assert!(play.screen().contains("Compiling\n"));
    play.now = Duration::from_millis(2100);
    play.event(Event::Tick);
    assert!(play.screen().contains("Compiling · 2 s\n"));
}

#[test]
fn ctrl_c_quits_from_everywhere_and_q_goes_back_first() {
    for screen in ["", "?", "l", "l/", "x", "a"] {
        let mut play = TestSession::new(&[false]);
        play.judged(VerdictKind::TestsFailed);
        play.keys(screen);
        assert_eq!(play.key(Key::Ctrl('c')), ["Quit(Quit)"], "{screen}");
    }
    for screen in ["?", "l", "x", "a"] {
        let mut play = TestSession::new(&[false]);
        play.judged(VerdictKind::TestsFailed);
        play.keys(screen);
        assert!(play.keys("q").is_empty(), "{screen}");
        assert!(play.session.overlay.is_none());
        assert_eq!(play.keys("q"), ["Quit(Quit)"], "{screen}");
    }
}

#[test]
fn suspend_and_redraw_work_everywhere() {
    for screen in ["", "?", "l/", "x", "a"] {
        let mut play = TestSession::new(&[false]);
        play.keys(screen);
        assert_eq!(play.key(Key::Ctrl('z')), ["Suspend"], "{screen}");
        assert_eq!(play.key(Key::Ctrl('l')), ["Redraw"], "{screen}");
    }
}

#[test]
fn signals_become_effects() {
    let mut play = TestSession::new(&[false]);
    assert_eq!(
        play.event(Event::Signal(Signal::End(15))),
        ["Quit(Signal(15))"]
    );
    assert_eq!(play.event(Event::Signal(Signal::Stop)), ["Suspend"]);
    assert_eq!(play.event(Event::Signal(Signal::Continue)), ["Redraw"]);
    assert_eq!(
        play.event(Event::Leave(End::TerminalClosed)),
        ["Quit(TerminalClosed)"]
    );
}

#[test]
fn an_unbound_key_shows_a_notice_until_the_next_key() {
    let mut play = TestSession::new(&[false]);
    play.keys("#");
    assert_eq!(play.notice(), "# does nothing here. Press ? for help.");
    play.keys("?");
    assert_eq!(play.notice(), "");
}

#[test]
fn the_pager_scrolls_within_bounds() {
    let mut play = TestSession::new(&[false]);
    let mut long = verdict(VerdictKind::TestsFailed, "v");
    long.failures[0].output = (0..100).map(|line| format!("line {line}\n")).collect();
    play.judgement(Some(long), Some(hash("v")));
    play.keys("a");
    let top = |play: &TestSession| match &play.session.overlay {
        Some(Overlay::Pager(pager)) => pager.top,
        _ => panic!("the pager is not open"),
    };
    play.keys("k");
    assert_eq!(top(&play), 0);
    play.keys("jj");
    assert_eq!(top(&play), 2);
    play.key(Key::PageDown);
    assert_eq!(top(&play), 23);
    play.keys("G");
    let last = top(&play);
    assert!(play.screen().contains("line 99"));
    play.keys("j ");
    assert_eq!(top(&play), last);
    play.event(Event::Resized(Size::new(80, 60)));
    assert!(
        top(&play) < last,
        "a taller screen doesn't scroll past the end"
    );
    play.keys("g");
    assert_eq!(top(&play), 0);
    assert_eq!(
        play.keys("h"),
        ["ShowHint(0, 1)"],
        "other keys close the pager and perform their action"
    );
    assert!(play.session.overlay.is_none());
}

#[test]
fn a_dismissed_hint_reappears_before_the_next_one() {
    let mut play = TestSession::new(&[false]);
    play.judged(VerdictKind::TestsFailed);
    play.keys("h");
    play.key(Key::Escape);
    assert!(!play.screen().contains("Hint"), "{}", play.screen());
    assert!(play.keys("h").is_empty(), "no new hint is recorded");
    assert!(play.screen().contains("Hint 1 of 2"));
    play.event(Event::Saved);
    play.judgement(Some(broken()), Some(hash("v")));
    let screen = play.screen();
    assert!(
        screen.contains("expected `u32`") && !screen.contains("Hint"),
        "{screen}"
    );
}

#[test]
fn the_chapter_opens_and_closes() {
    let mut play = TestSession::new(&[false, false]);
    play.keys("t");
    assert_eq!(play.notice(), "This exercise has no chapter.");
    play.session.items[0].chapter = Some(chapter());
    assert_eq!(play.keys("t"), ["LoadChapter(0)"]);
    let drawing = format!("+{}+", "-".repeat(74));
    let text = Source::Chapter(format!("# Rows\n\n```\n{drawing}\n```\n"));
    play.event(Event::Show(text, "Chapter, 15 min read".into()));
    let screen = play.screen();
    assert!(
        screen.contains("Chapter, 15 min read") && screen.contains(&drawing),
        "{screen}"
    );
    play.keys("t");
    assert!(play.screen().contains("All about a"), "{}", play.screen());
}

#[test]
fn a_pending_exercise_is_left_for_later_or_skipped() {
    let mut play = TestSession::new(&[false, true, false]);
    assert!(play.keys("ny").is_empty());
    assert_eq!(play.keys("ns"), ["ToggleSkip(\"a\")"]);

    assert_eq!(play.keys("nn")[0], "Watch(2)");
    assert!(play.notice().starts_with("a stays pending."));
    assert_eq!(play.keys("g")[0], "Watch(0)");
}

#[test]
fn the_help_fits_a_small_panel_and_only_has_the_keys_that_apply() {
    let mut play = TestSession::new(&[false, false]);
    play.event(Event::Resized(Size::new(89, 14)));
    play.event(Event::Untouched);
    play.keys("?");
    assert!(!play.screen().contains("Right now"), "{}", play.screen());

    play.event(Event::Saved);
    play.judged(VerdictKind::TestsFailed);
    play.keys("?");
    let screen = play.screen();
    assert!(screen.contains("one failing test"), "{screen}");
    assert!(!screen.contains("flashcards"), "{screen}");
}

//! Snapshot and layout tests at various terminal sizes.

use backlings_judge::{JudgeStep, RunNote, VerdictKind};
use backlings_ui::Size;

use super::*;
use crate::keybindings::Key;
use crate::session::tests::{TestSession, broken, chapter, hash, verdict};
use crate::session::{Details, Event, Kind, Notice, Work};

fn sized(play: &mut TestSession, width: usize, height: usize) -> String {
    play.event(Event::Resized(Size::new(width, height)));
    play.screen()
}

fn failed() -> TestSession {
    let mut play = TestSession::new(&[true, false, false]);
    play.judged(VerdictKind::TestsFailed);
    play
}

#[test]
fn a_failed_test_at_80x24() {
    let mut play = failed();
    play.keys("hh");
    insta::assert_snapshot!(sized(&mut play, 80, 24));
}

#[test]
fn an_exercise_that_is_not_started() {
    let mut play = TestSession::new(&[true, false, false]);
    play.session.items[1].chapter = Some(chapter());
    play.event(Event::Details(Box::new(Details {
        statement: format!("# Title\n\n{}", "1. A rule.\n".repeat(20)),
        ..Details::default()
    })));
    play.event(Event::Untouched);
    play.judged(VerdictKind::TestsFailed);
    insta::assert_snapshot!("not_started_at_80x24", sized(&mut play, 80, 24));
    insta::assert_snapshot!("not_started_at_30x8", sized(&mut play, 30, 8));
}

#[test]
fn a_ticket_is_not_called_a_stage_while_its_regression_tests_run() {
    let mut play = TestSession::new(&[false]);
    play.session.items[0].kind = Kind::Ticket;
    let Work::Judging { step, .. } = &mut play.session.work else {
        panic!("a session starts by judging its current exercise");
    };
    let (passed, done, total) = (3, 1, 15);
    *step = Some(JudgeStep::Regressions {
        passed,
        done,
        total,
    });
    let screen = sized(&mut play, 80, 24);
    assert!(
        screen.contains("This ticket passes its 3 tests"),
        "{screen}"
    );
    assert!(!screen.contains("stage"), "{screen}");
}

#[test]
fn a_failed_test_at_60x20() {
    insta::assert_snapshot!(sized(&mut failed(), 60, 20));
}

#[test]
fn a_failed_test_at_30x8() {
    insta::assert_snapshot!(sized(&mut failed(), 30, 8));
}

#[test]
fn an_error_while_the_next_save_is_judged() {
    let mut play = TestSession::new(&[true, false, false]);
    play.judgement(Some(broken()), Some(hash("v")));
    play.event(Event::Saved);
    insta::assert_snapshot!(sized(&mut play, 80, 24));
}

#[test]
fn a_pass_at_80x24() {
    let mut play = failed();
    play.event(Event::Saved);
    play.judged(VerdictKind::Passed);
    let after = "# What this proved\n\nA map that **reuses** deleted slots. It does not *shrink*.\n\n- Swiss tables use `SIMD` for this.\n\nA question: what if every key has the same hash?";
    play.set_after(after.into());
    insta::assert_snapshot!("a_pass_at_80x24", sized(&mut play, 80, 24));
    insta::assert_snapshot!("a_pass_at_60x20", sized(&mut play, 60, 20));
    insta::assert_snapshot!("a_pass_at_30x8", sized(&mut play, 30, 8));
}

#[test]
fn the_list_at_60x20_and_30x8() {
    let mut play = failed();
    play.keys("l");
    insta::assert_snapshot!("the_list_at_60x20", sized(&mut play, 60, 20));
    insta::assert_snapshot!("the_list_at_30x8", sized(&mut play, 30, 8));
}

#[test]
fn the_help_at_80x24() {
    let mut play = failed();
    play.keys("?");
    insta::assert_snapshot!(sized(&mut play, 80, 24));
}

#[test]
fn the_farewell_at_60x20() {
    let mut play = TestSession::new(&[true, false]);
    play.event(Event::Saved);
    play.judged(VerdictKind::Passed);
    let all = vec![
        (0, crate::session::AnswerStatus::Passes),
        (1, crate::session::AnswerStatus::Passes),
    ];
    play.event(Event::Checked(3, Some(all)));
    play.key(Key::Enter);
    insta::assert_snapshot!(sized(&mut play, 60, 20));
}

/// Tries every size up to 13x13, plus a few extremes and the sizes of an editor's panels.
#[test]
fn every_screen_fits_every_terminal() {
    let scripts: [fn(&mut TestSession); 11] = [
        |_| {},
        |play| drop(play.event(Event::Untouched)),
        |play| drop(play.judged(VerdictKind::TestsFailed)),
        |play| drop(play.judgement(Some(broken()), Some(hash("v")))),
        |play| {
            play.judged(VerdictKind::Passed);
            play.set_after("# Head\n\ntext ".repeat(40));
        },
        |play| drop(play.keys("hx")),
        |play| drop(play.keys("l/a")),
        |play| drop(play.keys("?")),
        |play| drop(play.keys("?/exercise")),
        |play| drop(play.event(Event::Unreadable(Notice::warn("the file is missing")))),
        |play| {
            drop(play.event(Event::Notice(Notice::warn(
                "a long notice of many words, ".repeat(9),
            ))))
        },
    ];
    let mut sizes: Vec<(usize, usize)> =
        (1..14).flat_map(|w| (1..14).map(move |h| (w, h))).collect();
    sizes.extend([(500, 200), (500, 1), (1, 200), (80, 24)]);
    sizes.extend(super::panel_tests::sizes());
    for script in scripts {
        let mut play = TestSession::new(&[true, false, false]);
        script(&mut play);
        for &(width, height) in &sizes {
            play.event(Event::Resized(Size::new(width, height)));
            let lines = frame(&play.session);
            assert!(
                lines.len() <= height,
                "{} rows at {width}x{height}",
                lines.len()
            );
            for line in lines {
                assert!(text::width(&line) <= width, "{line:?} at {width}x{height}");
            }
        }
    }
}

#[test]
fn long_messages_are_wrapped_instead_of_truncated() {
    let message = "start of a long message, ".repeat(5) + "then the fix";
    let shows_the_fix = |screen: String| {
        let words: Vec<&str> = screen.split_whitespace().collect();
        assert!(words.join(" ").contains("then the fix"), "{screen}");
    };

    let mut play = TestSession::new(&[false]);
    play.judged(VerdictKind::NoTests {
        what: message.clone(),
    });
    shows_the_fix(play.screen());

    let mut play = TestSession::new(&[false, false]);
    let mut passed = verdict(VerdictKind::Passed, "v");
    passed.notes = vec![RunNote::Remark(message.clone())];
    play.judgement(Some(passed), Some(hash("v")));
    shows_the_fix(play.screen());

    let mut play = failed();
    play.session.items[1].hints = vec!["A long hint. ".repeat(50).as_str().into()];
    play.keys("h");
    play.event(Event::Notice(Notice::warn(message)));
    shows_the_fix(sized(&mut play, 40, 12));
}

#[test]
fn a_long_title_leaves_room_for_the_done_mark() {
    let mut play = TestSession::new(&[true]);
    play.session.items[0].title = "A very long title, ".repeat(6);
    assert!(play.screen().contains("✓ done · medium · 30 min"));
}

#[test]
fn a_long_path_continues_on_a_second_row() {
    let mut play = TestSession::new(&[false]);
    let topic = format!("exercises/{}/", "topic".repeat(12));
    play.session.items[0].path = format!("{topic}two_sum/two_sum.py");

    for height in [24, 14] {
        let screen = sized(&mut play, 80, height);
        let path = format!("{topic}\ntwo_sum/two_sum.py");
        assert!(screen.contains(&path), "{screen}");
    }
}

#[test]
fn a_part_that_is_named_after_a_file_leads_to_that_file() {
    let mut play = TestSession::new(&[false]);
    play.session.items[0].files.push("b.sh".into());
    let mut failed = verdict(VerdictKind::TestsFailed, "v");
    failed.expected = vec![failed.failures[0].test.clone()];
    let parts =
        r#"[{"title": "a.rs", "tests": ["a_*"]}, {"title": "b.sh", "tests": ["deleted_*"]}]"#;
    failed.parts = serde_json::from_str(parts).unwrap();
    play.judgement(Some(failed), Some(hash("v")));
    let path = "exercises/01_data_structures/a/b.sh";
    assert!(play.screen().contains(path), "{}", play.screen());
    assert!(play.keys("o").concat().contains(path));
}

#[test]
fn meaning_never_depends_on_color_alone() {
    let mut play = failed();
    assert!(!play.screen().contains('\x1b'));
    assert!(play.screen().contains("✗ 1 of 3 tests failed"));
    play.keys("l");
    assert!(play.screen().contains("✓ a  done"));
    assert!(play.screen().contains(">• · b"), "{}", play.screen());
}

#[test]
fn a_long_failure_takes_the_rows_of_the_hint_the_header_and_the_footer() {
    let mut play = failed();
    play.keys("h");
    play.event(Event::Saved);
    let mut long = verdict(VerdictKind::TestsFailed, "v");
    long.failures[0].details = "curl\n".repeat(14);
    long.failures[0].location = Some(format!("exercises/{}/python/b.py:20", "b".repeat(70)).into());
    play.judgement(Some(long), Some(hash("v")));
    play.event(Event::DeferredNotice(Notice::info(
        "An update is available.",
    )));
    let screen = play.screen();
    assert!(screen.contains("at …/python/b.py:20"), "{screen}");
    assert_eq!(screen.matches("curl").count(), 14, "{screen}");
}

#[test]
fn the_rest_of_the_explanation_and_the_warnings_are_one_key_away_from_a_pass() {
    let mut play = TestSession::new(&[false, false]);
    let mut passed = broken();
    passed.kind = VerdictKind::Passed;
    passed.diagnostics[0].level = backlings_judge::Level::Warning;
    play.judgement(Some(passed), Some(hash("v")));
    play.set_after("- A point.\n".repeat(15) + "- The end.");
    let screen = play.screen();
    assert!(
        screen.contains("Press Enter to open it, or a to read the rest and 1 warning."),
        "{screen}"
    );
    assert!(
        screen.contains("Next: b") && screen.matches("A point.").count() > 5,
        "{screen}"
    );
    play.keys("aG");
    let screen = play.screen();
    assert!(
        screen.contains("The end.") && screen.contains("mismatched types"),
        "{screen}"
    );
}

#[test]
fn the_answer_stays_hidden_until_the_learner_asks_for_it() {
    // A first pass advances to the next exercise, and a later one doesn't.
    for is_done in [false, true] {
        let mut play = TestSession::new(&[is_done, is_done]);
        play.event(Event::Saved);
        play.judged(VerdictKind::Passed);
        play.set_after("- A point.\n".repeat(30) + "\nWhy evict?\n\n**Answer.** For room.");
        let whole = sized(&mut play, 120, 60);
        sized(&mut play, 80, 24);
        play.keys("aG");
        for screen in [whole, play.screen()] {
            assert!(
                screen.contains("Why evict?") && screen.contains(" for the answer"),
                "{screen}"
            );
            assert!(!screen.contains("For room."), "{screen}");
        }
        play.keys("a");
        let screen = play.screen();
        assert!(
            screen.contains("Why evict?\n\nAnswer. For room."),
            "{screen}"
        );
    }
}

#[test]
fn the_pager_indents_the_rest_of_a_wrapped_line() {
    let mut failure = verdict(VerdictKind::TestsFailed, "v");
    failure.failures[0].details = "word ".repeat(40);
    let mut play = TestSession::new(&[false]);
    play.judgement(Some(failure), Some(hash("v")));
    play.keys("a");
    let screen = play.screen();
    let indents = Vec::from_iter(screen.lines().filter_map(|line| line.find("word")));
    assert!(indents.len() > 1 && !indents.contains(&0), "{screen}");
}

#[test]
fn advice_and_notices_never_cut_off_the_first_error_or_failure() {
    let long = |name: &str| format!("{name} begins, {}{name}-ends.", "and goes on, ".repeat(30));
    for rows in 0..=13 {
        let text = "line\n".repeat(rows) + "the last line";
        let (mut error, mut failure) = (broken(), verdict(VerdictKind::TestsFailed, "v"));
        error.diagnostics[0].rendered = "error\n".repeat(4) + &text;
        failure.failures[0].details = text;
        for mut result in [error, failure] {
            result.notes = vec![RunNote::Remark(long("Advice"))];
            let mut play = TestSession::new(&[false]);
            play.judgement(Some(result), Some(hash("v")));
            play.event(Event::Notice(Notice::warn(long("Notice"))));
            let screen = play.screen();
            for expected in ["the last line", "Advice begins", "Notice begins"] {
                assert!(screen.contains(expected), "{expected}\n{screen}");
            }
            play.keys("a");
            let both = screen + &play.screen();
            for expected in ["Advice-ends", "Notice-ends"] {
                assert!(both.contains(expected), "{expected}\n{both}");
            }
        }
    }
}

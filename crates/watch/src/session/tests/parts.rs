//! Tests for exercises whose parts are steps.

use backlings_course::Hint;
use backlings_study::{Step, StepPart};

use super::*;

/// Returns a session at an exercise with two parts, and a verdict that passes the first one.
fn halfway() -> (TestSession, Verdict) {
    let mut verdict = verdict(VerdictKind::TestsFailed, "v");
    verdict.expected = vec![verdict.failures[0].test.clone()];
    let parts = r#"[{"title": "Puts", "minutes": 10, "tests": ["what_*"]},
                    {"title": "Deletes", "minutes": 20, "chapter_section": "Tombstones", "tests": ["deleted_*"]}]"#;
    verdict.parts = serde_json::from_str(parts).unwrap();
    let steps = verdict.parts.iter().zip(1..).map(|(part, number)| Step {
        exercise: "a".into(),
        part: Some(StepPart {
            divisions: backlings_course::Divisions::default(),
            number,
            total: 2,
            title: part.title.clone(),
        }),
        minutes: part.minutes.unwrap(),
    });
    let mut play = TestSession::new(&[false]);
    play.session.sequence = Sequence::from_steps([steps.collect()]);
    let rules = ["1. Store it.\n", "2. Reuse it.\n"].map(String::from);
    play.event(Event::Details(Box::new(Details {
        statement: rules.concat(),
        parts: verdict.parts.clone(),
        rules: rules.into(),
        ..Details::default()
    })));
    (play, verdict)
}

#[test]
fn a_part_gets_one_pass_screen_even_without_a_save() {
    let (mut play, verdict) = halfway();
    assert_eq!(
        play.judgement(Some(verdict.clone()), None),
        ["Record(0, tests_failed, Looking)"]
    );
    let screen = play.screen();
    for words in [
        "Part 1 passed: Puts",
        "Deletes, 20 min",
        "2. Reuse it.",
        "part 2/2",
        "1/2 steps done",
    ] {
        assert!(screen.contains(words), "{words}:\n{screen}");
    }
    assert!(play.keys("n").is_empty());
    assert!(play.screen().contains("3 were removed"));
    play.keys("r");
    play.judgement(Some(verdict), None);
    assert!(!play.session.is_part_pass_shown());
}

/// Opens the chapter, and returns its first row on the screen.
fn first_row_of_chapter(play: &mut TestSession) -> String {
    let filler = format!("{}\n\n", "Tombstones take room. ".repeat(9)).repeat(12);
    let text = format!("# Hash tables\n\n{filler}### Tombstones\n\n{filler}");

    assert_eq!(play.keys("t"), ["LoadChapter(0)"]);
    play.event(Event::Show(Source::Chapter(text), "Chapter".into()));
    play.event(Event::OwnChapterShown);
    play.screen().lines().nth(1).unwrap().into()
}

#[test]
fn the_chapter_opens_at_the_section_of_the_current_part() {
    let (mut play, verdict) = halfway();
    play.session.items[0].chapter = Some(chapter());
    assert_eq!(first_row_of_chapter(&mut play), "Hash tables");
    play.keys("q");

    play.judgement(Some(verdict), None);
    let screen = play.screen();
    assert!(screen.contains("t to read \"Tombstones\""), "{screen}");
    assert_eq!(first_row_of_chapter(&mut play), "Tombstones");

    play.keys("g");
    assert!(play.screen().contains("Hash tables"), "{}", play.screen());
}

#[test]
fn y_resets_only_the_current_part_on_the_main_screen_and_in_the_list() {
    let (mut play, verdict) = halfway();
    play.judgement(Some(verdict), None);
    assert!(play.keys("nxa").is_empty());

    play.reset_preview.part = Some(backlings_workspace::rewind::PartPreview {
        number: 2,
        losses: play.reset_preview.whole.clone(),
    });
    for keys in ["x", "lx"] {
        play.keys(keys);
        assert!(play.screen().contains("Reset part 2 of a?"));
        assert_eq!(play.keys("y"), [r#"Reset("a", Part)"#]);
        assert_eq!(play.keys("xa"), [r#"Reset("a", Exercise)"#]);
    }
}

#[test]
fn the_instructions_lead_with_the_open_part() {
    let (mut play, verdict) = halfway();
    play.judgement(Some(verdict), None);
    play.keys("i");
    let screen = play.screen();
    assert!(screen.find("Reuse it").unwrap() < screen.find("Store it").unwrap());
}

#[test]
fn untouched_code_passes_no_part() {
    let (mut play, verdict) = halfway();
    play.event(Event::Untouched);
    play.judgement(Some(verdict), None);
    assert!(play.screen().contains("0/2 steps done"));
}

/// Reports that the first part has passed, while the second one's tests are still running.
fn pass_early(play: &mut TestSession, mut verdict: Verdict) {
    verdict.failures.clear();
    let judged = Judged::so_far(verdict, sources("v"));
    play.event(Event::PartPassed(play.running(), Arc::new(judged)));
}

fn tick(play: &mut TestSession, after: Duration) -> Vec<Effect> {
    play.now += after;
    play.session.update(Event::Tick, play.now)
}

#[test]
fn a_part_passes_while_a_later_one_is_still_being_tested() {
    let (mut play, verdict) = halfway();
    play.event(Event::Saved);
    assert_eq!(play.session.test_plan().open_part, Some(1));

    pass_early(&mut play, verdict.clone());
    let effects = tick(&mut play, Duration::from_secs(1));
    assert!(matches!(effects[..], [Effect::Record(0, ..)]));
    assert!(play.session.is_part_pass_shown() && play.session.is_busy());

    assert_eq!(
        play.judgement(Some(verdict), None),
        ["Record(0, tests_failed, Looking)"]
    );
    assert!(play.session.is_part_pass_shown());
    assert_eq!(play.session.test_plan().open_part, Some(2));
}

#[test]
fn a_run_that_ends_right_after_a_part_has_passed_is_one_attempt() {
    let (mut play, verdict) = halfway();
    play.event(Event::Saved);

    pass_early(&mut play, verdict.clone());
    assert!(tick(&mut play, Duration::from_millis(10)).is_empty());
    assert_eq!(
        play.judgement(Some(verdict), None),
        ["Record(0, tests_failed, Change)"]
    );
    assert!(tick(&mut play, Duration::from_secs(1)).is_empty());
}

#[test]
fn a_save_discards_the_pass_of_the_code_before_it() {
    let (mut play, verdict) = halfway();
    pass_early(&mut play, verdict);
    play.event(Event::Saved);

    assert!(tick(&mut play, Duration::from_secs(1)).is_empty());
    assert!(!play.session.is_part_pass_shown());
}

#[test]
fn hints_and_the_solution_follow_the_open_part() {
    let (mut play, verdict) = halfway();
    let hint = |text: &str, part| Hint {
        parts: vec![part],
        ..text.into()
    };
    play.session.items[0].hints = vec![hint("Keep a list.", 2), hint("Use a map.", 1)];

    assert_eq!(play.keys("h"), ["ShowHint(0, 2)"]);
    assert!(play.screen().contains("Hint 1 of 1 for part 1"));
    assert!(play.keys("h").is_empty());
    assert!(play.screen().contains("Part 1 has no solution of its own"));
    play.keys("n");

    play.judgement(Some(verdict), None);
    assert_eq!(play.keys("nh"), ["ShowHint(0, 1)"]);
    assert!(!play.screen().contains("Use a map."));
}

#[test]
fn after_a_parts_pass_a_hint_may_fill_a_small_screen() {
    let (mut play, verdict) = halfway();
    play.session.size.height = 14;
    let hint = "Call these:\n\n```\nopen()\nread()\nwrite()\nclose()\n```";
    play.session.items[0].hints = vec![hint.into()];

    play.event(Event::Saved);
    play.judgement(Some(verdict), None);
    play.keys("h");

    assert!(play.session.is_part_pass_shown());
    assert!(play.screen().contains("close()"), "{}", play.screen());
}

#[test]
fn escape_dismisses_a_hint_before_the_parts_pass_behind_it() {
    let (mut play, verdict) = halfway();
    play.session.items[0].hints = vec!["Keep a list.".into()];
    play.judgement(Some(verdict), None);
    play.keys("h");

    play.key(Key::Escape);
    assert!(!play.session.is_hint_shown());
    assert!(play.session.is_part_pass_shown());

    play.key(Key::Escape);
    assert!(!play.session.is_part_pass_shown());
}

fn pass_and_break_first_part(play: &mut TestSession, mut verdict: Verdict) {
    play.judgement(Some(verdict.clone()), None);

    verdict.parts_passed_before = 1;
    verdict.failures[0].test = "what_is_put_is_got".into();
    verdict.expected = vec!["what_is_put_is_got".into()];
    verdict.passed.clear();
    play.event(Event::Saved);
    play.judgement(Some(verdict), None);
}

#[test]
fn a_long_failure_of_an_earlier_part_leaves_room_to_say_where_its_help_is() {
    let (mut play, mut verdict) = halfway();
    play.session.size.height = 10;
    verdict.failures[0].message = "a line of the message\n".repeat(12);

    pass_and_break_first_part(&mut play, verdict);
    for words in [
        "You are at part 2.",
        "hints of part 1",
        "a line of the message",
    ] {
        assert!(play.screen().contains(words), "{}", play.screen());
    }
}

#[test]
fn the_help_stays_on_the_current_part_when_an_earlier_one_breaks() {
    let (mut play, verdict) = halfway();
    let hint = |text: &str, part| Hint {
        parts: vec![part],
        ..text.into()
    };
    play.session.items[0].hints = vec![hint("Use a map.", 1), hint("Keep a list.", 2)];

    pass_and_break_first_part(&mut play, verdict);
    for words in ["Part 1 passed before", "part 2/2", "3 were removed"] {
        assert!(play.screen().contains(words), "{}", play.screen());
    }

    assert_eq!(play.keys("h"), ["ShowHint(0, 2)"]);
    play.keys("i");
    let screen = play.screen();
    assert!(screen.find("Reuse it").unwrap() < screen.find("Store it").unwrap());

    play.keys("qa");
    for words in ["Store it.", "Use a map."] {
        assert!(play.screen().contains(words), "{}", play.screen());
    }
}

#[test]
fn a_part_whose_pass_is_undone_elsewhere_has_not_passed_before() {
    let (mut play, verdict) = halfway();
    let sequence_at_start = play.session.sequence.clone();

    pass_and_break_first_part(&mut play, verdict);
    play.event(Event::Sequence(Box::new(sequence_at_start)));

    assert!(play.screen().contains("Part 1 of 2"), "{}", play.screen());
}

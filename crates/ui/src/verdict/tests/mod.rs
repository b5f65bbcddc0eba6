//! Tests for rendering verdicts.

mod evidence;
mod panel;
mod real_failures;

use std::time::Duration;

use backlings_base::text;
use backlings_course::ContentHash;
use backlings_diagnosis::{Advice, Certainty, Explained, KnownMistake};
use backlings_judge::{Diagnostic, Failure, Level, RunNote, TimeLimit, Verdict};

use super::*;

fn verdict(kind: VerdictKind) -> Verdict {
    Verdict {
        kind,
        passed: vec!["an_empty_map_has_nothing".into()],
        compile: Duration::from_millis(120),
        run: Duration::from_millis(30),
        cpu: Duration::from_millis(30),
        ..Verdict::empty("open_addressing", ContentHash::default())
    }
}

fn failure(name: &str) -> Failure {
    Failure {
        test: name.into(),
        message: "assertion `left == right` failed: 3 were removed\n  left: 3\n right: 0".into(),
        location: Some("exercises/01_x/y/y.rs:41:9".into()),
        ..Failure::default()
    }
}

fn error(number: usize, level: Level) -> Diagnostic {
    let word = if level == Level::Error {
        "error"
    } else {
        "warning"
    };
    Diagnostic {
        level,
        rendered: format!(
            "\x1b[31m{word}\x1b[0m: number {number}\n --> y.rs:{number}:1\n  |\n  = note\n\n"
        ),
        location: Some(format!("y.rs:{number}:1").into()),
    }
}

fn viewport(width: usize, height: usize) -> Viewport {
    Viewport {
        width: Some(width),
        height: Some(height),
        more: "press a",
    }
}

fn plain(verdict: &(impl Into<Explained> + Clone), viewport: Viewport) -> String {
    lines(
        &View::of(&verdict.clone().into()),
        viewport,
        &Style::plain(),
    )
    .join("\n")
}

#[test]
fn a_failed_test_shows_its_name_message_values_and_location() {
    let mut verdict = verdict(VerdictKind::TestsFailed);
    verdict.failures = vec![failure("deleted_slots_are_reused")];
    verdict.notes = vec![RunNote::Remark("Did you forget tombstones?".into())];
    verdict.failures[0].output = "probe 1\nprobe 2\n".into();
    insta::assert_snapshot!(plain(&verdict, Viewport::UNBOUNDED), @"
    ✗ 1 of 2 tests failed
    ! Did you forget tombstones?

    ✗ deleted_slots_are_reused
        3 were removed
         left: 3
        right: 0
        at exercises/01_x/y/y.rs:41:9
        output: probe 1
                probe 2
    ");
}

#[test]
fn errors_come_before_warnings_and_the_rest_is_named() {
    let mut verdict = verdict(VerdictKind::CompileFailed);
    verdict.diagnostics = vec![
        error(1, Level::Warning),
        error(2, Level::Error),
        error(3, Level::Error),
        error(4, Level::Error),
    ];
    insta::assert_snapshot!(plain(&verdict, viewport(40, 13)), @"
    ✗ Compilation failed: 3 errors

    error: number 2
     --> y.rs:2:1
      |
      = note

    error: number 3
     --> y.rs:3:1
      |
      = note
    … more errors, warnings: press a
    ");
    let everything = plain(&verdict, Viewport::UNBOUNDED);
    assert!(everything.find("number 4").unwrap() < everything.find("number 1").unwrap());
}

#[test]
fn the_first_error_is_truncated_if_it_does_not_fit() {
    let mut verdict = verdict(VerdictKind::CompileFailed);
    verdict.diagnostics = vec![error(1, Level::Error), error(2, Level::Error)];
    insta::assert_snapshot!(plain(&verdict, viewport(30, 5)), @"
    ✗ Compilation failed: 2 errors
    error: number 1
     --> y.rs:1:1
      = note
    … more errors: press a
    ");
}

#[test]
fn no_truncation_note_appears_when_everything_fits() {
    let mut verdict = verdict(VerdictKind::TestsFailed);
    verdict.failures = vec![failure("one")];
    let shown = plain(&verdict, viewport(80, 8));
    assert!(shown.ends_with("y.rs:41:9"), "{shown}");
}

#[test]
fn long_output_shows_its_first_and_last_lines() {
    let mut verdict = verdict(VerdictKind::TestsFailed);
    verdict.failures = vec![failure("one")];
    verdict.failures[0].output = (0..60_000).map(|line| format!("line {line}\n")).collect();
    let shown = plain(&verdict, viewport(80, 24));
    assert!(shown.contains("output: line 0\n"), "{shown}");
    assert!(shown.contains("line 7 …\n"), "{shown}");
    assert!(shown.ends_with("line 59999\n… more lines: press a"));
    assert!(plain(&verdict, Viewport::UNBOUNDED).contains("line 30000"));
}

#[test]
fn long_output_that_begins_like_a_command_is_shortened() {
    let mut verdict = verdict(VerdictKind::TestsFailed);
    verdict.failures = vec![failure("one")];
    verdict.failures[0].output = format!("DP={:?}", [0; 1000]);
    let shown = plain(&verdict, viewport(80, 24));
    assert!(shown.contains("DP=[0, 0,"), "{shown}");
}

#[test]
fn output_is_shown_after_a_crash() {
    let mut verdict = verdict(VerdictKind::Crashed {
        how: "stack overflow".into(),
        test: Some("deep".into()),
    });
    verdict.output = "thread 'deep' has overflowed its stack\x1b[2J\n".into();
    insta::assert_snapshot!(plain(&verdict, viewport(80, 24)), @"
    ✗ Crashed: stack overflow in test `deep`
      That usually means a recursion that is endless or too deep.

    Test output:
      thread 'deep' has overflowed its stack
    ");
    verdict.kind = VerdictKind::Passed;
    assert!(!plain(&verdict, viewport(80, 24)).contains("overflowed"));
}

#[test]
fn a_timeout_gets_no_advice_once_another_test_has_failed() {
    let mut verdict = verdict(VerdictKind::TimedOut {
        after: Duration::from_secs(10),
        time: TimeLimit::Cpu,
        test: Some("slow".into()),
    });

    verdict.failures.push(failure("slow"));
    assert!(plain(&verdict, viewport(80, 24)).contains("too slow"));

    verdict.failures.push(failure("wrong"));
    assert!(!plain(&verdict, viewport(80, 24)).contains("too slow"));
}

#[test]
fn each_verdict_kind_has_a_headline() {
    let kinds = [
        (VerdictKind::Passed, "Passed: 1 test in 0.03 s"),
        (
            VerdictKind::TimedOut {
                after: Duration::from_secs(10),
                time: TimeLimit::Cpu,
                test: None,
            },
            "Timed out after 10 s of CPU time",
        ),
        (
            VerdictKind::OutOfMemory {
                limit: 2 << 30,
                test: Some("t".into()),
            },
            "more than 2048 MiB in test `t`",
        ),
        (
            VerdictKind::TooMuchOutput { test: None },
            "Too much output\n  The run was stopped.",
        ),
        (
            VerdictKind::Tampered {
                what: "`a` is ignored".into(),
            },
            "`a` is ignored",
        ),
        (
            VerdictKind::NoTests {
                what: "put `mod tests;` back".into(),
            },
            "put `mod tests;` back",
        ),
        (
            VerdictKind::Environment {
                what: "no rustc".into(),
                help: "install it".into(),
            },
            "(not your fault): no rustc\n  install it",
        ),
    ];
    for (kind, words) in kinds {
        let shown = plain(&verdict(kind), Viewport::UNBOUNDED);
        assert!(shown.contains(words), "{shown}");
        assert!(!shown.contains('\x1b'));
    }
}

#[test]
fn the_summary_is_the_headline_without_its_symbol() {
    let mut verdict = verdict(VerdictKind::TestsFailed);
    verdict.failures = vec![failure("a")];
    assert_eq!(summary(&verdict.into()), "1 of 2 tests failed");
}

#[test]
fn colors_follow_the_style() {
    let mut verdict = verdict(VerdictKind::CompileFailed);
    verdict.diagnostics = vec![error(1, Level::Error)];
    assert!(!plain(&verdict, Viewport::UNBOUNDED).contains('\x1b'));
    let colored = lines(
        &View::of(&verdict.clone().into()),
        Viewport::UNBOUNDED,
        &Style::colored(),
    )
    .join("\n");
    assert!(colored.contains("\x1b[31merror\x1b[0m"));
}

#[test]
fn output_fits_every_viewport() {
    let mut verdict = verdict(VerdictKind::CompileFailed);
    verdict.notes = vec![RunNote::Remark(
        "a note of some length to be wrapped".into(),
    )];
    verdict.diagnostics = (0..9).map(|number| error(number, Level::Error)).collect();
    verdict.failures = vec![failure("a"), failure("b")];
    for width in [1, 2, 3, 10, 79] {
        for height in 1..40 {
            let shown = lines(
                &View::of(&verdict.clone().into()),
                viewport(width, height),
                &Style::colored(),
            );
            assert!(shown.len() <= height, "{width}x{height}");
            assert!(
                shown.iter().all(|line| text::width(line) <= width),
                "{width}x{height}"
            );
        }
    }
}

#[test]
fn an_unimplemented_step_is_shown_once_with_its_tests() {
    let mut verdict = verdict(VerdictKind::TestsFailed);
    verdict.failures = ["a_comes_first", "b_comes_then", "c_comes_last"]
        .map(|name| Failure {
            message: "not yet implemented: step 1: remember where each amount was seen".into(),
            ..failure(name)
        })
        .into();
    verdict.failures.push(failure("d_fails_otherwise"));
    insta::assert_snapshot!(plain(&verdict, viewport(50, 24)), @r"
    ✗ 4 of 5 tests failed

    ✗ d_fails_otherwise
        3 were removed
         left: 3
        right: 0
        at exercises/01_x/y/y.rs:41:9

    · TODO: step 1: remember where each amount was
      seen
        blocks 3 tests
        at exercises/01_x/y/y.rs:41:9
    ");
    let whole = plain(&verdict, Viewport::UNBOUNDED);
    assert!(whole.contains("b_comes_then"), "{whole}");
    assert!(plain(&verdict, viewport(50, 9)).contains("TODO steps"));
}

#[test]
fn a_long_failure_message_is_wrapped() {
    let mut verdict = verdict(VerdictKind::TestsFailed);
    let message = "a word ".repeat(30) + "the end";
    verdict.failures = vec![Failure {
        message,
        ..failure("a")
    }];
    let shown = plain(&verdict, viewport(40, 24));
    let words: Vec<&str> = shown.split_whitespace().collect();
    assert!(words.join(" ").contains("a word the end at"), "{shown}");
    assert!(
        shown.lines().all(|line| line.chars().count() <= 40),
        "{shown}"
    );
}

#[test]
fn long_lines_are_wrapped_without_losing_text() {
    let fix =
        "none of the exercise's tests ran: its last lines must be `#[cfg(test)]` and `mod tests;`";
    let no_tests = verdict(VerdictKind::NoTests { what: fix.into() });

    let help = "the linker is missing, so install the build tools of your distribution with `apt install gcc`";
    let environment = verdict(VerdictKind::Environment {
        what: "no linker".into(),
        help: help.into(),
    });

    let suggestion = "help: you can convert a `u8` to a `u32` without losing any information: `u32::from(count)`";
    let mut compile_error = verdict(VerdictKind::CompileFailed);
    compile_error.diagnostics = vec![Diagnostic {
        rendered: format!("error: mismatched types\n\x1b[1m{suggestion}\x1b[0m\n"),
        ..error(1, Level::Error)
    }];

    let location =
        "exercises/01_data_structures/open_addressing_hash_map/open_addressing_hash_map.rs:41:9";
    let mut failed = verdict(VerdictKind::TestsFailed);
    failed.failures = vec![Failure {
        location: Some(location.into()),
        ..failure("a")
    }];

    let compact =
        |text: &str| -> String { console::strip_ansi_codes(text).split_whitespace().collect() };
    for (verdict, expected) in [
        (no_tests, fix),
        (environment, help),
        (compile_error, suggestion),
        (failed, "/open_addressing_hash_map.rs:41:9"),
    ] {
        for width in 30..=80 {
            let rows = lines(
                &View::of(&verdict.clone().into()),
                viewport(width, 24),
                &Style::colored(),
            );
            let shown = rows.join("\n");
            assert!(compact(&shown).contains(&compact(expected)), "{shown}");
            assert!(rows.iter().all(|row| text::width(row) <= width), "{shown}");
        }
    }
}

#[test]
fn a_known_mistake_shows_its_hint() {
    let mut verdict = verdict(VerdictKind::TestsFailed);
    verdict.failures = vec![failure("deleted_slots_are_reused")];
    let mut verdict = Explained::from(verdict);
    verdict.advice = Some(Advice::Mistake(KnownMistake {
        certainty: Certainty::Likely,
        name: "clears_the_slot".into(),
        why: "An emptied slot breaks the probe sequence.".into(),
        hint: "What stops a probe?".into(),
    }));
    let shown = plain(&verdict, viewport(80, 24));
    assert!(
        shown.contains("Likely cause: What stops a probe?"),
        "{shown}"
    );
    assert!(!shown.contains("breaks the probe sequence"), "{shown}");
}

#[test]
fn a_failure_that_does_not_fit_fills_the_remaining_rows() {
    let mut verdict = verdict(VerdictKind::TestsFailed);
    let other = Failure {
        message: "a long message\n".repeat(15),
        ..failure("second_test")
    };
    verdict.failures = vec![failure("first_test"), other];
    let text = plain(&verdict, viewport(80, 19));
    assert!(text.contains("second_test\n    a long message"), "{text}");
    assert_eq!(text.lines().nth(18), Some("… more lines: press a"));
}

#[test]
fn a_wide_table_loses_its_borders_and_then_shortens_its_cells() {
    let table = ["| id | name      |", "| 1  | Ann Smith |"].map(String::from);
    let rows = |brief, width| {
        let style = &Style::plain();
        let rows = message::rows(
            &table,
            Format {
                brief,
                width,
                style,
            },
        );
        Vec::from_iter(rows.into_iter().skip(1).map(|row| row.text))
    };
    assert_eq!(rows(true, 18), ["| 1  | Ann Smith |"]);
    assert_eq!(rows(true, 14), ["1  | Ann Smith"]);
    assert_eq!(rows(true, 11), ["1  | Ann S…"]);
    assert_eq!(rows(false, 11), ["1  | Ann", "   | Smith"]);
}

#[test]
fn the_first_difference_stays_wherever_it_is() {
    let mut verdict = verdict(VerdictKind::TestsFailed);
    for (separator, labels) in [
        (", ", [": expected", ", got"]),
        (", ", ["\n left:", "\nright:"]),
        ("\n  ", ["\nexpected:", "\nactual:"]),
        (" ", [": got", ", want"]),
    ] {
        for at in [0, 33, 99] {
            let items = Vec::from_iter((0..100).map(|it| format!("item{it:02}")));
            let (one, item) = (items.join(separator), &items[at]);
            let other = one.replace(item, "wrong");
            let steps = "a step\n".repeat(30);
            verdict.failures = vec![Failure {
                message: format!("{steps}list(){} {one}{} {other}", labels[0], labels[1]),
                ..failure("a")
            }];
            let shown = plain(&verdict, viewport(60, 14));
            let [first, second] = labels.map(|it| it[1..].trim());
            for expected in [first, item, second, "wrong"] {
                assert!(shown.contains(expected), "{expected}\n{shown}");
            }
        }
    }
}

#[test]
fn a_line_that_introduces_others_is_never_shown_without_the_last_of_them() {
    let mut verdict = verdict(VerdictKind::TestsFailed);
    verdict.failures = vec![failure("no_update_is_lost")];
    verdict.failures[0].details = "Schedule 3 failed.\nIt switched to another goroutine here:\n  \
                                   a.go:1\n  a.go:2\n  a.go:3\n\nTo reproduce it, run the test again.".into();
    for height in 1..20 {
        let shown = plain(&verdict, viewport(80, height));
        assert!(
            shown.contains("a.go:3") || !shown.contains("here:"),
            "{shown}"
        );
    }
}

#[test]
fn a_compared_measurement_replaces_the_others_and_keeps_the_table() {
    let mut verdict = verdict(VerdictKind::Passed);
    verdict.notes = vec![
        RunNote::Measurement("4.8 times\n| Route |".into()),
        RunNote::Measurement("4.7 times".into()),
    ];
    let verdict = Explained::from(verdict);
    let mut view = View::of(&verdict);
    view.options.measurement = Some("4.8 (was 28.0) times".into());

    assert_eq!(view.note_texts(), ["4.8 (was 28.0) times\n| Route |"]);
}

#[test]
fn output_that_scrolls_uses_a_tall_window_and_never_cuts_a_compiler_error() {
    let height = |kind, rows| scrolling_height(&View::of(&verdict(kind).into()), Some(80), rows);
    let heights = [None, Some(10), Some(60)].map(|it| height(VerdictKind::TestsFailed, it));
    assert_eq!(heights, [20, 20, 54]);
    assert_eq!(height(VerdictKind::CompileFailed, Some(10)), usize::MAX);
}

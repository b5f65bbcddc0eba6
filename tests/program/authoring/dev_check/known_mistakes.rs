//! Tests that the failures which `dev check` records identify a learner's mistake.

use super::fixture::{Course, exercise, replace_once, wrong};

const HINT: &str = "Try the line with two and with minus one.";

fn record(course: &Course) -> Option<i32> {
    course
        .check(&["--format", "json", "--no-agree", "--write"])
        .code
}

/// Judges an answer that fails, and returns the hint for the mistake that it is recognized as.
#[track_caller]
fn hint(course: &Course, body: &str) -> Option<String> {
    let verdict = course.judge(body);
    assert_eq!(verdict["verdict"], "tests_failed", "{body}");
    verdict["misconception"].as_str().map(str::to_string)
}

#[test]
fn a_known_mistake_shows_its_hint() {
    let mut files = exercise("one");
    let same = "solution/wrong/same.diff";
    replace_once(&mut files, same, "+    number", "+    number.abs() * 2");
    let course = Course::new(&[("one", files)]);
    assert_eq!(record(&course), Some(0));
    course.init();
    let hint = |body| hint(&course, body);
    // Any way of squaring fails the same assertions: 7 * 7 is not 14, and -1 * -1 is not -2.
    assert_eq!(hint("number.pow(2)").as_deref(), Some(HINT));
    // Fails the same tests, but with different messages.
    assert_eq!(hint("if number == 0 { 0 } else { 9 }"), None);
    // Fails every test, like the stub.
    assert_eq!(hint("number + 1"), None);
    // Fails a set of tests that no wrong answer fails.
    assert_eq!(hint("if number > 2 { 0 } else { number * 2 }"), None);
    // Fails the same tests as squaring, but at a `todo!`.
    assert_eq!(
        hint("if number == 0 { 0 } else { todo!(\"step 1: the rest\") }"),
        None
    );
    // The code contradicts the hint.
    let square = "solution/wrong/square.diff";
    course.change("one", square, "hint:", "unless: pow(2) + 0\nhint:");
    assert_eq!(hint("number.pow(2) + 0"), None);
    // The match is ambiguous when two wrong answers fail in the same way.
    course.write(
        &Course::exercise_path("one", "solution/wrong/power.diff"),
        &wrong("number.pow(2)").replace("NAME", "one"),
    );
    record(&course);
    assert_eq!(hint("number.pow(2)"), None);
}

#[test]
#[ignore = "slow tier"]
fn slow_a_known_mistake_is_recognized_whether_or_not_its_panic_is_the_first() {
    let at_zero = |code: &str| format!("if number == 0 {{ {code} }} else {{ number * 2 }}");
    let after_a_panic = |value| {
        at_zero(&format!(
            "std::panic::catch_unwind(|| panic!()).unwrap_or({value})"
        ))
    };
    let mut files = exercise("one");
    replace_once(
        &mut files,
        "tests.rs",
        "assert_eq!(double(0), 0, \"double(0)\");",
        r#"if let Err(panic) = std::panic::catch_unwind(|| assert_eq!(double(0), 0)) {
        eprintln!("while testing: double(0)");
        std::panic::resume_unwind(panic);
    }"#,
    );
    for (name, body) in [("same", at_zero("1")), ("square", after_a_panic(2))] {
        let diff = wrong(&body).replace("NAME", "one");
        files.insert(format!("solution/wrong/{name}.diff"), diff);
    }
    let course = Course::new(&[("one", files)]);
    record(&course);
    course.init();
    for (body, known) in [
        (after_a_panic(1), true),
        (at_zero("2"), true),
        (after_a_panic(3), false),
    ] {
        assert_eq!(hint(&course, &body).is_some(), known, "{body}");
    }
}

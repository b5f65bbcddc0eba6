//! Tests that the failures which `dev check` records identify a learner's mistake.

use serde_json::json;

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
}

#[test]
fn wrong_answers_that_fail_alike_need_the_same_hint() {
    let power = "solution/wrong/power.diff";
    let mut files = exercise("one");
    files.insert(power.into(), wrong("number.pow(2)").replace("NAME", "one"));
    replace_once(&mut files, power, "hint:", "if: pow\nhint:");
    let square = "solution/wrong/square.diff";
    replace_once(&mut files, square, "hint:", "if: number * number\nhint:");
    let course = Course::new(&[("one", files)]);
    assert_eq!(record(&course), Some(0));
    course.init();

    let check_records = || course.check(&["--format", "json", "--records"]);
    let unseen_hints = || check_records().exercise("one")["unseen_hints"].clone();
    assert_eq!(unseen_hints(), json!([]));
    // The code has to meet the conditions of either one.
    assert_eq!(hint(&course, "number.pow(2)").as_deref(), Some(HINT));
    assert_eq!(hint(&course, "number * number").as_deref(), Some(HINT));
    assert_eq!(hint(&course, "number.wrapping_mul(number)"), None);

    course.change("one", power, HINT, "Don't raise the number to a power.");
    assert_eq!(hint(&course, "number.pow(2)"), None);
    assert_eq!(unseen_hints(), json!(["power", "square"]));
    assert_eq!(check_records().code, Some(0));

    // Only the official course fails the check.
    let manifest = std::fs::read_to_string(course.path("info.toml")).unwrap();
    course.write("info.toml", &manifest.replace("small", "backlings"));
    let mut findings = check_records().findings("one");
    findings.retain(|finding| finding.contains("can never be shown"));
    assert_eq!(findings.len(), 2, "{findings:?}");
}

#[test]
fn a_partial_solution_is_not_counted_as_an_unseen_hint() {
    let partial = "solution/wrong/up_to_part_1.diff";
    let mut files = exercise("one");
    let diff = wrong("number.pow(2)").replace("NAME", "one");
    files.insert(partial.into(), diff.replace(HINT, "Part 2 is missing."));
    let course = Course::new(&[("one", files)]);

    let checked = course.check(&["--format", "json", "--no-agree", "--write"]);
    assert_eq!(checked.exercise("one")["unseen_hints"], json!(["square"]));
}

#[test]
fn a_known_mistake_is_recognized_whether_or_not_its_panic_is_the_first() {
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

//! Tests what a change to the kit means for verification records and for hints.

use std::fs;

use super::fixture::{Course, HEADER, SOLUTION, backlings, exercise};

const KIT: &str = "kit/checks/src/lib.rs";
const RECORD: &str = "solutions/01_numbers/one/verification.toml";
const TESTS: &str = "\
use super::double;
use checks::check;

#[test]
fn positive_numbers_are_doubled() {
    check(double(7), 14);
}

#[test]
fn zero_stays_zero() {
    check(double(0), 0);
}

#[test]
fn two_becomes_four() {
    check(double(2), 4);
}

#[test]
fn three_becomes_six() {
    assert_eq!(double(3), 6);
}
";

/// Returns a verified course whose failure messages come from its kit.
fn course() -> Course {
    let mut files = exercise("one");
    files.insert("tests.rs".into(), TESTS.into());
    let settings = files.get_mut("exercise.toml").unwrap();
    settings.push_str("group = \"shared\"\n");
    let square = files.get_mut("solution/wrong/square.diff").unwrap();
    *square = square.replace("Try the line with two and with minus one.", "Don't square.");
    let course = Course::new(&[("one", files)]);
    let group = "[[group]]\nname = \"shared\"\nabout = \"checks\"\ncrates = [\"checks\"]\n";
    let info = fs::read_to_string(course.path("info.toml")).unwrap();
    course.write("info.toml", &(info + group));
    let package = |name| format!("name = \"{name}\"\nversion = \"0.1.0\"\n");
    let checks = package("checks");
    let group = package("group-shared");
    course.write(
        "kit/checks/Cargo.toml",
        &format!("[package]\n{checks}edition = \"2024\"\n"),
    );
    let dependency = "[dependencies]\nchecks = { path = \"../../checks\" }\n";
    course.write(
        "kit/groups/shared/Cargo.toml",
        &format!("[package]\n{group}edition = \"2024\"\n{dependency}[workspace]\n"),
    );
    course.write("kit/groups/shared/src/lib.rs", "");
    course.write(
        "kit/groups/shared/Cargo.lock",
        &format!(
            "version = 4\n[[package]]\n{checks}[[package]]\n{group}dependencies = [\"checks\"]\n"
        ),
    );
    write_kit(&course, "actual == expected", "got");
    let checked = course.check(&["--format=json", "--no-agree", "--repeat=1", "--write"]);
    assert_eq!(checked.code, Some(0), "{:#}", checked.json);
    course
}

fn write_kit(course: &Course, condition: &str, word: &str) {
    let code = format!(
        "#[track_caller]\npub fn check(actual: i64, expected: i64) {{\n    \
         assert!({condition}, \"expected {{expected}}, {word} {{actual}}\");\n}}\n"
    );
    course.write(KIT, &code);
}

/// Returns the exit code and the findings of `dev check`.
fn check(course: &Course, flags: &[&str]) -> (i32, String) {
    let args = ["one", "language=rust", "--format=json", "--repeat=1"];
    let checked = course.check(&[&args, flags].concat());
    (checked.code.unwrap(), checked.findings("one").join("\n"))
}

/// Deletes the results in the local cache, and keeps the compiled kit.
fn forget_results(course: &Course) {
    fs::remove_dir_all(course.path("target/backlings/checked")).unwrap();
}

#[test]
fn a_kit_change_outdates_no_record_but_is_judged() {
    let course = course();
    let record = fs::read_to_string(course.path(RECORD)).unwrap();

    write_kit(&course, "expected == actual", "got");
    assert_eq!(check(&course, &["--records"]), (0, String::new()));
    assert_eq!(
        check(&course, &["--records", "--allow-stale"]),
        (0, String::new())
    );

    let written = course.check(&["--format=json", "--no-agree", "--write"]);
    assert_eq!(written.code, Some(0));
    assert_eq!(written.exercise("one")["judged_versions"], 6);
    assert_eq!(fs::read_to_string(course.path(RECORD)).unwrap(), record);
}

#[test]
fn a_kit_that_changes_which_tests_fail_fails_the_check() {
    let course = course();

    // Only the test that doesn't use the kit still rejects the wrong answers.
    write_kit(&course, "actual == expected || actual != 0", "got");
    let (code, found) = check(&course, &["--allow-stale"]);
    assert!(code == 1 && found.contains("fails differently"), "{found}");

    write_kit(&course, "actual != expected", "got");
    forget_results(&course);
    let (code, found) = check(&course, &["--sample=fixed"]);
    assert!(code == 1 && found.starts_with("solution "), "{found}");
}

#[test]
fn a_reworded_kit_message_fails_the_check_until_it_is_recorded() {
    let course = course();
    write_kit(&course, "actual == expected", "found");
    assert_eq!(check(&course, &["--records"]).0, 0);

    for flags in [&["--sample=fixed"][..], &[]] {
        forget_results(&course);
        let (code, found) = check(&course, flags);
        assert_eq!(code, 1, "{flags:?}");
        assert!(found.contains("with a different message"), "{found}");
        assert!(found.contains("--write one"), "{found}");
    }

    // A sample that writes the record judges every wrong answer.
    forget_results(&course);
    assert_eq!(check(&course, &["--sample=fixed", "--write"]).0, 0);
    assert_eq!(check(&course, &["--force"]), (0, String::new()));

    let dir = tempfile::tempdir().unwrap();
    let track = course.dir.path().to_str().unwrap();
    let init = backlings(dir.path(), &["init", "mine", "--no-git", "--track", track]);
    assert!(init.status.success(), "{init:?}");
    let workspace = dir.path().join("mine");
    let hint = |mistake: &str| {
        let code = format!("{HEADER}{}", SOLUTION.replace("number + number", mistake));
        fs::write(workspace.join("exercises/01_numbers/one/one.rs"), code).unwrap();
        let run = backlings(&workspace, &["run", "one", "--format=json"]);
        let json: serde_json::Value = serde_json::from_slice(&run.stdout).unwrap();
        assert_eq!(json["verdict"], "tests_failed", "{mistake}");
        json["misconception"].as_str().map(String::from)
    };
    assert_eq!(hint("number.pow(2)").as_deref(), Some("Don't square."));
    // This fails the same tests, and only one of them with the same message.
    assert_eq!(hint("if number == 7 { 0 } else { number * number }"), None);
}

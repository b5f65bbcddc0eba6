//! Tests the records that are stale only because the kit has changed.

use std::fs;

use super::fixture::{Course, HEADER, SOLUTION, backlings, exercise};

const KIT: &str = "kit/checks/src/lib.rs";
const RECORD: &str = "solution/verification.toml";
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
    let (checks, group) = (package("checks"), package("group-shared"));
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

/// Returns the exit code and the text of `dev check --records`.
fn records(course: &Course, flags: &[&str]) -> (i32, String) {
    let args = [&["dev", "check", "--records"], flags].concat();
    let output = backlings(course.dir.path(), &args);
    let text = String::from_utf8(output.stdout).unwrap();
    (output.status.code().unwrap(), text)
}

#[test]
#[ignore = "slow tier"]
fn slow_a_stale_record_is_allowed_until_the_exercise_itself_changes() {
    let course = course();
    let allowed = || records(&course, &["--allow-stale"]);
    assert!(!allowed().1.contains("stale"));
    write_kit(&course, "actual == expected", "found");
    assert_eq!(records(&course, &[]).0, 1);
    course.change("one", "exercise.toml", "Look at what", "Look again at what");
    course.change("one", "solution/wrong/same.diff", "why: a", "why: so a");
    let (code, text) = allowed();
    assert!(code == 0 && text.contains("numbers: one"), "{text}");
    let json = course.check(&["--format=json", "--records", "--allow-stale"]);
    assert_eq!(json.exercise("one")["stale_versions"][0], "rust");

    for (path, from, to) in [
        ("tests.rs", "double(7), 14", "double(8), 16"),
        ("one.rs", "add the number", "add a number"),
        ("exercise.toml", "group =", "isolate = true\ngroup ="),
        (
            "solution/one.rs",
            "mod tests;",
            "mod tests;\nconst A: u8 = 0;",
        ),
        ("solution/wrong/same.diff", "+    number", "+    -number"),
        (RECORD, "square = { positive", "square = { negative"),
        // Release 0.11 didn't record which files were the exercise's own.
        (RECORD, "own_files =", "#own_files ="),
    ] {
        course.change("one", path, from, to);
        let (code, text) = allowed();
        assert!(code == 1 && text.contains("--write one"), "{path}: {text}");
        course.change("one", path, to, from);
    }
    assert_eq!(allowed().0, 0);
}

#[test]
#[ignore = "slow tier"]
fn slow_a_sample_tests_part_of_a_stale_exercise_unless_it_writes_the_record() {
    let course = course();
    let sample = |flag| {
        let args = ["--format=json", "--no-agree", "--sample=fixed", flag];
        let checked = course.check(&args);
        let judged = checked.exercise("one")["judged_versions"].as_u64();
        (judged.unwrap(), checked.findings("one").join("\n"))
    };
    write_kit(&course, "actual != expected", "got");
    let (judged, found) = sample("--allow-stale");
    assert!(judged < 6 && found.contains("solution"), "{judged} {found}");

    write_kit(&course, "actual == expected", "found");
    assert_eq!(sample("--allow-stale"), (judged, String::new()));
    // The results that the sample took from the stale record must not count as verified.
    assert_eq!(sample("--write"), (6, String::new()));
    assert_eq!(records(&course, &[]).0, 0);
    assert_eq!(sample("--write"), (judged, String::new()));
    assert_eq!(records(&course, &[]).0, 0);
}

#[test]
#[ignore = "slow tier"]
fn slow_a_hint_survives_a_kit_change_that_rewords_the_failure() {
    let course = course();
    let dir = tempfile::tempdir().unwrap();
    let track = course.dir.path().to_str().unwrap();
    let hints = |name: &str, mistakes: [&str; 2]| {
        let init = backlings(dir.path(), &["init", name, "--no-git", "--track", track]);
        assert!(init.status.success(), "{init:?}");
        let workspace = dir.path().join(name);
        mistakes.map(|mistake| {
            let code = format!("{HEADER}{}", SOLUTION.replace("number + number", mistake));
            fs::write(workspace.join("exercises/01_numbers/one/one.rs"), code).unwrap();
            let run = backlings(&workspace, &["run", "one", "--format=json"]);
            let json: serde_json::Value = serde_json::from_slice(&run.stdout).unwrap();
            assert_eq!(json["verdict"], "tests_failed", "{mistake}");
            json["misconception"].as_str().map(String::from)
        })
    };
    let only_squaring = [Some("Don't square.".to_string()), None];
    // While the record is current, every message has to match.
    let same_test = "if number == 7 { 0 } else { number * number }";
    assert_eq!(hints("fresh", ["number.pow(2)", same_test]), only_squaring);
    write_kit(&course, "actual == expected", "found");
    // Failing the same tests with other messages is never enough.
    let unlike = "if number > 2 { 0 } else { number * 2 }";
    assert_eq!(hints("stale", ["number.pow(2)", unlike]), only_squaring);
}

//! Tests verification records, which are snapshots of outcomes, and the local cache, which alone
//! lets `dev check` skip a target.

use std::collections::BTreeSet;

use super::fixture::{Course, HEADER, exercise, replace_once, words};

const NO_PARITY: [&str; 3] = ["--format", "json", "--no-agree"];
const RECORD: &str = "solution/verification.toml";

fn file(path: &str) -> String {
    Course::exercise_path("one", path)
}

fn read(course: &Course, path: &str) -> String {
    std::fs::read_to_string(course.path(&file(path))).unwrap()
}

/// Runs `dev check` without cargo parity, asserts that it has no findings and returns the number of
/// targets it judged.
fn judged(course: &Course, args: &[&str]) -> u64 {
    let checked = course.check(&[&NO_PARITY[..], args].concat());
    assert_eq!(checked.findings("one"), [""; 0], "{args:?}");
    checked.exercise("one")["judged_versions"].as_u64().unwrap()
}

fn verified_course() -> Course {
    let course = Course::new(&[("one", exercise("one"))]);
    // The stub, the solution, its lints, and three wrong answers.
    assert_eq!(judged(&course, &["--write"]), 6);
    course
}

/// Runs `dev check --records`, asserts that it judges nothing and returns its findings.
fn record_findings(course: &Course) -> String {
    let checked = course.check(&["--format", "json", "--records"]);
    let findings = checked.findings("one").join("\n");

    assert_eq!(checked.exercise("one")["judged_versions"], 0);
    assert_eq!(checked.code, Some(i32::from(!findings.is_empty())));
    findings
}

#[test]
fn only_targets_affected_by_a_change_are_judged_again() {
    let course = verified_course();
    assert_eq!(judged(&course, &[]), 0);
    // These edits can't affect a verdict.
    course.change(
        "one",
        "exercise.toml",
        "Look at what",
        "Have a look at what",
    );
    course.change(
        "one",
        "exercise.toml",
        "title = \"Doubling\"",
        "title = \"Twice\"",
    );
    course.change("one", "solution/wrong/same.diff", "why: a", "why: so a");
    course.write(&file("solution/after.md"), &words(120));
    assert_eq!(judged(&course, &[]), 0);
    let windows = read(&course, "tests.rs").replace('\n', "\r\n");
    course.write(&file("tests.rs"), &windows);
    assert_eq!(judged(&course, &[]), 0);
    course.write(&file("tests.rs"), &windows.replace("\r\n", "\n"));
    // Editing the problem statement reruns only the lints.
    for path in ["one.rs", "solution/one.rs"] {
        course.change("one", path, "An example:", "For example:");
    }
    assert_eq!(judged(&course, &[]), 1);
    // The same goes for comments in the tests.
    course.change(
        "one",
        "tests.rs",
        "use super::*;",
        "// A note.\nuse super::*;",
    );
    assert_eq!(judged(&course, &[]), 1);
    course.change(
        "one",
        "solution/wrong/same.diff",
        "+    number",
        "+    number * 1",
    );
    assert_eq!(judged(&course, &["--write"]), 1);
    course.change("one", "tests.rs", "double(7), 14", "double(7), 7 + 7");
    assert_eq!(judged(&course, &[]), 6);
}

#[test]
fn a_record_does_not_replace_judging_and_is_written_the_same_again() {
    let course = verified_course();
    let record = read(&course, RECORD);

    course.clear_cache();
    assert_eq!(judged(&course, &[]), 6);

    assert_eq!(judged(&course, &["--write", "--force"]), 6);
    assert_eq!(read(&course, RECORD), record);
}

#[test]
fn a_record_is_outdated_only_if_the_exercise_itself_changes() {
    let course = verified_course();
    course.change("one", "exercise.toml", "Look at what", "Look again at what");
    course.change("one", "solution/wrong/same.diff", "why: a", "why: so a");
    course.change("one", "one.rs", "/// Twice", "/// Two times");
    course.change("one", "tests.rs", "(0), 0", "( /* none */ 0 ), 0");
    course.change(
        "one",
        "solution/wrong/plus_two.diff",
        "+ 2",
        "+ 2 // Wrong.",
    );
    assert_eq!(record_findings(&course), "");

    for (path, from, to) in [
        ("tests.rs", "double(7), 14", "double(8), 16"),
        ("one.rs", "add the number", "add a number"),
        ("exercise.toml", "minutes =", "isolate = true\nminutes ="),
        (
            "solution/one.rs",
            "mod tests;",
            "mod tests;\nconst A: u8 = 0;",
        ),
        ("solution/wrong/same.diff", "+    number", "+    -number"),
        (RECORD, "square =", "#square ="),
        // Release 0.11 didn't record which files were the exercise's own.
        (RECORD, "own_files =", "#own_files ="),
    ] {
        course.change("one", path, from, to);
        let found = record_findings(&course);
        let advice = "is outdated: run `backlings dev check --write one language=rust`";
        assert!(found.contains(advice), "{path}: {found}");
        course.change("one", path, to, from);
    }
    assert_eq!(record_findings(&course), "");

    course.write(&file(RECORD), "<<<<<<< HEAD\n");
    assert!(record_findings(&course).contains("can't be read"));
    std::fs::remove_file(course.path(&file(RECORD))).unwrap();
    assert!(record_findings(&course).contains("is missing"));
}

#[test]
fn an_edit_that_keeps_the_outcomes_rewrites_only_the_hash_of_the_files() {
    let course = verified_course();
    let before = read(&course, RECORD);
    course.change(
        "one",
        "solution/wrong/same.diff",
        "+    number",
        "+    number * 1",
    );

    let checked = course.check(&NO_PARITY);
    assert_eq!(checked.code, Some(0));
    assert_eq!(checked.exercise("one")["stale_versions"][0], "rust");
    // A result in the local cache doesn't count as a record.
    assert!(record_findings(&course).contains("is outdated"));

    let written = course.check(&[&NO_PARITY[..], &["--write"]].concat());
    assert!(written.exercise("one")["stale_versions"].is_null());
    assert_eq!(record_findings(&course), "");

    let after = read(&course, RECORD);
    let changed: Vec<&str> = after
        .lines()
        .filter(|line| !before.contains(line))
        .collect();
    assert!(
        matches!(changed[..], [line] if line.starts_with("own_files")),
        "{changed:?}"
    );
}

#[test]
fn failures_that_differ_from_the_record_are_reported_and_recorded_again() {
    let course = verified_course();
    let record = read(&course, RECORD);
    let first_test = "square = { negative_numbers_stay_negative = \"";

    for (edited, difference) in [
        ("square = { other = \"", "square fails differently"),
        (
            &format!("{first_test}0"),
            "square fails negative_numbers_stay_negative with a different message",
        ),
    ] {
        course.change("one", RECORD, first_test, edited);
        let found = course.check(&NO_PARITY).findings("one");
        assert!(found[0].contains(difference), "{found:?}");

        judged(&course, &["--write"]);
        assert_eq!(read(&course, RECORD), record);
    }
}

/// Returns a course in which the wrong answer `same` fails with `message`.
fn course_that_fails_with(message: &str, settings: &str) -> Course {
    let mut files = exercise("one");
    let body = format!("+    if number == 0 {{ 0 }} else {{ panic!({message}) }}");
    replace_once(&mut files, "solution/wrong/same.diff", "+    number", &body);
    files.get_mut("exercise.toml").unwrap().push_str(settings);
    Course::new(&[("one", files)])
}

#[test]
fn a_message_that_differs_in_every_run_neither_fails_nor_is_rewritten() {
    let course = course_that_fails_with(r#""at {:?}", std::time::SystemTime::now()"#, "");
    judged(&course, &["--write"]);
    let record = read(&course, RECORD);

    assert_eq!(judged(&course, &["--force"]), 6);
    assert_eq!(judged(&course, &["--write"]), 0);
    assert_eq!(read(&course, RECORD), record);
}

#[test]
fn a_varying_exercise_tolerates_other_messages_and_additional_failures() {
    let random = r#""at {:?}", std::time::SystemTime::now()"#;
    let course = course_that_fails_with(random, "varies = true\n");
    judged(&course, &["--write"]);
    let record = read(&course, RECORD);

    let first_test = "square = { negative_numbers_stay_negative = \"";
    course.change("one", RECORD, first_test, &format!("{first_test}0"));
    course.change("one", RECORD, "plus_two = { ", "plus_two = { a = \"1\", ");
    assert_eq!(judged(&course, &["--force"]), 6);

    // Only the message that is the same in every run is recorded again.
    judged(&course, &["--write"]);
    assert_eq!(read(&course, RECORD).replace("a = \"1\", ", ""), record);
}

#[test]
fn a_record_with_findings_stays_outdated() {
    let mut files = exercise("one");
    replace_once(
        &mut files,
        "solution/wrong/same.diff",
        "+    number",
        "+    2 * number",
    );
    let course = Course::new(&[("one", files)]);

    let written = course.check(&[&NO_PARITY[..], &["--write"]].concat());

    assert!(written.findings("one")[0].contains("passes all tests"));
    assert!(read(&course, RECORD).contains("\nsquare = "));
    assert!(record_findings(&course).contains("is outdated"));
}

#[test]
fn the_solutions_can_be_judged_on_their_own() {
    let course = verified_course();
    assert_eq!(judged(&course, &["--solutions"]), 1, "with cached results");
    course.clear_cache();
    assert_eq!(judged(&course, &["--solutions"]), 1, "without them");

    course.change("one", "solution/one.rs", "number + number", "number + 1");
    let checked = course.check(&["--format", "json", "--solutions"]);

    assert_eq!(checked.code, Some(1));
    let found = checked.findings("one").join("\n");
    assert!(found.contains("positive_numbers_are_doubled"), "{found}");
}

#[test]
fn each_seed_selects_its_own_sample_of_wrong_answers() {
    let course = verified_course();
    let names = ["plus_two", "same", "square"];
    // Every wrong answer now differs from the record, so the finding names the one that is judged.
    for name in names {
        let start = format!("\n{name} = {{ ");
        course.change("one", RECORD, &start, &format!("{start}other = \"\", "));
    }
    let sampled = |seed: u32| {
        std::fs::remove_dir_all(course.path("target/backlings/checked")).unwrap();
        let checked = course.check(&[&NO_PARITY[..], &[&format!("--sample={seed}")]].concat());
        assert_eq!(checked.json["sample"], seed.to_string());
        // The stub, the solution, its lints, and one wrong answer.
        assert_eq!(checked.exercise("one")["judged_versions"], 4);

        let found = checked.findings("one").join("\n");
        let is_named = |name: &&str| found.contains(&format!("({name} fails differently)"));
        names.into_iter().find(is_named).unwrap()
    };

    let samples: Vec<&str> = (0..4).map(sampled).collect();

    assert!(BTreeSet::from_iter(&samples).len() > 1, "{samples:?}");
    assert_eq!(sampled(3), samples[3]);
}

#[test]
fn a_full_run_checks_cargo_parity_everywhere_and_records_its_date() {
    let course = verified_course();
    let record = read(&course, RECORD);
    let compared_with_cargo = || {
        let cache = std::fs::read_to_string(course.path("target/backlings/checked/one.json"));
        cache.unwrap().matches("\"cargo\":true").count()
    };

    let checked = course.check(&["--format", "json", "--write"]);
    assert_eq!(checked.code, Some(0));
    assert_eq!(compared_with_cargo(), 3);
    assert!(!course.path("solutions/full_run.toml").exists());

    let checked = course.check(&["--format", "json", "--full", "--write"]);
    assert_eq!(checked.code, Some(0));
    assert_eq!(checked.exercise("one")["judged_versions"], 6);
    assert_eq!(compared_with_cargo(), 5);
    assert_eq!(read(&course, RECORD), record);
    let date = std::fs::read_to_string(course.path("solutions/full_run.toml")).unwrap();
    assert!(date.contains("date = \""), "{date}");
}

#[test]
fn a_full_run_resumes_until_it_completes_without_findings() {
    let course = verified_course();
    let dated = || course.path("solutions/full_run.toml").exists();
    // A full run is incomplete without the cargo parity check.
    assert_eq!(judged(&course, &["--full", "--write"]), 6);
    assert!(!dated());
    assert_eq!(judged(&course, &["--full", "--force"]), 6);
    course.change(
        "one",
        "solution/wrong/same.diff",
        "+    number",
        "+    number + 0",
    );
    // Another run's result in the meantime doesn't count.
    assert_eq!(judged(&course, &["--write"]), 1);
    assert_eq!(judged(&course, &["--full", "--write", "--agree"]), 1);
    assert!(dated());
    assert_eq!(judged(&course, &["--full"]), 6);
}

#[test]
fn a_solution_may_omit_the_problem_statement_and_diffs_still_apply() {
    let mut files = exercise("one");
    let solution = files.get_mut("solution/one.rs").unwrap();
    *solution = solution.replace(HEADER, "").trim_start().to_string();
    let course = Course::new(&[("one", files)]);
    assert_eq!(judged(&course, &["--write"]), 6);
    // The diffs still apply after a longer problem statement shifts their lines.
    let more = "//! short.\n//!\n//! One line more, and another one.\n";
    course.change("one", "one.rs", "//! short.\n", more);
    assert_eq!(judged(&course, &[]), 1);
}

#[test]
fn tests_that_break_when_a_learner_shadows_a_name_are_reported() {
    let with = |from: &str, to: &str| {
        let mut files = exercise("one");
        replace_once(&mut files, "tests.rs", "use super::*;", from);
        replace_once(&mut files, "tests.rs", "    assert_eq!(double(0)", to);
        let course = Course::new(&[("one", files)]);
        let args = [&NO_PARITY[..], &["--write", "--names"]].concat();
        course.check(&args).findings("one")
    };
    let option = "    let two: Option<i64> = Some(double(1));\n    assert!(two.is_some());\n    assert_eq!(double(0)";
    assert_eq!(with("use super::double;", option), [""; 0]);
    let found = with("use super::*;", option);
    assert_eq!(found.len(), 2, "{found:#?}");
    assert!(found[0].starts_with("tests exercises/01_numbers/one/tests.rs `use super::*`"));
    assert!(found[1].contains("own `Option`"), "{found:#?}");
}

#[test]
fn an_edited_solution_becomes_a_judged_wrong_answer() {
    let course = verified_course();
    let run = |args: &[&str]| {
        let output = super::fixture::backlings(
            course.dir.path(),
            &[&["dev", "wrong", "one"], args].concat(),
        );
        let text = [output.stdout, output.stderr].concat();
        (output.status.code(), String::from_utf8(text).unwrap())
    };
    let (code, printed) = run(&["power"]);
    assert_eq!(code, Some(0), "{printed}");
    let draft = course.path("target/backlings/wrong/one/power/one.rs");
    assert!(printed.contains(draft.to_str().unwrap()), "{printed}");
    let full_args = [
        "power",
        "--why",
        "it is squared.",
        "--hint",
        "Try two\nand three.",
    ];
    let edited = std::fs::read_to_string(&draft).unwrap();
    assert!(edited.starts_with(HEADER));
    let (code, printed) = run(&full_args);
    assert_eq!(
        (code, printed.contains("Introduce the mistake")),
        (Some(0), true),
        "{printed}"
    );
    std::fs::write(&draft, edited.replace("number + number", "number.pow(2)")).unwrap();
    let (code, printed) = run(&["power"]);
    assert_eq!(
        (code, printed.contains("--why")),
        (Some(2), true),
        "{printed}"
    );
    let (code, printed) = run(&full_args);
    assert_eq!(code, Some(0), "{printed}");
    assert!(
        printed.contains("Fails 2 tests")
            && printed.contains("The same tests fail for square.diff,"),
        "{printed}"
    );
    let diff = read(&course, "solution/wrong/power.diff");
    let head = "why: it is squared.\nhint: Try two and three.\n--- a/one.rs\n+++ b/one.rs\n@@";
    assert!(diff.starts_with(head), "{diff}");
    assert_eq!(judged(&course, &["--write"]), 0);
    // A correct solution is rejected as a wrong answer. The given file may omit the problem
    // statement.
    let mine = course.path("mine.rs");
    std::fs::write(&mine, "/// Twice.\npub fn double(number: i64) -> i64 {\n    2 * number\n}\n\n#[cfg(test)]\nmod tests;\n").unwrap();
    let (code, printed) = run(&["power", mine.to_str().unwrap()]);
    assert_eq!(
        (code, printed.contains("passes all tests")),
        (Some(1), true),
        "{printed}"
    );
}

//! Tests verification records. Verified code is not judged again, on any machine, until something
//! that affects its verdict changes.

use super::fixture::{Course, HEADER, exercise, replace_once, words};

const NO_PARITY: [&str; 3] = ["--format", "json", "--no-agree"];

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
    course.clear_cache();
    course
}

#[test]
#[ignore = "slow tier"]
fn slow_only_targets_affected_by_a_change_are_judged_again() {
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
    course.clear_cache();
    assert_eq!(judged(&course, &[]), 0);
    course.change("one", "tests.rs", "double(7), 14", "double(8), 16");
    assert_eq!(judged(&course, &[]), 6);
}

#[test]
#[ignore = "slow tier"]
fn slow_checking_records_names_the_stale_ones_without_judging() {
    let course = verified_course();
    let records = || {
        let checked = course.check(&["--format", "json", "--records"]);
        assert_eq!(checked.exercise("one")["judged_versions"], 0);
        (checked.code, checked.findings("one").join("\n"))
    };
    course.change(
        "one",
        "solution/verification.toml",
        "compiler = \"",
        "compiler = \"other ",
    );
    assert_eq!(records(), (Some(0), String::new()));
    course.change(
        "one",
        "solution/wrong/same.diff",
        "+    number",
        "+    number * 1",
    );
    // A result in the local cache doesn't count as a record.
    assert_eq!(judged(&course, &[]), 6);
    let (code, found) = records();
    assert_eq!(code, Some(1));
    assert!(
        found.contains("for same.diff: run `backlings dev check --write one`"),
        "{found}"
    );
    assert_eq!(judged(&course, &["--write"]), 0);
    assert_eq!(records(), (Some(0), String::new()));
}

#[test]
#[ignore = "slow tier"]
fn slow_a_record_from_release_0_4_is_verified_again_and_replaced() {
    let course = verified_course();
    let current = read(&course, "solution/verification.toml");
    let compiler = current.lines().find(|line| line.starts_with("compiler"));
    let old = format!(
        "{}\n\n[proved]\nstub = {{ key = \"9ea54b84d42ca6cb8e488263830ef526\", cargo = true }}\nsolution = {{ key = \"f2daaf895e1859974ed10dcb018bdd11\", cargo = true, runs = 2 }}\n",
        compiler.unwrap()
    );
    std::fs::remove_file(course.path(&file("solution/verification.toml"))).unwrap();
    course.write(&file("solution/proof.toml"), &old);
    course.write(
        &file("solution/wrong/failing.toml"),
        super::fixture::LEGACY_FAILURES,
    );
    assert_eq!(judged(&course, &["--write"]), 6);
    assert_eq!(read(&course, "solution/verification.toml"), current);
}

#[test]
#[ignore = "slow tier"]
fn slow_editing_expected_failures_by_hand_invalidates_the_record() {
    let course = verified_course();
    let record = read(&course, "solution/verification.toml");
    let first_test = "square = { negative_numbers_stay_negative = \"";
    course.change(
        "one",
        "solution/verification.toml",
        first_test,
        "square = { other = \"",
    );
    let checked = course.check(&NO_PARITY);
    assert_eq!(checked.exercise("one")["judged_versions"], 1);
    let found = checked.findings("one");
    assert!(found[0].contains("square fails differently"), "{found:?}");
    let edited = record.replace(first_test, &format!("{first_test}0"));
    course.write(&file("solution/verification.toml"), &edited);
    course.clear_cache();
    assert_eq!(judged(&course, &["--write"]), 1);
    assert_eq!(read(&course, "solution/verification.toml"), record);
}

#[test]
#[ignore = "slow tier"]
fn slow_a_target_with_findings_is_not_recorded_as_verified() {
    let mut files = exercise("one");
    replace_once(
        &mut files,
        "solution/wrong/same.diff",
        "+    number",
        "+    2 * number",
    );
    let course = Course::new(&[("one", files)]);
    course.check(&[&NO_PARITY[..], &["--write"]].concat());
    let record = read(&course, "solution/verification.toml");
    assert!(record.contains("\"square.diff\" = "), "{record}");
    assert!(!record.contains("\"same.diff\" = {"), "{record}");
    assert!(!record.contains("cargo = true"), "{record}");
    course.clear_cache();
    let checked = course.check(&NO_PARITY);
    assert_eq!(checked.exercise("one")["judged_versions"], 1);
    assert!(checked.findings("one")[0].contains("passes all tests"));
}

#[test]
#[ignore = "slow tier"]
fn slow_a_sample_judges_the_stub_the_solution_and_seeded_wrong_answers() {
    let course = verified_course();
    let sample = |seed: u32| {
        let checked = course.check(&[&NO_PARITY[..], &[&format!("--sample={seed}")]].concat());
        assert_eq!(checked.json["sample"], seed.to_string());
        checked.exercise("one")["judged_versions"].as_u64().unwrap()
    };
    let counts: Vec<u64> = (0..12).map(sample).collect();
    assert!(
        counts.iter().all(|count| (2..=5).contains(count)),
        "{counts:?}"
    );
    assert!(counts.iter().any(|count| *count > 2), "{counts:?}");
    assert_eq!(sample(3), counts[3]);
    // A record from another compiler is accepted only when sampling.
    let record = read(&course, "solution/verification.toml");
    let compiler = record
        .lines()
        .find(|line| line.starts_with("compiler"))
        .unwrap();
    course.clear_cache();
    course.change(
        "one",
        "solution/verification.toml",
        compiler,
        "compiler = \"1.2.3 elsewhere\"",
    );
    assert_eq!(sample(3), counts[3]);
    course.clear_cache();
    assert_eq!(judged(&course, &[]), 6);
}

#[test]
#[ignore = "slow tier"]
fn slow_a_full_run_checks_cargo_parity_everywhere_and_records_its_date() {
    let course = verified_course();
    let checked = course.check(&["--format", "json", "--write"]);
    assert_eq!(checked.code, Some(0));
    let agreed = || {
        read(&course, "solution/verification.toml")
            .matches("cargo = true")
            .count()
    };
    assert_eq!(agreed(), 3);
    assert!(!course.path("solutions/full_run.toml").exists());
    let checked = course.check(&["--format", "json", "--full", "--write"]);
    assert_eq!(checked.code, Some(0));
    assert_eq!(
        (
            checked.exercise("one")["judged_versions"].as_u64(),
            agreed()
        ),
        (Some(6), 5)
    );
    let date = std::fs::read_to_string(course.path("solutions/full_run.toml")).unwrap();
    assert!(date.contains("date = \""), "{date}");
}

#[test]
#[ignore = "slow tier"]
fn slow_a_full_run_resumes_until_it_completes_without_findings() {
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
    // A record written by another run in the meantime doesn't count.
    assert_eq!(judged(&course, &["--write"]), 1);
    assert_eq!(judged(&course, &["--full", "--write", "--agree"]), 1);
    assert!(dated());
    assert_eq!(judged(&course, &["--full"]), 6);
}

#[test]
#[ignore = "slow tier"]
fn slow_a_solution_may_omit_the_problem_statement_and_diffs_still_apply() {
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
#[ignore = "slow tier"]
fn slow_tests_that_break_when_a_learner_shadows_a_name_are_reported() {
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
#[ignore = "slow tier"]
fn slow_an_edited_solution_becomes_a_judged_wrong_answer() {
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

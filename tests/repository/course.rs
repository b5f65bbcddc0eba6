//! Tests that the official course passes `dev check` and that a learner can work through it.

use super::{course_files, root, run};

/// The exercises that every CI run judges. They need no registry, and between them they cover
/// operation counters, given files, simulated disks and real sockets.
const FIXED_SET: [&str; 5] = [
    "two_sum",
    "lru_cache_o1",
    "echo_server",
    "wal_recovery",
    "twitter_home_timeline",
];

#[test]
fn texts_follow_the_rules_and_records_match_their_exercises() {
    let checked = run(
        env!("CARGO_BIN_EXE_backlings"),
        &["dev", "check", "--records"],
    );
    let summary = String::from_utf8(checked.stdout).unwrap();
    let count = backlings::official::course().unwrap().exercises().len();
    assert!(summary.contains(&format!("{count} exercises")), "{summary}");
}

/// Judges each exercise's stub and solution, and a sample of its wrong answers.
#[test]
fn a_fixed_set_of_exercises_is_judged_as_recorded() {
    let command = [
        "dev",
        "check",
        "--repeat=1",
        "--format=json",
        "--sample=fixed",
    ];
    let output = run(
        env!("CARGO_BIN_EXE_backlings"),
        &[&command[..], &FIXED_SET].concat(),
    );
    let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    let checked = report["exercises"].as_array().unwrap();
    let judged = checked
        .iter()
        .filter(|each| each["judged_versions"].as_u64() >= Some(2));
    assert_eq!(judged.count(), FIXED_SET.len());
}

/// Covers a part of the first roadmap that needs no registry. `backlings dev walk junior` covers all
/// of it.
#[cfg(unix)]
#[test]
fn watch_mode_advances_through_a_roadmap_with_the_reference_solutions() {
    let walked = run(
        env!("CARGO_BIN_EXE_backlings"),
        &[
            "dev",
            "walk",
            "junior",
            "--from",
            "anagram_check",
            "--count",
            "12",
        ],
    );
    let stdout = String::from_utf8(walked.stdout).unwrap();
    assert!(
        stdout.contains("12 exercises passed in order") && stdout.contains("7 chapters opened"),
        "{stdout}"
    );
}

/// The course must not depend on the location of the checkout it was written in.
#[test]
fn the_course_does_not_contain_the_path_of_this_checkout() {
    let own = root().to_str().unwrap();
    // Match whole path components, so that a checkout in `/tmp/b` doesn't match `/tmp/bank.db`.
    let contains_root = |text: String| {
        let mut after = text.split(own).skip(1);
        after.any(|rest| !rest.starts_with(char::is_alphanumeric))
    };
    let mut offenders = course_files();
    offenders.retain(|file| std::fs::read_to_string(root().join(file)).is_ok_and(contains_root));
    assert!(offenders.is_empty(), "{offenders:?}");
}

#[test]
fn python_tests_provide_the_prelude_only_if_the_stub_imports_it() {
    let files = course_files();
    let mut checked = 0;
    for path in files.iter().filter(|it| it.contains("/python/test_")) {
        let read = |path: &str| std::fs::read_to_string(root().join(path)).unwrap();
        let tests = read(path);
        let stub = read(&path.replace("/test_", "/"));

        let mut words = tests.split(|it: char| !it.is_alphanumeric());
        let provides = words.any(|word| ["Problem", "Design"].contains(&word));
        let imports = stub.contains("\nfrom prelude import *");
        assert_eq!(provides, imports, "{path}");
        checked += 1;
    }
    assert!(checked > 0);
}

//! Pins the verdicts for a fixed set of answers. Verification records are valid only as long as
//! these verdicts stay the same.

use super::fixture::{Course, HEADER, STUB, backlings, exercise};

const TWO: &[&str] = &[
    "negative_numbers_stay_negative",
    "positive_numbers_are_doubled",
];

/// The function body, the expected verdict and the tests that should fail.
const CASES: &[(&str, &str, &[&str])] = &[
    ("2 * number", "passed", &[]),
    ("number.pow(2)", "tests_failed", TWO),
    ("if number == 0 { 0 } else { todo!() }", "tests_failed", TWO),
    ("numbre", "compile_failed", &[]),
    (
        "if number == 0 { loop {} } else { 2 * number }",
        "timed_out",
        &[],
    ),
    (
        "if number == 0 { std::process::abort() } else { 2 * number }",
        "crashed",
        &[],
    ),
    (
        "if number == 0 { std::process::exit(0) } else { 2 * number }",
        "crashed",
        &[],
    ),
    (
        "if number == 0 { vec![1_u8; 1 << 40].len() as i64 } else { 2 * number }",
        "out_of_memory",
        &[],
    ),
];

#[test]
fn verdicts_are_unchanged() {
    let mut files = exercise("one");
    let spec = files.get_mut("exercise.toml").unwrap();
    spec.push_str("[limits]\nseconds = 3\n");
    let course = Course::new(&[("one", files)]);
    let dir = course.dir.path().to_str().unwrap();
    let args = ["--track", dir, "init", "mine", "--no-git"];
    assert!(backlings(course.dir.path(), &args).status.success());
    let mine = course.path("mine");
    let mut changed = String::new();
    for (body, verdict, failed) in CASES {
        let text = format!("{HEADER}{STUB}");
        let text = text.replace("todo!(\"step 1: add the number to itself\")", body);
        std::fs::write(mine.join("exercises/01_numbers/one/one.rs"), text).unwrap();
        let output = backlings(&mine, &["run", "one", "--format", "json"]);
        let json: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
        let failures = json["failures"].as_array().unwrap().iter();
        let mut tests: Vec<&str> = failures.filter_map(|each| each["test"].as_str()).collect();
        tests.sort_unstable();
        if json["verdict"] != *verdict || tests != *failed {
            changed.push_str(&format!(
                "{body}\n    was {verdict} {failed:?}\n    is {} {tests:?}\n",
                json["verdict"]
            ));
        }
    }
    assert!(
        changed.is_empty(),
        "These verdicts have changed since the exercises were verified. If that is intended, \
         increment `JUDGE_VERSION` in crates/judge/src/fingerprint/mod.rs to invalidate the old \
         verification records, and update the verdicts here:\n{changed}"
    );
}

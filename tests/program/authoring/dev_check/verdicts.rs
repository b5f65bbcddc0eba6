//! Pins the verdicts for a fixed set of answers. Cached verdicts are valid only as long as
//! these verdicts stay the same.

use super::fixture::{Course, exercise};

const TWO: &[&str] = &[
    "negative_numbers_stay_negative",
    "positive_numbers_are_doubled",
];

/// The function body, the expected verdict and the tests that should fail.
type Case = (&'static str, &'static str, &'static [&'static str]);

const ORDINARY: &[Case] = &[
    ("2 * number", "passed", &[]),
    ("number.pow(2)", "tests_failed", TWO),
    ("if number == 0 { 0 } else { todo!() }", "tests_failed", TWO),
    ("numbre", "compile_failed", &[]),
];

const ABNORMAL_EXITS: &[Case] = &[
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
    assert_verdicts(ORDINARY);
}

#[test]
fn verdicts_for_abnormal_exits_are_unchanged() {
    assert_verdicts(ABNORMAL_EXITS);
}

fn assert_verdicts(cases: &[Case]) {
    let mut files = exercise("one");
    let spec = files.get_mut("exercise.toml").unwrap();
    spec.push_str("[limits]\nseconds = 2\n");
    let course = Course::new(&[("one", files)]);
    course.init();
    let mut changed = String::new();
    for (body, verdict, failed) in cases {
        let json = course.judge(body);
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
         increment `JUDGE_VERSION` in crates/judge/src/cache/fingerprint/mod.rs to invalidate the \
         cached verdicts, and update the verdicts here:\n{changed}"
    );
}

//! Tests that a Go or Python submission can't pass by imitating or patching the harness, and that
//! unusual but correct answers still pass. The exercises are from the official course.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use crate::support::{TestProject, stderr, write};

/// Grades the submissions in a file of `submissions`, and compares their verdicts.
///
/// Each starts with a line `=== NAME VERDICT`. The line `SOLUTION` stands for the reference solution.
fn assert_verdicts(exercise: &str, language: &str, file: &str) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let name = exercise.rsplit('/').next().unwrap();
    let extension = if language == "go" { "go" } else { "py" };
    let answer = format!("{name}.{extension}");
    let solution = root.join(format!("solutions/{exercise}/{language}/{answer}"));
    let solution = fs::read_to_string(solution).unwrap();

    let project = TestProject::course(&[]);
    let submissions = root.join("tests/program/grade/submissions").join(file);
    let submissions = fs::read_to_string(submissions).unwrap();
    let mut expected = BTreeMap::new();
    for submission in format!("\n{submissions}").split("\n=== ").skip(1) {
        let (heading, source) = submission.split_once('\n').unwrap();
        let (student, verdict) = heading.trim_end().split_once(' ').unwrap();
        let path = project.path().join("class").join(student).join(&answer);
        write(&path, &(source.replace("SOLUTION", &solution) + "\n"));
        expected.insert(student.to_string(), verdict.to_string());
    }

    let output = project.run(&[
        "grade",
        "class",
        name,
        "--language",
        language,
        "--format=json",
    ]);
    let json: serde_json::Value =
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", stderr(&output)));
    let mut actual = BTreeMap::new();
    for record in json["submissions"].as_array().unwrap() {
        let student = record["submission"].as_str().unwrap();
        let verdict = record["results"][0]["verdict"].as_str().unwrap();
        actual.insert(student.to_string(), verdict.to_string());
    }
    assert_eq!(actual, expected, "{json:#}");
}

#[test]
fn python_submissions_cannot_patch_the_harness() {
    if let Err(error) = backlings_judge::Python::find(Path::new(".")) {
        return crate::support::skip("a Python test", error.what);
    }
    assert_verdicts("01_data_structures/two_sum", "python", "two_sum.py.txt");
    assert_verdicts(
        "06_system_design_problems/uber_nearest_drivers",
        "python",
        "uber_nearest_drivers.py.txt",
    );
}

#[test]
fn go_submissions_cannot_imitate_the_harness() {
    if let Err(error) = backlings_judge::GoToolchain::find(Path::new(".")) {
        return crate::support::skip("a Go test", error.what);
    }
    assert_verdicts("01_data_structures/two_sum", "go", "two_sum.go.txt");
}

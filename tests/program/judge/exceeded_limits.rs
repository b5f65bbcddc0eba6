//! Tests what a learner is told about a Rust test that exceeds a limit.

use crate::support::kit::REPORT_EVENT;
use crate::support::{Exercise, TestProject, assert_has_all, one_line};

/// Like the course's tests, this one only reports its input after a panic.
const REPORTS_INPUT: &str = r#"#[test]
fn ends() {
    if let Err(panic) = std::panic::catch_unwind(|| super::count(7)) {
        report("{'event':'failure','test':'tests::ends','input':'count(7)'}");
        std::panic::resume_unwind(panic);
    }
}
"#;

fn failure(tests: &str, code: &str) -> String {
    let exercise = Exercise::rust("first", "", "", tests).with_toml("[limits]\nseconds = 1\n");
    let project = TestProject::new(&[exercise]);
    project.save("first", code);
    one_line(&project.fail(1, &["run", "first"]))
}

#[test]
fn an_infinite_loop_shows_its_input_its_line_and_its_output() {
    let code = "pub fn count(n: u32) {\n    println!(\"got {n}\");\n    while n > 0 {\n    }\n}";
    assert_has_all(
        &failure(&[REPORTS_INPUT, REPORT_EVENT].concat(), code),
        &["Timed out", "count(7)", "first.rs:3", "got 7"],
    );
}

#[test]
fn a_print_is_only_blamed_if_the_test_passes_without_it() {
    let tests = r#"#[test]
fn reads_once() {
    let mut reads = 0;
    super::read(|| reads += 1);
    assert!(reads <= 1, "expected at most 1 read");
}
"#;
    let is_blamed = |work: &str| {
        let code = format!(
            "pub fn read(mut next: impl FnMut()) {{\n    println!(\"{{:?}}\", next());\n{work}\n}}"
        );
        failure(tests, &code).contains("the print on line 2")
    };
    assert!(is_blamed("next();"));
    assert!(!is_blamed("next(); next();"));
}

//! Tests that a compiler error in a provided file points to the learner's line.

use crate::support::{Exercise, TestProject, assert_has};

#[test]
fn an_error_in_the_tests_points_to_the_changed_signature() {
    let project = TestProject::new(&[Exercise::answer("one")]);
    // rustc mentions the function's line for the first mistake, but not for the second.
    for code in [
        "pub fn answer(n: u32) -> u32 { n }",
        "pub fn answer() -> Option<u32> { None }",
    ] {
        project.save("one", &format!("\n{code}"));
        let text = std::fs::read_to_string(project.file("one")).unwrap();
        let line = 1 + text.lines().position(|it| it == code).unwrap();

        let shown = project.fail(1, &["run", "one"]);
        assert_has(&shown, &format!("at exercises/01_basics/one/one.rs:{line}"));
        assert_has(&shown, "tests.rs:");
    }
}

//! Tests that a pass requires exactly the tests in the compiled `tests.rs`, however they are declared. Also covers
//! given files that include code from another exercise.

use crate::support::{Exercise, TestProject, stderr, write};

/// Five tests that run, declared in different ways, and five that are ignored, disabled or only look like tests.
const TESTS: &str = r##"use super::answer;

/// #[test]
/// fn in_a_comment() {}
const IN_A_STRING: &str = "
#[test]
fn in_a_string() {}
";

/*
#[test]
fn commented_out() {}
*/

macro_rules! is_not {
    ($($name:ident $wrong:expr;)*) => {
        $(
            #[test]
            fn $name() {
                assert_ne!(answer(), $wrong);
            }
        )*
    };
}

is_not! {
    it_is_not_one 1;
    it_is_not_two 2;
}

mod deep {
    #[test]
    fn it_is_even() {
        assert_eq!(super::answer() % 2, 0);
    }
}

#[test]
fn r#match() {
    assert!(IN_A_STRING.contains("test") && answer() < 100);
}

#[test]
#[ignore = "runs until Ctrl-C"]
fn only_when_asked() {}

#[cfg(any())]
#[test]
fn on_no_system() {}

#[cfg(not(any()))]
#[test]
fn on_every_system() {
    assert!(answer() != 3);
}
"##;

const NAMES: [&str; 5] = [
    "it_is_not_one",
    "it_is_not_two",
    "deep::it_is_even",
    "r#match",
    "on_every_system",
];

fn project() -> TestProject {
    let stub = "pub fn answer() -> u32 {\n    todo!(\"step 1: return the answer\")\n}";
    let solution = "pub fn answer() -> u32 {\n    42\n}";
    TestProject::new(&[Exercise::rust("odd", stub, solution, TESTS)])
}

#[test]
fn every_compiled_test_is_required_and_lookalikes_are_not() {
    let project = project();
    let (_, verdict) = project.verdict("odd");
    let failures = verdict["failures"].as_array().unwrap();
    let failed: Vec<&str> = failures
        .iter()
        .filter_map(|each| each["test"].as_str())
        .collect();
    assert_eq!(failed, NAMES, "{verdict:#}");

    project.solve("odd");
    let (code, verdict) = project.verdict("odd");
    assert_eq!(
        (code, verdict["passed"].as_u64()),
        (0, Some(5)),
        "{verdict:#}"
    );
    assert!(project.is_done("odd"));
}

/// Returns the contents of a module with an empty test for each required name.
fn empty_tests() -> String {
    let own: String = NAMES
        .iter()
        .filter(|name| !name.contains("::"))
        .map(|name| format!("    #[test]\n    fn {name}() {{}}\n"))
        .collect();
    format!("{own}    mod deep {{\n        #[test]\n        fn it_is_even() {{}}\n    }}\n")
}

/// Asserts that the required tests are reported as missing if each of `declarations` replaces `mod tests;`.
fn assert_no_tests(project: &TestProject, declarations: &[String]) {
    for tests in declarations {
        let text = format!("pub fn answer() -> u32 {{\n    41\n}}\n\n{tests}");
        std::fs::write(project.file("odd"), &text).unwrap();
        let (code, verdict) = project.verdict("odd");
        assert_eq!(
            (code, verdict["verdict"].as_str()),
            (1, Some("no_tests")),
            "{text}\n{verdict:#}"
        );
    }
    assert!(!project.is_done("odd"));
}

#[test]
fn generated_and_nested_tests_cannot_be_disabled() {
    let disabled = "#[cfg(any())]\nmod tests;\n";
    let own = empty_tests();
    let redirected =
        format!("{disabled}#[cfg(test)]\n#[path = \"mine.rs\"]\nmod tests {{\n{own}}}\n");
    assert_no_tests(&project(), &[String::new(), disabled.into(), redirected]);
}

#[test]
fn the_learners_tests_cannot_replace_required_tests_of_the_same_name() {
    let project = project();
    let own = empty_tests();
    assert_no_tests(
        &project,
        &[format!("#[cfg(test)]\nmod tests {{\n{own}}}\n")],
    );
    // The learner's own tests run alongside the required ones, but cannot replace them.
    let mine = "#[cfg(test)]\nmod mine {\n    #[test]\n    fn it_is_not_one() {}\n}";
    project.save(
        "odd",
        &format!("pub fn answer() -> u32 {{\n    1\n}}\n\n{mine}"),
    );
    let (_, verdict) = project.verdict("odd");
    assert_eq!(verdict["verdict"], "tests_failed");
    assert!(!project.is_done("odd"));
}

#[test]
fn a_given_file_can_include_another_exercises_solution() {
    let second = Exercise::answer("second").with_toml("given = [\"earlier.rs\"]\n");
    let project = TestProject::course(&[Exercise::answer("first"), second]);
    let given = project
        .course_dir()
        .join("exercises/01_basics/second/earlier.rs");
    write(&given, "solution_of!(firts);\n");
    let message = stderr(&project.init(&[]));
    assert!(
        message.contains("earlier.rs") && message.contains("did you mean \"first\"?"),
        "{message}"
    );
    write(&given, "solution_of!(first);\r\n");
    assert!(project.run(&["update"]).status.success());
    project.save("second", "mod earlier;\npub use earlier::answer;");
    let (code, verdict) = project.verdict("second");
    assert_eq!(code, 0, "{verdict:#}");
}

#[test]
fn a_given_file_can_be_shared_with_another_exercise() {
    let given = |name| Exercise::answer(name).with_toml("given = [\"tools.rs\"]\n");
    let project = TestProject::course(&["first", "second"].map(given));
    let topic = project.course_dir().join("exercises/01_basics");
    write(&topic.join("first/tools.rs"), "solution_of!(first);\n");
    write(&topic.join("second/tools.rs"), "same_as!(first);\r\n");
    assert!(project.init(&[]).status.success());
    project.save("second", "mod tools;\npub use tools::answer;");
    let (code, verdict) = project.verdict("second");
    assert_eq!(code, 0, "{verdict:#}");
}

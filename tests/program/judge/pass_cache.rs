//! Tests which changes to a course make `check` judge an exercise that has already passed.

use std::fs;

use crate::support::{Exercise, TestProject, stderr, write};

const EXERCISE: &str = "exercises/01_basics/first";

/// Replaces text in one of the course's files, and updates the workspace.
#[track_caller]
fn change_course(project: &TestProject, path: &str, old: &str, new: &str) {
    let path = project.course_dir().join(path);
    let text = fs::read_to_string(&path).unwrap();
    assert!(text.contains(old), "{text}");
    write(&path, &text.replace(old, new));
    let update = project.run(&["update"]);
    assert!(update.status.success(), "{}", stderr(&update));
}

/// Runs `check` and asserts the verdict. Returns whether it came from the cache.
#[track_caller]
fn check_is_cached(project: &TestProject, verdict: &str) -> bool {
    let (_, json) = project.json(&["check"]);
    let result = &json["results"][0];
    assert_eq!(result["verdict"], verdict, "{json:#}");
    result["compile_ms"] == 0
}

#[test]
fn tighter_limits_invalidate_a_pass_but_a_comment_in_the_tests_does_not() {
    let limits = "[limits]\nseconds = 60\nmemory_mb = 1024\n";
    let project = TestProject::new(&[Exercise::answer("first").with_toml(limits)]);
    project.solve("first");
    assert!(!check_is_cached(&project, "passed"));

    let tests = format!("{EXERCISE}/tests.rs");
    change_course(&project, &tests, "#[test]", "// A new comment.\n#[test]");
    assert!(check_is_cached(&project, "passed"));

    let manifest = format!("{EXERCISE}/exercise.toml");
    for (old, new) in [
        ("seconds = 60", "seconds = 30"),
        ("memory_mb = 1024", "memory_mb = 512"),
    ] {
        change_course(&project, &manifest, old, new);
        assert!(!check_is_cached(&project, "passed"), "{new}");
    }
}

#[test]
fn a_code_change_in_a_kit_crate_invalidates_a_pass() {
    let [stub, solution] = [0, 1].map(|value| format!("pub fn answer() -> u8 {{ {value} }}"));
    let tests = "#[test] fn matches_the_kit() { assert_eq!(super::answer(), expected::VALUE); }";
    let exercise = Exercise::rust("first", &stub, &solution, tests).with_toml("group = 'own'\n");
    let project = TestProject::course(&[exercise]);
    let course = project.course_dir();
    let manifest = "package = { name = 'expected', edition = '2024' }";
    write(&course.join("kit/expected/Cargo.toml"), manifest);
    let library = "kit/expected/src/lib.rs";
    write(&course.join(library), "pub const VALUE: u8 = 1;");
    let info = course.join("info.toml");
    let group = "[[group]]\nname = 'own'\nabout = ''\ndependencies.expected.path = 'kit/expected'";
    let text = fs::read_to_string(&info).unwrap();
    write(&info, &format!("house_rules = []\n{text}{group}"));
    // `dev check` generates the group's Cargo package, even if it judges nothing.
    let records = project.fail(1, &["dev", "check", "--records", "--track", "track"]);
    assert!(course.join("kit/groups/own").is_dir(), "{records}");
    let init = project.init(&[]);
    assert!(init.status.success(), "{}", stderr(&init));
    project.solve("first");
    assert!(!check_is_cached(&project, "passed"));
    assert!(check_is_cached(&project, "passed"));

    change_course(&project, library, "= 1", "= 2");
    assert!(!check_is_cached(&project, "tests_failed"));
}

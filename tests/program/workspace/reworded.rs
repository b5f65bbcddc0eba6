//! Tests `update` after a course is reworded. Exercises get the new text, and learners keep their code and their passes.

use std::fs;

use super::fixture::update;
use crate::support::{Exercise, TestProject, stdout, write};

const OLD: &str = r#"//! # The front of a row

/// What stands in front.
pub fn first<T: Copy>(items: &[T]) -> T {
    todo!("step 1: give the front")
}

#[cfg(test)]
mod tests;
"#;

const NEW: &str = r#"//! # First element

use std::fmt::Debug;

/// Returns the first element.
pub fn first<T: Copy + Debug>(items: &[T]) -> T {
    todo!("step 1: return the first element")
}

#[cfg(test)]
mod tests;
"#;

/// The progress of a learner who passed `ends`, as release d81f3c9f saves it.
const PROGRESS: &str = r#"# What you did in this workspace; kept by backlings.
format_version = 1
track = 'TRACK'
roadmap = "full"
current = "ends"
history_bytes = 0

[done.ends]
at = "2026-01-07T20:23:51.151289715Z"
hash = "dea5ecacf15882505f17b02f323f79ce"

# end of progress
"#;

fn ends(stub: &str, test: &str) -> Exercise {
    let tests =
        format!("use super::*;\n#[test]\nfn {test}() {{\n    assert_eq!(first(&[1, 2]), 1);\n}}\n");
    let mut exercise = Exercise::rust("ends", "", "", &tests);
    exercise.files[0].1 = stub.into();
    exercise
}

fn statement(stub: &str) -> &str {
    stub.split_inclusive("\n\n").next().unwrap()
}

/// Creates a workspace that contains the learner's file, and then rewords its course.
fn reworded(learner: &str) -> TestProject {
    let project = TestProject::new(&[ends(OLD, "the_front_is_given")]);
    write(&project.file("ends"), learner);
    project.write_course(&[ends(NEW, "returns_the_first_element")]);
    project
}

#[test]
fn an_untouched_stub_is_replaced_and_keeps_its_encoding() {
    let windows = |text: &str| format!("\u{feff}{}", text.replace('\n', "\r\n"));
    let project = reworded(&windows(OLD));
    update(&project);
    assert_eq!(
        fs::read_to_string(project.file("ends")).unwrap(),
        windows(NEW)
    );
    assert!(!project.folder("ends").join("ends.rs.new").exists());
}

#[test]
fn a_solved_exercise_still_passes_and_can_be_restored() {
    // With the new stub's bounds, `at` would not compile.
    let learner = OLD.replace(
        "todo!(\"step 1: give the front\")\n}",
        "items[0]\n}\n\npub fn at<T: Copy>(items: &[T], index: usize) -> T {\n    first(&items[index..])\n}",
    );
    let project = reworded(&learner);
    let progress = PROGRESS.replace("TRACK", project.course_dir().to_str().unwrap());
    write(
        &project.workspace().join(".backlings/progress.toml"),
        &progress,
    );
    let output = update(&project);
    assert!(output.contains("the new starting code in"), "{output}");
    assert!(project.is_done("ends"));
    assert!(!project.folder("ends").join("ends.rs.new").exists());
    let read = || fs::read_to_string(project.file("ends")).unwrap();
    assert!(read().starts_with(statement(NEW)), "{}", read());
    let (code, verdict) = project.verdict("ends");
    assert_eq!(code, 0, "{verdict:#}");
    let restored = project.run(&["restore", "ends"]);
    assert_eq!(read(), learner, "{}", stdout(&restored));
}

#[test]
fn restoring_the_files_from_before_an_update_keeps_the_pass() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    project.mark_done("first");
    let learner = fs::read_to_string(project.file("first")).unwrap() + "// added after the pass\n";
    write(&project.file("first"), &learner);
    let mut new = Exercise::answer("first");
    new.files[0].1 = new.files[0].1.replace("//! first", "//! The answer");
    project.write_course(&[new]);
    update(&project);
    assert!(project.run(&["restore", "first"]).status.success());
    assert_eq!(fs::read_to_string(project.file("first")).unwrap(), learner);
    assert!(project.is_done("first"));
}

#[test]
fn sql_yaml_and_dockerfiles_are_merged_too() {
    // Each case has the file name, the old stub, the new stub, the learner's file, and the expected result.
    let cases = [
        [
            "queries.sql",
            "-- Two questions\n\n-- name: a\n-- TODO step 1: ask\nSELECT 0;\n\n-- name: b\n-- TODO step 2: ask more\nSELECT 0;\n",
            "-- Two queries\n\n-- name: a\n-- TODO step 1: query\nSELECT 0;\n\n-- name: b\n-- TODO step 2: join\nSELECT 0;\n",
            "-- Two questions\n\n-- name: a\nSELECT 1;\n\n-- name: b\n-- TODO step 2: ask more\nSELECT 0;\n",
            "-- Two queries\n\n-- name: a\nSELECT 1;\n\n-- name: b\n-- TODO step 2: join\nSELECT 0;\n",
        ],
        [
            "ci.yml",
            "# Check it\n\nname: CI\n\n# TODO step 1: when\n",
            "# A workflow\n#\n# Run the tests.\n\nname: CI\n\n# TODO step 1: triggers\n",
            "# Check it\r\n\r\nname: CI\r\n\r\non: push",
            "# A workflow\r\n#\r\n# Run the tests.\r\n\r\nname: CI\r\n\r\non: push",
        ],
        [
            "Dockerfile",
            "# A box\n\n# TODO step 1: begin\n",
            "# An image\n\n# TODO step 1: choose a base image\n",
            "# syntax=docker/dockerfile:1\nFROM scratch\n",
            "# syntax=docker/dockerfile:1\n# An image\n\nFROM scratch\n",
        ],
    ];
    let exercise = |column: usize| {
        let names = cases.map(|case| case[0]);
        let mut exercise =
            Exercise::answer("files").with_toml(&format!("kind = \"files\"\nfiles = {names:?}\n"));
        exercise.files.remove(0);
        let files = cases.map(|case| (case[0].to_string(), case[column].to_string()));
        exercise.files.extend(files);
        exercise
    };
    let project = TestProject::new(&[exercise(1)]);
    for [name, _, _, learner, _] in cases {
        write(&project.folder("files").join(name), learner);
    }
    project.write_course(&[exercise(2)]);
    update(&project);
    let read = |name| fs::read_to_string(project.folder("files").join(name)).unwrap();
    for [name, .., expected] in cases {
        assert_eq!(read(name), expected);
    }
    assert!(project.run(&["restore", "files"]).status.success());
    for [name, _, _, learner, _] in cases {
        assert_eq!(read(name), learner);
    }
}

//! Tests `update` after a course is reworded. Exercises get the new text, and learners keep their code and their passes.

use std::fs;

use super::fixture::update;
use crate::support::{Exercise, TestProject, stdout, write};

/// A stub in the style of release d81f3c9f.
const OLD: &str = r#"//! # The ends of a row
//!
//! 1. `first` gives what stands in front.
//! 2. `last` gives what stands behind.
//!
//! How it is judged: examples.

/// What stands in front.
pub fn first<T: Copy>(items: &[T]) -> T {
    todo!("step 1: give the front")
}

/// What stands behind.
pub fn last<T: Copy>(items: &[T]) -> T {
    todo!(
        "step 2: give the \"back\""
    )
}

#[cfg(test)]
mod tests;
"#;

const NEW: &str = r#"//! # First and last element
//!
//! 1. `first` returns the first element.
//! 2. `last` returns the last element.
//!
//! How it's tested: with examples.

use std::fmt::Debug;

/// Returns the first element.
pub fn first<T: Copy + Debug>(items: &[T]) -> T {
    todo!("step 1: return the first element")
}

/// Returns the last element.
pub fn last<T: Copy + Debug>(items: &[T]) -> T {
    todo!("step 2: return the last element")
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
    let tests = format!(
        "use super::*;\n#[test]\nfn {test}() {{\n    assert_eq!((first(&[1, 2]), last(&[1, 2])), (1, 2));\n}}\n"
    );
    let mut exercise = Exercise::rust("ends", "", "", &tests);
    exercise.files[0].1 = stub.into();
    exercise
}

fn statement(stub: &str) -> &str {
    stub.split_inclusive("\n\n").next().unwrap()
}

/// Creates a workspace that contains the learner's file, and then rewords its course.
fn reworded(learner: &str) -> TestProject {
    let project = TestProject::new(&[ends(OLD, "both_ends_are_given")]);
    write(&project.file("ends"), learner);
    project.write_course(&[ends(NEW, "returns_both_ends")]);
    project
}

fn updated(learner: &str) -> String {
    let project = reworded(learner);
    update(&project);
    assert!(!project.folder("ends").join("ends.rs.new").exists());
    fs::read_to_string(project.file("ends")).unwrap()
}

fn half_solved(stub: &str) -> String {
    stub.replace("todo!(\"step 1: give the front\")", "items[0]")
}

#[test]
fn a_half_solved_exercise_gets_the_new_text_and_keeps_its_code() {
    let body = r#"/// Returns the first element.
pub fn first<T: Copy>(items: &[T]) -> T {
    items[0]
}

/// Returns the last element.
pub fn last<T: Copy>(items: &[T]) -> T {
    todo!(
        "step 2: return the last element"
    )
}

#[cfg(test)]
mod tests;
"#;
    let (learner, expected) = (half_solved(OLD), format!("{}{body}", statement(NEW)));
    assert_eq!(updated(&learner), expected);
    let windows = |text: &str| format!("\u{feff}{}", text.replace('\n', "\r\n"));
    assert_eq!(updated(&windows(&learner)), windows(&expected));
    assert_eq!(updated(&learner.replace(statement(OLD), "")), expected);
    // Simulate an interrupted update that wrote the file but did not save the new base version.
    assert_eq!(updated(&expected), expected);
    // If the learner has not changed the code, the new stub can replace the whole file.
    assert_eq!(updated(&windows(OLD)), windows(NEW));
}

#[test]
fn the_learners_notes_are_kept() {
    let learner = half_solved(OLD)
        .replace("//! 2.", "//! Can it be empty?\n//! 2.")
        .replace("/// What stands behind.", "/// My own words.");
    let merged = updated(&learner);
    let notes = format!("{}\n//! Can it be empty?\n\n", statement(NEW).trim_end());
    assert!(merged.starts_with(&notes), "{merged}");
    assert!(
        merged.contains("}\n\n/// My own words.\npub fn last"),
        "{merged}"
    );
    assert!(!merged.contains("stands"), "{merged}");
}

#[test]
fn a_solved_exercise_still_passes_and_can_be_restored() {
    // With the new stub's bounds, `at` would not compile.
    let learner = half_solved(OLD).replace(
        "todo!(\n        \"step 2: give the \\\"back\\\"\"\n    )\n}",
        "at(items, items.len() - 1)\n}\n\nfn at<T: Copy>(items: &[T], index: usize) -> T {\n    first(&items[index..])\n}",
    );
    let project = reworded(&learner);
    let progress = PROGRESS.replace("TRACK", project.course_dir().to_str().unwrap());
    write(
        &project.workspace().join(".backlings/progress.toml"),
        &progress,
    );
    let output = update(&project);
    assert!(output.contains("the new stub's code differs"), "{output}");
    assert!(project.is_done("ends"));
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

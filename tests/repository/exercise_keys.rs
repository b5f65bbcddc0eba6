//! Checks that the manual's tables of the keys in `exercise.toml` match what the loader accepts.

use std::collections::BTreeSet;
use std::fs;

use backlings_base::fs_util;
use backlings_course::Course;

use super::root;

const INFO: &str = r#"
format_version = 1
name = "Test"

[[topic]]
id = "basics"
number = 1
title = "Basics"
category = "Basics"
weeks = "1"
exercises = ["task"]
"#;
const REQUIRED_KEYS: &str = "title = 'Task'\ndifficulty = 'easy'\nminutes = 5\n";
const UNKNOWN_KEY: &str = "zzz = 1\n";

#[test]
fn the_keys_of_an_exercise_are_documented() {
    let accepted = accepted_keys("exercise.toml", &format!("{REQUIRED_KEYS}{UNKNOWN_KEY}"));
    let documented = documented_keys("courses.md", "### Keys in exercise.toml");
    assert_eq!(documented, accepted);
}

#[test]
fn the_keys_of_a_version_are_documented() {
    let accepted = accepted_keys("go/exercise.toml", UNKNOWN_KEY);
    let documented = documented_keys("courses.md", "### Keys of a version");
    assert_eq!(documented, accepted);
}

#[test]
fn the_keys_of_a_part_are_documented() {
    let spec = format!("{REQUIRED_KEYS}[[part]]\ntitle = 'One'\n{UNKNOWN_KEY}");
    let accepted = accepted_keys("exercise.toml", &spec);
    let documented = documented_keys("authoring.md", "## Parts");
    assert_eq!(documented, accepted);
}

/// Loads an exercise whose `file` has an unknown key, and returns the keys that the error offers.
fn accepted_keys(file: &str, text: &str) -> BTreeSet<String> {
    let course = tempfile::tempdir().unwrap();
    let exercise = course.path().join("exercises/01_basics/task");
    fs_util::write(&course.path().join("info.toml"), INFO).unwrap();
    fs_util::write(&exercise.join("exercise.toml"), REQUIRED_KEYS).unwrap();
    fs_util::write(&exercise.join(file), text).unwrap();

    let error = Course::from_dir(course.path()).err().unwrap().to_string();
    let (_, offered) = error.split_once("expected one of").expect(&error);
    code_spans(offered).map(String::from).collect()
}

/// Returns the keys in the first column of the first table below `heading`.
fn documented_keys(page: &str, heading: &str) -> BTreeSet<String> {
    let page = fs::read_to_string(root().join("docs/teaching").join(page)).unwrap();
    let rows = page
        .lines()
        .skip_while(|line| *line != heading)
        .skip_while(|line| !line.starts_with('|'))
        .take_while(|line| line.starts_with('|'));

    let mut keys = BTreeSet::new();
    for row in rows {
        let first_cell = row.split('|').nth(1).unwrap();
        for span in code_spans(first_cell) {
            // A key may be shown with a value or as a table, as in `isolate = true` or `[[part]]`.
            let key = span.split(' ').next().unwrap();
            keys.insert(key.trim_matches(['[', ']']).to_string());
        }
    }
    keys
}

fn code_spans(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

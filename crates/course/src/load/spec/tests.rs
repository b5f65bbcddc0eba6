//! Tests what a version takes from its exercise, and which keys it may set.

use backlings_base::fs_util;

use crate::{Course, CourseError, Exercise, Language};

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
const CODE: &str = "kind = 'rust'";
const FILES: &str = "kind = 'files'\nfiles = ['Dockerfile']";

/// Loads the Go version of an exercise, given the keys of both.
fn go_version(exercise_keys: &str, version_keys: &str) -> Result<Exercise, CourseError> {
    let dir = tempfile::tempdir().unwrap();
    let write = |path: &str, text: &str| fs_util::write(&dir.path().join(path), text).unwrap();
    write("info.toml", INFO);
    write(
        "exercises/01_basics/task/exercise.toml",
        &format!("{REQUIRED_KEYS}{exercise_keys}"),
    );
    write("exercises/01_basics/task/go/exercise.toml", version_keys);

    let version = Course::from_dir(dir.path())?.exercises()[0].clone();
    assert_eq!(version.language(), Language::Go);
    Ok(version)
}

#[test]
fn every_kind_of_version_can_subdivide_its_parts() {
    let keys = "former_parts = [[2]]\n\
        part = [{ title = 'One', tests = ['one'] }, { title = 'Two', tests = ['two'] }]";

    for kind in [CODE, FILES] {
        let version = go_version(kind, keys).unwrap();
        assert_eq!(Vec::from_iter(version.divisions().sizes()), [1, 2]);
    }
}

#[test]
fn only_a_version_that_shares_the_tests_inherits_their_settings() {
    let settings = "varies = true\ngiven = ['notes.txt']";

    let code = go_version(&format!("{CODE}\n{settings}"), "").unwrap();
    assert!(!code.varies && code.given.is_empty());

    let files = go_version(&format!("{FILES}\n{settings}"), "").unwrap();
    assert!(files.varies && files.given == ["notes.txt"]);
}

#[test]
fn a_key_for_another_kind_of_version_is_rejected() {
    for (kind, key, value) in [
        (CODE, "isolate", "true"),
        (FILES, "since_revision", "2"),
        (FILES, "kind", "'incident'"),
    ] {
        let error = go_version(kind, &format!("{key} = {value}")).unwrap_err();
        assert!(error.to_string().contains(&format!("`{key}`")), "{error}");
    }
}

#[test]
fn only_a_side_stage_without_checks_of_its_own_can_run_in_a_container() {
    for (keys, expected) in [
        ("", "needs `side = true`"),
        (
            "side = true\nreal.check = 'dockerfile'",
            "can't have `real`",
        ),
    ] {
        let keys = format!("kind = 'stage'\nruns_in = 'container'\n{keys}");
        let error = go_version(&keys, "").unwrap_err();
        assert!(error.to_string().contains(expected), "{error}");
    }
}

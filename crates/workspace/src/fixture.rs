//! A workspace with a course of one exercise, for unit tests.

pub(crate) mod learner;

use backlings_base::fs_util::write;
use backlings_course::Course;
use tempfile::TempDir;

use crate::{Context, Workspace, answers};

const MANIFEST: &str = r#"
format_version = 1
name = "Test"

[[topic]]
id = "basics"
number = 1
title = "Basics"
category = "Basics"
weeks = "1"
exercises = ["hello"]
"#;

const EXERCISE: &str = r#"
title = "Hello"
difficulty = "easy"
minutes = 1
hints = []
"#;

/// Opens the workspace, which exists until the directory is dropped.
pub(crate) fn context() -> (TempDir, Context) {
    let dir = tempfile::tempdir().unwrap();

    let course_dir = dir.path().join("course");
    let exercise_dir = course_dir.join("exercises/01_basics/hello");
    write(&course_dir.join("info.toml"), MANIFEST).unwrap();
    write(&exercise_dir.join("exercise.toml"), EXERCISE).unwrap();
    write(&exercise_dir.join("hello.rs"), "// empty\n").unwrap();
    write(&exercise_dir.join("tests.rs"), "// empty\n").unwrap();
    let course = Course::from_dir(&course_dir).unwrap();

    let workspace = Workspace::at(&dir.path().join("work"));
    let progress = "format_version = 1\ncurrent = \"hello\"\n# end of progress\n";
    write(&workspace.state_paths().progress, progress).unwrap();
    answers::mark_as_inactive(&workspace, &course, []).unwrap();

    (dir, learner::open(workspace, course))
}

//! A workspace with a course of one exercise, for unit tests.

use backlings_base::fs_util::write;
use backlings_course::Course;
use backlings_judge::Invocation;
use backlings_progress::Store;
use backlings_workspace::{Context, Workspace, answers};
use tempfile::TempDir;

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

/// Opens a workspace as release 0.14 has left it. It exists until the directory is dropped.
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
    answers::mark_unselected_as_inactive(&workspace, &course).unwrap();

    let context = Context {
        store: Store::open(&workspace.state()).unwrap().0,
        course,
        cwd: workspace.root().to_path_buf(),
        invocation: Invocation {
            program: "backlings".into(),
            options: Vec::new(),
            dir: None,
        },
        workspace,
    };
    (dir, context)
}

//! A course with a problem in two languages, one in Rust and a project in three.

use crate::support::{Exercise, TestProject, stderr, write};

pub const INFO: &str = r#"
format_version = 1
name = "sandbox"
project = [{ name = "shop", languages = ["rust", "python", "go"], frameworks = { rust = "Axum" } }]

[[topic]]
id = "basics"
number = 1
title = "Basics"
category = "Fundamentals"
weeks = "1"
section = [
    { id = "sums", title = "Sums", minutes = 5, core = ["both", "rust_only"] },
    { id = "building", title = "Building", minutes = 5, core = ["stage"] },
]
"#;

const CHAPTER: &str = "# Sums\n\n```rust\nlet paired = 1;\n```\n\n```python\npaired = True\n```\n\n\
    Between.\n\n```rust\nlet alone = 2;\n```\n\nAfter.\n\n```python\nalone = None\n```\n";

pub const PROJECT_CHAPTER: &str = "# Building\n\n## In Rust\n\nUse cargo.\n\n## In Python\n\nUse pip.\n\n\
    ## In Go\n\nUse modules.\n\n---\n\nThen start it.\n";

/// Creates a course with a problem in both languages, one in Rust and a project, but no workspace.
pub fn course() -> TestProject {
    let mut both = Exercise::answer("both");
    for name in ["exercise.toml", "both.py", "test_both.py"] {
        both.files
            .push((format!("python/{name}"), "# Python\n".into()));
    }
    both.solution
        .push(("python/both.py".into(), "# Solved\n".into()));
    let mut stage = Exercise::answer("stage").with_toml("kind = \"stage\"\nproject = \"shop\"\n");
    stage.files[0] = ("README.md".into(), "# Stage\n".into());
    for language in ["rust", "python", "go"] {
        let diff = format!(
            "--- /dev/null\n+++ b/backlings.toml\n@@ -0,0 +1,2 @@\n\
             +language = \"{language}\"\n+start = [\"shop\"]\n"
        );
        stage.files.push((format!("starter/{language}.diff"), diff));
    }
    stage.solution[0] = ("rust.diff".into(), String::new());
    let project = TestProject::course(&[both, Exercise::answer("rust_only"), stage]);
    let dir = project.course_dir();
    write(&dir.join("info.toml"), INFO);
    write(
        &dir.join("guide.toml"),
        "[plan.coding]\ntopics = [\"basics\"]\n",
    );
    write(&dir.join("exercises/01_basics/sums.md"), CHAPTER);
    write(
        &dir.join("exercises/01_basics/building.md"),
        PROJECT_CHAPTER,
    );
    project
}

/// Creates a workspace for that course, passing `args` to `init`.
pub fn workspace_with(args: &[&str]) -> TestProject {
    let project = course();
    let output = project.init(args);
    assert!(output.status.success(), "{}", stderr(&output));
    project
}

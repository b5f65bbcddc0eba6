//! Runs a script of each release on the official course, without a terminal. Each script works with
//! its own release, so don't edit one to make it pass.

use std::fs;

use crate::support::{TestProject, write};

const TWO_SUM: &str = "exercises/01_data_structures/two_sum/two_sum.rs";
const ANSWER: &str = include_str!("../../../solutions/01_data_structures/two_sum/two_sum.rs");

fn solve(project: &TestProject) {
    let path = project.workspace().join(TWO_SUM);
    assert!(path.is_file());
    write(&path, ANSWER);
}

fn assert_exist(project: &TestProject, paths: &[&str]) {
    for path in paths {
        assert!(project.workspace().join(path).is_file(), "{path}");
    }
}

/// These releases had only Rust exercises. Their scripts share a workspace, which saves builds.
#[test]
fn scripts_of_the_releases_before_python_still_work() {
    // 0.1.0
    let project = TestProject::official(&["--roadmap", "junior"]);
    assert_eq!(project.verdict("two_sum").0, 1);
    solve(&project);
    assert_eq!(project.verdict("two_sum").1["verdict"], "passed");
    assert_exist(
        &project,
        &[
            "Cargo.toml",
            "solutions/01_data_structures/two_sum/two_sum.rs",
        ],
    );

    // 0.4.1
    project.unwrapped(&["reset", "two_sum"]);
    assert!(!project.is_done("two_sum"));
    project.unwrapped(&["restore", "two_sum"]);
    assert!(project.is_done("two_sum"));

    // 0.7.0
    project.unwrapped(&["export", "two_sum", "../export"]);
    assert_exist(&project, &["../export/Cargo.toml", "exercises/Cargo.toml"]);

    // 0.10.0
    project.unwrapped(&["reset", "conduit_health", "--language", "go"]);
    assert_exist(&project, &["projects/conduit/go.mod"]);
    project.unwrapped(&["check", "status=done"]);
}

#[test]
fn scripts_that_choose_a_language_still_work() {
    // 0.11.0 kept the exercises in Rust.
    let project = TestProject::official(&["--language", "go"]);
    solve(&project);
    project.unwrapped(&["run", "two_sum"]);
    assert!(project.is_done("two_sum"));
    project.unwrapped(&["export", "two_sum", "../export"]);
    assert_exist(&project, &["../export/Cargo.toml"]);

    // 0.12.0 chose Python, and also wrote every Rust file and a copy of the helper for each exercise.
    // Python is still the second language, and is installed even where Go has come first since.
    let shown = project.json(&["show", "binary_search"]).1;
    assert_eq!(shown["exercise"]["language"], "python");
    let helper = project
        .workspace()
        .join(TWO_SUM)
        .with_file_name("python/practice.py");
    assert_eq!(
        fs::read(&helper).unwrap(),
        include_bytes!("../../../kit/python/practice.py")
    );
    assert!(helper.with_file_name("practice_inputs.py").exists());
    assert_exist(
        &project,
        &[
            "Cargo.toml",
            ".backlings/kit/testing/seeded/Cargo.toml",
            "exercises/24_from_scratch/chat_echo/tests.rs",
        ],
    );
}

//! Workspaces and commands that several tests of a workspace share.

use std::fs;

use crate::support::programs::{program, succeeds};
use crate::support::{Exercise, TestProject, stderr, stdout, write};

/// Creates a solved project with two dependency groups: one is empty, and the other needs a
/// registry crate. That crate is tiny, and it's available offline because backlings depends on it.
pub fn two_groups() -> TestProject {
    two_groups_with_build_script(None)
}

/// Like [`two_groups`], but the second group may have a build script. It makes cargo build the
/// registry crate twice, once for the script and once for the exercises.
pub fn two_groups_with_build_script(script: Option<&str>) -> TestProject {
    let far = Exercise::rust(
        "far",
        "pub fn answer() -> u32 { todo!() }",
        "pub fn answer() -> u32 { cfg_if::cfg_if! { if #[cfg(test)] { 42 } else { 0 } } }",
        "use super::*;\nuse cfg_if as _;\n#[test]\nfn it_is_known() {\n    assert_eq!(answer(), 42);\n}\n",
    );
    let near = Exercise::answer("near").with_toml("group = \"none\"\n");
    let project = TestProject::course(&[near, far.with_toml("group = \"remote\"\n")]);
    let info = project.course_dir().join("info.toml");
    let groups = "\n[[group]]\nname = \"none\"\nabout = \"nothing\"\ncrates = []\n\n[[group]]\nname = \"remote\"\nabout = \"a crate\"\ncrates = [\"cfg_if\"]\n";
    write(&info, &(fs::read_to_string(&info).unwrap() + groups));
    let kit = project.course_dir().join("kit/groups");
    let package = |name: &str, dependency: &str| {
        format!(
            "[package]\nname = \"{name}\"\nversion = \"0.1.0\"\nedition = \"2024\"\n[lib]\npath = \"lib.rs\"\n[dependencies]\n{dependency}\n"
        )
    };
    let root = package("groups", "group-remote = { path = \"remote\" }");
    write(
        &kit.join("Cargo.toml"),
        &format!("[workspace]\nexclude = [\"remote\"]\n{root}"),
    );
    write(&kit.join("lib.rs"), "");
    write(
        &kit.join("remote/Cargo.toml"),
        &package(
            "group-remote",
            "cfg-if = \"1\"\n[build-dependencies]\ncfg-if = \"1\"",
        ),
    );
    if let Some(script) = script {
        write(&kit.join("remote/build.rs"), script);
    }
    write(&kit.join("remote/lib.rs"), "");
    succeeds(program("cargo", &kit, &["generate-lockfile"]));
    let init_output = project.init(&[]);
    assert!(init_output.status.success(), "{}", stderr(&init_output));
    project.solve("near");
    project.solve("far");
    project
}

/// Runs `backlings update` and returns its output. Also checks that the dry run predicts the same
/// changes and that a second update has nothing left to do.
pub fn update(project: &TestProject) -> String {
    let dry = stdout(&project.run(&["update", "--dry-run"]));
    let output = project.run(&["update"]);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    let plan = |text: &str| -> Vec<String> {
        text.lines()
            .filter(|line| line.starts_with("  "))
            .map(str::to_string)
            .collect()
    };
    assert_eq!(
        plan(&dry),
        plan(&stdout(&output)),
        "the dry run listed different changes"
    );
    let again = stdout(&project.run(&["update", "--dry-run"]));
    assert!(
        again.contains("up to date"),
        "changes are still pending after the update: {again}"
    );
    stdout(&output)
}

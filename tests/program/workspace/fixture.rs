//! Workspaces and commands that several tests of a workspace share.

use std::fs;

use crate::support::programs::{program, succeeds};
use crate::support::{Exercise, TestProject, stderr, stdout, write};

/// Creates a solved project with two dependency groups: one is empty, and the other needs a
/// registry crate. That crate is also a dependency of backlings, so it's available offline.
pub fn two_groups() -> TestProject {
    let far = Exercise::rust(
        "far",
        "pub fn answer() -> u32 { todo!() }",
        "pub fn answer() -> u32 { fastrand::u32(42..43) }",
        "use super::*;\n#[test]\nfn it_is_known() {\n    assert_eq!(answer(), fastrand::u32(42..43));\n}\n",
    );
    let near = Exercise::answer("near").with_toml("group = \"none\"\n");
    let project = TestProject::course(&[near, far.with_toml("group = \"random\"\n")]);
    let info = project.course_dir().join("info.toml");
    let groups = "\n[[group]]\nname = \"none\"\nabout = \"nothing\"\ncrates = []\n\n[[group]]\nname = \"random\"\nabout = \"luck\"\ncrates = [\"fastrand\"]\n";
    write(&info, &(fs::read_to_string(&info).unwrap() + groups));
    let kit = project.course_dir().join("kit/groups");
    let package = |name: &str, dependency: &str| {
        format!(
            "[package]\nname = \"{name}\"\nversion = \"0.1.0\"\nedition = \"2024\"\n[lib]\npath = \"lib.rs\"\n[dependencies]\n{dependency}\n"
        )
    };
    let root = package("groups", "group-random = { path = \"random\" }");
    write(
        &kit.join("Cargo.toml"),
        &format!("[workspace]\nexclude = [\"random\"]\n{root}"),
    );
    write(&kit.join("lib.rs"), "");
    write(
        &kit.join("random/Cargo.toml"),
        &package(
            "group-random",
            "fastrand = \"2\"\n[build-dependencies]\nfastrand = \"2\"",
        ),
    );
    // The build script makes cargo build the crate twice, once for the script and once for the
    // exercises.
    write(&kit.join("random/build.rs"), "fn main() {}");
    write(&kit.join("random/lib.rs"), "");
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

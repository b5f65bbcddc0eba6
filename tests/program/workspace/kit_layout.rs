//! Tests courses whose kit crates are in folders or not, and workspaces whose course has moved one.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::support::{Exercise, TestProject, stderr, write};

const FLAT: &str = "kit/seeded";
const NESTED: &str = "kit/testing/seeded";

/// Returns a workspace with a solved exercise, whose tests use the kit crate in `dir`.
fn project_with_crate(dir: &str) -> TestProject {
    let [stub, solution] = [0, 1].map(|value| format!("pub fn answer() -> u8 {{ {value} }}"));
    let tests = "#[test] fn matches_the_kit() { assert_eq!(super::answer(), seeded::VALUE); }";
    let exercise = Exercise::rust("first", &stub, &solution, tests).with_toml("group = 'own'\n");
    let project = TestProject::course(&[exercise]);

    let info = project.course_dir().join("info.toml");
    let text = fs::read_to_string(&info).unwrap();
    let group = format!("[[group]]\nname = 'own'\nabout = ''\ndependencies.seeded.path = '{dir}'");
    write(&info, &format!("house_rules = []\n{text}{group}"));
    add_crate(&project, dir);

    let init = project.init(&[]);
    assert!(init.status.success(), "{}", stderr(&init));
    project.solve("first");
    project
}

fn add_crate(project: &TestProject, dir: &str) {
    let dir = project.course_dir().join(dir);
    let manifest = "package = { name = 'seeded', edition = '2024' }";
    write(&dir.join("Cargo.toml"), manifest);
    write(&dir.join("src/lib.rs"), "pub const VALUE: u8 = 1;");

    // `dev check` generates the group's Cargo package, even if it judges nothing.
    let course = project.course_dir();
    let course = course.to_str().unwrap();
    project.fail(1, &["dev", "check", "--records", "--track", course]);
}

fn move_crate(project: &TestProject) {
    let info = project.course_dir().join("info.toml");
    let text = fs::read_to_string(&info).unwrap();
    write(&info, &text.replace(FLAT, NESTED));

    fs::remove_dir_all(project.course_dir().join(FLAT)).unwrap();
    add_crate(project, NESTED);
}

#[track_caller]
fn assert_cargo_passes(dir: &Path, target: &[&str]) {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["test", "--offline"]).args(target);
    cargo.env("CARGO_TARGET_DIR", dir.join("target"));
    let output = cargo.current_dir(dir).output().unwrap();
    assert!(output.status.success(), "{}", stderr(&output));
}

#[test]
fn the_first_command_follows_a_crate_that_has_moved() {
    let project = project_with_crate(FLAT);
    let workspace = project.workspace();
    let manifest = workspace.join(".backlings/apart/own/Cargo.toml");
    let old_manifest = fs::read_to_string(&manifest).unwrap();
    move_crate(&project);

    project.succeed(&["update", "--dry-run"]);
    assert_eq!(fs::read_to_string(&manifest).unwrap(), old_manifest);
    assert!(workspace.join(".backlings").join(FLAT).is_dir());

    project.succeed(&["list"]);
    assert!(fs::read_to_string(&manifest).unwrap().contains(NESTED));
    assert_cargo_passes(&workspace, &["--test", "first"]);

    // Git can bring back the manifest, but not the kit that it names.
    write(&manifest, &old_manifest);
    project.succeed(&["list"]);
    assert_cargo_passes(&workspace, &["--test", "first"]);
}

#[test]
fn a_copied_crate_is_exported_with_our_license_from_any_folder() {
    for dir in [FLAT, NESTED] {
        let project = project_with_crate(dir);
        project.succeed(&["export", "first", "../out"]);

        let export = project.path().join("out");
        assert_cargo_passes(&export, &[]);
        assert!(export.join("kit/LICENSE-MIT").is_file(), "{dir}");
    }
}

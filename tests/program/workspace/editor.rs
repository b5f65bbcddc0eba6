//! Tests that a workspace supports rust-analyzer and VS Code when it is new, after a move and after an upgrade.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::fixture::two_groups;
use crate::support::programs::{cargo_test, program, succeeds};
use crate::support::{Exercise, TestProject, stderr, stdout, write};

/// Returns whether cargo reports the exercise as a test target. Like rust-analyzer, this compares paths without resolving `..`.
fn is_target(root: &Path, exercise: &str) -> bool {
    let args = ["metadata", "--no-deps", "--format-version", "1"];
    let metadata: Value = serde_json::from_str(&succeeds(program("cargo", root, &args))).unwrap();
    let file = format!("exercises/01_basics/{exercise}/{exercise}.rs");
    let file = Path::new(metadata["workspace_root"].as_str().unwrap()).join(file);
    let packages = metadata["packages"].as_array().unwrap().iter();
    packages
        .flat_map(|package| package["targets"].as_array().unwrap())
        .any(|target| Path::new(target["src_path"].as_str().unwrap()) == file)
}

fn unsolved() -> TestProject {
    let project = two_groups();
    assert!(project.run(&["reset", "far"]).status.success());
    project
}

/// rust-analyzer only reloads when a file named `Cargo.toml` changes inside a known package.
fn reload_trigger(root: &Path) -> PathBuf {
    root.join(".backlings/packages/apart/joined/Cargo.toml")
}

#[test]
fn exercises_are_cargo_targets_before_the_first_edit_and_after_a_move() {
    let project = unsolved();
    let root = project.workspace();
    assert!(is_target(&root, "near") && !is_target(&root, "far"));
    assert!(!reload_trigger(&root).exists());
    assert_eq!(project.verdict("far").1["verdict"], "tests_failed");
    assert!(is_target(&root, "far") && reload_trigger(&root).exists());

    let moved = project.path().join("moved");
    fs::rename(&root, &moved).unwrap();
    assert!(is_target(&moved, "near"));
    let near = cargo_test(&moved, "near");
    assert!(near.status.success(), "{}", stderr(&near));
    assert!(!stderr(&near).contains("warning"), "{}", stderr(&near));
    assert!(stderr(&near).contains("debuginfo"), "{}", stderr(&near));
    assert!(
        project
            .run(&["list", "-C", "track/../moved"])
            .status
            .success()
    );
    assert!(is_target(&moved, "far"));
}

#[cfg(unix)]
#[test]
fn watching_an_untouched_stub_makes_it_a_cargo_target() {
    let project = unsolved();
    let watch = crate::support::pty::Terminal::spawn(&project.workspace(), &["watch", "far"]);
    watch.wait_for("the group to be added to the Cargo workspace", |_| {
        reload_trigger(&project.workspace()).exists()
    });
    assert!(is_target(&project.workspace(), "far"));
}

#[test]
fn forwarding_tests_cause_no_cargo_warnings() {
    let far = ["one", "two"].map(|name| Exercise::answer(name).with_toml("group = \"far\"\n"));
    let project = TestProject::course(&far);
    let info = project.course_dir().join("info.toml");
    let group = "[[group]]\nname = 'far'\nabout = ''\ncrates = ['fastrand']\n";
    write(&info, &(fs::read_to_string(&info).unwrap() + group));
    let manifest = project.course_dir().join("kit/groups/far/Cargo.toml");
    write(&manifest, "[dependencies]\nfastrand = '2'\n");
    let init = project.init(&[]);
    assert!(init.status.success(), "{}", stderr(&init));
    let mut check = program("cargo", &project.workspace(), &["check", "--test", "one"]);
    let output = check.output().unwrap();
    assert!(output.status.success(), "{}", stderr(&output));
    assert!(!stderr(&output).contains("warning"), "{}", stderr(&output));
}

/// The root manifest of releases 6f47552 and d81f3c9f.
const RELEASED_MANIFEST: &str = r#"# Made by backlings, so that `cargo test --test NAME` and rust-analyzer work on the exercises.
[workspace]
resolver = "3"
members = [".backlings/packages/*"]
exclude = [".backlings/kit"]

# As backlings compiles: without debug information.
[profile.dev]
debug = 0
"#;

/// The VS Code settings of the same releases.
const RELEASED_SETTINGS: &str = r#"{
    "rust-analyzer.check.workspace": false,
    "rust-analyzer.check.allTargets": true,
    "rust-analyzer.cargo.targetDir": true,
    "rust-analyzer.diagnostics.disabled": ["unused_variables", "unused_mut"],
    "files.watcherExclude": { "**/.backlings/**": true, "**/target/**": true },
    "search.exclude": { "**/.backlings/**": true }
}
"#;

#[test]
fn update_migrates_a_released_layout_and_keeps_the_learners_settings() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let root = project.workspace();
    write(&root.join(".backlings/laid/Cargo.toml"), RELEASED_MANIFEST);
    write(
        &root.join(".backlings/laid/.vscode/settings.json"),
        RELEASED_SETTINGS,
    );
    write(
        &root.join(".backlings/packages/core/Cargo.toml"),
        "[package]\nname = \"exercises-core\"\n[[test]]\nname = \"first\"\npath = \"../../../exercises/01_basics/first/first.rs\"\n",
    );
    fs::remove_file(root.join(".vscode/extensions.json")).unwrap();
    write(&root.join("exercises/Cargo.toml"), "# mine");
    write(
        &root.join("scratch/Cargo.toml"),
        "[package]\nname = \"scratch\"\n",
    );
    write(&root.join("scratch/src/lib.rs"), "");
    let manifest = RELEASED_MANIFEST.replace("/*\"]", "/*\", \"scratch\"]");
    write(&root.join("Cargo.toml"), &manifest);
    let settings = RELEASED_SETTINGS.replace(" }\n}", " },\n    \"editor.fontSize\": 14\n}");
    write(
        &root.join(".vscode/settings.json"),
        &settings.replace('\n', "\r\n"),
    );

    assert!(project.run(&["update"]).status.success());
    assert!(is_target(&root, "first"));
    let read = |path: &str| fs::read_to_string(root.join(path)).unwrap();
    let manifest = read("Cargo.toml");
    assert!(
        manifest.contains("\"scratch\"") && !manifest.contains("debug = 0"),
        "{manifest}"
    );
    assert_eq!(read("exercises/Cargo.toml.orig"), "# mine");
    let settings: Value = serde_json::from_str(&read(".vscode/settings.json")).unwrap();
    assert_eq!(settings["editor.fontSize"], 14);
    assert_eq!(settings["rust-analyzer.check.allTargets"], false);
    assert!(settings["files.watcherExclude"]["**/.backlings/**"].is_null());
    assert!(settings["yaml.schemas"].is_object());
    assert!(read(".vscode/extensions.json").contains("rust-lang.rust-analyzer"));
    assert!(stdout(&project.run(&["update"])).contains("up to date"));
}

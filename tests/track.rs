//! The official track passes the author's gate, and the sources are as tidy as we ask of exercises.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

use std::path::Path;
use std::process::{Command, Output};

use backlings::judge::{Toolchain, group_env};

fn in_repository(program: &str, args: &[&str]) -> Output {
    let mut command = Command::new(program);
    command
        .args(args)
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .output()
        .unwrap()
}

#[track_caller]
fn assert_success(output: &Output) {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    assert!(
        output.status.success(),
        "{}\n{}",
        text(&output.stdout),
        text(&output.stderr)
    );
}

/// Every stub fails as it should, every solution passes, and what has no proof is judged; of the proved wrong answers,
/// each commit tries others. Cargo is asked about three versions of each exercise.
#[test]
fn the_gate_finds_nothing() {
    let checked = in_repository(
        env!("CARGO_BIN_EXE_backlings"),
        &["dev", "check", "--sample", "--repeat=1", "--format", "json"],
    );
    assert_success(&checked);
    let report: serde_json::Value = serde_json::from_slice(&checked.stdout).unwrap();
    let exercises = report["exercises"].as_array().map_or(0, Vec::len);
    assert!(
        exercises >= 460,
        "only {exercises} exercises were checked: {report:#}"
    );
}

/// Crates of the kit that need a registry are no members of this workspace. They are built where the gate builds, with its settings.
#[test]
fn the_kit_outside_of_the_workspace_passes_its_tests_and_the_linter() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let manifest: toml::Table = include_str!("../Cargo.toml").parse().unwrap();
    let outside = manifest["workspace"]["exclude"].as_array().unwrap().iter();
    let outside = outside.filter_map(|path| path.as_str()?.strip_prefix("kit/"));
    let crates: Vec<&str> = outside.filter(|name| *name != "groups").collect();
    assert!(crates.contains(&"webcall"), "{crates:?}");
    let toolchain = Toolchain::find(root).unwrap();
    let mut cargo = Command::new(&toolchain.cargo);
    cargo.args(["test", "--locked", "--target", &toolchain.host]);
    for (name, value) in group_env(&toolchain, &root.join("target/backlings/cache/deps"), None) {
        match value {
            Some(value) => cargo.env(name, value),
            None => cargo.env_remove(name),
        };
    }
    // `cargo clippy` looks at members only.
    cargo.env("RUSTC_WRAPPER", toolchain.clippy.unwrap());
    cargo.env("CLIPPY_ARGS", "-Dwarnings");
    for name in crates {
        cargo.args(["--package", name]);
        let source = format!("kit/{name}/src/lib.rs");
        assert_success(&in_repository(
            "rustfmt",
            &["--edition=2024", "--check", &source],
        ));
    }
    assert_success(&cargo.current_dir(root.join("kit/groups")).output().unwrap());
}

/// The beginning of the first roadmap; `backlings dev walk junior` goes all of it.
#[cfg(unix)]
#[test]
fn whoever_has_the_right_answers_gets_on() {
    let walked = in_repository(
        env!("CARGO_BIN_EXE_backlings"),
        &["dev", "walk", "junior", "--count", "12"],
    );
    assert_success(&walked);
    let said = String::from_utf8(walked.stdout).unwrap();
    assert!(
        said.contains("12 exercises passed") && said.contains("4 chapters opened"),
        "{said}"
    );
}

#[test]
fn sources_are_formatted() {
    assert_success(&in_repository("cargo", &["fmt", "--all", "--check"]));
}

#[test]
fn the_linter_has_nothing_to_say() {
    assert_success(&in_repository(
        "cargo",
        &[
            "clippy",
            "--workspace",
            "--all-targets",
            "--quiet",
            "--",
            "-D",
            "warnings",
        ],
    ));
}

/// The course stands alone: nothing in it depends on where it was written.
#[test]
fn no_absolute_paths_of_a_machine_are_in_the_track() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut files = Vec::new();
    for part in ["exercises", "solutions", "kit"] {
        collect(&root.join(part), &mut files);
    }
    assert!(files.len() > 200, "only {} files found", files.len());
    let own = root.to_str().unwrap();
    let telling: Vec<_> = files
        .iter()
        .filter(|file| std::fs::read_to_string(file).is_ok_and(|text| text.contains(own)))
        .collect();
    assert!(telling.is_empty(), "{telling:?}");
}

fn collect(dir: &Path, files: &mut Vec<std::path::PathBuf>) {
    for entry in std::fs::read_dir(dir).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            if path.file_name().is_some_and(|name| name != "target") {
                collect(&path, files);
            }
        } else {
            files.push(path);
        }
    }
}

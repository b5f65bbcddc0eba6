//! No profile of ours strips a procedural macro, because macOS 27 can't load one that Rust 1.97 or older
//! has stripped. Cargo derives that setting from several others, so these tests read the flags that it passes.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use backlings_base::fs_util::save;
use backlings_course::{Course, Language};
use backlings_judge::{Toolchain, group_env};
use tempfile::TempDir;

use crate::{root, succeed};

const BOTH: &[&str] = &["dev", "release"];

/// The profile in a workspace that 0.19 created.
const RELEASED_PROFILE: &str = "\
# Exercises have debug symbols. Dependencies don't, so they build faster.
[profile.dev]
package.\"*\".debug = false
";

/// Creates a package that has the profiles of `manifest`, and depends on an empty procedural macro.
fn package_with_profiles_of(manifest: &str) -> TempDir {
    let mut profiles: toml::Table = manifest.parse().unwrap();
    profiles.retain(|key, _| key == "profile");

    let package = format!(
        "package = {{ name = 'app', edition = '2024' }}\n\
         dependencies.derive.path = 'derive'\n\
         workspace.exclude = ['derive']\n{profiles}"
    );
    let derive = "package = { name = 'derive', edition = '2024' }\nlib.proc-macro = true\n";

    let dir = tempfile::tempdir().unwrap();
    for (name, text) in [
        ("Cargo.toml", package.as_str()),
        ("src/lib.rs", ""),
        ("derive/Cargo.toml", derive),
        ("derive/src/lib.rs", ""),
    ] {
        save(&dir.path().join(name), text).unwrap();
    }
    dir
}

fn cargo_in(dir: &Path) -> Command {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["check", "--offline", "--verbose"]);
    cargo.env("CARGO_TARGET_DIR", dir.join("target"));
    cargo.current_dir(dir);
    cargo
}

fn strips_macros(cargo: &mut Command) -> bool {
    let log = String::from_utf8(succeed(cargo).stderr).unwrap();
    let mut commands = log.lines();
    let rustc = commands.find(|it| it.contains("--crate-type proc-macro"));
    let rustc = rustc.unwrap_or_else(|| panic!("no macro was compiled:\n{log}"));
    rustc.contains("strip=debuginfo") || rustc.contains("strip=symbols")
}

#[track_caller]
fn assert_unstripped(name: &str, manifest: &str, profiles: &[&str]) {
    let package = package_with_profiles_of(manifest);
    for profile in profiles {
        let mut cargo = cargo_in(package.path());
        cargo.args(["--profile", profile]);
        assert!(!strips_macros(&mut cargo), "{name}, profile {profile}");
    }
}

#[track_caller]
fn assert_file_unstripped(path: &Path, profiles: &[&str]) {
    let manifest = fs::read_to_string(path).unwrap();
    assert_unstripped(&path.display().to_string(), &manifest, profiles);
}

fn backlings(dir: &Path, args: &[&str]) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_backlings"));
    succeed(command.args(args).current_dir(dir));
}

/// Creates a workspace with an exercise that needs a registry.
fn workspace_in(dir: &Path) -> PathBuf {
    let init = "init course --roadmap junior --language rust --no-git";
    backlings(dir, &Vec::from_iter(init.split(' ')));

    let workspace = dir.join("course");
    backlings(&workspace, &["show", "api_first_handler"]);
    workspace
}

#[test]
fn the_released_profile_stripped_macros() {
    let package = package_with_profiles_of(RELEASED_PROFILE);
    assert!(strips_macros(&mut cargo_in(package.path())));
}

#[test]
fn the_repositorys_profiles_keep_macros_unstripped() {
    let profiles = ["dev", "release", "optimised"];
    assert_file_unstripped(&root().join("Cargo.toml"), &profiles);
    assert_file_unstripped(&root().join("kit/book/Cargo.toml"), &["dev"]);
    assert_file_unstripped(&root().join("kit/groups/Cargo.toml"), &["dev"]);
}

/// A custom course's groups have no profile of their own.
#[test]
fn the_judge_keeps_a_groups_macros_unstripped() {
    let toolchain = Toolchain::find(root()).unwrap();
    let official = fs::read_to_string(root().join("kit/groups/Cargo.toml")).unwrap();

    for manifest in [official.as_str(), ""] {
        let package = package_with_profiles_of(manifest);
        let mut cargo = cargo_in(package.path());
        for (name, value) in group_env(&toolchain, &package.path().join("target"), None) {
            match value {
                Some(value) => cargo.env(name, value),
                None => cargo.env_remove(name),
            };
        }
        assert!(!strips_macros(&mut cargo), "{manifest}");
    }
}

#[test]
fn every_starter_and_reference_keeps_its_macros_unstripped() {
    let course = Course::from_dir(root()).unwrap();

    // Most revisions have the same profiles.
    let mut projects_by_profiles = BTreeMap::new();
    for project in course.projects() {
        let stage = course.stages(&project.name)[0];
        let revisions = course.project_versions(stage, Language::Rust).unwrap();
        for files in revisions {
            let text = |name| files.iter().find(|it| it.name == name).unwrap().text();
            if text("Cargo.lock").contains("proc-macro2") {
                let mut manifest: toml::Table = text("Cargo.toml").parse().unwrap();
                manifest.retain(|key, _| key == "profile");
                projects_by_profiles.insert(manifest.to_string(), &project.name);
            }
        }
    }

    assert!(!projects_by_profiles.is_empty());
    for (profiles, project) in projects_by_profiles {
        assert_unstripped(project, &profiles, BOTH);
    }
}

#[test]
fn a_workspace_and_an_export_keep_macros_unstripped() {
    let dir = tempfile::tempdir().unwrap();
    let workspace = workspace_in(dir.path());
    backlings(&workspace, &["export", "api_first_handler", "../export"]);

    assert_file_unstripped(&workspace.join("Cargo.toml"), BOTH);
    assert_file_unstripped(&workspace.join(".backlings/apart/Cargo.toml"), BOTH);
    assert_file_unstripped(&dir.path().join("export/Cargo.toml"), BOTH);
}

#[test]
fn the_next_command_gives_a_released_workspace_the_current_profile() {
    let dir = tempfile::tempdir().unwrap();
    let workspace = workspace_in(dir.path());

    let mut current = Vec::new();
    for name in [".", ".backlings/laid", ".backlings/apart"] {
        let path = workspace.join(name).join("Cargo.toml");
        let text = fs::read_to_string(&path).unwrap();
        let (members, _) = text.split_once("# Exercises have").unwrap();
        save(&path, format!("{members}{RELEASED_PROFILE}")).unwrap();
        current.push((path, text));
    }

    backlings(&workspace, &["list"]);
    for (path, text) in current {
        assert_eq!(fs::read_to_string(&path).unwrap(), text, "{path:?}");
    }
}

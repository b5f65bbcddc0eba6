//! Tests of the repository as a whole: the official course, the kit and the package.
//!
//! They are part of the full suite. Run them with `cargo test --test repository`.
//! Those whose names start with `deep_` belong to the deep suite; see CONTRIBUTING.md.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

mod architecture;
mod command_line;
mod commands_page;
mod course;
mod course_pages;
#[cfg(target_os = "linux")]
mod cross;
mod designs;
mod embedding;
mod estimates;
mod exercise_keys;
#[cfg(target_os = "linux")]
mod gateway;
mod go_modules;
mod install;
mod kit;
mod kit_layout;
mod maps;
mod markers;
#[cfg(unix)]
mod package;
#[cfg(unix)]
mod parcels;
mod parts;
mod profiles;
mod reference;
#[cfg(unix)]
mod respd;
#[cfg(unix)]
mod samples;
mod shown_commands;
mod shown_passwords;
mod skills;
#[cfg(unix)]
#[path = "../support/skip.rs"]
mod skip;
#[cfg(unix)]
mod sql;
#[cfg(unix)]
mod stages;
mod starters;

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use backlings_base::file_manager;

const COURSE_DIRS: [&str; 4] = ["course", "exercises", "solutions", "kit"];
/// These files are only for the repository's readers, so they are neither embedded nor packaged.
const FINISHED_PROJECTS: &str = "solutions/projects/";

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

#[track_caller]
fn succeed(command: &mut Command) -> Output {
    let output = command.output().unwrap();
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    assert!(
        output.status.success(),
        "{command:?}\n{}{}",
        text(&output.stdout),
        text(&output.stderr)
    );
    output
}

/// Runs a program in the repository root and asserts that it succeeds.
#[track_caller]
fn run(program: &str, args: &[&str]) -> Output {
    succeed(Command::new(program).args(args).current_dir(root()))
}

fn course_files() -> BTreeSet<String> {
    let mut course = BTreeSet::new();
    for part in COURSE_DIRS {
        files(part, &mut course);
    }
    course.retain(|path| !path.starts_with(FINISHED_PROJECTS));
    assert!(course.len() > 1000, "only {} files found", course.len());
    course
}

/// Collects the files under `dir`, as paths relative to the repository root.
fn files(dir: &str, found: &mut BTreeSet<String>) {
    for entry in fs::read_dir(root().join(dir)).unwrap() {
        let entry = entry.unwrap();
        let name = entry.file_name().into_string().unwrap();
        let path = format!("{dir}/{name}");
        if file_manager::is_metadata(&name) {
            continue;
        }

        // The build script leaves out the same directories, such as a linter's cache.
        let is_generated = name == "target" || name.starts_with('.');
        if !entry.path().is_dir() {
            found.insert(path);
        } else if !is_generated {
            files(&path, found);
        }
    }
}

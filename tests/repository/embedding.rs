//! Checks the copy of the course that `build.rs` embeds in the executable.

use backlings_base::file_manager;
use backlings_course::Bundle;

use super::{COURSE_DIRS, FINISHED_PROJECTS, root};

fn embedded() -> Bundle {
    backlings::official::course().unwrap().bundle().clone()
}

#[test]
fn embedded_files_are_sorted_and_readable() {
    let bundle = embedded();
    assert!(bundle.text("info.toml").unwrap().contains("format_version"));
    let exercises = bundle.list("exercises").unwrap();
    assert!(exercises.is_sorted_by(|one, two| one < two));
    assert!(exercises.iter().any(|path| path.ends_with("/tests.rs")));
    assert!(exercises.iter().all(|path| path.starts_with("exercises/")));
    assert!(bundle.read("exercises/none").is_err());
}

#[test]
fn embedded_course_matches_the_source_directory() {
    let (bundle, folder) = (embedded(), Bundle::folder(root()).unwrap());
    for part in COURSE_DIRS {
        let mut there = folder.list(part).unwrap();
        there.retain(|path| !path.starts_with(FINISHED_PROJECTS));
        if part != "kit" {
            // The pages at the top of these directories are only for the repository's readers.
            there.retain(|path| !path.ends_with(".md") || path.matches('/').count() > 1);
        }
        assert_eq!(bundle.list(part).unwrap(), there);
        for path in there {
            assert!(
                bundle.read(&path).unwrap() == folder.read(&path).unwrap(),
                "{path}"
            );
        }
    }
}

/// The build script of a package relies on this, because it has no list of its own.
#[test]
fn git_ignores_the_metadata_of_file_managers() {
    let ignored = Vec::from_iter(include_str!("../../.gitignore").lines());
    for pattern in file_manager::PATTERNS.lines() {
        assert!(ignored.contains(&pattern), "add {pattern} to .gitignore");
    }
}

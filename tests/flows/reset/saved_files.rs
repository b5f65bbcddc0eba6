//! Tests where replaced files go, including large ones, and that the output says so.

use std::fs;
use std::path::{Path, PathBuf};

use crate::support::{Exercise, TestProject, write};

/// Too large to read into memory. The file is sparse, so it takes no disk space.
#[cfg(unix)]
const HUGE: u64 = 1 << 40;

/// Returns the path that follows `phrase` in a command's output.
fn path_after(project: &TestProject, text: &str, phrase: &str) -> PathBuf {
    let (_, rest) = text.split_once(phrase).unwrap_or_else(|| panic!("{text}"));
    let path = rest.split_whitespace().next().unwrap();
    project.workspace().join(path)
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap()
}

#[cfg(unix)]
fn create_huge(path: &Path) {
    fs::File::create(path).unwrap().set_len(HUGE).unwrap();
}

#[test]
fn a_reset_saves_edited_tests_and_restore_brings_them_back() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let tests = project.folder("first").join("tests.rs");
    write(&tests, "// my tests");
    project.save("first", "// my work");
    let text = project.stdout_of(&["reset", "first"]);
    let snapshot = path_after(&project, &text, "saved in ");
    assert_eq!(read(&snapshot.join("tests.rs")), "// my tests");
    write(&tests, "// my newer tests");
    let text = project.stdout_of(&["restore", "first"]);
    assert_eq!(read(&tests), "// my tests");
    let snapshot = path_after(&project, &text, "saved in ");
    assert_eq!(read(&snapshot.join("tests.rs")), "// my newer tests");
}

#[test]
fn tests_that_a_run_replaced_are_listed_without_a_number() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    write(&project.folder("first").join("tests.rs"), "// my tests");
    project.run(&["run", "first"]);
    let list = project.stdout_of(&["restore", "first", "--list"]);
    assert!(list.starts_with("ID ") && list.contains("\n- "), "{list}");
    let snapshot = path_after(&project, &list, "edited tests ");
    assert_eq!(read(&snapshot.join("tests.rs")), "// my tests");
}

#[cfg(unix)]
#[test]
fn a_large_file_beside_an_exercise_is_left_alone() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let data = project.folder("first").join("data.bin");
    create_huge(&data);
    project.save("first", "// my work");
    let text = project.stdout_of(&["reset", "first"]);
    let copy = path_after(&project, &text, "saved in ").join("data.bin");
    assert!(!copy.exists());
    // Earlier releases copied large files into their snapshots.
    create_huge(&copy);
    project.stdout_of(&["restore", "first"]);
    assert!(read(&project.file("first")).contains("my work"));
    assert_eq!(data.metadata().unwrap().len(), HUGE);
}

#[cfg(unix)]
#[test]
fn a_large_file_in_the_place_of_a_course_file_is_moved() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    for (name, args) in [
        ("first.rs", &["reset", "first"][..]),
        ("tests.rs", &["update"]),
        ("../../Cargo.toml", &["update"]),
    ] {
        let path = project.folder("first").join(name);
        let original = read(&path);
        create_huge(&path);
        let moved = path_after(&project, &project.stdout_of(args), "moved to ");
        assert_eq!(moved.metadata().unwrap().len(), HUGE);
        assert_eq!(read(&path), original);
    }
}

#[test]
fn generated_files_are_not_saved_unless_they_were_edited() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    project.mark_done("first");
    let mut revised = Exercise::answer("first");
    revised.solution[1].1.push_str("There is more.\n");
    project.write_course(&[revised, Exercise::answer("second")]);
    project.stdout_of(&["update"]);
    project.stdout_of(&["run", "first"]);
    let root = project.workspace();
    assert!(read(&root.join("solutions/01_basics/first/after.md")).contains("more"));
    assert!(!root.join(".backlings/attempts/workspace").exists());
}

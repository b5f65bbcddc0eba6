//! Tests which of a submission's files `grade` chooses.

use std::fs;

use super::{Class, FILE, answer};
use crate::support::{Exercise, TestProject, assert_has_all, skip_without_git, stderr, write};

#[test]
fn a_cargo_project_saved_as_utf16_passes() {
    let class = Class::new();
    class.write(&[
        ("a/hw/Cargo.toml", ""),
        ("a/hw/src/part.rs", "pub const IT: u32 = 42;"),
    ]);
    let text = format!("\u{feff}mod part;\r\n{}", answer("part::IT"));
    let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    fs::write(class.path("a/hw/src/lib.rs"), bytes).unwrap();
    class.expect(0, &[("a", "passed", "")]);
}

#[test]
fn a_provided_file_in_an_exported_project_is_not_an_answer() {
    let mut second = Exercise::answer("second").with_toml("given = [\"earlier.rs\"]\n");
    let include = ("earlier.rs".into(), "solution_of!(first);\n".into());
    second.files.push(include);
    let class = Class(TestProject::new(&[Exercise::answer("first"), second]));
    class.0.solve("second");
    let dir = class.path("a");
    let output = class.0.run(&["export", "second", dir.to_str().unwrap()]);
    assert!(output.status.success(), "{}", stderr(&output));
    fs::remove_dir_all(class.0.workspace()).unwrap();
    assert_has_all(
        &class.dry_run(&[]),
        &["a\n    first: missing", "second: src/second.rs\n"],
    );
}

#[test]
fn the_answer_that_a_review_set_aside_is_graded() {
    let class = Class(TestProject::new(&[Exercise::answer("first")]));
    class.0.solve("first");
    for command in ["run", "review"] {
        let output = class.0.run(&[command, "first"]);
        assert!(output.status.success(), "{}", stderr(&output));
    }
    write(&class.0.file("first"), "half finished");
    fs::create_dir(class.path("")).unwrap();
    fs::rename(class.0.workspace(), class.path("a")).unwrap();
    assert_has_all(&class.dry_run(&[]), &["a review is in progress"]);
    class.expect(0, &[("a", "passed", "")]);

    // A Git repository only has the packed snapshots.
    fs::remove_dir_all(class.path("a/.backlings/attempts")).unwrap();
    class.expect(0, &[("a", "passed", "")]);
}

#[test]
fn a_bare_repository_without_commits_on_head_is_graded_by_its_only_branch() {
    if skip_without_git() {
        return;
    }
    let class = Class::new();
    class.submit("a", "42");
    for line in [
        "init -b work",
        "add .",
        "-c user.name=a -c user.email=a@example.org commit -m a",
        "clone --bare . ../b.git",
        "--git-dir=../b.git symbolic-ref HEAD refs/heads/master",
    ] {
        let mut git = std::process::Command::new("git");
        let output = git
            .args(line.split(' '))
            .current_dir(class.path("a"))
            .output();
        assert!(output.unwrap().status.success(), "git {line}");
    }
    assert_has_all(
        &class.dry_run(&[]),
        &[&format!("b.git\n    first: {FILE}\n"), "branch work"],
    );
}

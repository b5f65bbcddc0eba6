//! Tests which of a submission's files `grade` chooses.

use std::fs;

use super::{Class, FILE, answer};
use crate::support::{Exercise, TestProject, assert_has_all, skip_without_git, stderr, write};

#[test]
fn renamed_answers_are_found_and_doubtful_choices_are_flagged() {
    let (class, right, wrong) = (Class::new(), &answer("42"), &answer("1"));
    let stub = &Exercise::answer("first").files[0].1;
    class.write(&[
        ("beside/first.rs", stub),
        ("beside/first (1).rs", right),
        ("both/first.rs", wrong),
        ("both/first - Copy.rs", right),
        ("crlf/first.rs", &stub.replace('\n', "\r\n")),
        ("final/first.rs", wrong),
        ("final/first_final.rs", right),
        ("notepad/First.rs.txt", right),
        ("other/essay.pdf", ""),
        ("other/hello.rs", "fn main() {}"),
        ("tie/a.rs", right),
        ("tie/b.rs", wrong),
    ]);
    assert_has_all(
        &class.dry_run(&[]),
        &[
            "beside\n    first: first (1).rs\n",
            "both  [flagged]\n    first: first.rs\n",
            "differs from first - Copy.rs",
            "crlf\n    first: not started",
            "did not use first_final.rs",
            "notepad\n    first: First.rs.txt\n",
            "other  [flagged]\n    first: missing",
            "contains essay.pdf, hello.rs",
            "tie  [flagged]\n    first: unreadable: a.rs and b.rs differ",
        ],
    );
}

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
fn nested_archives_are_read_up_to_the_depth_limit() {
    let class = Class::new();
    class.zip("0.zip", &[("first.rs", answer("42"))]);
    for depth in 1..=4 {
        let inner = fs::read(class.path(&format!("{}.zip", depth - 1))).unwrap();
        class.zip(&format!("{depth}.zip"), &[("in.zip", inner)]);
    }
    class.write(&[("rar/work.rar", "Rar!")]);
    class.submit("with_backup", "1");
    class.zip("with_backup/old.zip", &[(FILE, answer("2"))]);
    assert_has_all(
        &class.dry_run(&[]),
        &[
            "3.zip\n    first: in.zip!/in.zip!/in.zip!/first.rs\n",
            "4.zip  [flagged]\n    first: missing",
            "more than 3 levels deep",
            "skipped work.rar",
            &format!("with_backup  [flagged]\n    first: {FILE}\n"),
        ],
    );
}

#[test]
fn a_file_in_another_exercises_directory_counts_unless_it_is_a_module() {
    let class = Class(TestProject::course(
        &["first", "second"].map(Exercise::answer),
    ));
    class.write(&[
        ("a/first/first.rs", &answer("42")),
        ("a/first/second.rs", &answer("42")),
        ("b/first/first.rs", "mod second;"),
        ("b/first/second.rs", ""),
    ]);
    assert_has_all(
        &class.dry_run(&[]),
        &["second: first/second.rs\nb\n", "second: missing"],
    );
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

//! Tests which of a submission's files is chosen as the answer.

use std::fs;

use super::{Fixture, STUB, answer};

const FILE: &str = "exercises/01_basics/first/first.rs";

#[track_caller]
fn assert_has_all(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "expected {part:?} in:\n{text}");
    }
}

#[test]
fn renamed_answers_are_found_and_doubtful_choices_are_flagged() {
    let (class, right, wrong) = (Fixture::new(), &answer("42"), &answer("1"));
    class.write(&[
        ("beside/first.rs", STUB),
        ("beside/first (1).rs", right),
        ("both/first.rs", wrong),
        ("both/first - Copy.rs", right),
        ("crlf/first.rs", &STUB.replace('\n', "\r\n")),
        ("final/first.rs", wrong),
        ("final/first_final.rs", right),
        ("notepad/First.rs.txt", right),
        ("other/essay.pdf", ""),
        ("other/hello.rs", "fn main() {}"),
        ("tie/a.rs", right),
        ("tie/b.rs", wrong),
    ]);
    assert_has_all(
        &class.dry_run(),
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
fn nested_archives_are_read_up_to_the_depth_limit() {
    let class = Fixture::new();
    class.zip("0.zip", &[("first.rs", answer("42"))]);
    for depth in 1..=4 {
        let inner = fs::read(class.path(&format!("{}.zip", depth - 1))).unwrap();
        class.zip(&format!("{depth}.zip"), &[("in.zip", inner)]);
    }
    class.write(&[("rar/work.rar", "Rar!")]);
    class.write(&[(&format!("with_backup/{FILE}"), &answer("1"))]);
    class.zip("with_backup/old.zip", &[(FILE, answer("2"))]);
    assert_has_all(
        &class.dry_run(),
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
    let class = Fixture::with_exercises(&["first", "second"]);
    class.write(&[
        ("a/first/first.rs", &answer("42")),
        ("a/first/second.rs", &answer("42")),
        ("b/first/first.rs", "mod second;"),
        ("b/first/second.rs", ""),
    ]);
    assert_has_all(
        &class.dry_run(),
        &["second: first/second.rs\nb\n", "second: missing"],
    );
}

#[cfg(unix)]
#[test]
fn a_link_is_named_but_the_usual_tool_files_need_no_note() {
    let class = Fixture::new();
    for name in ["a", "b"] {
        class.write(&[(&format!("{name}/first.rs"), &answer("42"))]);
    }
    for path in [".git/HEAD", ".gitignore", "target/a", "._first.rs"] {
        class.write(&[(&format!("a/{path}"), "")]);
    }
    std::os::unix::fs::symlink("../a", class.path("b/work")).unwrap();
    let expected =
        "a\n    first: first.rs\nb\n    first: first.rs\n    first: note: skipped work (links";
    let report = class.dry_run();
    assert!(report.starts_with(expected), "{report}");
}

#[test]
fn an_exercise_that_was_never_installed_is_not_started_and_any_other_is_missing() {
    let class = Fixture::new();
    let released_layout = "accepted = []\nconfigured = []\n";
    let layout = format!("{released_layout}on_demand = true\n");
    let layout = (".backlings/laid/minimal.toml", layout.as_str());
    let base_copy = format!(".backlings/laid/{FILE}");
    let pass = (".backlings/progress.toml", "[done.first]\n");

    class.zip("deleted.zip", &[layout, (&base_copy, STUB)]);
    class.zip("released.zip", &[(layout.0, released_layout)]);
    class.zip("uncommitted.zip", &[layout, pass]);
    class.zip("unopened.zip", &[layout, ("README.md", "")]);

    let report = class.dry_run();
    assert_eq!(report.matches("first: missing").count(), 3, "{report}");
    assert_has_all(&report, &["unopened.zip\n    first: not started"]);
}

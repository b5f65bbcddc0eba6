//! Tests that `grade` names every file that it skips.

use super::{Class, answer, assert_stderr_contains};

#[cfg(unix)]
#[test]
fn a_colon_in_a_directory_or_archive_name_does_not_hide_the_answer() {
    let (class, right) = (Class::new(), answer("42"));
    class.write(&[
        ("a/HW 1: arrays/first/first.rs", &right),
        ("a/HW 1: arrays/first/first.rs:Zone.Identifier", ""),
        ("a/HW 1: arrays/first/C:notes.txt", ""),
    ]);
    class.zip("b/try: 2.zip", &[("first.rs", &right)]);
    class.expect(0, &[("a", "passed", ""), ("b", "passed", "")]);
    let report = class.dry_run(&[]);
    let note = "note: skipped HW 1: arrays/first/C:notes.txt (a colon";
    assert!(report.contains(note), "{report}");
}

#[test]
fn each_skipped_entry_is_named() {
    let (class, right) = (Class::new(), answer("42"));
    let long = |size: usize| format!("{}/first.rs", "x".repeat(size));
    let cases = [
        (".old/first.rs".into(), "skipped .old (hidden)"),
        ("hw/target/first.rs".into(), "were read; skipped hw/target"),
        ("a\0/first.rs".into(), r"a\u{0} (the path contains a NUL"),
        (long(600), "xxx... (the path is too long)"),
        (long(2000), "xxx... (the path is too long)"),
    ];
    for (number, (path, _)) in cases.iter().enumerate() {
        class.zip(&format!("{number}.zip"), &[(path.as_str(), &right)]);
    }
    class.tar("above.tgz", "../first.rs", &right, right.len());
    class.write(&[(".ana/first.rs", &right), ("ben.cache/first.rs", &right)]);
    let report = class.dry_run(&[]);
    let mut sections = report.split("  [flagged]\n").skip(1);
    let expected = cases.iter().map(|(_, expected)| *expected);
    for expected in expected.chain(["skipped ../first.rs (the path leads outside"]) {
        let section = sections.next().unwrap();
        assert!(section.contains(expected), "{expected}\n{report}");
    }
    assert!(!report.contains("has no files"), "{report}");
    assert_stderr_contains(
        &class.grade(&["--dry-run"]),
        "not treated as submissions: .ana, ben.cache",
    );
}

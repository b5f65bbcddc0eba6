//! Tests `--due` and `--layout` on learning platforms' exports. `crates/grade` tests the other rules.

use super::{Class, answer, assert_stderr_contains};
use crate::support::stdout;

/// Asserts that an export has the same dry run unpacked, as a zip in the class directory, and as a
/// zip that is passed directly.
#[track_caller]
fn expect(layout: &str, files: &[(&str, &str)], expected: &str) {
    let options = ["--dry-run", "--due=2030-01-02"];
    let (unpacked, zipped) = (Class::new(), Class::new());
    unpacked.write(files);
    zipped.zip("export.zip", files);
    let direct = [
        &["--track=track", "grade", "class/export.zip"],
        &options[..],
    ]
    .concat();
    for output in [
        unpacked.grade(&options),
        zipped.grade(&options),
        zipped.0.run(&direct),
    ] {
        assert_stderr_contains(&output, &format!("(layout: {layout}"));
        assert_eq!(stdout(&output), expected);
    }
    assert!(!zipped.0.path().join("grades.jsonl").exists());
}

#[test]
fn blackboard_receipts_name_the_students_and_the_latest_attempt_counts() {
    let (old, new) = (&answer("1"), &answer("42"));
    expect(
        "Blackboard",
        &[
            ("HW_1_a_r_attempt_2030-01-01-12-00-00_first.rs", old),
            ("HW_1_a_r_attempt_2030-01-03-00-00-01_First.rs", new),
            (
                "HW_1_a_r_attempt_2030-01-03-00-00-01.txt",
                "Name: Ana Ruiz (a_r)\r\n",
            ),
            ("HW_1_ben_attempt_2030-01-01-12-00-00_first.rs", new),
            (
                "HW_1_ben_attempt_2030-01-02-23-59-00.txt",
                "Name: Ben (ben)\n",
            ),
        ],
        "HW_1_a_r  Ana Ruiz  [late]
    first: First.rs
HW_1_ben  Ben  [flagged]
    first: first.rs
    first: note: the latest attempt has no answer, so an earlier attempt was used
",
    );
}

#[test]
fn gradescope_metadata_names_the_students() {
    let metadata = "---
submission_1:
  :submitters:
  - :name: 'Ana O''Neil'
    :sid: '007'
  - :name: Ben
  :created_at: 2030-01-02 17:00:00.000000000 -08:00
  :history:
  - :name: Not a submitter
submission_2:
  :submitters:
  - :name: Cy
  :created_at: 2030-01-02 17:00:00.000000000 Z
";
    expect(
        "Gradescope",
        &[
            ("assignment_9_export/submission_metadata.yml", metadata),
            ("assignment_9_export/submission_1/first.rs", &answer("1")),
            ("assignment_9_export/submission_2/first.rs", &answer("2")),
        ],
        "submission_1  Ana O'Neil  Ben  [late]\n    first: first.rs\nsubmission_2  Cy\n    first: first.rs\n",
    );
}

#[test]
fn numbers_in_ordinary_names_are_not_mistaken_for_canvas_ids() {
    for names in [
        ["hw_2030_1_ana.zip", "hw_2030_2_ben.zip"],
        ["ana_2030_1_hw.zip", "ben_2030_1_hw.zip"],
        ["cs_101_1_ana.zip", "cs_102_2_ben.zip"],
    ] {
        let class = Class::new();
        for name in names {
            class.zip(name, &[("first.rs", answer("42"))]);
        }
        let expected = names.map(|name| format!("{name}\n    first: first.rs\n"));
        assert_eq!(class.dry_run(&[]), expected.concat());
        assert!(
            class
                .dry_run(&["--layout=canvas"])
                .contains(".zip!/first.rs")
        );
        assert_stderr_contains(&class.grade(&["--layout=moodle"]), "is not a Moodle export");
    }
}

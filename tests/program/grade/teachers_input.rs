//! Tests that another run keeps the deadline and the comments in the feedback files.

use std::fs;

use super::{Class, answer, assert_stderr_contains};
use crate::support::{Exercise, TestProject, stderr, stdout, write};

/// Returns a Blackboard export in which only Ben has submitted after January 2.
fn blackboard() -> Class {
    let exercises = ["first", "second"].map(Exercise::answer);
    let class = Class(TestProject::course(&exercises));
    class.write(&[
        ("hw_ana_attempt_2030-01-01-12-00-00_essay.pdf", ""),
        ("hw_ben_attempt_2030-01-05-12-00-00_essay.pdf", ""),
    ]);
    class
}

/// Returns the number of late submissions, and the notes.
fn late(class: &Class, args: &[&str]) -> (usize, String) {
    let output = class.grade(&[args, &["--format=json"]].concat());
    let json: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    let submissions = json["submissions"].as_array().unwrap().iter();
    let late = submissions.filter(|it| it["late"] == true).count();
    (late, stderr(&output))
}

#[test]
fn the_deadline_is_kept_for_the_same_exercises_until_it_is_cleared() {
    let class = blackboard();
    assert_eq!(late(&class, &["first", "--due=2030-01-02"]).0, 1);

    class.write(&[("hw_cy_attempt_2030-01-06-12-00-00_essay.pdf", "")]);
    assert!(class.dry_run(&["first"]).contains("[late]"));
    for args in [&["first"][..], &["first", "--force"]] {
        let (count, notes) = late(&class, args);
        assert_eq!(count, 2);
        assert!(notes.contains("deadline, 2030-01-02 23:59"), "{notes}");
    }

    assert_eq!(late(&class, &["first", "--due=none"]).0, 0);
    assert_eq!(late(&class, &["first"]).0, 0);

    assert_eq!(late(&class, &["first", "--due=2030-01-02"]).0, 2);
    let (count, notes) = late(&class, &["second"]);
    assert_eq!(count, 0);
    assert!(notes.contains("set for other exercises"), "{notes}");
}

#[test]
fn the_deadline_is_not_kept_for_another_class_with_one_student_in_common() {
    let class = blackboard();
    assert_eq!(late(&class, &["first", "--due=2030-01-02"]).0, 1);

    fs::remove_dir_all(class.path("")).unwrap();
    class.write(&[
        ("hw_ben_attempt_2030-09-01-12-00-00_essay.pdf", ""),
        ("hw_cy_attempt_2030-09-01-12-00-00_essay.pdf", ""),
    ]);
    let (count, notes) = late(&class, &["first"]);
    assert_eq!(count, 0);
    assert!(notes.contains("set for other students"), "{notes}");
}

#[test]
fn the_late_marks_in_a_journal_of_release_0_18_are_kept() {
    let class = blackboard();
    let journal = r#"{"grades_version":1,"course":"0","class":"0","partition":{"number":1,"of":1},"submissions":1,"finished":true,"layout":"blackboard"}
{"submission":"hw_ben","late":true,"results":[{"exercise":"first","verdict":"missing","passed":0,"tests":0,"reason":"","key":""}]}
"#;
    write(&class.0.path().join("grades.jsonl"), journal);

    assert_eq!(late(&class, &["first"]).0, 1);
    assert_eq!(late(&class, &["first"]).0, 1);
    assert_eq!(late(&class, &["first", "--due=none"]).0, 0);
}

#[test]
fn comments_in_feedback_files_survive_a_new_verdict_and_reach_moodle() {
    let class = Class::new();
    let submission = "Ana_7_assignsubmission_file";
    let file = format!("{submission}/first.rs");
    let out = class.0.path().join("out");
    let feedback = out.join(format!("{submission}.txt"));
    class.write(&[(&file, &answer("40"))]);
    class.grade(&["--feedback=out"]);

    let commented = fs::read_to_string(&feedback).unwrap() + "Off by two.\n";
    write(&feedback, &commented);
    class.grade(&["--feedback=out"]);
    assert_eq!(fs::read_to_string(&feedback).unwrap(), commented);

    // An editor on Windows may save the file like this.
    write(
        &feedback,
        &format!("\u{feff}{}", commented.replace('\n', "\r\n")),
    );
    class.write(&[(&file, &answer("42"))]);
    class.grade(&["--feedback=out"]);
    for path in [
        feedback,
        out.join(format!("moodle/{submission}/feedback.txt")),
    ] {
        assert_eq!(
            fs::read_to_string(path).unwrap(),
            "Feedback for Ana\nPassed 1 of 1 exercise.\n\n\
             first: passed (2 of 2 tests passed)\nOff by two.\n"
        );
    }
}

#[test]
fn an_empty_roster_is_an_error() {
    for roster in [
        "",
        "\u{feff}---\n",
        "--- {}\n",
        "submission_1:\n  :submitters: []\n",
    ] {
        let class = Class::new();
        class.write(&[
            ("submission_metadata.yml", roster),
            ("submission_1/first.rs", &answer("42")),
        ]);

        let output = class.grade(&[]);

        assert_eq!(output.status.code(), Some(2), "{roster:?}");
        assert_stderr_contains(&output, "an empty submission_metadata.yml");
        assert_eq!(stdout(&output), "");
    }
}

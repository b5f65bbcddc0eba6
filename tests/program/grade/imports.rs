//! Tests the output that Canvas and Moodle import.

use std::fs;

use super::{Class, answer, assert_stderr_contains};
use crate::support::{Exercise, TestProject, stdout};

#[test]
fn canvas_gets_one_score_per_student_and_only_its_own_user_ids() {
    let class = Class(TestProject::course(
        &["first", "second", "third"].map(Exercise::answer),
    ));
    class.write(&[
        ("team_1_5101_900001_first.rs", &answer("42")),
        ("anon_12abc_900002_essay.pdf", ""),
        ("Points Possible/essay.pdf", ""),
    ]);
    let report = class.grade(&["--format=canvas", "--assignment=HW 1", "--points=20"]);
    let expected = r#"Student,ID,SIS User ID,SIS Login ID,Section,"HW 1"
Points Possible,,,,,20
"points possible","","","",,0
"anon","","","",,0
"team_1","5101","","",,6.67
"#;
    assert_eq!(stdout(&report), expected.replace('\n', "\r\n"));
    let merge = |format| class.0.run(&["grade", "--merge", "grades.jsonl", format]);
    let unscaled = stdout(&merge("--format=canvas"));
    assert!(
        unscaled.contains("Possible,,,,,3\r\n") && unscaled.ends_with(",,1\r\n"),
        "{unscaled}"
    );
    for rejected in [merge("--format=moodle"), class.grade(&["--format=moodle"])] {
        assert_stderr_contains(&rejected, "needs the participant numbers");
        assert_eq!(rejected.status.code(), Some(2));
    }
    for points in ["--points=0", "--points=NaN", "--points=inf"] {
        assert_eq!(class.grade(&[points]).status.code(), Some(2));
    }
}

#[test]
fn gradescope_ids_go_into_the_sis_columns_for_canvas() {
    let class = Class::new();
    let metadata = "submission_1:\n  :submitters:\n  - :name: Ana\n    :sid: '17'\n  \
                    - :name: Ben\n    :email: b@example.org\n";
    class.write(&[
        ("submission_metadata.yml", metadata),
        ("submission_1/essay.pdf", ""),
    ]);
    let report = stdout(&class.grade(&["--format=canvas"]));
    assert_eq!(
        report.lines().skip(2).collect::<Vec<_>>(),
        [
            r#""Ana","","17","",,0"#,
            r#""Ben","","","b@example.org",,0"#
        ]
    );
}

#[test]
fn moodle_gets_a_worksheet_and_a_zip_of_feedback() {
    let class = Class::new();
    class.write(&[
        ("Zoë_R_201_assignsubmission_file/first.rs", &answer("42")),
        ("Ben_202_assignsubmission_file_essay.pdf", ""),
        ("Default group_assignsubmission_file/essay.pdf", ""),
    ]);
    let output = class.grade(&["--format=moodle", "--points=100", "--feedback=out"]);
    assert_eq!(
        stdout(&output),
        "Identifier,Full name,Grade,Last modified (grade)\r\n\
         Participant 202,\"Ben\",0,\r\nParticipant 201,\"Zoë_R\",100,\r\n"
    );
    assert_stderr_contains(&output, "left Default group_assignsubmission_file out of");

    let out = class.0.path().join("out");
    let archive = rawzip::ZipArchive::from_slice(fs::read(out.join("moodle.zip")).unwrap());
    let archive = archive.unwrap();
    let files = archive.entries().map(|record| {
        let record = record.unwrap();
        let entry = archive.get_entry(record.wayfinder()).unwrap();
        let path = str::from_utf8(record.file_path().as_bytes()).unwrap();
        (path.to_string(), entry.data().to_vec())
    });
    let expected = [
        ("Ben_202", "Ben_202.txt"),
        ("Zoë R_201", "Zoë_R_201_assignsubmission_file.txt"),
    ];
    let expected = expected.map(|(student, plain)| {
        let path = format!("{student}_assignsubmission_file/feedback.txt");
        (path, fs::read(out.join(plain)).unwrap())
    });
    assert_eq!(files.collect::<Vec<_>>(), expected);
}

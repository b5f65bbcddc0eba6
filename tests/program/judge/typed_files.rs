//! Tests that nothing in a learner's file is silently ignored.

#[cfg(unix)]
mod official;

use std::fs;

use crate::support::kit::REPORT_EVENT;
use crate::support::{Exercise, TestProject, stdout, write};

const TESTS: &str = r#"#[test]
fn has_the_answer() {
    assert!(String::from_utf8_lossy(include_bytes!("a.json")).contains(": 42"));
}
"#;

fn project() -> TestProject {
    let toml = "kind = \"files\"\nfiles = [\"a.json\"]\n";
    let mut exercise = Exercise::answer("config").with_toml(toml);
    let files = [("a.json", "{\"a\": [0]}\n"), ("tests.rs", TESTS)];
    exercise.files = Vec::from(files.map(|(name, text)| (name.into(), text.into())));
    exercise.solution = vec![("a.json".into(), "{\"a\": 42}\n".into())];
    TestProject::new(&[exercise])
}

/// Saves an answer, checks the exit code, and returns the verdict.
fn judge(project: &TestProject, answer: impl AsRef<[u8]>, expected: i32) -> String {
    fs::write(project.folder("config").join("a.json"), answer).unwrap();
    let (code, verdict) = project.verdict("config");
    assert_eq!(code, expected, "{verdict}");
    verdict.to_string()
}

#[test]
fn pasted_punctuation_is_named_if_the_tests_fail() {
    let project = project();
    assert!(judge(&project, "{“a”: 1}", 1).contains("a.json:1 has a curly quote"));
    assert!(!judge(&project, "{“a”: 42}", 0).contains("curly"));
}

#[test]
fn invisible_characters_and_the_encoding_are_named() {
    let project = project();
    let said = judge(
        &project,
        "\u{feff}{\r\n\"é\":\u{a0}42, \"👩\u{200d}💻\": 1\u{200b}}",
        1,
    );
    assert!(
        said.contains("a.json:2:5 has an invisible no-break space (U+00A0)"),
        "{said}"
    );
    assert!(
        said.contains("zero-width space (U+200B). Delete it"),
        "{said}"
    );
    assert_eq!(said.matches("invisible").count(), 2, "{said}");

    let utf16 = "\u{feff}{\"a\": 42}"
        .encode_utf16()
        .flat_map(u16::to_le_bytes);
    let said = judge(&project, Vec::from_iter(utf16), 1);
    assert!(said.contains("a.json looks like UTF-16"), "{said}");
}

#[test]
fn a_repeated_key_and_an_unread_file_get_notes_but_still_pass() {
    let project = project();
    write(&project.folder("config").join("b.json"), "{}");
    write(&project.folder("config").join(".dockerignore"), ".git");
    let said = judge(
        &project,
        "{\"a\": {\"b\": \"}\"}, \"b\": \"a\",\n\"a\": 42}",
        0,
    );
    assert!(
        said.contains(r#"a.json:2 has the key \"a\" twice"#),
        "{said}"
    );
    assert!(said.contains("The tests ignore b.json"), "{said}");
    assert!(said.contains("The tests ignore .dockerignore"), "{said}");
}

#[test]
fn a_query_in_a_schema_gets_a_note() {
    let schema = "-- It's a comment; SELECT 1;
        CREATE VIEW é AS SELECT '; SELECT' /* ; SELECT */;
        CREATE TRIGGER t INSTEAD OF INSERT ON é BEGIN SELECT CASE WHEN 1 THEN 2 END; SELECT 3; END;
        BEGIN; -- Try it.
        select * from é";
    let toml = "kind = 'files'\nfiles = ['schema.sql']\n";
    let mut exercise = Exercise::answer("tables").with_toml(toml);
    let files = [
        ("schema.sql", schema),
        ("tests.rs", "#[test]\nfn runs() {}"),
    ];
    exercise.files = Vec::from(files.map(|(name, text)| (name.into(), text.into())));
    exercise.solution = exercise.files[..1].into();
    let said = TestProject::new(&[exercise])
        .verdict("tables")
        .1
        .to_string();
    assert!(said.contains("ignore the query at schema.sql:5."), "{said}");
}

#[test]
fn a_note_keeps_its_table_and_a_scratch_query_is_not_called_ignored() {
    let tests = r#"#[test]
        fn runs() {
            report(r"{'event':'note','text':'1 row\n| name |\n| Al   |'}");
        }"#;
    let mut exercise =
        Exercise::answer("tables").with_toml("kind = 'files'\nfiles = ['schema.sql']\n");
    let files = [
        ("schema.sql", "-- name: scratch\r\nSELECT 'Al';"),
        ("tests.rs", &[tests, REPORT_EVENT].concat()),
    ];
    exercise.files = Vec::from(files.map(|(name, text)| (name.into(), text.into())));
    exercise.solution = exercise.files[..1].into();
    let said = stdout(&TestProject::new(&[exercise]).run(&["run", "tables"]));
    assert!(said.contains("1 row\n  | name |\n  | Al   |\n"), "{said}");
    assert!(!said.contains("ignore"), "{said}");
}

#[test]
fn a_formatted_stub_is_not_started() {
    let project = project();
    write(
        &project.folder("config").join("a.json"),
        "{\n  \"a\": [\n    0\n  ]\n}\n",
    );
    let said = crate::support::stdout(&project.run(&["run", "config"]));
    assert!(said.contains("Not started"), "{said}");
}

#[cfg(unix)]
#[test]
fn a_misspelled_project_language_gets_a_note() {
    assert_language_notes(&[("Pyton", true)]);
}

#[cfg(unix)]
#[test]
fn a_languages_nickname_gets_a_note_but_another_language_does_not() {
    assert_language_notes(&[("golang", true), ("ruby", false)]);
}

#[cfg(unix)]
fn assert_language_notes(cases: &[(&str, bool)]) {
    let project = TestProject::course(&[]);
    project.write_project_course_with(Vec::new());
    assert!(project.init(&[]).status.success());
    let config = project.workspace().join("projects/counter/backlings.toml");
    for &(name, is_typo) in cases {
        write(
            &config,
            &format!("language = '{name}'\nbuild = ['false']\nstart = ['true']"),
        );
        let said = project.verdict("one").1.to_string();
        assert_eq!(said.contains("unknown language"), is_typo, "{said}");
    }
}

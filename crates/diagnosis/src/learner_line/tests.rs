//! Tests with real messages.

use backlings_judge::{Diagnostic, Level, RunNote};

use super::*;

/// Checks the line that each message points to. Zero stands for none.
#[track_caller]
fn check(name: &str, source: &str, cases: &[(usize, &str)]) {
    let from_windows = format!("\u{feff}{}", source.replace('\n', "\r\n"));
    for source in [source, &from_windows] {
        let texts = [Text::new(&File::new(name, source))];
        for &(expected, message) in cases {
            let failure = Failure {
                message: message.into(),
                ..Failure::default()
            };
            let found = find(&failure, &texts, Values::FromFiles).map_or(0, |line| line.number);
            assert_eq!(found, expected, "{message}");
        }
    }
}

#[test]
fn a_value_that_a_lab_observed_points_to_no_line() {
    let texts = [Text::new(&File::new("main.tf", "cidr = \"10.0.0.0/16\"\n"))];
    let failure = Failure {
        message: "a rule is missing\nactual:   tcp 9090 from 10.0.0.0/16".into(),
        ..Failure::default()
    };

    assert!(find(&failure, &texts, Values::FromFiles).is_some());
    assert!(find(&failure, &texts, Values::Observed).is_none());
}

#[test]
fn a_value_or_a_parsers_line_is_found() {
    let manifests = "\
containers:
- name: a
# shop:latest
- name: b
  image: shop:latest
";
    check(
        "manifests.yaml",
        manifests,
        &[
            (5, r#"expected the image "a", got "shop:latest""#),
            (2, "no container is named `a` (try `b`)"),
            (
                0,
                "expected `b` to be ready, got 0\n  0 s  shop:latest starts",
            ),
            (4, "did not find expected key at line 4 column 5"),
            (0, "did not find expected key at line 99 column 5"),
        ],
    );
}

#[test]
fn an_ignored_key_is_found_by_its_path() {
    let source = "\
name: a
tags:
- id: 1
  # name: b
  name: c
info: { titel: d }
";
    let texts = [Text::new(&File::new("a.yaml", source))];
    let line =
        |note: &str| ignored_key::find(&[RunNote::Remark(note.into())], &texts).map(|it| it.number);

    assert_eq!(line("a.yaml: The tests ignore `tags.name`."), Some(5));
    assert_eq!(line("a.yaml: The tests ignore `info.titel`."), Some(6));
    assert_eq!(line("a.yaml: The tests ignore `info.name`."), None);
    assert_eq!(line("The simulator ignores `name`."), None);
}

#[test]
fn a_terraform_address_points_into_its_block() {
    let module = r#"resource "aws_vpc" "this" {
  tags = { a = var.cidr }
  cidr = "10.0.0.0/8"
}
output "id" {
  value = 1
  # `size`
}
resource "a" "b" { size = 1 }
"#;
    check(
        "main.tf",
        module,
        &[
            (3, "aws_vpc.this: aws_vpc has no argument `cidr`"),
            (3, "module.vpc.aws_vpc.this[0]: 10.0.0.0/8 is too large"),
            (1, "aws_vpc.this: aws_vpc requires `tags`"),
            (6, "output.id: expected `size`, got 1"),
            (9, "a.b: it is invalid"),
            (5, "main.tf, line 5: invalid expression"),
        ],
    );
}

#[test]
fn a_wrong_result_points_to_its_query() {
    check(
        "queries.sql",
        "-- name: old\n-- The titles.\nSELECT title\nFROM books;",
        &[
            (3, "old returns the wrong result"),
            (4, "queries.sql:4: old failed"),
            (4, "queries.sql:3: SQLite says: no such table: books"),
            (0, "new returns `books`"),
        ],
    );
}

#[test]
fn only_a_warning_about_code_that_never_runs_explains_a_failure() {
    let files = [File::new("main.rs", "\n  serve(app);")];
    let trace = |note: &str| {
        let warning = Diagnostic {
            level: Level::Warning,
            rendered: format!("warning: unused\n  = note: {note}"),
            location: Some("projects/a/main.rs:2:3".into()),
        };
        telling_warning(&[warning], "projects/a", &files)
    };

    let unawaited = trace("futures do nothing unless you `.await` or poll them");
    assert_eq!(unawaited.unwrap().frame.unwrap().code, "serve(app);");
    assert_eq!(trace("this `Result` may be an `Err` variant"), None);
}

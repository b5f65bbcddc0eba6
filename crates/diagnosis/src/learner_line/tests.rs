//! Tests with the simulators' real messages.

use backlings_judge::{Diagnostic, Level};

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
fn a_path_is_followed_in_the_object_that_the_message_names() {
    let manifests = "\
apiVersion: v1
kind: Deployment
spec:
  containers:
  - name: a
  # shop:latest
  - name: b
    image: shop:latest
    ports: [{ containerport: 80 }]
---
kind: Service
spec:
  ports:
    targetPort: 80
";
    check(
        "manifests.yaml",
        manifests,
        &[
            (1, r#"no matches for kind "Deployment" in version "v1""#),
            (
                5,
                "The Deployment is invalid: spec.containers[0].image: Required value",
            ),
            (
                9,
                r#"unknown field "spec.containers[1].ports[0].containerport""#,
            ),
            (12, "The Service is invalid: spec.selector: Required value"),
            (
                13,
                "as a Service: cannot unmarshal spec.ports: invalid type",
            ),
            (8, r#"expected the image "a", got "shop:latest""#),
            (14, "expected it to reach a pod on port 8080, got port 80"),
            (0, "spec.selector: Required value"),
            (
                0,
                "expected `b` to be ready, got 0\n  0 s  shop:latest starts",
            ),
        ],
    );
}

#[test]
fn a_key_is_found_unless_it_is_missing() {
    let workflow = "\
jobs:
  test:
    runs_on: ubuntu
    steps:
      - run: a
        run: b
";
    check(
        "ci.yml",
        workflow,
        &[
            (3, "`jobs.test` has the unknown key `runs_on`"),
            (3, "jobs.yml: the unknown key `jobs.test.runs_on`."),
            (2, "`jobs.test` needs the key `run`"),
            (3, "no runner has the label `ubuntu` (try `a`)"),
            (6, "duplicate key `run` at line 5 column 9"),
            (4, "did not find expected key at line 4 column 5"),
            (0, "did not find expected key at line 99 column 5"),
        ],
    );
}

#[test]
fn a_path_is_followed_into_flow_collections_and_not_into_strings() {
    let compose = "\
notes: |
  web:
    image: a
web: {
  image: b,
  ports: [
    80,
    eighty ] }
";
    check(
        "compose.yaml",
        compose,
        &[(5, "web.image: not found"), (8, "web.ports[1]: invalid")],
    );
}

#[test]
fn deep_nesting_does_not_overflow_the_stack() {
    for (name, start, open, close) in [
        ("a.yaml", "a: ", "[", "]"),
        ("a.yaml", "", "- ", ""),
        ("a.tf", "a = ", "(", ")"),
        ("a.tf", "a = ", "\"${", "}\""),
        ("a.tf", "a = ", "{ b = f(", ") }"),
        ("a.tf", "", "a {\n", "}\n"),
    ] {
        let source = format!("{start}{}1{}", open.repeat(2000), close.repeat(2000));
        check(name, &source, &[(0, "x.y: invalid")]);
    }
}

#[test]
fn a_prometheus_rule_is_found_by_its_number() {
    let rules = "\
groups:
  - name: shop
    rules:
      - expr: up
      - for: 3 minutes
        expr: up = 0
";
    check(
        "rules.yml",
        rules,
        &[
            (5, "group shop, rule 2: `for`: not a duration"),
            (6, "group shop, rule 2: unexpected `=`"),
        ],
    );
}

#[test]
fn a_terraform_error_points_into_its_block() {
    let module = r#"locals {
  zone = var.zones[9]
}
resource "aws_vpc" "this" {
  tags = { a = var.cidr }
  cidr = var.cdir
}
output "id" {
  value = 1
}
output "id" {}
"#;
    check(
        "main.tf",
        module,
        &[
            (2, "a = 1\nlocal.zone: a list of length 2 has no element 9"),
            (6, "aws_vpc.this: aws_vpc has no argument `cidr`"),
            (6, "module.vpc.aws_vpc.this[0]: var.cdir is not declared"),
            (4, "aws_vpc.this: aws_vpc requires `tags`"),
            (11, "main.tf: output.id is declared twice"),
            (5, "main.tf, line 5: invalid expression"),
        ],
    );
}

#[test]
fn a_bracket_in_a_terraform_string_is_only_text() {
    let module = r#"resource "a" "one" {
  script = <<-END
}
resource "a" "two" {
  END
  size = "(" # {
}
resource "a" "two" { size = 1 }
"#;
    check(
        "main.tf",
        module,
        &[(6, "a.one: `size` is invalid"), (8, "a.two: it is invalid")],
    );
}

#[test]
fn a_dockerfile_error_points_to_its_instruction() {
    let dockerfile = "FROM a\nCOPY . .\nRUN b \\\n  && c\nCMD ['d']\nHEALTHCHECK \\\nCMD e\n";
    check(
        "Dockerfile",
        dockerfile,
        &[
            (3, "c failed\n  in: RUN b && c\n  in: COPY . ."),
            (
                2,
                "\n  in: RUN b && c\n  first step that missed the cache: COPY . .",
            ),
            (5, r#"starting a container: exec "[d]": not found"#),
            (6, r#"running the health check: exec "e": not found"#),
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

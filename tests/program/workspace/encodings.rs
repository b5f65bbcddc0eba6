//! Saves every kind of file that users edit in every encoding that their editors and shells use.

use std::fs;

use backlings_workspace::{Workspace, setup};

use crate::support::fixtures::projects::{SH_CONFIG, script};
use crate::support::kit::project_with_kit;
use crate::support::{Exercise, TestProject, one_line, stderr, stdout, write};
use Encoding::{Utf8, Utf8WithBom, Utf16Be, Utf16Le, Utf16WithoutBom, Windows1252};

#[derive(Clone, Copy, Debug)]
enum Encoding {
    Utf8,
    Utf8WithBom,
    Utf16Le,
    Utf16Be,
    Utf16WithoutBom,
    Windows1252,
}

impl Encoding {
    /// Encodes text with Windows line endings.
    fn encode(self, text: &str) -> Vec<u8> {
        let text = text.replace('\n', "\r\n");
        let marked = format!("\u{feff}{text}");
        match self {
            Self::Utf8 => text.into(),
            Self::Utf8WithBom => marked.into(),
            Self::Utf16Le => marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            Self::Utf16Be => marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            Self::Utf16WithoutBom => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            Self::Windows1252 => text.chars().map(|it| u8::try_from(it).unwrap()).collect(),
        }
    }
}

/// The encodings that must work, and those that must get a message.
type Rule = (&'static [Encoding], &'static [Encoding]);

const STRICT: Rule = (
    &[Utf8, Utf8WithBom, Utf16Le, Utf16Be],
    &[Utf16WithoutBom, Windows1252],
);
const LOSSY: Rule = (&[Utf8, Utf8WithBom, Utf16Le, Utf16Be, Windows1252], &[]);
const COMPILED: Rule = (&[Utf8, Utf8WithBom], &[Utf16Le, Utf16WithoutBom]);

struct Kind {
    project: fn() -> TestProject,
    /// The file's path in the test's directory.
    path: &'static str,
    text: String,
    observe: fn(&TestProject) -> String,
    /// What is only observed if the file was understood.
    expected: &'static str,
    rule: Rule,
}

fn kinds() -> Vec<Kind> {
    let first = Exercise::answer("first");
    vec![
        Kind {
            project: TestProject::with_two_exercises,
            path: "workspace/backlings.toml",
            text: "poll = true\n'café' = 1\n".into(),
            observe: |project| {
                setup::read_settings(&Workspace::at(&project.workspace())).1[0].to_string()
            },
            expected: "`café` in backlings.toml",
            rule: STRICT,
        },
        Kind {
            project: solved_project,
            path: "workspace/projects/counter/backlings.toml",
            text: format!("{SH_CONFIG}# café\n"),
            observe: |project| said(project, &["run", "one"]),
            expected: "Passed",
            rule: STRICT,
        },
        Kind {
            project: solved_project,
            path: "workspace/projects/counter/.gitignore",
            text: "main.sh\n# café\n".into(),
            observe: |project| {
                backlings_judge::list_project(&project.own(""))
                    .unwrap()
                    .ignored
                    .concat()
            },
            expected: "main.sh",
            rule: LOSSY,
        },
        Kind {
            project: TestProject::with_two_exercises,
            path: "workspace/exercises/01_basics/first/first.rs",
            text: format!("{}// café\n", first.solution[0].1),
            observe: |project| said(project, &["run", "first"]),
            expected: "Passed",
            rule: COMPILED,
        },
        Kind {
            project: query_exercise,
            path: "workspace/exercises/01_basics/query/queries.sql",
            text: "-- name: drinks\nSELECT 'café';\n".into(),
            observe: |project| said(project, &["run", "query"]),
            expected: "Passed",
            rule: STRICT,
        },
        Kind {
            project: design_interview,
            path: "workspace/interviews/url_shortener-1/capacity.ini",
            text: "[estimates]\ncafé = 1\n".into(),
            observe: |project| said(project, &["mock", "check"]),
            expected: "Line 2: `café`",
            rule: STRICT,
        },
        Kind {
            project: TestProject::with_two_exercises,
            path: "track/exercises/01_basics/first/exercise.toml",
            text: first.toml.replace("Look at first", "Have a café"),
            observe: |project| {
                said(project, &["hint", "first"]) + &said(project, &["hint", "first", "--again"])
            },
            expected: "Have a café",
            rule: STRICT,
        },
        Kind {
            project: gradescope_export,
            path: "class/submission_metadata.yml",
            text: "submission_1:\n  :submitters:\n  - :name: Zoë\n".into(),
            observe: |project| said(project, &["grade", "class", "--track=track", "--dry-run"]),
            expected: "submission_1 Zoë",
            rule: STRICT,
        },
    ]
}

#[test]
fn a_file_is_understood_or_the_message_says_to_save_it_as_utf8() {
    let mut wrong = Vec::new();
    for kind in kinds() {
        let project = (kind.project)();
        let observe = |encoding: &Encoding| {
            fs::write(project.path().join(kind.path), encoding.encode(&kind.text)).unwrap();
            (kind.observe)(&project)
        };

        let (accepted, rejected) = kind.rule;
        for encoding in accepted {
            let observed = observe(encoding);
            if !observed.contains(kind.expected) || observed.contains("UTF-") {
                wrong.push(format!("{} in {encoding:?}: {observed}", kind.path));
            }
        }

        let name = kind.path.rsplit('/').next().unwrap();
        for encoding in rejected {
            let observed = observe(encoding);
            if !observed.contains(name) || !observed.contains("ave it as UTF-8") {
                wrong.push(format!("{} in {encoding:?}: {observed}", kind.path));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

fn said(project: &TestProject, args: &[&str]) -> String {
    let output = project.run(args);
    one_line(&(stdout(&output) + &stderr(&output)))
}

fn solved_project() -> TestProject {
    let project = TestProject::with_script_project();
    write(&project.own("main.sh"), &script("one"));
    project
}

fn design_interview() -> TestProject {
    let project = TestProject::official_without_files(&[]);
    project.succeed(&["mock", "design", "url_shortener"]);
    project
}

fn gradescope_export() -> TestProject {
    let project = TestProject::course(&[Exercise::answer("first")]);
    write(&project.path().join("class/submission_1/first.rs"), "");
    project
}

/// Creates an exercise whose tests read a query file with the kit.
fn query_exercise() -> TestProject {
    const TESTS: &str = r#"#[test]
fn selects_the_drink() {
    let queries = learner_files::Queries::read("queries.sql", &["drinks"]);
    assert!(queries.all("drinks").any(|it| it.text.contains("'café'")));
}
"#;

    let mut exercise = Exercise::answer("query")
        .with_toml("kind = 'files'\nfiles = ['queries.sql']\ngroup = 'own'\n");
    exercise.files = vec![
        ("queries.sql".into(), String::new()),
        ("tests.rs".into(), TESTS.into()),
    ];
    exercise.solution = vec![(
        "queries.sql".into(),
        "-- name: drinks\nSELECT 'café';\n".into(),
    )];
    project_with_kit(&[exercise], &["learner-files", "test-events"])
}

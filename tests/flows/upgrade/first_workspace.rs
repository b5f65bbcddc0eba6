//! Tests that a workspace written by the first release still opens without losing data. The fixtures are exact
//! copies of that release's files, so do not edit them.

use std::fs;

use crate::support::{Exercise, TestProject, stderr, stdout, write};

const PROGRESS: &str = r#"# What you did in this workspace; kept by backlings.
format_version = 1
track = TRACK
roadmap = "full"
current = "second"
history_bytes = 477

[plan]
start = "2026-01-05"
hours = 8

[done.first]
at = "2026-01-07T20:23:51.151289715Z"
hash = "dea5ecacf15882505f17b02f323f79ce"

[hints]
first = 1

[review]
first = "2026-02-07T20:23:51.576935685Z"

# end of progress
"#;

const HISTORY: &str = r#"{"at":"2026-01-07T20:23:49.71581705Z","exercise":"first","verdict":"tests_failed","compile_ms":534,"run_ms":216,"hash":"bf054569bb0c59f686e13553ef034847"}
{"at":"2026-01-07T20:23:49.817751521Z","exercise":"first","event":"hint","shown":1}
{"at":"2026-01-07T20:23:51.151289715Z","exercise":"first","verdict":"passed","compile_ms":499,"run_ms":120,"hash":"dea5ecacf15882505f17b02f323f79ce"}
{"at":"2026-02-07T20:23:51.576935685Z","exercise":"first","event":"review"}
{"at":"2026-02-07T20:23:51.900039061Z","exercise":"second","event":"reset"}
"#;

/// The path and content of each file under `.backlings`.
const FILES: [(&str, &str); 7] = [
    ("progress.toml", PROGRESS),
    ("history.jsonl", HISTORY),
    (
        "attempts/01_basics/first/2026-01-07T20-23-51Z/attempt.toml",
        "why = \"passed\"\nat = \"2026-01-07T20:23:51.151289715Z\"\nhash = \"dea5ecacf15882505f17b02f323f79ce\"\n",
    ),
    (
        "attempts/01_basics/first/2026-01-07T20-23-51Z/first.rs",
        "// what passed\n",
    ),
    (
        "mocks/20260207T202351Z-coding.toml",
        "kind = \"coding\"\nstarted = \"2026-02-07T20:23:51.936934696Z\"\nminutes = 5\nended = \"2026-02-07T20:23:52.026385172Z\"\n\n[[problem]]\nname = \"first\"\n",
    ),
    (
        "cache/activity.json",
        r#"{"version":1,"zone":"+00","bytes":0,"tail":"","activity":{"exercises":{"first":{"seconds":1,"attempts":9,"hints":1,"first_pass":null,"rounds":[],"open":null,"last":null}},"days":{},"last":null}}"#,
    ),
    (
        "cache/misconceptions.json",
        r#"{"first":{"hash":"00","name":"off_by_one","told":false}}"#,
    ),
];

#[test]
fn a_workspace_from_the_first_release_opens_without_data_loss() {
    let project = TestProject::new(&["first", "second"].map(Exercise::answer));
    let state = project.workspace().join(".backlings");
    // The first release did not record which course had created the workspace.
    fs::remove_file(state.join("laid/courses")).unwrap();
    let course = toml::Value::from(project.course_dir().to_str().unwrap()).to_string();
    for (name, text) in FILES {
        write(&state.join(name), &text.replace("TRACK", &course));
    }
    let opened = project.run(&["progress", "--exercises"]);
    assert_eq!(opened.status.code(), Some(0));
    assert_eq!(
        stderr(&opened),
        "",
        "no file should be reported as corrupted"
    );
    let (_, progress) = project.json(&["progress"]);
    let first = &progress["exercises"][0];
    assert_eq!(
        (&first["attempts"], &first["hints"]),
        (&2.into(), &1.into())
    );
    assert_eq!(first["status"], "done");
    assert_eq!(progress["current"], "second");
    assert_eq!(project.json(&["review"]).1["begun"][0], "first");
    let (_, mocks) = project.json(&["mock"]);
    assert_eq!(mocks["mocks"][0]["problems"][0]["name"], "first");
    let update = stdout(&project.run(&["update"]));
    assert!(update.contains("up to date"), "{update}");
    let restored = project.run(&["restore", "first"]);
    assert_eq!(restored.status.code(), Some(0), "{}", stderr(&restored));
    let text = fs::read_to_string(project.file("first")).unwrap();
    assert_eq!(text, "// what passed\n");
    let now = fs::read_to_string(state.join("progress.toml")).unwrap();
    assert!(now.contains("format_version = 2\n"), "{now}");
    assert!(now.contains("start = \"2026-01-05\"\nhours = 8\n"), "{now}");
    assert!(now.contains("[done.first]\nat = \"2026-01-07T20:23:51.151289715Z\""));
}

//! Tests a workspace of release 0.13.0, in which a Go developer solved the coding problems in Python.
//! That release wrote the state files, so do not edit them to make the test pass.

use std::fs;

use backlings_course::Language;
use backlings_progress::{FirstProject, Store};

use crate::support::{TestProject, stderr, write};

const PROGRESS: &str = r#"# Your progress in this workspace. Maintained by backlings.
format_version = 1
track = "official"
roadmap = "mid"
roadmap_revision = 1
current = "conduit_health"
project_first = true
skipped = ["lru_cache_o1"]
history_bytes = 236

[languages]
order = ["go", "python"]
problems = "python"
project = "go"
rust_exercises = false
go_exercises = true

[done.two_sum]
at = "2026-01-31T19:15:22.399887042Z"
hash = "c1b15b1818d89c9449830215c6d766ea"

[hints]
two_sum = 1

# end of progress
"#;

const HISTORY: &str = r#"{"at":"2026-01-31T19:15:21.205073609Z","exercise":"two_sum","event":"hint","shown":1}
{"at":"2026-01-31T19:15:22.399887042Z","exercise":"two_sum","verdict":"passed","compile_ms":0,"run_ms":580,"hash":"c1b15b1818d89c9449830215c6d766ea"}
"#;

const ATTEMPT: &str = r#"why = "passed"
at = "2026-01-31T19:15:22.399887042Z"
hash = "c1b15b1818d89c9449830215c6d766ea"
"#;

const ANSWER: &str = "# what passed\n";

/// The path and content of each file under `.backlings`.
const FILES: [(&str, &str); 7] = [
    ("progress.toml", PROGRESS),
    ("history.jsonl", HISTORY),
    ("hint_order.json", r#"{"two_sum":[1000]}"#),
    ("old-answers.json", "[]"),
    ("laid/courses", "0.13.0 a56f1d42fb117c21\n"),
    (
        "attempts/01_data_structures/two_sum-python/2026-01-31T19-15-22Z/attempt.toml",
        ATTEMPT,
    ),
    (
        "attempts/01_data_structures/two_sum-python/2026-01-31T19-15-22Z/two_sum.py",
        ANSWER,
    ),
];

#[test]
fn a_workspace_from_0_13_keeps_its_work_its_place_and_its_languages() {
    let project = TestProject::course(&[]);
    let state = project.workspace().join(".backlings");
    for (name, text) in FILES {
        write(&state.join(name), text);
    }
    let answer = project
        .workspace()
        .join("exercises/01_data_structures/two_sum/python/two_sum.py");
    write(&answer, "# a later edit\n");

    let restored = project.run(&["restore", "two_sum"]);
    assert_eq!((restored.status.code(), &*stderr(&restored)), (Some(0), ""));
    assert_eq!(fs::read_to_string(answer).unwrap(), ANSWER);
    // This problem has gained a Go version, which waits until the learner accepts it.
    let (_, shown) = project.json(&["show", "island_count"]);
    assert_eq!(shown["exercise"]["language"], "python");

    let (store, _) = Store::open(&state).unwrap();
    let progress = store.progress();
    assert!(progress.roadmap_revision > Some(1));
    assert_eq!(progress.roadmap(), "mid");
    assert_eq!(progress.current.as_deref(), Some("conduit_health"));
    assert_eq!(progress.first_project, Some(FirstProject::Main));
    assert_eq!(
        progress.languages.accepted(),
        [Language::Go, Language::Python]
    );
    assert_eq!(progress.languages.project(), Some(Language::Go));
    assert!(progress.is_done("two_sum") && progress.is_skipped("lru_cache_o1"));
    assert_eq!(progress.hints_shown("two_sum"), 1);
}

//! Tests the snapshots and stage starts of the first release with projects, which include ignored
//! files and have no modes. The fixtures are exact copies of its files, so do not edit them.

use std::fs;

use crate::support::{TestProject, assert_has, write};

const CODE: [(&str, &str); 4] = [
    (".env", "OLD=1\n"),
    (".gitignore", ".env\n"),
    ("backlings.toml", "start = [\"./main.sh\"]\n"),
    ("main.sh", "#!/bin/sh\necho hello one\n"),
];
const SNAPSHOT: &str = "attempts/projects/counter/2026-12-27T23-46-57Z";
const META: &str = "why = \"reset\"\nat = \"2026-12-27T23:46:57.910631916Z\"\nhash = \"\"\n";
const HISTORY: &str = r#"{"at":"2026-12-27T23:46:57.669956904Z","exercise":"one","verdict":"passed","compile_ms":2,"run_ms":98,"hash":"87bc1f7827ac5138e4191512cc1e2738"}
{"at":"2026-12-27T23:46:57.996437205Z","exercise":"one","event":"reset","hash":"87bc1f7827ac5138e4191512cc1e2738"}
{"at":"2026-12-27T23:46:57.996437205Z","exercise":"one","event":"reopen"}
"#;

pub fn released_workspace() -> TestProject {
    let project = TestProject::with_project();
    let state = project.workspace().join(".backlings");
    for (name, text) in CODE {
        write(&state.join(SNAPSHOT).join(name), text);
        write(&state.join("starts/two").join(name), text);
    }
    write(&state.join(SNAPSHOT).join("attempt.toml"), META);
    write(&state.join("history.jsonl"), HISTORY);
    project
}

#[test]
fn an_old_snapshot_restores_completely_along_with_its_pass() {
    let project = released_workspace();
    project.succeed(&["restore", "one"]);
    for (name, text) in CODE {
        assert_eq!(project.read_own(name), text);
    }
    assert!(project.is_done("one"));
    assert_has(&project.fail(2, &["restore", "one"]), "nothing to restore");
}

#[test]
fn old_copies_do_not_replace_a_file_that_is_now_ignored() {
    for command in [["restore", "one"], ["reset", "two"]] {
        let project = released_workspace();
        write(&project.own(".gitignore"), ".env\n");
        write(&project.own(".env"), "NEW=1\n");
        project.succeed(&command);
        assert_eq!(project.read_own(".env"), "NEW=1\n");
        assert!(!fs::exists(project.own("src")).unwrap());
        let output = std::process::Command::new(project.own("main.sh")).output();
        assert_eq!(output.unwrap().stdout, b"hello one\n");
    }
}

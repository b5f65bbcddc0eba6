//! Tests the snapshots of releases up to 0.14, whose history doesn't say which passes belonged to them.

use std::fs;

use serde_json::{Map, Value};

use super::commands::{parts_code, with_parts};
use crate::support::{TestProject, assert_has, write};

/// Removes everything from the history and the progress file that release 0.14 didn't write.
fn downgrade(project: &TestProject) {
    let state = project.workspace().join(".backlings");
    let read = |name| fs::read_to_string(state.join(name)).unwrap();

    let mut history = String::new();
    for line in read("history.jsonl").lines() {
        let mut entry: Map<String, Value> = serde_json::from_str(line).unwrap();
        for key in ["after", "id", "changes", "operation"] {
            entry.remove(key);
        }
        if entry["exercise"] != "" {
            history += &format!("{}\n", Value::Object(entry));
        }
    }

    let mut progress = String::new();
    for line in read("progress.toml").lines() {
        if line.starts_with("format_version") {
            progress += "format_version = 1\n";
        } else if line.starts_with("history_bytes") {
            let bytes = history.len();
            progress += &format!("parts_history_bytes = {bytes}\nhistory_bytes = {bytes}\n");
        } else if !line.starts_with("history_head") && !line.starts_with("# checksums") {
            progress += &format!("{line}\n");
        }
    }

    write(&state.join("history.jsonl"), &history);
    write(&state.join("progress.toml"), &progress);
    write(&state.join("progress.toml.bak"), &progress);
    fs::remove_dir_all(state.join("local")).unwrap();
}

#[test]
fn an_old_snapshot_comes_back_with_its_pass_and_that_can_be_undone() {
    let project = TestProject::with_two_exercises();
    project.mark_done("first");
    project.succeed(&["skip", "second"]);
    project.succeed(&["reset", "first"]);
    downgrade(&project);

    assert_has(&project.fail(2, &["undo"]), "nothing to undo");
    project.succeed(&["restore", "first"]);
    assert!(project.is_done("first"));

    project.succeed(&["undo"]);
    assert!(!project.is_done("first"));
    let (_, second) = project.json(&["show", "second"]);
    assert_eq!(second["exercise"]["skipped"], true);
}

#[test]
fn an_old_snapshot_comes_back_with_its_parts() {
    let project = with_parts();
    project.save("long", &parts_code(2));
    project.fail(1, &["run", "long"]);
    project.succeed(&["reset", "long"]);
    downgrade(&project);

    project.succeed(&["restore", "long"]);

    let (_, long) = project.json(&["show", "long"]);
    assert_eq!(long["parts"][1]["passed"], true);
    assert_eq!(long["parts"][2]["passed"], false);
}

//! Tests that stored state survives corruption, concurrent commands, sync conflicts and a wrong clock.

#[cfg(target_os = "linux")]
mod clock;
mod conflict_copies;
mod files;

use std::fs;
use std::path::PathBuf;

use serde_json::{Value, json};

use crate::support::{Exercise, TestProject, stderr, write};

const GUIDE: &str = r#"
[[step]]
name = "draw"
title = "Draw"
minutes = 5
asks = ["Where do notes go?"]

[[design]]
name = "notes"
title = "Notes"
task = "Store notes."
"#;

const CHAPTER: &str =
    "# Caching\n\n## Interview questions\n\n### Why evict?\n\nMemory is limited.\n";
const CARD: &str = "question/basics/why evict";

/// Creates a workspace with three exercises, a design problem and a quiz card.
fn project() -> TestProject {
    let project = TestProject::course(&["first", "second", "third"].map(Exercise::answer));
    let course = project.course_dir();
    let section = "\n[[topic.section]]\nid = \"caching\"\ntitle = \"Caching\"\nminutes = 1\n\
                   core = [\"first\", \"second\", \"third\"]\n";
    let info = course.join("info.toml");
    write(&info, &(fs::read_to_string(&info).unwrap() + section));
    write(&course.join("exercises/01_basics/caching.md"), CHAPTER);
    write(&course.join("guide.toml"), GUIDE);
    let init = project.init(&[]);
    assert!(init.status.success(), "{}", stderr(&init));
    project
}

fn state(project: &TestProject, name: &str) -> PathBuf {
    project.workspace().join(".backlings").join(name)
}

/// Returns the notes that are printed when the workspace is opened.
fn notes(project: &TestProject) -> String {
    stderr(&project.run(&["list"]))
}

fn mocks(project: &TestProject) -> Vec<Value> {
    let (_, list) = project.json(&["mock"]);
    list["mocks"].as_array().unwrap().clone()
}

/// Returns the path of the only interview's record.
fn record(project: &TestProject) -> PathBuf {
    let entries = fs::read_dir(state(project, "mocks")).unwrap();
    let mut paths = entries.map(|entry| entry.unwrap().path());
    paths
        .find(|path| path.extension().is_some_and(|kind| kind == "toml"))
        .unwrap()
}

fn verdict_line(at: &str, exercise: &str, verdict: &str) -> String {
    let entry = json!({"at": at, "exercise": exercise, "verdict": verdict, "hash": at});
    format!("{entry}\n")
}

fn rating_line(at: &str, rating: &str) -> String {
    format!("{}\n", json!({"at": at, "card": CARD, "rating": rating}))
}

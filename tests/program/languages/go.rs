//! Tests the Go versions of exercises, in a course where `count` also has a Rust version and
//! `go_only` doesn't. The tests in this file don't need Go.

#[cfg(unix)]
mod advice;
#[cfg(unix)]
mod runner;

use std::fs;
use std::path::PathBuf;

use crate::support::{Exercise, TestProject, one_line, stderr, write};

const DIR: &str = "exercises/01_basics/count/go";
const STEP: &str = "panic(\"step 1: count\")";
const TESTS: &str = r#"package count

import (
    "kit/check"
    "kit/turns"
    "testing"
)

func TestOne(t *testing.T) { check.Equal(t, "Count(1)", Count(1), 1) }

func TestMany(t *testing.T) {
    turns.Explore(t, 30, func(t *testing.T) { check.Equal(t, "Count(3)", Count(3), 3) })
}
"#;
const SQUARES: &str = "why: it squares\nhint: Count once.\n--- a/count.go\n+++ b/count.go\n\
    @@ -5 +5 @@\n-return n\n+return n * n\n";

/// Returns an answer whose body starts on line 5.
fn answer(body: &str) -> String {
    let packages = ["fmt", "os", "runtime", "sync", "sync/atomic"].into_iter();
    let used = packages.filter(|it| body.contains(&format!("{}.", it.trim_start_matches("sync/"))));
    let imports = String::from_iter(used.map(|it| format!("import {it:?};")));
    format!("package count\n{imports}\n\nfunc Count(n int) int {{\n{body}\n}}\n")
}

#[track_caller]
fn assert_says(text: &str, part: &str) {
    assert!(
        one_line(text).contains(part),
        "expected {part:?} in:\n{text}"
    );
}

fn dev(project: &TestProject, args: &[&str]) {
    let mut command = project.command(&[&["dev"], args].concat());
    let output = command.current_dir(project.course_dir()).output().unwrap();
    assert!(output.status.success(), "{output:?}");
}

fn course() -> TestProject {
    let toml = "title = 'Count'\ndifficulty = 'easy'\nminutes = 5\n".into();
    let project = TestProject::course(&[Exercise {
        toml,
        ..Exercise::answer("count")
    }]);
    dev(&project, &["new", "basics", "go_only", "--kind=go"]);
    let course = project.course_dir();
    let info = fs::read_to_string(course.join("info.toml")).unwrap();
    write(
        &course.join("info.toml"),
        &format!("house_rules = []\n{info}"),
    );
    let (own, solution) = (
        course.join(DIR),
        course.join("solutions/01_basics/count/go"),
    );
    write(
        &own.join("count.go"),
        &format!("// Count to n.\n\n{}", answer(STEP)),
    );
    write(&own.join("count_test.go"), TESTS);
    write(
        &own.join("exercise.toml"),
        "hints = ['A Go hint']\nlimits.seconds = 3\nsince_revision = 2",
    );
    write(&solution.join("count.go"), &answer("return n"));
    write(&solution.join("wrong/squares.diff"), SQUARES);
    project
}

fn workspace(args: &[&str]) -> TestProject {
    let project = course();
    let output = project.init(args);
    assert!(output.status.success(), "{}", stderr(&output));
    project
}

fn own_file(project: &TestProject) -> PathBuf {
    project.workspace().join(DIR).join("count.go")
}

#[test]
fn hints_updates_and_resets_work_and_a_missing_go_is_named() {
    let project = workspace(&["--language=go"]);
    assert_says(&project.unwrapped(&["hint", "count"]), "A Go hint");
    let (own, stub) = (
        own_file(&project),
        project.course_dir().join(DIR).join("count.go"),
    );
    let old = fs::read_to_string(&own).unwrap();
    let new = old.replace("to n", "up to n").replace("1: count", "1: add");
    write(&own, &format!("{old}var mine int\n"));
    write(&stub, &new);
    project.unwrapped(&["update"]);
    assert_eq!(
        fs::read_to_string(&own).unwrap(),
        format!("{new}var mine int\n")
    );
    project.unwrapped(&["reset", "count", "--yes"]);
    assert_eq!(fs::read_to_string(&own).unwrap(), new);

    let module = project.workspace().join("exercises/go.mod");
    fs::remove_file(&module).unwrap();
    for args in [&["run", "count"][..], &["doctor"]] {
        let output = project.command(args).env("PATH", "").output().unwrap();
        assert_says(&format!("{output:?}"), "`go` was not found");
    }
    assert!(module.is_file());
}

#[test]
fn other_learners_are_not_asked_to_do_the_exercises_about_go() {
    let project = workspace(&[]);
    assert!(!project.unwrapped(&["roadmap"]).contains("in Go"));
    project.solve("count");
    project.unwrapped(&["check"]);
}

#[test]
fn an_earlier_go_learner_is_offered_the_switch_and_keeps_started_work() {
    for (has_exercises, is_started, version) in [
        (false, false, "go"),
        (false, true, "rust"),
        (true, false, "go"),
        (true, true, "rust"),
    ] {
        let project = workspace(&[]);
        let path = project.workspace().join(".backlings/progress.toml");
        let keys = &format!(
            "\n[languages]\nproblems = 'rust'\nproject = 'go'\ngo_exercises = {has_exercises}\n"
        );
        write(&path, &(fs::read_to_string(&path).unwrap() + keys));
        if is_started {
            project.solve("count");
        }
        let listed = || project.json(&["list"]).1["exercises"].clone();
        assert_eq!(listed()[0]["version"], "rust");
        assert_eq!(listed()[1]["optional"] != true, has_exercises);
        assert_says(
            &project.unwrapped(&["update"]),
            "roadmap --language go,rust`",
        );
        project.unwrapped(&["roadmap", "--language", "go,rust"]);
        assert_eq!(listed()[0]["version"], version);
        assert_ne!(listed()[1]["optional"], true);
        assert!(!project.unwrapped(&["update"]).contains("switch"));
    }
}

#[test]
fn the_switch_installs_an_exercise_that_a_minimal_workspace_never_had() {
    let project = course();
    dev(&project, &["new", "basics", "python_only", "--kind=python"]);
    let output = project.init(&["--minimal", "--language=go,python"]);
    assert!(output.status.success(), "{}", stderr(&output));
    let path = project.workspace().join(".backlings/progress.toml");
    let progress = fs::read_to_string(&path).unwrap();
    let keys_of_0_13 = "[languages]\nrust_exercises = false\ngo_exercises = true\n";
    write(&path, &progress.replace("[languages]\n", keys_of_0_13));
    for root in [".", ".backlings/laid"] {
        let root = project.workspace().join(root);
        fs::remove_dir_all(root.join("exercises/01_basics/count")).unwrap();
    }
    assert_says(&project.unwrapped(&["update"]), "switch");
    assert!(!own_file(&project).exists());

    project.unwrapped(&["roadmap", "--language=go,python"]);
    assert!(own_file(&project).is_file());
    assert_says(&project.unwrapped(&["update"]), "up to date");
}

//! Tests the learner's ordered list of languages, and which version of an exercise it selects.

use std::fs;

use serde_json::{Value, json};

use super::fixture::{INFO, course};
use crate::support::{TestProject, stderr, stdout, write};

const FILES: &str = "title = 'Files'\ndifficulty = 'easy'\nminutes = 5\nkind = 'files'\n";
const TESTS: &str = r#"#[test]
fn names_the_tool() {
    assert!(include_str!("tool.txt").ends_with(include_str!("wanted.txt")));
}
"#;

fn add(project: &TestProject, path: &str, text: &str) {
    write(
        &project.course_dir().join("exercises/01_basics").join(path),
        text,
    );
}

fn add_version(project: &TestProject, dir: &str, tool: &str) {
    add(
        project,
        &format!("{dir}/exercise.toml"),
        "files = ['tool.txt']",
    );
    add(project, &format!("{dir}/tool.txt"), "TODO");
    add(project, &format!("{dir}/wanted.txt"), tool);
    let solutions = project.course_dir().join("solutions/01_basics");
    write(&solutions.join(dir).join("tool.txt"), tool);
}

/// Creates a workspace that also has `package` in Rust and Python, `config` in Rust and in no
/// programming language, and `go_only`.
fn workspace(args: &[&str]) -> TestProject {
    let project = course();
    let info = INFO.replace(
        "\"rust_only\"",
        "'rust_only', 'package', 'config', 'go_only'",
    );
    write(
        &project.course_dir().join("info.toml"),
        &format!("house_rules = []\n{info}"),
    );
    add_version(&project, "package", "cargo");
    add_version(&project, "package/python", "pip");
    add_version(&project, "config", "cargo");
    add_version(&project, "config/any", "yaml");
    add_version(&project, "go_only/go", "vet");
    for name in ["package", "config", "go_only"] {
        let keys = "language = 'rust'\nfiles = ['tool.txt']\ngiven = ['wanted.txt']";
        add(
            &project,
            &format!("{name}/exercise.toml"),
            &format!("{FILES}{keys}"),
        );
        add(&project, &format!("{name}/tests.rs"), TESTS);
    }
    let output = project.init(args);
    assert!(output.status.success(), "{}", stderr(&output));
    project
}

fn listed(project: &TestProject, args: &[&str], show: fn(&Value) -> Option<&str>) -> String {
    let (_, list) = project.json(args);
    let exercises = list["exercises"].as_array().unwrap().iter();
    Vec::from_iter(exercises.map(|it| show(it).unwrap_or("-"))).join(" ")
}

/// Lists the version of each exercise, with `-` for an optional one.
fn versions(project: &TestProject) -> String {
    listed(project, &["list"], |it| {
        it["version"].as_str().filter(|_| it["optional"] != true)
    })
}

#[test]
fn the_first_accepted_version_is_selected_and_no_language_ranks_last() {
    for (languages, expected) in [
        ("rust", "rust rust rust rust - any"),
        ("python", "python - python any - any"),
        ("go", "python - python any go any"),
        ("Python, rust", "python rust python rust - any"),
        ("rust,go", "rust rust rust rust go any"),
    ] {
        assert_eq!(
            versions(&workspace(&["--language", languages])),
            expected,
            "{languages}"
        );
    }
}

#[cfg(unix)]
#[test]
fn watch_mode_marks_the_exercises_in_a_go_learners_second_language() {
    let project = workspace(&["--language=go"]);
    let terminal =
        crate::support::pty::Terminal::spawn(&project.workspace(), &["watch", "package"]);
    terminal.wait_for_text("in Python");
    terminal.send("l");
    let list = terminal.wait_for_text("go_only");
    let is_marked = |name| {
        let mut rows = list.lines().filter(|row| row.contains(name));
        rows.any(|row| row.contains("[Python]"))
    };
    assert!(
        is_marked("package") && !is_marked("go_only") && !is_marked("config"),
        "{list}"
    );
}

#[test]
fn list_and_show_mark_the_exercises_in_a_go_learners_second_language() {
    let project = workspace(&["--language=go"]);
    let list = stdout(&project.run(&["list"]));
    for (name, is_marked) in [("package", true), ("go_only", false), ("config", false)] {
        let row = list.lines().find(|row| row.contains(name)).unwrap();
        assert_eq!(row.contains("[Python]"), is_marked, "{list}");
        let details = project.unwrapped(&["show", name]);
        assert_eq!(details.contains("in Python"), is_marked, "{details}");
    }
}

#[test]
fn declining_a_second_language_says_what_is_left_out_and_how_to_get_it() {
    let project = workspace(&["--language=go", "--problem-language=none"]);
    assert_eq!(versions(&project), "- - - any go any");
    assert_eq!(project.json(&["progress"]).1["current"], "config");
    let text = project.unwrapped(&["roadmap"]);
    assert!(
        text.contains("leaves out 3 exercises in Rust or Python"),
        "{text}"
    );
    assert!(
        text.contains("roadmap --language go,python` adds 2"),
        "{text}"
    );
    let mock = stderr(&project.run(&["mock", "coding"]));
    assert!(mock.contains("no coding problems in Go"), "{mock}");
    project.unwrapped(&["roadmap", "--language", "go,python"]);
    assert_eq!(versions(&project), "python - python any go any");
}

#[test]
fn started_work_keeps_its_version_when_the_learner_or_the_course_adds_a_language() {
    for (is_started, expected) in [
        (true, "python rust python any go any"),
        (false, "python rust go rust go any"),
    ] {
        let project = workspace(&["--language=go"]);
        if is_started {
            write(&project.folder("package").join("python/tool.txt"), "mine");
            write(&project.folder("config").join("any/tool.txt"), "mine");
        }
        add_version(&project, "package/go", "go");
        project.unwrapped(&["roadmap", "--rust"]);
        assert_eq!(versions(&project), expected);
    }
}

#[test]
fn language_keeps_its_meaning_and_version_is_exact() {
    let project = workspace(&["--language=python"]);
    for (filter, expected) in [
        ("language=rust", "both rust_only package config stage"),
        ("version=rust", "both rust_only package config"),
        ("language=go", "go_only stage"),
        ("version=any", "config stage"),
    ] {
        assert_eq!(
            listed(&project, &["list", filter], |it| it["name"].as_str()),
            expected
        );
    }
    let shown = project.json(&["show", "config"]).1["exercise"].take();
    assert_eq!(shown["language"], "rust");
    assert_eq!(shown["versions"], json!(["rust", "any"]));
}

#[test]
fn versions_share_their_tests_and_have_their_own_records() {
    let project = workspace(&[]);
    project.unwrapped(&["reset", "config", "--language=any"]);
    for (tool, code) in [("cargo", 1), ("yaml", 0)] {
        write(&project.folder("config").join("any/tool.txt"), tool);
        assert_eq!(project.verdict("config").0, code);
    }
    let dir = project.course_dir();
    let mut check =
        project.command(&["dev", "check", "--write", "version=go,python", "kind=files"]);
    let output = check.current_dir(&dir).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    let record = fs::read_to_string(dir.join("solutions/01_basics/go_only/verification.toml"));
    assert!(record.unwrap().contains("[go"));
}

#[cfg(unix)]
#[test]
fn watch_mode_moves_on_to_the_learners_version() {
    let project = workspace(&["--language=python"]);
    let terminal =
        crate::support::pty::Terminal::spawn(&project.workspace(), &["watch", "package"]);
    terminal.wait_for_text("package/python/tool.txt");
    terminal.send("nn");
    terminal.wait_for_text("config/any/tool.txt");
}

#[test]
fn grading_in_python_only_uses_rust_tests_on_request() {
    let project = workspace(&["--language=python"]);
    let (class, course) = (project.path().join("class"), project.course_dir());
    write(&class.join("student/both.py"), "x = 1\n");
    let notes = |filter| {
        let mut grade = project.command(&["grade", "--dry-run", "--language=python", "--track"]);
        stderr(&grade.args([&course, &class]).arg(filter).output().unwrap())
    };
    assert!(notes("topic=basics").contains("not graded: package"));
    assert!(!notes("package").contains("not graded"));
}

#[test]
fn rust_can_be_dropped_however_it_was_added() {
    let chosen = workspace(&["--language=go", "--problem-language=rust"]);
    let added = workspace(&["--language=go", "--problem-language=none"]);
    assert_eq!(
        added.json(&["roadmap", "--rust"]),
        chosen.json(&["roadmap"])
    );
    for project in [chosen, added] {
        let (_, roadmap) = project.json(&["roadmap", "--no-rust"]);
        assert_eq!(roadmap["languages"], json!(["go"]));
    }
}

#[test]
fn a_list_without_rust_removes_it() {
    let project = workspace(&["--language=python,rust"]);
    let (_, roadmap) = project.json(&["roadmap", "--language=python"]);
    assert_eq!(roadmap["languages"], json!(["python"]));
}

#[test]
fn a_usage_error_in_roadmap_changes_nothing() {
    let project = workspace(&["--language=python"]);
    let progress = || fs::read_to_string(project.workspace().join(".backlings/progress.toml"));
    let before = progress().unwrap();
    for flag in ["--no-rust", "--warm-up", "--format=ics"] {
        let output = project.run(&["roadmap", "--language=rust", flag]);
        assert_eq!(output.status.code(), Some(2), "{flag}");
        assert_eq!(progress().unwrap(), before, "{flag}");
    }
}

#[test]
fn grading_uses_the_version_that_each_student_edited() {
    let project = workspace(&[]);
    let (class, course) = (project.path().join("class"), project.course_dir());
    let answers = [
        ("cargo", "pip?"),
        ("TODO", "pip"),
        ("TODO", "cargo"),
        ("TODO", "TODO"),
    ];
    for (student, (rust, python)) in answers.into_iter().enumerate() {
        let dir = class.join(format!("student{student}/exercises/01_basics/package"));
        write(&dir.join("tool.txt"), rust);
        write(&dir.join("python/tool.txt"), python);
    }
    let [course, class] = [&course, &class].map(|it| it.to_str().unwrap());
    let (_, report) = project.json(&["grade", "--track", course, class, "package"]);
    let verdicts = [0, 1, 2, 3].map(|it| &report["submissions"][it]["results"][0]["verdict"]);
    assert_eq!(verdicts, ["passed", "passed", "tests_failed", "not_begun"]);
}

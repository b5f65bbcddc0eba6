//! Tests the roadmap of a learner who doesn't write Rust. Nothing here runs Python or the compiler.

use std::fs;

use serde_json::{Value, json};

use super::fixture::{INFO, course};
#[cfg(unix)]
use crate::support::pty::Terminal;
use crate::support::{TestProject, stderr, write};

const SECTIONS: &str = r#"
    { id = "hashing", title = "Hashing", minutes = 7, core = ["rust_only"] },
    { id = "sums", title = "Sums", minutes = 5, core = ["both"] },"#;

const ROADMAP: &str = r#"
[[topic]]
id = "intro"
number = 2
title = "Intro to Rust"
category = "Rust"
weeks = "1"

[[roadmap]]
name = "short"
title = "Short"
goal = "sums"

[[roadmap.phase]]
title = "All"

[[roadmap.phase.block]]
weeks = "1-2"
topics = ["basics"]
sections = ["hashing", "sums", "building"]
focus = ["adding"]
practice = [
    { line = "serve it", exercises = ["rust_only"], or = [["stage"]] },
    { line = "hash it", exercises = ["rust_only"] },
]
"#;

/// Creates a workspace whose roadmap has `rust_only`, `both` and `stage`, each with a chapter.
fn workspace(language: &str) -> TestProject {
    let project = course();
    let dir = project.course_dir();
    let sums = INFO.lines().find(|line| line.contains("\"sums\"")).unwrap();
    let info = format!(
        "warm_up = 'intro'\n{}{ROADMAP}",
        INFO.replace(sums, SECTIONS)
    );
    write(&dir.join("info.toml"), &info);
    write(
        &dir.join("exercises/01_basics/hashing.md"),
        "# Hashing\n\nBuckets.\n",
    );
    let output = project.init(&["--language", language, "--roadmap", "short"]);
    assert!(output.status.success(), "{}", stderr(&output));
    project
}

fn block(project: &TestProject) -> Value {
    project.json(&["roadmap"]).1["blocks"][0].take()
}

fn has_rust(project: &TestProject) -> bool {
    block(project)["exercises"][0] == "rust_only"
}

/// Leaves the progress as release 0.11 would have written it.
fn forget_the_decision(project: &TestProject) {
    let path = project.workspace().join(".backlings/progress.toml");
    let progress = fs::read_to_string(&path).unwrap();
    let keys = "[languages]\nproblems = 'python'\n";
    write(&path, &progress.replace("[languages]\n", keys));
}

#[test]
fn rust_exercises_are_optional_and_their_chapters_stay() {
    for language in ["python", "go"] {
        let project = workspace(language);
        assert_eq!(project.json(&["progress"]).1["current"], "both");
        assert_eq!(block(&project)["exercises"], json!(["both", "stage"]));
        assert_eq!(
            block(&project)["reading"],
            json!([{"section": "hashing", "read": false}])
        );
        project.unwrapped(&["read", "hashing"]);
        assert_eq!(block(&project)["reading"][0]["read"], true);

        let list = project.unwrapped(&["list"]);
        assert!(
            list.contains("[Rust]") && list.contains("easy optional"),
            "{list}"
        );
        assert!(
            project
                .unwrapped(&["show", "rust_only"])
                .contains("optional, in Rust")
        );
        assert_eq!(project.json(&["list"]).1["exercises"][0]["optional"], true);
        let calendar = project.unwrapped(&["roadmap", "--hours", "5", "--format", "ics"]);
        assert!(
            calendar.contains("both") && !calendar.contains("rust_only"),
            "{calendar}"
        );
    }
}

#[test]
fn a_rust_learners_roadmap_has_everything_and_no_marks() {
    let project = workspace("rust");
    assert!(has_rust(&project) && block(&project).get("reading").is_none());
    assert!(!project.unwrapped(&["list"]).contains("[Rust]"));
    assert_eq!(
        project.run(&["roadmap", "--no-rust"]).status.code(),
        Some(2)
    );
}

#[test]
fn a_go_learner_reads_go_unless_the_chapters_exercises_are_in_python() {
    let project = workspace("go");
    let two = "# Title\n\n```rust\nin_rust\n```\n```python\nin_python\n```\n";
    let three = &format!("{two}```go\nin_go\n```\n");
    for (id, text, expected) in [
        ("hashing", &**three, "in_go"),
        ("hashing", two, "in_python"),
        ("sums", three, "in_python"),
    ] {
        write(
            &project
                .course_dir()
                .join(format!("exercises/01_basics/{id}.md")),
            text,
        );
        let chapter = project.unwrapped(&["read", id]);
        let shown = chapter.split(' ').filter(|it| it.starts_with("in_"));
        assert_eq!(Vec::from_iter(shown), [expected], "{id}");
    }
}

#[test]
fn a_chapter_about_rust_itself_is_left_out() {
    let project = workspace("python");
    let path = project.course_dir().join("info.toml");
    let info = fs::read_to_string(&path).unwrap();
    write(
        &path,
        &info.replace("minutes = 7,", "minutes = 7, about_rust = true,"),
    );
    assert!(block(&project).get("reading").is_none());
    assert!(!project.unwrapped(&["read", "basics"]).contains("Hashing"));
    assert!(project.unwrapped(&["read", "hashing"]).contains("Buckets."));
}

#[test]
fn one_flag_brings_the_exercises_back_and_mentions_the_warm_up() {
    let project = TestProject::official_without_files(&["junior", "--language", "python"]);
    let total = || project.json(&["roadmap"]).1["total"].as_u64().unwrap();
    let without = total();
    assert!(!project.unwrapped(&["roadmap"]).contains("--warm-up"));
    assert!(
        project
            .unwrapped(&["roadmap", "--rust"])
            .contains("--warm-up")
    );
    assert!(total() > without);
    project.unwrapped(&["roadmap", "--warm-up"]);
    let (_, roadmap) = project.json(&["roadmap", "--no-rust"]);
    assert_eq!((&roadmap["warm_up"], total()), (&json!(false), without));
    let (_, shown) = project.json(&["show"]);
    assert_eq!(shown["exercise"]["language"], "python");
}

#[cfg(unix)]
#[test]
fn bringing_the_exercises_back_offers_the_warm_up() {
    let project = workspace("python");
    let mut terminal = Terminal::spawn(&project.workspace(), &["roadmap", "--rust"]);
    terminal.wait_for_text("Start with \"Intro to Rust\"?");
    terminal.send("y\r");
    assert_eq!(terminal.wait_for_exit().code(), Some(0));
    assert!(has_rust(&project) && project.json(&["roadmap"]).1["warm_up"] == true);
}

#[test]
fn an_earlier_workspace_keeps_its_rust_exercises_only_if_it_has_work_on_them() {
    let edit = |project: &TestProject| write(&project.file("rust_only"), "// mine");
    let pass = |project: &TestProject| {
        let stub = fs::read_to_string(project.file("rust_only")).unwrap();
        project.mark_done("rust_only");
        write(&project.file("rust_only"), &stub);
    };
    let take_warm_up = |project: &TestProject| drop(project.unwrapped(&["roadmap", "--warm-up"]));
    type Work = fn(&TestProject);
    let cases: [(Work, bool); 4] = [
        (|_| {}, false),
        (edit, true),
        (pass, true),
        (take_warm_up, true),
    ];
    for (index, (work, is_kept)) in cases.into_iter().enumerate() {
        let project = workspace("python");
        project.add_rust_versions();
        work(&project);
        forget_the_decision(&project);
        let roadmap = project.unwrapped(&["roadmap"]);
        assert_eq!(roadmap.contains("--no-rust"), is_kept, "{index}: {roadmap}");
    }
}

#[test]
fn an_optional_exercise_is_listed_once_it_passes_but_never_counts() {
    let project = workspace("python");
    write(&project.file("rust_only"), "// mine");
    assert!(!has_rust(&project));
    project.mark_done("rust_only");
    assert!(has_rust(&project));
    assert_eq!(block(&project)["done"], 0);
}

#[test]
fn switching_to_python_keeps_rust_exercises_that_were_started() {
    for (edited, is_kept) in [("both", false), ("rust_only", true)] {
        let project = workspace("rust");
        write(&project.file(edited), "// mine");
        for time in ["first", "second"] {
            project.unwrapped(&["roadmap", "--language", "python"]);
            assert_eq!(has_rust(&project), is_kept, "{edited}, {time} time");
        }
        assert!(project.unwrapped(&["show", "both"]).contains("both.py"));
    }
}

#[test]
fn an_exercise_that_was_started_in_rust_stays_in_rust_when_it_gains_a_python_version() {
    for (is_started, file) in [(true, "rust_only.rs"), (false, "rust_only.py")] {
        let project = workspace("python");
        project.add_rust_versions();
        if is_started {
            write(&project.file("rust_only"), "// mine");
        }
        let dir = project
            .course_dir()
            .join("exercises/01_basics/rust_only/python");
        for name in ["exercise.toml", "rust_only.py", "test_rust_only.py"] {
            write(&dir.join(name), "# Python\n");
        }
        assert!(
            project.unwrapped(&["show", "rust_only"]).contains(file),
            "{file}"
        );
    }
}

#[test]
fn a_practice_line_shows_the_way_that_is_open_and_accepts_any() {
    let project = workspace("python");
    let lines = block(&project)["practice"].take();
    assert_eq!(lines[0]["exercises"], json!(["stage"]));
    assert_eq!(
        (lines[0].get("optional"), &lines[1]["optional"]),
        (None, &json!(true))
    );

    let project = workspace("rust");
    assert_eq!(
        block(&project)["practice"][0]["exercises"],
        json!(["rust_only"])
    );
    let pass = json!({"at": "2020-01-05T10:00:00Z", "exercise": "stage", "verdict": "passed", "hash": "ab"});
    write(
        &project.workspace().join(".backlings/history.jsonl"),
        &format!("{pass}\n"),
    );
    let lines = block(&project)["practice"].take();
    assert_eq!(
        (&lines[0]["done"], &lines[1]["done"]),
        (&json!(1), &json!(0))
    );
}

#[test]
fn an_alternative_must_name_existing_exercises() {
    let project = workspace("rust");
    let path = project.course_dir().join("info.toml");
    let info = fs::read_to_string(&path).unwrap();
    write(&path, &info.replace("[[\"stage\"]]", "[[\"stag\"]]"));
    let course = backlings_course::Course::from_dir(&project.course_dir()).unwrap();
    let errors = course.roadmap_errors().join("\n");
    assert!(errors.contains("there is no exercise \"stag\""), "{errors}");
}

#[test]
fn skipping_rust_leaves_the_python_versions_and_the_project() {
    for filter in ["language=rust", "kind=rust"] {
        let (_, skip) = workspace("python").json(&["skip", filter]);
        assert_eq!(skip["changed"], json!(["rust_only"]), "{filter}");
    }
}

#[test]
fn the_go_filter_lists_the_projects_stages() {
    let (_, list) = workspace("go").json(&["list", "language=go"]);
    let names = list["exercises"]
        .as_array()
        .unwrap()
        .iter()
        .map(|it| &it["name"]);
    assert_eq!(Vec::from_iter(names), ["stage"]);
}

#[cfg(unix)]
#[test]
fn skipping_everything_asks_first_on_a_terminal() {
    let project = workspace("python");
    for (keys, skipped) in [("\r", 0), ("y\r", 3)] {
        let mut terminal = Terminal::spawn(&project.workspace(), &["skip", "basics"]);
        terminal.wait_for_text("leaves nothing to do");
        terminal.send(keys);
        assert_eq!(terminal.wait_for_exit().code(), Some(0));
        let (_, skip) = project.json(&["skip"]);
        assert_eq!(skip["skipped"].as_array().unwrap().len(), skipped);
    }
}

#[cfg(unix)]
#[test]
fn a_bare_list_on_a_terminal_shows_the_roadmap_by_week() {
    let project = workspace("python");
    let terminal = Terminal::spawn(&project.workspace(), &["list"]);
    let screen = terminal.wait_for_text("`backlings list --all`");
    let texts = [
        "Week 1: Adding",
        "[chapter] Hashing",
        "both",
        "0/2 steps done",
    ];
    let positions = texts.map(|text| screen.find(text));
    assert!(positions[0].is_some() && positions.is_sorted(), "{screen}");
    assert!(!screen.contains("rust_only"), "{screen}");
    Terminal::spawn(&project.workspace(), &["list", "--all"]).wait_for_text("rust_only");
}

#[cfg(unix)]
#[test]
fn watch_mode_offers_a_chapter_in_the_place_of_its_exercises() {
    let project = workspace("python");
    // The problem's tests would need Python.
    project.unwrapped(&["reset", "both", "--language", "rust"]);
    let terminal = Terminal::spawn(&project.workspace(), &["watch"]);
    let screen = terminal.wait_for_text("Enter to read \"Hashing\" (7 min)");
    assert!(screen.contains("both.rs"), "{screen}");
    terminal.send("\r");
    terminal.wait_for_text("Buckets.");
    terminal.send("q");
    terminal.wait_for_text("t to read \"Sums\"");
    terminal.send("l");
    let list = terminal.wait_for_text(": Adding");
    assert!(
        list.contains("0/2 steps done") && !list.contains("rust_only"),
        "{list}"
    );
    terminal.send("/rust_only");
    terminal.wait_for_text("[Rust]");
}

#[test]
fn doctor_requires_rust_only_of_a_learner_who_writes_it() {
    let project = workspace("python");
    for (choice, state) in [("--no-rust", "optional"), ("--rust", "missing")] {
        project.unwrapped(&["roadmap", choice]);
        let mut doctor = project.command(&["doctor", "--format=json"]);
        let output = doctor.env("PATH", project.path()).output().unwrap();
        let report: Value = serde_json::from_slice(&output.stdout).unwrap();
        let mut findings = report["findings"].as_array().unwrap().iter();
        let rust = findings.find(|it| it["name"] == "Rust").unwrap();
        assert_eq!(rust["state"], state, "{rust}");
        let wants_linker = report.to_string().contains("no C compiler");
        assert_eq!(wants_linker, cfg!(unix) && state == "missing");
    }
}

#[cfg(unix)]
#[test]
fn without_the_toolchain_watch_mode_still_shows_the_statement() {
    let project = TestProject::official_without_files(&["--language", "python"]);
    project.succeed(&["reset", "open_addressing_map"]);
    let mut watch = project.command(&["watch", "open_addressing_map"]);
    watch.env("PATH", project.path());
    let terminal = Terminal::run(&project.workspace(), watch);
    let screen = terminal.wait_for("the error and the statement", |screen| {
        screen.contains("rustup.rs") && screen.contains("Press i for")
    });
    assert!(!screen.contains("Not started"), "{screen}");
}

#[cfg(unix)]
#[test]
fn an_optional_exercise_leads_back_to_the_first_pending_one() {
    let project = workspace("python");
    project.mark_done("both");
    let mut watch = project.command(&["watch", "rust_only"]);
    watch.env("PATH", project.path());
    let terminal = Terminal::run(&project.workspace(), watch);
    terminal.wait_for_text("n to return to your roadmap");
    terminal.send("n");
    terminal.wait_for("the pending exercise", |text| {
        text.contains("q quit") && !text.contains("· rust_only") && !text.contains("· both")
    });
}

#[test]
fn a_chapter_without_an_exercise_for_the_learner_ends_with_its_flashcards() {
    let heading = "Check your understanding";
    let project = TestProject::official_without_files(&["full", "--language", "python"]);
    let own = project.unwrapped(&["read", "tls_handshake_proof"]);
    assert!(own.contains(heading) && !own.contains("Explain the term"));
    let chapter = project.unwrapped(&["read", "os_deadlocks"]);
    let (_, review) = chapter.split_once(heading).unwrap();
    let (questions, answers) = review.split_once("Answers").unwrap();
    assert!(questions.contains("3. Explain the term"), "{questions}");
    assert!(answers.contains("3. "), "{answers}");
    assert!(
        !project
            .unwrapped(&["read", "hash_tables"])
            .contains(heading)
    );

    project.unwrapped(&["roadmap", "--rust"]);
    assert!(
        !project
            .unwrapped(&["read", "os_deadlocks"])
            .contains(heading)
    );
}

#[test]
fn only_go_learners_are_offered_the_chapters_about_go() {
    for (language, is_offered) in [("python", false), ("go,python", true)] {
        let project = TestProject::official_without_files(&["--language", language]);
        let contents = project.unwrapped(&["read", "programming_concepts"]);
        assert_eq!(contents.contains("concurrency_go_context"), is_offered);
    }
}

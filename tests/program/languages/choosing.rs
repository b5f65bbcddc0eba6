//! Tests choosing and switching languages. Nothing here runs Python or waits for the compiler.

use std::fs;
use std::path::PathBuf;

use serde_json::Value;

#[cfg(unix)]
use super::fixture::PROJECT_CHAPTER;
use super::fixture::{INFO, course, workspace_with};
use crate::support::plans::{create_plan, tasks};
#[cfg(unix)]
use crate::support::pty::Terminal;
use crate::support::{TestProject, stderr, write};

fn is_in_python(project: &TestProject) -> bool {
    project.unwrapped(&["show", "both"]).contains("both.py")
}

fn config(project: &TestProject) -> PathBuf {
    project.workspace().join("projects/shop/backlings.toml")
}

fn has_starter(project: &TestProject, language: &str) -> bool {
    let config = fs::read_to_string(config(project)).unwrap();
    config.contains(&format!("\"{language}\""))
}

fn planned(project: &TestProject) -> Vec<Value> {
    let tasks = tasks(project).into_iter();
    let coding = tasks.filter(|task| task["kind"] == "coding");
    coding.map(|mut task| task["name"].take()).collect()
}

#[test]
fn init_applies_the_language_to_the_problems_and_the_starter() {
    for (args, in_python, starter) in [
        (&[][..], false, "rust"),
        (&["--language", "Python"], true, "python"),
        (&["--language", "go"], true, "go"),
        (
            &["--language", "go", "--problem-language", "rust"],
            false,
            "go",
        ),
    ] {
        let project = workspace_with(args);
        let has_stub = project.folder("both").join("python/both.py").exists();
        assert_eq!((has_stub, is_in_python(&project)), (in_python, in_python));
        assert!(has_starter(&project, starter), "{args:?}");
        project.unwrapped(&["reset", "stage"]);
        assert!(has_starter(&project, starter), "{args:?}");
    }
}

#[test]
fn a_stage_has_its_projects_language_in_json() {
    let project = workspace_with(&["--language", "go", "--problem-language", "python"]);
    let (_, list) = project.json(&["list"]);
    let languages = [0, 1, 2].map(|index| &list["exercises"][index]["language"]);
    assert_eq!(languages, ["python", "rust", "go"]);
    let shown = || {
        project.json(&["show", "stage"]).1["exercise"]
            .get("language")
            .cloned()
    };
    assert_eq!(shown(), Some("go".into()));
    write(&config(&project), "start = [\"shop\"]\n");
    assert_eq!(shown(), Some(Value::Null));
}

#[test]
fn a_starter_from_an_earlier_release_counts_as_unedited() {
    let project = course();
    let former = "exercises/01_basics/stage/starter/former/rust.diff";
    let diff = "--- /dev/null\n+++ b/backlings.toml\n@@ -0,0 +1 @@\n+start = [\"old\"]\n";
    write(&project.course_dir().join(former), diff);
    assert!(project.init(&[]).status.success());
    for (start, is_replaced) in [("mine", false), ("old", true)] {
        write(&config(&project), &format!("start = [\"{start}\"]\n"));
        project.unwrapped(&["plan", "--language", "python"]);
        assert_eq!(has_starter(&project, "python"), is_replaced);
    }
}

#[test]
fn an_unknown_language_changes_nothing() {
    let project = course();
    for args in [
        &["--language", "java"][..],
        &["--language", "go", "--problem-language", "go"],
    ] {
        let output = project.init(args);
        assert_eq!(output.status.code(), Some(2));
        assert!(stderr(&output).contains("python"), "{}", stderr(&output));
        assert!(!project.workspace().exists());
    }
    let project = workspace_with(&[]);
    for args in [
        &["plan", "--language", "python", "--until", "2001-01-01"][..],
        &["reset", "both", "--language", "go"],
        &["reset", "rust_only", "--language", "python"],
    ] {
        assert_eq!(project.run(args).status.code(), Some(2), "{args:?}");
    }
    assert!(!is_in_python(&project));
}

#[test]
fn switching_keeps_the_work_in_both_languages_and_an_edited_project() {
    let project = workspace_with(&[]);
    let python = project.folder("both").join("python/both.py");
    write(&project.file("both"), "// mine");
    let edited = "language = \"rust\"\nstart = [\"mine\"]\n";
    write(&config(&project), edited);
    project.unwrapped(&["reset", "both", "--language", "python"]);
    assert!(is_in_python(&project));
    write(&python, "# mine");
    project.unwrapped(&["reset", "both", "--language", "python"]);
    project.unwrapped(&["reset", "both", "--language", "rust"]);
    assert!(!is_in_python(&project));
    let switched = project.unwrapped(&["plan", "--language", "python"]);
    assert!(switched.contains("has your changes"), "{switched}");
    assert!(is_in_python(&project));
    let files = [project.file("both"), python, config(&project)];
    let files = files.map(|path| fs::read_to_string(path).unwrap());
    assert_eq!(files, ["// mine", "# mine", edited]);
}

#[test]
fn switching_replans_and_plans_and_roadmaps_count_their_rust() {
    let project = workspace_with(&[]);
    let plan = create_plan(&project, &[]);
    assert!(
        plan.contains("Rust is needed for 2 of the 2 exercises"),
        "{plan}"
    );
    assert!(
        project
            .unwrapped(&["roadmap"])
            .contains("2 of this roadmap's exercises")
    );
    let plan = project.unwrapped(&["plan", "--language", "python"]);
    assert!(plan.contains("`backlings watch stage`"), "{plan}");
    assert_eq!(planned(&project), ["both"]);
    assert_eq!(project.json(&["roadmap"]).1["in_rust"], 0);
    project.unwrapped(&["plan", "--language", "rust"]);
    assert_eq!(planned(&project), ["both", "rust_only"]);
}

#[test]
fn rust_among_the_files_of_an_exercise_counts_as_writing_rust() {
    let project = course();
    let dir = project.course_dir().join("exercises/01_basics/rust_only");
    let spec = "title = 'Files'\ndifficulty = 'easy'\nminutes = 5\nkind = 'files'\n";
    for (name, files, in_rust) in [
        ("with", "'pod.yaml', 'rust_only.rs'", 1),
        ("without", "'pod.yaml'", 0),
    ] {
        write(
            &dir.join("exercise.toml"),
            &format!("{spec}files = [{files}]\n"),
        );
        write(&dir.join("pod.yaml"), "");
        let _ = fs::remove_dir_all(project.workspace());
        assert!(project.init(&["--language", "python"]).status.success());
        let (_, roadmap) = project.json(&["roadmap", "--rust"]);
        assert_eq!(roadmap["in_rust"], in_rust, "{name}");
    }
}

#[test]
fn check_requires_the_toolchain_of_the_learners_language_and_of_a_named_exercise() {
    let project = workspace_with(&[]);
    project.unwrapped(&["reset", "both", "--language", "python"]);
    let check = |filters: &[&str]| {
        let mut command = project.command(&[&["check", "--format=json"], filters].concat());
        command.env("PATH", project.path()).output().unwrap()
    };
    // The learner's own language is Rust, so its toolchain is required.
    assert!(stderr(&check(&[])).contains("rustc"));
    assert!(stderr(&check(&["both"])).contains("Python"));
    project.unwrapped(&["plan", "--language", "python"]);
    assert!(stderr(&check(&[])).contains("Python"));
    assert!(stderr(&check(&["rust_only"])).contains("rustc"));
}

#[test]
fn a_project_can_have_a_starter_in_any_language() {
    let project = course();
    let dir = project.course_dir();
    write(&dir.join("info.toml"), &INFO.replace("\"go\"", "\"zig\""));
    let starters = dir.join("exercises/01_basics/stage/starter");
    let diff = fs::read_to_string(starters.join("go.diff")).unwrap();
    write(&starters.join("zig.diff"), &diff.replace("go", "zig"));
    assert!(project.init(&["--language", "Zig"]).status.success());
    assert!(has_starter(&project, "zig"));
    assert_eq!(
        project.json(&["show", "stage"]).1["exercise"]["language"],
        "zig"
    );
}

#[test]
fn a_python_mock_draws_no_rust_and_blocks_switching() {
    let project = workspace_with(&["--language", "python"]);
    let started = project.unwrapped(&["mock", "coding"]);
    assert!(
        started.contains("both.py") && !started.contains(".rs"),
        "{started}"
    );
    let output = project.run(&["plan", "--language", "rust"]);
    assert!(stderr(&output).contains("mock end"), "{}", stderr(&output));
    assert!(is_in_python(&project));
}

#[test]
fn the_language_in_a_conflict_copy_is_merged() {
    let (ours, theirs) = (
        workspace_with(&[]),
        workspace_with(&["--language", "python"]),
    );
    let copy = theirs.workspace().join(".backlings/progress.toml");
    let state = ours.workspace().join(".backlings");
    fs::copy(copy, state.join("progress (conflicted copy).toml")).unwrap();
    assert!(is_in_python(&ours));
    assert!(ours.folder("both").join("python/both.py").exists());
}

#[test]
fn a_chapter_shows_one_half_of_a_pair_of_examples() {
    for (language, shown, hidden) in [
        ("rust", "let paired", "paired = True"),
        ("python", "paired = True", "let paired"),
    ] {
        let chapter = workspace_with(&["--language", language]).unwrapped(&["read", "sums"]);
        for text in [shown, "Between.", "let alone", "alone = None"] {
            assert!(chapter.contains(text), "{chapter}");
        }
        assert!(!chapter.contains(hidden), "{chapter}");
    }
}

#[test]
fn a_python_learner_gets_the_rust_examples_for_a_rust_exercise() {
    let project = workspace_with(&["--language", "python"]);
    let shown = |what: &str| {
        let chapter = project.unwrapped(&["read", what]);
        ["let paired", "paired = True"].map(|text| chapter.contains(text))
    };
    assert_eq!(shown("rust_only"), [true, false]);
    project.unwrapped(&["roadmap", "--rust"]);
    assert_eq!(
        (shown("sums"), shown("both")),
        ([true, true], [false, true])
    );
}

#[test]
fn a_plan_does_not_suggest_a_skipped_project() {
    let project = TestProject::official_without_files(&["--language", "python"]);
    create_plan(&project, &[]);
    let suggestion = || project.json(&["plan"]).1["plan"]["suggested_stage"].take();
    assert_eq!(suggestion(), "conduit_health");

    project.unwrapped(&["skip", "project=conduit"]);
    assert_eq!(suggestion(), "chat_echo");
}

#[test]
fn the_official_python_plan_has_no_rust_and_tracks_chapters_and_sheets() {
    let project = TestProject::official_without_files(&["--language", "python", "--warm-up"]);
    project.unwrapped(&["skip", "--undo", "warm-up"]);
    create_plan(&project, &["--company", "amazon"]);
    assert_eq!(project.json(&["plan"]).1["plan"]["in_rust"], 0);
    let chapter_and_sheet = || {
        let tasks = tasks(&project);
        let first = |kind| {
            tasks
                .iter()
                .find(|task| task["kind"] == kind)
                .unwrap()
                .clone()
        };
        ["reading", "capacity_sheet"].map(first)
    };
    let are_done = || chapter_and_sheet().map(|task| task["done"].as_bool().unwrap());
    let [chapter, sheet] = chapter_and_sheet();
    project.unwrapped(&["read", chapter["name"].as_str().unwrap()]);
    let practice = ["mock", "practice", sheet["name"].as_str().unwrap()];
    let created = project.unwrapped(&practice);
    project.run(&practice);
    assert_eq!(are_done(), [true, false]);
    let path = project.workspace().join(created.split(' ').nth(1).unwrap());
    write(&path, "[estimates]\nshorten_qps = 347\n");
    project.run(&practice);
    assert_eq!(are_done(), [true, true]);
}

#[cfg(unix)]
#[test]
fn init_asks_a_go_programmer_for_the_language_of_the_problems() {
    let project = course();
    let args = ["init", "workspace", "--no-git", "--track", "track"];
    let mut terminal = Terminal::spawn(project.path(), &args);
    terminal.wait_for_text("Which language?");
    terminal.send("Go\r");
    terminal.wait_for_text("And for the other exercises?");
    terminal.send("Python\r");
    terminal.wait_for_text("What comes first?");
    terminal.send("roadmap\r");
    terminal.wait_for_text("Created workspace");
    assert_eq!(terminal.wait_for_exit().code(), Some(0));
    assert!(is_in_python(&project) && has_starter(&project, "go"));
    assert_eq!(project.json(&["progress"]).1["current"], "both");
}

#[cfg(unix)]
#[test]
fn a_go_programmer_reaches_the_first_stage_without_the_warm_up() {
    let project = course();
    let dir = project.course_dir();
    let intro =
        "[[topic]]\nid = 'intro'\nnumber = 2\ntitle = 'Intro'\ncategory = 'Rust'\nweeks = '1'";
    write(
        &dir.join("info.toml"),
        &format!("warm_up = 'intro'\n{INFO}\n{intro}\nexercises = []\n"),
    );
    write(
        &dir.join("exercises/01_basics/stage/README.md"),
        PROJECT_CHAPTER,
    );
    let terminal = Terminal::spawn(project.path(), &["watch", "--track", dir.to_str().unwrap()]);
    for (question, keys) in [
        ("Which language?", "Go\r"),
        ("And for the other exercises?", "\r"),
        ("What comes first?", "\r"),
    ] {
        terminal.wait_for_text(question);
        terminal.send(keys);
    }
    terminal.wait_for_text("0/2 steps done");
    terminal.send("i");
    let screen = terminal.wait_for_text("Then start it.");
    assert!(
        screen.contains("Use modules.") && !screen.contains("Use cargo."),
        "{screen}"
    );
}

#[test]
fn a_projects_chapter_follows_the_projects_language() {
    let project = workspace_with(&["--language", "go", "--problem-language", "python"]);
    let shown = |args: &[&str]| {
        let chapter = project.unwrapped(args);
        ["cargo", "pip", "modules", "Then start"].map(|text| chapter.contains(text))
    };
    assert_eq!(shown(&["read", "building"]), [false, false, true, true]);
    assert_eq!(shown(&["read", "building", "--format=html"]), [true; 4]);
    write(&config(&project), "language = 'java'\nstart = ['shop']\n");
    assert_eq!(shown(&["read", "building"]), [true; 4]);
}

#[test]
fn solution_names_the_references_framework_unless_the_project_uses_it() {
    let project = workspace_with(&[]);
    let notes = || stderr(&project.run(&["solution", "stage", "--spoil"]));
    write(&config(&project).with_file_name("README.md"), "Try axum.");
    assert!(notes().contains("The reference uses Axum"), "{}", notes());
    write(
        &config(&project).with_file_name("main.rs"),
        "use axum::Router;",
    );
    assert!(!notes().contains("Axum"), "{}", notes());
}

#[test]
fn every_learner_gets_an_exercise_that_exists_only_in_python() {
    let project = TestProject::course(&[]);
    let mut new = project.command(&["dev", "new", "basics", "same", "--kind", "python"]);
    let output = new.current_dir(project.course_dir()).output().unwrap();
    assert!(output.status.success(), "{}", stderr(&output));
    assert!(project.init(&["--language", "rust"]).status.success());
    assert_eq!(project.json(&["progress"]).1["total"], 1);
}

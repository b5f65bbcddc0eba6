//! Tests what watch mode tells a learner who comes back, and the keys that start each task.

use std::fs;

use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject, stderr, stdout, write};

const INFO: &str = r#"
format_version = 1
name = "sandbox"

[[topic]]
id = "basics"
number = 1
title = "Basics"
category = "Fundamentals"
weeks = "1"
section = [
    { id = "early", title = "Early", minutes = 5, core = ["first", "second"], explains = ["cache"] },
    { id = "late", title = "Late", minutes = 5, core = ["third"] },
]

[[roadmap]]
name = "short"
title = "Short"
goal = "Start."
phase = [{ title = "Start", block = [{ weeks = "1", topics = ["basics"], sections = ["early"] }] }]
"#;

const GUIDE: &str = r#"
term = [{ name = "cache", text = "A fast copy.", concepts = [] }]

[plan.coding]
topics = ["basics"]
"#;

fn course() -> TestProject {
    let project = TestProject::course(&["first", "second", "third"].map(Exercise::answer));
    let course = project.course_dir();
    write(&course.join("info.toml"), INFO);
    write(&course.join("guide.toml"), GUIDE);
    write(&course.join("exercises/01_basics/early.md"), "# Early\n");
    project
}

/// Creates a workspace on the short roadmap, in which `name` passed years ago.
fn workspace_after_a_break(name: &str) -> TestProject {
    let project = course();
    let output = project.init(&["--roadmap", "short", "--minimal"]);
    assert!(output.status.success(), "{}", stderr(&output));
    project.mark_done(name);
    let pass = serde_json::json!({
        "at": "2020-01-05T10:00:00Z", "exercise": name, "verdict": "passed",
        "compile_ms": 1, "run_ms": 1, "hash": "ab",
    });
    let state = project.workspace().join(".backlings");
    fs::write(state.join("history.jsonl"), format!("{pass}\n")).unwrap();
    project
}

fn watch(project: &TestProject, args: &[&str]) -> Terminal {
    Terminal::run(&project.workspace(), project.command(args))
}

#[test]
fn due_reviews_are_mentioned_on_return_after_a_chapter_and_on_quitting() {
    let project = workspace_after_a_break("first");
    project.save("second", "pub fn answer() -> u32 { 1 }");
    let mut watch = watch(&project, &["watch", "second"]);
    watch.wait_for("the verdict and the agenda together", |text| {
        text.contains("2 of 2 tests failed")
            && text.contains("v  1 review for today: The title of first")
    });
    let screen = watch.text();
    assert!(
        !screen.contains("flashcards") && !screen.contains("mock"),
        "{screen}"
    );
    project.solve("second");
    watch.wait_for("the reminder and its key", |text| {
        text.contains("Due today: 1 review.") && text.contains("w week")
    });
    watch.send("q");
    watch.wait_for_text("Run the same command to continue.");
    let screen = watch.text();
    assert!(screen.contains("Due today: 1 review."), "{screen}");
    assert_eq!(watch.wait_for_exit().code(), Some(0));
}

#[test]
fn the_week_and_the_index_follow_the_learners_progress() {
    let project = workspace_after_a_break("first");
    let index = || fs::read_to_string(project.workspace().join("ROADMAP.md")).unwrap();
    let mut watch = watch(&project, &["watch", "second"]);
    watch.wait_for_text("Not started");
    watch.send("w");
    watch.wait_for("the week", |text| {
        text.contains("Week 1 of 1 · Basics")
            && text.contains("▸ The title of second")
            && text.contains("1 review for today")
    });
    project.solve("second");
    crate::support::pty::eventually("the check mark", || {
        index().contains("- [x] [The title of second]")
    });
    watch.send("q");
    watch.wait_for_exit();
    project.succeed(&["reset", "second"]);
    assert!(index().contains("- [ ] [The title of second]"));
}

#[test]
fn a_review_outside_the_roadmap_starts_without_changing_the_count() {
    let project = workspace_after_a_break("third");
    assert!(stdout(&project.run(&["review"])).contains("1 review due"));
    let watch = watch(&project, &["watch", "first"]);
    watch.wait_for_text("1 review for today: The title of third");
    watch.send("vy");
    let screen = watch.wait_for("the review", |text| {
        text.contains("Reset third for review.") && text.contains("q quit")
    });
    assert!(screen.contains("0/2 steps done"), "{screen}");
    assert!(
        screen.contains("review ·") && !screen.contains("Not started"),
        "{screen}"
    );
}

#[test]
fn skipping_in_another_terminal_changes_the_list() {
    let project = course();
    project.init(&[]);
    let watch = watch(&project, &[]);
    watch.wait_for_text("Not started");
    watch.send("nn");
    crate::support::pty::eventually("the second exercise", || {
        project.json(&["progress"]).1["current"] == "second"
    });
    project.run(&["skip", "early"]);
    watch.wait_for("the exercise that is left", |text| {
        text.contains("· third") && text.contains("0/3 steps done, 2 skipped")
    });
}

#[test]
fn an_exercise_is_skipped_from_watch_mode_and_the_list_and_brought_back() {
    let project = course();
    project.init(&[]);
    let watch = watch(&project, &[]);
    watch.wait_for_text("Not started");

    watch.send("ns");
    watch.wait_for("the next exercise", |text| {
        text.contains("· second") && text.contains("0/3 steps done, 1 skipped")
    });
    watch.send("u");
    watch.wait_for("the first exercise", |text| {
        text.contains("· first") && !text.contains("1 skipped")
    });

    watch.send("ljs");
    watch.wait_for("the skipped row", |text| {
        text.contains("─ second") && text.contains("s unskip")
    });
    assert_eq!(project.json(&["skip"]).1["skipped"][0], "second");
    watch.send("s");
    watch.wait_for_text("second is no longer skipped.");
}

#[test]
fn the_agenda_never_cuts_off_a_compiler_error() {
    let project = workspace_after_a_break("first");
    let message = "a\\n".repeat(12);
    project.save(
        "second",
        &format!("compile_error!(\"{message}\");\npub fn answer() -> u32 {{ 1 }}"),
    );
    let watch = watch(&project, &["watch", "second"]);
    watch.wait_for("the end of the error", |text| {
        text.contains("^^^") && !text.contains("Today")
    });
}

#[test]
fn the_search_covers_the_whole_course() {
    let project = course();
    project.init(&["--roadmap", "short"]);
    let watch = watch(&project, &[]);
    watch.wait_for_text("Not started");
    watch.send("l/third");
    watch.wait_for_text("0 found, and 1 elsewhere in the course");
    watch.send("\r");
    watch.wait_for("the exercise", |text| {
        text.contains("optional ·") && text.contains("0/2 steps done")
    });
}

#[test]
fn the_flashcards_return_to_watch_mode() {
    let project = workspace_after_a_break("first");
    let mut watch = watch(&project, &["watch", "second"]);
    watch.wait_for_text("1 review for today");
    watch.send("w");
    watch.wait_for_text("z  Learn new flashcards");
    watch.send("z");
    watch.wait_for_text("Press Enter to see the model answer");
    watch.send("\r3\r");
    let come_back = |watch: &Terminal, result: &str| {
        watch.wait_for("the prompt below the result", |text| {
            let below = text.split_once(result).map_or("", |(_, below)| below);
            below.contains("Press Enter to return to your exercise.")
        });
        watch.send("\r");
        watch.wait_for("the agenda", |text| {
            text.contains("Today") && text.contains("The title of second")
        });
    };
    come_back(&watch, "You rated 1 card");
    watch.send("q");
    assert_eq!(watch.wait_for_exit().code(), Some(0));
    watch.assert_restored();
}

#[test]
fn one_key_begins_the_next_task_of_the_plan() {
    let project = course();
    project.init(&["--roadmap", "short"]);
    let until = (jiff::Zoned::now().date() + jiff::Span::new().days(3)).to_string();
    let created = project.run(&["plan", "--until", &until, "--hours", "7"]);
    assert!(created.status.success(), "{}", stderr(&created));
    let watch = watch(&project, &["watch", "third"]);
    watch.wait_for("the agenda", |text| {
        text.contains("b  Plan: ") && text.contains("0/3 steps done")
    });
    for command in ["plan", "progress"] {
        assert!(stdout(&project.run(&[command])).contains(" 0/3 steps done"));
    }
    // The roadmap has another total.
    assert!(!stdout(&project.run(&["progress"])).contains("0/2"));
    watch.send("b");
    watch.wait_for("the plan's first task", |text| {
        text.contains("q quit") && !text.contains("· third")
    });
}

#[test]
fn a_plan_for_a_company_begins_with_its_chapter() {
    let project = course();
    let company = "company = [{ name = \"acme\", emphasis = [], topics = [] }]";
    let guide = format!("{company}{GUIDE}[plan.company.acme]\nchapter = \"late\"\n");
    write(&project.course_dir().join("guide.toml"), &guide);
    let chapter = project.course_dir().join("exercises/01_basics/late.md");
    write(&chapter, "# Late\n\nHow Acme interviews.\n");
    project.init(&["--roadmap", "short"]);
    let until = (jiff::Zoned::now().date() + jiff::Span::new().days(3)).to_string();
    let args = ["plan", "--until", &until, "--hours=7", "--company=acme"];
    let created = project.run(&args);
    assert!(created.status.success(), "{}", stderr(&created));
    let watch = watch(&project, &["watch", "first"]);
    watch.wait_for_text("the chapter Late (5 min)");
    watch.send("b");
    watch.wait_for_text("How Acme interviews.");
    watch.send("q");
    watch.wait_for("the task itself", |text| {
        text.contains("b  Plan: ") && !text.contains("the chapter Late")
    });
}

#[test]
fn placement_outside_a_workspace_creates_one() {
    let project = course();
    let question =
        "{ text = '1 + 1?', answer = 'two', distractors = ['one'], explanation = 'Add.' }";
    write(
        &project.course_dir().join("placement.toml"),
        &format!(
            "[[subject]]\nid = 'sums'\ntitle = 'Sums'\nsections = ['early']\nquestion = [{question}]\n"
        ),
    );
    let track = project.course_dir();
    let args = ["placement", "--track", track.to_str().unwrap()];
    let terminal = Terminal::spawn(project.path(), &args);
    for question in ["Which roadmap?", "What comes first?"] {
        terminal.wait_for_text(question);
        terminal.send("\r");
    }
    terminal.wait_for_text("1 + 1?");
    assert!(project.path().join("my-backlings/.backlings").is_dir());
}

#[test]
fn an_empty_sequence_offers_the_exercises_as_extras() {
    let project = TestProject::with_two_exercises();
    project.succeed(&["skip", "first", "second"]);
    let watch = Terminal::spawn(&project.workspace(), &[]);
    watch.wait_for_text("skipped ·");
    watch.send("l");
    watch.wait_for_text("The title of second");
}

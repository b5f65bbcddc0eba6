//! Tests what decides a learner's exercises: the warm-up, skipping, the placement test and
//! interview plans.

use std::fs;

use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan};
use serde_json::{Value, json};

#[cfg(unix)]
use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject, stderr, write};

mod plan;

const INFO: &str = r#"
format_version = 1
name = "sandbox"
warm_up = "intro"

[[topic]]
id = "intro"
number = 0
title = "Introduction"
category = "Fundamentals"
weeks = "1"
exercises = ["hello"]

[[topic]]
id = "basics"
number = 1
title = "Basics"
category = "Fundamentals"
weeks = "1"
section = [
    { id = "early", title = "Early", minutes = 5, core = ["first", "second"] },
    { id = "late", title = "Late", minutes = 5, core = ["third", "fourth"] },
]
"#;

const GUIDE: &str = r#"
company = [{ name = "google", emphasis = ["scale"], topics = [] }]
countdown = [{ before = "the day before", days = 1, items = ["sleep"] }]

[plan.coding]
topics = ["basics"]
exercises = ["fourth"]

[plan.company.google]
levels = { junior = ["L3"], mid = ["L4"], senior = ["L5", "Level 6"] }
"#;

const PLACEMENT: &str = r#"
[[subject]]
id = "sums"
title = "Sums"
sections = ["early"]
question = [
    { text = "1 + 1?", answer = "two", distractors = ["three"], explanation = "Count." },
    { text = "2 + 2?", answer = "four", distractors = ["five"], explanation = "Count on." },
]

[[subject]]
id = "products"
title = "Products"
sections = ["late"]
question = [{ text = "2 * 3?", answer = "six", distractors = ["seven"], explanation = "Add." }]
"#;

/// Creates a course with a warm-up and four 30-minute exercises, but no workspace.
fn course() -> TestProject {
    let exercises = ["hello", "first", "second", "third", "fourth"].map(|name| {
        let mut exercise = Exercise::answer(name);
        exercise.toml = exercise.toml.replace("minutes = 5", "minutes = 30");
        exercise
    });
    let project = TestProject::course(&exercises);
    let course = project.course_dir();
    write(&course.join("info.toml"), INFO);
    write(&course.join("guide.toml"), GUIDE);
    write(&course.join("placement.toml"), PLACEMENT);
    for tree in ["exercises", "solutions"].map(|tree| course.join(tree)) {
        fs::create_dir(tree.join("00_intro")).unwrap();
        fs::rename(tree.join("01_basics/hello"), tree.join("00_intro/hello")).unwrap();
    }
    project
}

fn workspace(args: &[&str]) -> TestProject {
    let project = course();
    let output = project.init(args);
    assert!(output.status.success(), "{}", stderr(&output));
    project
}

fn current(project: &TestProject) -> Value {
    project.json(&["progress"]).1["current"].clone()
}

fn skipped(project: &TestProject) -> Value {
    project.json(&["skip"]).1["skipped"].clone()
}

fn day(offset: i32) -> Date {
    Timestamp::now().to_zoned(TimeZone::UTC).date() + offset.days()
}

/// Returns the exercises of the plan in order.
fn planned(project: &TestProject) -> Vec<Value> {
    let (_, plan) = project.json(&["plan"]);
    let days = plan["plan"]["days"].as_array().unwrap().iter();
    let tasks = days.flat_map(|day| day["tasks"].as_array().unwrap());
    let exercises = tasks.filter(|task| task["kind"] == "coding" || task["kind"] == "warm_up");
    exercises.map(|task| task["name"].clone()).collect()
}

/// Simulates the passing of time by moving the plan's dates into the past.
fn let_days_pass(project: &TestProject, days: i32) {
    let path = project.workspace().join(".backlings/progress.toml");
    let mut text = fs::read_to_string(&path).unwrap();
    for offset in -30..30 {
        let quoted = |offset| format!("\"{}\"", day(offset));
        text = text.replace(&quoted(offset), &quoted(offset - days));
    }
    write(&path, &text);
}

#[test]
fn the_warm_up_is_opt_in_and_can_be_added_or_dropped() {
    let project = workspace(&[]);
    let total = || project.json(&["progress"]).1["total"].clone();
    assert_eq!((current(&project), total()), (json!("first"), json!(4)));
    project.stdout_of(&["roadmap", "--warm-up"]);
    assert_eq!((current(&project), total()), (json!("hello"), json!(4)));
    project.stdout_of(&["roadmap", "--no-warm-up"]);
    assert_eq!((current(&project), total()), (json!("first"), json!(4)));
    assert_eq!(current(&workspace(&["--warm-up"])), "hello");
}

#[test]
fn a_missing_warm_up_is_reported() {
    let project = TestProject::course(&[Exercise::answer("first")]);
    let output = project.init(&["--warm-up"]);
    assert_eq!(output.status.code(), Some(2));
    assert!(stderr(&output).contains("has no warm-up"));
    assert!(!project.workspace().exists());

    let project = course();
    let info = INFO.replace("warm_up = \"intro\"", "warm_up = \"intr\"");
    write(&project.course_dir().join("info.toml"), &info);
    assert!(stderr(&project.init(&[])).contains("did you mean \"intro\""));
}

#[cfg(unix)]
#[test]
fn an_interactive_init_offers_the_warm_up() {
    for (keys, first) in [("\r", "first"), ("Introduction\r", "hello")] {
        let project = course();
        let args = ["init", "workspace", "--no-git", "--track", "track"];
        let mut terminal = Terminal::spawn(project.path(), &args);
        terminal.wait_for_text("What comes first?");
        terminal.send(keys);
        terminal.wait_for_text("Created workspace");
        assert_eq!(terminal.wait_for_exit().code(), Some(0));
        assert_eq!(current(&project), first);
    }
}

#[test]
fn the_warm_up_is_neither_in_the_full_roadmap_nor_reviewed() {
    let project = workspace(&["--warm-up"]);
    assert!(
        !project
            .stdout_of(&["list", "roadmap=full"])
            .contains("hello")
    );
    let passes = ["hello", "first"].map(|name| {
        let pass = json!({"at": "2020-01-05T10:00:00Z", "exercise": name, "verdict": "passed", "hash": "ab"});
        format!("{pass}\n")
    });
    write(
        &project.workspace().join(".backlings/history.jsonl"),
        &passes.concat(),
    );
    let reviews = project.stdout_of(&["review", "--all"]);
    assert!(
        reviews.contains("first") && !reviews.contains("hello"),
        "{reviews}"
    );
}

#[test]
fn skipping_is_reversible_and_never_a_pass() {
    let project = workspace(&[]);
    project.stdout_of(&["skip", "early", "fourth"]);
    assert_eq!(skipped(&project), json!(["first", "second", "fourth"]));
    let (_, shown) = project.json(&["show", "first"]);
    assert_eq!(shown["exercise"]["status"], "pending");
    assert_eq!(shown["exercise"]["skipped"], true);
    let (_, progress) = project.json(&["progress"]);
    assert_eq!(
        (&progress["done"], &progress["skipped"]),
        (&json!(0), &json!(3))
    );
    assert_eq!(progress["current"], "third");

    project.stdout_of(&["skip", "--undo", "section=late"]);
    assert_eq!(skipped(&project), json!(["first", "second"]));
    for wrong in [&["skip", "third", "nonsense"][..], &["skip", "--undo"]] {
        assert_eq!(project.run(wrong).status.code(), Some(2));
    }
    assert_eq!(skipped(&project), json!(["first", "second"]));
    project.stdout_of(&["skip", "--clear"]);
    assert_eq!(skipped(&project), json!([]));
}

#[test]
fn a_pass_removes_the_skip_and_advances_past_skipped_exercises() {
    let project = workspace(&[]);
    project.stdout_of(&["skip", "first", "third"]);
    project.solve("second");
    assert!(project.stdout_of(&["run"]).contains("next: fourth"));
    assert_eq!(current(&project), "fourth");
    project.mark_done("first");
    project.stdout_of(&["reset", "first"]);
    assert_eq!(skipped(&project), json!(["third"]));
}

#[cfg(unix)]
#[test]
fn the_placement_test_resumes_and_only_skips_on_confirmation() {
    let project = workspace(&[]);
    let choose = |terminal: &Terminal, choice: &str| {
        let suffix = format!(". {choice}");
        let screen = terminal.wait_for_text(&suffix);
        let line = screen.lines().find(|line| line.contains(&suffix)).unwrap();
        terminal.send(&format!("{}\r", &line.trim()[..1]));
    };
    let start = || Terminal::spawn(&project.workspace(), &["placement"]);
    let mut terminal = start();
    choose(&terminal, "two");
    terminal.wait_for_text("2 + 2?");
    terminal.send("9\rq\r");
    terminal.wait_for_text("Your answers are saved");
    terminal.wait_for_exit();

    let mut terminal = start();
    choose(&terminal, "four");
    choose(&terminal, "seven");
    let screen = terminal.wait_for_text("Skip 2 exercises?");
    assert!(!screen.contains("1 + 1?") && screen.contains("0 of 1 correct"));
    terminal.send("\r");
    terminal.wait_for_text("Nothing was skipped");
    terminal.wait_for_exit();
    assert!(project.stdout_of(&["placement"]).contains("--apply"));
    assert_eq!(skipped(&project), json!([]));

    let mut terminal = start();
    terminal.wait_for_text("Skip 2 exercises?");
    terminal.send("y\r");
    terminal.wait_for_exit();
    assert_eq!(skipped(&project), json!(["first", "second"]));

    project.stdout_of(&["skip", "--clear"]);
    project.stdout_of(&["placement", "--apply"]);
    assert_eq!(skipped(&project), json!(["first", "second"]));
    let (_, restarted) = project.json(&["placement", "--restart"]);
    assert_eq!(restarted["subjects"][0]["answered"], 0);
}

/// Creates a plan with three days of 25 minutes, which is enough for two exercises.
fn create_plan(project: &TestProject) -> String {
    let until = day(4).to_string();
    project.stdout_of(&["plan", "--until", &until, "--hours", "3"])
}

#[test]
fn a_plan_takes_the_most_valuable_exercises_that_fit() {
    let project = workspace(&[]);
    let created = create_plan(&project);
    assert!(
        created.contains("2 coding problems: lower priority"),
        "{created}"
    );
    assert_eq!(planned(&project), ["first", "fourth"]);
    assert_eq!(project.json(&["progress"]).1["plan"]["total"], 2);
    let calendar = project
        .stdout_of(&["plan", "--format", "ics"])
        .replace("\r\n ", "");
    assert_eq!(calendar.matches("BEGIN:VEVENT").count(), 5);
    assert!(calendar.contains("Countdown: sleep"), "{calendar}");

    project.stdout_of(&["skip", "early"]);
    assert_eq!(planned(&project), ["third", "fourth"]);
    project.stdout_of(&["roadmap", "--warm-up"]);
    assert_eq!(planned(&project)[0], "hello");
    project.stdout_of(&["plan", "--clear"]);
    assert_eq!(project.json(&["plan"]).1["plan"], Value::Null);
}

#[test]
fn a_plan_adapts_when_the_learner_falls_behind_and_then_ends() {
    let project = workspace(&[]);
    create_plan(&project);
    let_days_pass(&project, 1);
    let (_, progress) = project.json(&["progress"]);
    assert_eq!(progress["plan"]["standing"], "1 task behind");
    let (_, plan) = project.json(&["plan"]);
    assert_eq!(plan["plan"]["adjustment"]["dropped"], json!(["first"]));
    assert!(
        project
            .stdout_of(&["plan"])
            .contains("You were 1 task behind")
    );
    assert_eq!(current(&project), "fourth");

    let_days_pass(&project, 5);
    assert!(project.stdout_of(&["plan"]).contains("This plan has ended"));
    assert_eq!(project.json(&["progress"]).1["plan"], Value::Null);
}

#[test]
fn a_plan_for_tomorrow_has_exercises_today() {
    let project = course();
    let init = project.init(&[]);
    assert!(init.status.success(), "{}", stderr(&init));
    let until = day(1).to_string();
    project.stdout_of(&["plan", "--until", &until, "--hours", "14"]);
    let (_, report) = project.json(&["plan"]);
    let tasks = report["plan"]["days"][0]["tasks"].as_array().unwrap();
    assert!(
        !tasks.is_empty() && tasks.iter().all(|task| task["kind"] == "coding"),
        "{report}"
    );
}

#[test]
fn a_blank_or_brief_design_interview_does_not_complete_its_task() {
    let project = course();
    let design = r#"
design = [{ name = "chat", title = "Chat", task = "Design a chat service." }]
step = [{ name = "sketch", title = "Sketch", minutes = 5, asks = ["Which parts?"] }]
"#;
    let guide = format!("{design}{GUIDE}");
    write(&project.course_dir().join("guide.toml"), &guide);
    let init = project.init(&[]);
    assert!(init.status.success(), "{}", stderr(&init));
    let until = day(4).to_string();
    project.stdout_of(&["plan", "--until", &until, "--hours", "14"]);
    let done = || project.json(&["plan"]).1["plan"]["done"].clone();
    project.stdout_of(&["mock", "design", "chat"]);
    project.stdout_of(&["mock", "end"]);
    plan::prolong_mocks(&project);
    assert_eq!(done(), 0);
    project.stdout_of(&["mock", "design", "chat"]);
    let answer = project.workspace().join("interviews/chat-2/1-sketch.md");
    write(&answer, "A gateway and a message store.");
    project.stdout_of(&["mock", "end"]);
    assert_eq!(done(), 0);
    plan::prolong_mocks(&project);
    assert_eq!(done(), 1);
}

#[cfg(unix)]
#[test]
fn watch_mode_follows_the_plan() {
    let project = workspace(&[]);
    create_plan(&project);
    let mut terminal = Terminal::run(&project.workspace(), project.command(&["watch"]));
    let screen = terminal.wait_for_text("2 left today");
    assert!(screen.contains("0/2 steps done"), "{screen}");
    terminal.send("q");
    assert_eq!(terminal.wait_for_exit().code(), Some(0));
}

#[test]
fn invalid_plan_settings_are_usage_errors() {
    let project = workspace(&[]);
    let (today, soon, far) = (day(0).to_string(), day(9).to_string(), day(400).to_string());
    for (args, message) in [
        (&["--hours", "5"][..], "needs the date of the interview"),
        (&["--until", &today, "--hours", "5"], "1 to 365 days"),
        (&["--until", &far, "--hours", "5"], "1 to 365 days"),
        (
            &["--until", &soon, "--hours", "5", "--company", "gogle"],
            "did you mean",
        ),
        (&["--hours", "many"], "such as 10 or 7.5"),
        (&["--days-off", "s"], "not a day of the week"),
        (&["--days-off", "mo,tu,we,th,fr,sa,su"], "at least one day"),
        (
            &["--until", &soon, "--hours", "5", "--level", "L4"],
            "--company",
        ),
        (&["--format", "ics"], "don't have a plan yet"),
    ] {
        let output = project.run(&[&["plan"], args].concat());
        assert_eq!(output.status.code(), Some(2), "{args:?}");
        assert!(stderr(&output).contains(message), "{}", stderr(&output));
    }
}

#[test]
fn a_company_filter_lists_the_most_valuable_exercises_first() {
    let list = workspace(&[]).stdout_of(&["list", "company=google"]);
    let position = |name: &str| list.find(&format!("of {name}")).unwrap();
    assert!(position("fourth") < position("first"), "{list}");
    assert!(position("third") < position("hello"), "{list}");
}

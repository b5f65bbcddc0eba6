//! Tests the settings of plans and schedules, and how a plan responds to the learner's work.

use std::fs;

use backlings_judge::VerdictKind;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::{GUIDE, PLACEMENT, course, day, let_days_pass, skipped, workspace};
use crate::support::{Exercise, TestProject, write};

fn create(project: &TestProject, days: i32, options: &[&str]) -> String {
    let until = day(days).to_string();
    project.stdout_of(&[&["plan", "--until", &until], options].concat())
}

fn plan(project: &TestProject) -> Value {
    project.json(&["plan"]).1["plan"].take()
}

fn tasks(plan: &Value) -> impl Iterator<Item = &Value> {
    let days = plan["days"].as_array().unwrap().iter();
    days.flat_map(|day| day["tasks"].as_array().unwrap())
}

/// Creates a workspace after replacing one of the course's files.
fn workspace_with(file: &str, text: &str) -> TestProject {
    let project = course();
    write(&project.course_dir().join(file), text);
    assert!(project.init(&[]).status.success());
    project
}

/// Creates a workspace with one exercise, which every coding interview therefore draws.
fn workspace_for_mocks() -> TestProject {
    let project = TestProject::course(&[Exercise::answer("first")]);
    let guide = "[plan.coding]\ntopics = [\"basics\"]\n";
    write(&project.course_dir().join("guide.toml"), guide);
    assert!(project.init(&[]).status.success());
    project
}

fn give_up_mock(project: &TestProject) {
    project.stdout_of(&["mock", "coding"]);
    project.save("first", "pub fn answer() -> u32 {\n    40\n}");
    project.record("first", VerdictKind::TestsFailed);
    project.stdout_of(&["mock", "end"]);
}

/// Makes every finished mock interview last 20 minutes.
pub(super) fn prolong_mocks(project: &TestProject) {
    let records = fs::read_dir(project.workspace().join(".backlings/mocks")).unwrap();
    let paths = records.map(|entry| entry.unwrap().path());
    for path in paths.filter(|path| path.extension().is_some_and(|it| it == "toml")) {
        let mut record: toml::Table = fs::read_to_string(&path).unwrap().parse().unwrap();
        let ended: Timestamp = record["ended"].as_str().unwrap().parse().unwrap();
        record["started"] = (ended - SignedDuration::from_mins(20)).to_string().into();
        write(&path, &record.to_string());
    }
}

fn fail_mock(project: &TestProject) {
    give_up_mock(project);
    prolong_mocks(project);
}

#[test]
fn a_plan_from_an_earlier_release_opens_unchanged() {
    let project = workspace(&[]);
    let path = project.workspace().join(".backlings/progress.toml");
    let (start, tomorrow, until) = (day(0), day(1), day(4));
    let stored = format!(
        r#"skipped = ["second"]
{}
[placement]
sums = [true, true]

[interview_plan]
start = "{start}"
until = "{until}"
hours = 3
company = "google"
level = "senior"
adjustment = {{ date = "{start}", missed = 1, early = 0, dropped = ["first"], added = [] }}
task = [{{ date = "{tomorrow}", kind = "coding", name = "third", minutes = 35, chapters = ["late"] }}]
"#,
        fs::read_to_string(&path).unwrap()
    );
    write(&path, &stored);
    let plan = plan(&project);
    assert_eq!((&plan["hours"], &plan["total"]), (&json!(3), &json!(1)));
    assert_eq!(plan["days"][1]["tasks"][0]["name"], "third");
    assert_eq!(plan["adjustment"]["dropped"], json!(["first"]));
    assert_eq!(skipped(&project), json!(["second"]));
    assert_eq!(project.json(&["placement"]).1["subjects"][0]["correct"], 2);
}

#[test]
fn days_off_and_fractional_hours_apply_to_plans_and_schedules() {
    let project = workspace(&[]);
    let off = day(0).strftime("%A").to_string();
    let options = ["--hours", "7.5", "--days-off", &off];
    let created = create(&project, 4, &options);
    assert!(created.contains("7.5 h per week"), "{created}");
    project.stdout_of(&["plan", "--level", "junior"]);
    let changed = plan(&project);
    assert_eq!(changed["minutes_per_week"], 450);
    assert_eq!(changed["days"][0]["tasks"], json!([]));
    project.stdout_of(&["plan", "--days-off", "none"]);
    assert_ne!(plan(&project)["days"][0]["tasks"], json!([]));

    let shown = project.stdout_of(&[&["roadmap"], &options[..]].concat());
    assert!(shown.contains("7.5 h per week"), "{shown}");
    assert!(shown.contains(&format!("days off: {off}")), "{shown}");
}

#[test]
fn a_schedule_skips_days_off_across_new_year() {
    let project = TestProject::official_without_files(&["junior"]);
    let args = ["roadmap", "--start", "2026-12-26", "--days-off", "sat,sun"];
    let shown = project.stdout_of(&args);
    assert!(shown.contains("Dec 28, 2026 - Jan 22, 2027"), "{shown}");
}

#[test]
fn a_level_can_be_given_by_the_name_that_the_company_uses() {
    let project = workspace(&[]);
    let options = ["--hours", "3", "--company", "google", "--level", "level6"];
    let created = create(&project, 4, &options);
    assert!(created.contains("senior level, L5"), "{created}");
}

#[test]
fn a_chapter_is_only_ticked_once_it_is_opened() {
    let project = course();
    let chapter = project.course_dir().join("exercises/01_basics/early.md");
    write(&chapter, "# Early\n\nText.\n");
    assert!(project.init(&[]).status.success());
    super::create_plan(&project);
    project.mark_done("first");
    let is_read = || plan(&project)["days"][0]["tasks"][0]["chapters"][0]["read"].clone();
    assert_eq!(is_read(), false);
    assert!(project.stdout_of(&["plan"]).contains("read early"));
    project.stdout_of(&["read", "early"]);
    assert_eq!(is_read(), true);
}

#[test]
fn an_unread_chapter_counts_toward_what_is_left_today() {
    let project = workspace_with("exercises/01_basics/early.md", "# Early\n\nText.\n");
    super::create_plan(&project);
    let before = project.stdout_of(&["progress"]);
    assert!(before.contains("2 left today"), "{before}");
    project.stdout_of(&["read", "early"]);
    let after = project.stdout_of(&["progress"]);
    assert!(after.contains("1 left today"), "{after}");
}

#[test]
fn only_an_attempted_mock_interview_completes_its_task() {
    let project = workspace_for_mocks();
    create(&project, 4, &["--hours", "7"]);
    project.stdout_of(&["mock", "coding"]);
    // Watch mode tests the stub as soon as it opens it.
    project.verdict("first");
    project.stdout_of(&["mock", "end"]);
    prolong_mocks(&project);
    assert_eq!(plan(&project)["done"], 0);
    give_up_mock(&project);
    assert_eq!(plan(&project)["done"], 0);
    prolong_mocks(&project);
    assert_eq!(plan(&project)["done"], 1);
}

#[test]
fn a_problem_failed_in_a_mock_interview_comes_back_until_it_passes() {
    for kind in ["coding", "review"] {
        let project = workspace_for_mocks();
        if kind == "review" {
            project.mark_done("first");
        }
        // One hour per week leaves no time for any exercise.
        create(
            &project,
            2,
            &[
                "--hours",
                "1",
                "--days-off",
                &day(0).strftime("%a").to_string(),
            ],
        );
        assert_eq!(plan(&project)["total"], 0);
        fail_mock(&project);
        let shown = project.stdout_of(&["plan"]);
        assert!(shown.contains("Unsolved in a mock interview"), "{shown}");
        let is_retry = |task: &Value| task["name"] == "first" && task["done"] == false;
        let changed = plan(&project);
        assert_eq!(
            tasks(&changed).find(|task| is_retry(task)).unwrap()["kind"],
            kind
        );

        project.pass_review("first");
        project.stdout_of(&["plan", "--hours", "1"]);
        assert!(!tasks(&plan(&project)).any(is_retry), "{kind}");
    }
}

#[test]
fn the_pace_changes_one_kind_of_task_and_the_plan_says_so() {
    let project = workspace(&["--warm-up"]);
    let mut at = Timestamp::now() - SignedDuration::from_hours(1);
    let mut history = String::new();
    for name in ["first", "first", "second", "third"] {
        at += SignedDuration::from_mins(5);
        history += &format!(
            "{{\"at\":\"{at}\",\"exercise\":\"{name}\",\"verdict\":\"passed\",\"hash\":\"ab\"}}\n"
        );
    }
    write(
        &project.workspace().join(".backlings/history.jsonl"),
        &history,
    );
    let message = "Adjusted to your pace: coding problems get 15% less time.";
    let created = create(&project, 20, &["--hours", "10"]);
    assert!(created.contains(message), "{created}");
    assert!(project.stdout_of(&["plan"]).contains(message));
    assert_eq!(plan(&project)["pace"], json!({ "coding": 85 }));
    let_days_pass(&project, 1);
    assert!(!project.stdout_of(&["plan"]).contains(message));
    let roadmap = project.stdout_of(&["roadmap", "--hours", "5"]);
    assert!(roadmap.contains("your pace: 15% less time"), "{roadmap}");
}

#[test]
fn placement_keeps_frequently_asked_problems_and_shows_titles() {
    let sections = "sections = [\"early\"]";
    let placement = PLACEMENT.replace(sections, &format!("{sections}\nkeep = [\"second\"]"));
    let project = workspace_with("placement.toml", &placement);
    let path = project.workspace().join(".backlings/progress.toml");
    let progress = fs::read_to_string(&path).unwrap();
    write(
        &path,
        &format!("{progress}\n[placement]\nsums = [true, true]\n"),
    );
    let applied = project.stdout_of(&["placement", "--apply"]);
    assert_eq!(skipped(&project), json!(["first"]));
    assert!(
        applied.contains("of first") && applied.contains("of second"),
        "{applied}"
    );
    assert!(project.stdout_of(&["skip"]).contains("of first (first)"));
}

#[test]
fn other_exercises_cannot_replace_the_ones_that_readiness_requires() {
    let metric = r#"
metric = [{ line = "ship", filters = ["topic=basics"], requires = ["fourth"], share = 0.25 }]
"#;
    let project = workspace_with("guide.toml", &format!("{metric}{GUIDE}"));
    assert!(
        project
            .stdout_of(&["checklist", "--exercises"])
            .contains("of fourth (fourth)")
    );
    for (name, state) in [("first", "0 of 1 done"), ("fourth", "2 of 1 done")] {
        project.mark_done(name);
        let shown = project.stdout_of(&["checklist", "readiness", "--exercises"]);
        assert!(shown.contains(state), "{shown}");
        let short = project.stdout_of(&["checklist", "readiness"]);
        assert!(!short.contains("Requires"), "{short}");
    }
}

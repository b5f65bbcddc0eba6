//! Tests the official course's plans and placement results.

use serde_json::Value;

use crate::support::TestProject;
use crate::support::plans::{create_plan, tasks};
#[cfg(unix)]
use crate::support::pty::Terminal;

#[test]
fn a_five_week_plan_has_the_classics_and_its_mocks_follow_the_company() {
    let project = TestProject::official_without_files(&[]);
    create_plan(&project, &["--company", "amazon"]);
    let tasks = tasks(&project);
    let has = |name: &str| tasks.iter().any(|task| task["name"] == name);
    for name in [
        "two_sum",
        "merge_intervals",
        "word_ladder",
        "k_closest_points",
    ] {
        assert!(has(name), "{name}");
    }
    for name in ["time_left_header", "one_vote_a_term", "kafka_partitioner"] {
        assert!(!has(name), "{name}");
    }
    let is_hard = |task: &&Value| task["kind"] == "coding" && task["difficulty"] == "hard";
    assert!(tasks.iter().filter(is_hard).count() >= 3);

    for options in [&[][..], &["--company", "none"]] {
        project.unwrapped(&[&["mock", "coding"], options].concat());
        project.unwrapped(&["mock", "end"]);
    }
    project.unwrapped(&["mock", "coding", "--practical"]);
    let (_, list) = project.json(&["mock"]);
    assert_eq!(list["mocks"][0]["company"], "amazon");
    assert_eq!(list["mocks"][1]["company"], Value::Null);
    // A practical interview doesn't use up the problems that the plan has for later.
    let drawn = list["mocks"][2]["problems"][0]["name"].as_str().unwrap();
    assert!(drawn.starts_with("practical_") && !has(drawn), "{drawn}");
}

#[cfg(unix)]
#[test]
fn placement_asks_once_and_says_what_it_skipped() {
    let project = TestProject::official_without_files(&["senior"]);
    let path = project.workspace().join(".backlings/progress.toml");
    let answers =
        ["hashing", "dynamic_programming", "sql"].map(|id| format!("{id} = [true, true, true]\n"));
    let subjects = project.json(&["placement"]).1["subjects"].take();
    let failed = subjects.as_array().unwrap().iter().filter_map(|subject| {
        let id = subject["subject"].as_str().unwrap();
        let is_passed = answers.iter().any(|line| line.starts_with(id));
        (!is_passed).then(|| format!("{id} = [false, false, false]\n"))
    });
    let stored = std::fs::read_to_string(&path).unwrap();
    let failed: String = failed.collect();
    crate::support::write(
        &path,
        &format!("{stored}[placement]\n{}{failed}", answers.concat()),
    );

    let mut terminal = Terminal::spawn(&project.workspace(), &["placement"]);
    let screen = terminal.wait_for_text("numbers of the subjects");
    assert!(screen.contains("2. Dynamic programming"), "{screen}");
    terminal.send("9\r2, 2\r");
    terminal.wait_for_text("Skipped 2 exercises (0 in your roadmap)");
    assert_eq!(terminal.wait_for_exit().code(), Some(0));
}

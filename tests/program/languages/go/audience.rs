//! Tests who gets the official course's exercises and chapters about Go.

use std::fs;

use jiff::{ToSpan, Zoned};

use crate::support::plans::tasks;
use crate::support::{TestProject, write};

#[test]
fn only_go_learners_have_them_in_roadmaps_reading_and_readiness() {
    for language in ["rust", "python", "go"] {
        let project =
            TestProject::official(&["--minimal", "--roadmap=full", "--language", language]);
        for command in ["roadmap", "progress"] {
            let report = project.json(&[command]).1.to_string();
            let has_exercise = report.contains("go_cpu_profile");
            assert_eq!(has_exercise, language == "go", "{language}: {command}");
            // Other exercises that a learner can't do leave their chapters as reading.
            let has_chapter = ["concurrency_go_", "perf_go_pprof"]
                .iter()
                .any(|it| report.contains(it));
            assert!(has_exercise || !has_chapter, "{language}: {command}");
        }
    }
}

#[test]
fn an_earlier_go_learners_plan_has_them_only_after_the_switch() {
    let project = TestProject::official(&["--minimal", "--language=go,python"]);
    let path = project.workspace().join(".backlings/progress.toml");
    let progress = fs::read_to_string(&path).unwrap();
    write(&path, &progress.replace("go_exercises = true\n", ""));
    let until = format!("--until={}", Zoned::now().date() + 16.weeks());
    let plan = [
        "plan",
        &until,
        "--hours=30",
        "--level=senior",
        "--company=google",
    ];
    for switch in [&[][..], &["--language=go,python"]] {
        project.unwrapped(&[&plan, switch].concat());
        let tasks = tasks(&project);
        // Before the switch, the second one would be in Rust.
        for name in ["go_cpu_profile", "async_connection_pool"] {
            let is_planned = tasks.iter().any(|it| it["name"] == name);
            assert_eq!(is_planned, !switch.is_empty(), "{name}");
        }
    }
}

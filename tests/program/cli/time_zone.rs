//! Dates and times follow the learner's time zone. The zones are POSIX rules, so the tests need no time zone database.

use jiff::Timestamp;
use jiff::tz::{TimeZone, offset};

use crate::support::{Exercise, TestProject, stderr, stdout, write};

const TOKYO: &str = "JST-9";
const PACIFIC: &str = "PST8PDT,M3.2.0,M11.1.0";
const PACIFIC_WITHOUT_DST: &str = "PST8";

fn with_history(verdict: &str, times: &[&str]) -> TestProject {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let lines = times.iter().map(|at| {
        format!(
            "{{\"at\":\"{at}\",\"exercise\":\"first\",\"verdict\":\"{verdict}\",\"hash\":\"ab\"}}\n"
        )
    });
    let history = project.workspace().join(".backlings/history.jsonl");
    write(&history, &lines.collect::<String>());
    project
}

fn run_in(zone: &str, project: &TestProject, args: &[&str]) -> String {
    let output = project.command(args).env("TZ", zone).output().unwrap();
    assert!(output.status.success(), "{}", stderr(&output));
    stdout(&output)
}

#[test]
fn reviews_use_local_dates() {
    // 07:30 on October 20 in Tokyo. An easy exercise is due 15 days later.
    let project = with_history("passed", &["2025-10-19T22:30:00Z"]);
    let table = run_in(TOKYO, &project, &["review", "--all"]);
    assert!(table.contains("2025-11-04  2025-10-20"), "{table}");
}

#[test]
fn a_due_date_is_not_shifted_by_daylight_saving_time() {
    // 00:30 on October 25. Clocks go back on November 2, so 15 times 24 hours later is still November 8.
    let project = with_history("passed", &["2025-10-25T07:30:00Z"]);
    let table = run_in(PACIFIC, &project, &["review", "--all"]);
    assert!(table.contains("2025-11-09  2025-10-25"), "{table}");
}

#[test]
fn a_streak_continues_across_a_daylight_saving_change() {
    // 23:30 on March 8, noon on March 9 (clocks go forward), and 00:30 on March 10.
    let times = [
        "2025-03-09T07:30:00Z",
        "2025-03-09T19:00:00Z",
        "2025-03-10T07:30:00Z",
    ];
    let project = with_history("tests_failed", &times);
    // Each run also has to discard the days that the previous run cached.
    for (zone, days) in [(PACIFIC_WITHOUT_DST, 2), (PACIFIC, 3), ("UTC0", 2)] {
        let json = run_in(zone, &project, &["progress", "--format", "json"]);
        let progress: serde_json::Value = serde_json::from_str(&json).unwrap();
        assert_eq!(progress["longest_streak"], days, "{zone}");
    }
}

#[test]
fn a_plan_starts_on_the_local_date() {
    // At any time, the date in at least one of these zones differs from the date in UTC.
    for (zone, hours) in [("EAST-14", 14), ("WEST12", -12)] {
        let project = with_history("passed", &[]);
        let today = || {
            Timestamp::now()
                .to_zoned(TimeZone::fixed(offset(hours)))
                .date()
        };
        let before = today();
        run_in(zone, &project, &["roadmap", "--hours", "8"]);
        let progress = project.workspace().join(".backlings/progress.toml");
        let progress = std::fs::read_to_string(progress).unwrap();
        let starts_on = |day| progress.contains(&format!("start = \"{day}\""));
        assert!(starts_on(before) || starts_on(today()), "{progress}");
    }
}

#[test]
fn mock_interviews_are_listed_in_local_time() {
    let project = with_history("passed", &[]);
    let interview = "kind = \"coding\"\nstarted = \"2025-07-01T03:00:00Z\"\nminutes = 5\nended = \"2025-07-01T03:05:00Z\"\n\n[[problem]]\nname = \"first\"\n";
    write(
        &project.workspace().join(".backlings/mocks/one.toml"),
        interview,
    );
    let list = run_in(PACIFIC, &project, &["mock"]);
    assert!(list.contains("2025-06-30 20:00"), "{list}");
}

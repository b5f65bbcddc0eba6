//! Tests roadmaps, schedules, progress reports, reviews and mock interviews, in both text and JSON
//! output.

use std::fs;

use crate::support::{Exercise, TestProject, stderr, write};
use backlings_judge::VerdictKind;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan, Zoned};

const ROADMAPS: &str = r#"
[[topic]]
id = "more"
number = 2
title = "More"
category = "Fundamentals"
weeks = "1"
exercises = ["third"]

[[topic]]
id = "later"
number = 3
title = "Later"
category = "Fundamentals"
weeks = "1"
exercises = []

[[roadmap]]
name = "short"
title = "The short one"
goal = "a little"
optional = ["more"]
phase = [{ title = "All", block = [
    { weeks = "1-2", topics = ["basics"], exercises = ["topic=basics concept=numbers"], practice = [
        { line = "a number", exercises = ["first"] },
        { line = "ten numbers", filter = "topic=basics", count = 10, planned = true },
    ] },
    { weeks = "3", topics = ["later"] },
] }]

[[roadmap]]
name = "long"
title = "The long one"
goal = "more"
phase = [{ title = "All", block = [{ weeks = "1", topics = ["more", "basics"] }] }]
"#;

const GUIDE: &str = r#"
review = ["Was it good?"]

[[company]]
name = "google"
emphasis = ["scalability"]
topics = ["basics"]

[[checklist]]
name = "numbers"
title = "Numbers"
item = [{ line = "whole numbers", filter = "concept=numbers" }]

[[metric]]
line = "half of all"
filters = ["topic=basics", "topic=more"]
share = 0.5

[[countdown]]
before = "one week"
days = 7
items = ["sleep"]

[[step]]
name = "draw"
title = "Draw"
minutes = 5
asks = ["What goes where?"]

[[design]]
name = "clock"
title = "A clock"
task = "Show the time."
points = ["time zones"]

[[term]]
name = "integer"
aliases = ["whole number"]
concepts = ["numbers"]
text = "A number without a fraction."
"#;

/// Creates a project with three exercises in two topics, two roadmaps and a guide.
fn project() -> TestProject {
    let exercises = ["first", "second", "third"].map(Exercise::answer);
    let project = TestProject::course(&exercises);
    let course = project.course_dir();
    let info = fs::read_to_string(course.join("info.toml")).unwrap();
    let info = info.replace("\"second\", \"third\"", "\"second\"");
    write(&course.join("info.toml"), &format!("{info}{ROADMAPS}"));
    write(&course.join("guide.toml"), GUIDE);
    for tree in ["exercises", "solutions"] {
        let from = course.join(tree).join("01_basics/third");
        fs::create_dir_all(course.join(tree).join("02_more")).unwrap();
        fs::rename(from, course.join(tree).join("02_more/third")).unwrap();
    }
    let output = project.init(&["--roadmap", "short"]);
    assert!(output.status.success(), "{}", stderr(&output));
    project
}

/// Returns the current time in the time zone that `TestProject` sets for backlings.
fn now() -> Zoned {
    Timestamp::now().to_zoned(TimeZone::UTC)
}

fn today() -> Date {
    now().date()
}

/// Returns a history entry for a verdict from `days` days ago.
fn history_entry(days: i64, exercise: &str, verdict: &str) -> String {
    let at = Timestamp::now() - jiff::SignedDuration::from_hours(24 * days);
    format!(
        "{{\"at\":\"{at}\",\"exercise\":\"{exercise}\",\"verdict\":\"{verdict}\",\"compile_ms\":1,\"run_ms\":1,\"hash\":\"ab\"}}\n"
    )
}

fn write_history(project: &TestProject, lines: &[String]) {
    write(
        &project.workspace().join(".backlings/history.jsonl"),
        &lines.concat(),
    );
}

#[test]
fn a_roadmap_covers_only_its_own_exercises() {
    let project = project();
    project.mark_done("first");
    project.mark_done("second");
    let (_, roadmap) = project.json(&["roadmap"]);
    assert_eq!(roadmap["name"], "short");
    assert_eq!(
        (&roadmap["done"], &roadmap["total"]),
        (&2.into(), &2.into())
    );
    assert_eq!(roadmap["blocks"][0]["practice"][0]["done"], 1);
    assert_eq!(roadmap["blocks"][0]["practice"][1]["planned"], true);
    let (_, list) = project.json(&["list", "roadmap=short"]);
    assert_eq!(list["exercises"].as_array().unwrap().len(), 2);
    // The roadmap is complete, but that doesn't make an exercise outside it the current one.
    let (_, progress) = project.json(&["progress"]);
    assert_ne!(progress["current"], "third");
}

#[test]
fn an_optional_topic_is_suggested_without_counting_toward_the_roadmap() {
    let project = project();
    project.succeed(&["show", "third"]);
    let file = "02_more/third/third.rs";
    let solution = project.course_dir().join("solutions").join(file);
    fs::copy(solution, project.workspace().join("exercises").join(file)).unwrap();
    project.record("third", VerdictKind::Passed);
    let (_, roadmap) = project.json(&["roadmap"]);
    assert_eq!(roadmap["done"], 0);
    assert_eq!(roadmap["optional"][0]["done"], 1);
    assert!(project.stdout_of(&["roadmap"]).contains("list topic=more"));
}

#[test]
fn switching_roadmaps_keeps_progress() {
    let project = project();
    project.mark_done("first");
    let text = project.stdout_of(&["roadmap", "long"]);
    assert!(
        text.contains("Switched to the long roadmap") && text.contains("1/3 steps done"),
        "{text}"
    );
    assert!(project.is_done("first"));
    // The list follows the new roadmap's topic order.
    let (_, list) = project.json(&["list"]);
    assert_eq!(list["exercises"][0]["name"], "third");
    project.stdout_of(&["roadmap", "short"]);
    assert!(project.is_done("first"));
    let shown = project.stdout_of(&["roadmap", "long", "--show"]);
    assert!(shown.contains("The long one"), "{shown}");
    let (_, roadmap) = project.json(&["roadmap"]);
    assert_eq!(roadmap["name"], "short", "--show must not switch roadmaps");
    let wrong = project.run(&["roadmap", "shrot"]);
    assert_eq!(wrong.status.code(), Some(2));
    assert!(
        stderr(&wrong).contains("did you mean \"short\"?"),
        "{}",
        stderr(&wrong)
    );
}

#[test]
fn an_exercise_outside_the_roadmap_can_be_run() {
    let project = project();
    let (code, verdict) = project.verdict("third");
    assert_eq!((code, &verdict["verdict"]), (1, &"tests_failed".into()));
    let (_, progress) = project.json(&["progress"]);
    assert_eq!(
        progress["current"], "first",
        "the current exercise must not change"
    );
}

#[test]
fn the_schedule_is_saved_and_reports_its_status() {
    let project = project();
    let start = today().to_string();
    let shown = project.stdout_of(&["roadmap", "--start", &start]);
    assert!(shown.contains("on schedule; planned end: "), "{shown}");
    let (_, progress) = project.json(&["progress"]);
    assert_eq!(progress["standing"], "week 1 of 2, on schedule");
    // The third week has no exercises, so the schedule ends after two weeks.
    let earlier = today().checked_sub(15.days()).unwrap().to_string();
    let shown = project.stdout_of(&["roadmap", "--start", &earlier]);
    assert!(shown.contains("min behind schedule"), "{shown}");
    let text = fs::read_to_string(project.workspace().join(".backlings/progress.toml")).unwrap();
    assert!(text.contains(&format!("start = \"{earlier}\"")), "{text}");
    // At one hour per week, ten minutes of exercises take two days.
    let (_, planned) = project.json(&["roadmap", "--hours", "1"]);
    assert_eq!(
        planned["blocks"][0]["last_day"],
        today().checked_sub(14.days()).unwrap().to_string()
    );
    project.stdout_of(&["roadmap", "--no-plan"]);
    let (_, progress) = project.json(&["progress"]);
    assert_eq!(progress["standing"], serde_json::Value::Null);
    let wrong = project.run(&["roadmap", "--start", "tomorrow"]);
    assert_eq!(wrong.status.code(), Some(2));
}

#[test]
fn a_calendar_can_be_exported() {
    let project = project();
    let none = project.run(&["roadmap", "--format", "ics"]);
    assert_eq!(none.status.code(), Some(2));
    assert!(stderr(&none).contains("--start"), "{}", stderr(&none));
    let ics = project.stdout_of(&["roadmap", "--start", "2026-01-05", "--format", "ics"]);
    assert!(ics.starts_with("BEGIN:VCALENDAR\r\n") && ics.trim_end().ends_with("END:VCALENDAR"));
    assert!(ics.lines().all(|line| line.len() <= 76));
    let events = ics.matches("BEGIN:VEVENT").count();
    assert_eq!(events, 1, "a block without exercises gets no event");
    assert!(
        ics.contains("DTSTART;VALUE=DATE:20260105\r\nDTEND;VALUE=DATE:20260119\r\n"),
        "{ics}"
    );
    assert!(ics.contains("SUMMARY:backlings: Basics\r\n"), "{ics}");
}

/// Exports the calendar and returns the values of one property.
fn exported(project: &TestProject, plan: &[&str], property: &str) -> Vec<String> {
    let ics = project.stdout_of(&[&["roadmap", "--format", "ics"], plan].concat());
    let values = ics.lines().filter_map(|line| line.strip_prefix(property));
    values.map(String::from).collect()
}

#[test]
fn calendar_uids_survive_replanning_and_name_the_course() {
    let project = project();
    let info = project.course_dir().join("info.toml");
    let text = fs::read_to_string(&info).unwrap();
    write(
        &info,
        &text.replace("topics = [\"later\"]", "topics = [\"more\"]"),
    );
    let plans: [&[&str]; 2] = [&["--start", "2030-03-04"], &["--hours", "20"]];
    let starts = plans.map(|plan| {
        assert_eq!(
            exported(&project, plan, "UID:"),
            ["short-1@sandbox", "short-3@sandbox"]
        );
        exported(&project, &[], "DTSTART")
    });
    assert_ne!(starts[0], starts[1], "the second block must have moved");
}

#[test]
fn the_calendar_sequence_increases_with_the_time_of_export() {
    let project = project();
    let epoch: Timestamp = "2026-01-01T00:00:00Z".parse().unwrap();
    let elapsed = || Timestamp::now().duration_since(epoch).as_secs().max(0);
    let before = elapsed();
    let sequences = exported(&project, &["--start", "2030-03-04"], "SEQUENCE:");
    let sequence: i32 = sequences[0].parse().unwrap();
    assert!(
        (before..=elapsed()).contains(&sequence.into()),
        "{sequence}"
    );
}

#[test]
fn an_invalid_start_date_is_rejected_with_the_expected_format() {
    let project = project();
    for date in ["04.03.2030", "3/4/2030", "2030-02-30", "tomorrow"] {
        let output = project.run(&["roadmap", "--start", date]);
        assert_eq!(output.status.code(), Some(2));
        assert!(
            stderr(&output).contains("YYYY-MM-DD"),
            "{}",
            stderr(&output)
        );
    }
}

#[test]
fn progress_summarizes_the_history() {
    let project = project();
    let lines = [
        history_entry(1, "first", "tests_failed"),
        history_entry(1, "first", "passed"),
        history_entry(0, "second", "tests_failed"),
    ];
    write_history(&project, &lines);
    let (_, progress) = project.json(&["progress"]);
    assert_eq!(progress["attempts"], 3);
    assert_eq!(
        (&progress["streak"], &progress["longest_streak"]),
        (&2.into(), &2.into())
    );
    let first = &progress["exercises"][0];
    assert_eq!(
        (&first["exercise"], &first["attempts"]),
        (&"first".into(), &2.into())
    );
    assert_eq!(progress["readiness"][0]["needed"], 2);
    assert_eq!(progress["readiness"][0]["done"], 1);
    let text = project.stdout_of(&["progress", "--exercises"]);
    assert!(
        text.contains("3 attempts") && text.contains("2-day streak"),
        "{text}"
    );
    assert!(
        text.lines().all(|line| line.chars().count() <= 80),
        "{text}"
    );
}

#[test]
fn checklists_companies_and_glossary_terms_come_from_the_guide() {
    let project = project();
    project.mark_done("first");
    let (_, lists) = project.json(&["checklist"]);
    let item = &lists["checklists"][0]["items"][0];
    assert_eq!((&item["done"], &item["needed"]), (&1.into(), &3.into()));
    assert_eq!(lists["countdown"][0]["items"][0], "sleep");
    let text = project.stdout_of(&["checklist", "numbers"]);
    assert!(
        text.contains("first, second, third") && !text.contains("sleep"),
        "{text}"
    );
    let wrong = project.run(&["checklist", "nubmers"]);
    assert!(
        stderr(&wrong).contains("did you mean \"numbers\"?"),
        "{}",
        stderr(&wrong)
    );
    assert!(
        project
            .stdout_of(&["list", "company=google"])
            .starts_with("google: scalability")
    );
    assert!(
        project
            .stdout_of(&["show", "first"])
            .contains("google (scalability)")
    );
    let term = project.stdout_of(&["glossary", "whole", "number"]);
    assert!(
        term.contains("without a fraction") && term.contains("first, second, third"),
        "{term}"
    );
    assert_eq!(project.run(&["glossary", "nothing"]).status.code(), Some(2));
}

#[test]
fn reviewing_a_due_exercise_keeps_it_done() {
    let project = project();
    project.solve("first");
    write_history(
        &project,
        &[
            history_entry(400, "first", "passed"),
            history_entry(0, "second", "passed"),
        ],
    );
    let (_, review) = project.json(&["review"]);
    let due = review["exercises"].as_array().unwrap();
    assert_eq!(due.len(), 1, "{review}");
    assert_eq!(due[0]["exercise"], "first");
    let solved = fs::read_to_string(project.file("first")).unwrap();
    project.stdout_of(&["review", "first"]);
    assert!(
        fs::read_to_string(project.file("first"))
            .unwrap()
            .contains("todo!")
    );
    assert!(project.is_done("first"), "the exercise must stay done");
    let (_, review) = project.json(&["review"]);
    assert_eq!(review["begun"][0], "first");
    let again = project.run(&["review", "first"]);
    assert_eq!(again.status.code(), Some(2));
    // Restoring the previous code cancels the review.
    project.stdout_of(&["restore", "first"]);
    assert_eq!(fs::read_to_string(project.file("first")).unwrap(), solved);
    let (_, review) = project.json(&["review"]);
    assert_eq!(review["exercises"][0]["exercise"], "first");
    assert_eq!(project.json(&["progress"]).1["repetitions"], 0);
    // Passing after starting over counts as a review.
    project.stdout_of(&["review", "first"]);
    project.pass_review("first");
    let (_, progress) = project.json(&["progress"]);
    assert_eq!(progress["repetitions"], 1);
    let (_, review) = project.json(&["review"]);
    assert!(review["begun"].as_array().unwrap().is_empty());
    assert!(review["exercises"].as_array().unwrap().is_empty());
    let pending = project.run(&["review", "third"]);
    assert_eq!(pending.status.code(), Some(2));
    assert!(
        stderr(&pending).contains("you haven't passed third yet"),
        "{}",
        stderr(&pending)
    );
}

#[test]
fn due_dates_ignore_the_time_of_day() {
    let project = project();
    let now = now();
    let due = |days: i64, hour: i8| {
        let day = now.date().saturating_sub(days.days()).at(hour, 59, 0, 0);
        let at = day.to_zoned(now.time_zone().clone()).unwrap().timestamp();
        let line = format!(
            "{{\"at\":\"{at}\",\"exercise\":\"first\",\"verdict\":\"passed\",\"hash\":\"ab\"}}\n"
        );
        write_history(&project, &[line]);
        let (_, review) = project.json(&["review"]);
        review["exercises"].as_array().unwrap().len()
    };
    // An exercise that was solved easily is due after 15 days.
    for hour in [0, 23] {
        assert_eq!((due(15, hour), due(14, hour)), (1, 0), "at {hour}:59");
    }
}

#[test]
fn a_review_survives_the_loss_of_the_progress_file() {
    let project = project();
    write_history(&project, &[history_entry(400, "first", "passed")]);
    project.stdout_of(&["review", "first"]);
    for name in ["progress.toml", "progress.toml.bak"] {
        let _ = fs::remove_file(project.workspace().join(".backlings").join(name));
    }
    // The course's location was stored in the progress file, so it has to be passed explicitly.
    let course = project.course_dir();
    let (_, review) = project.json(&["review", "--track", course.to_str().unwrap()]);
    assert_eq!(review["begun"][0], "first");
}

#[test]
fn a_mock_interview_works_without_a_terminal() {
    let project = project();
    let text = project.stdout_of(&["mock", "coding", "--minutes", "10", "--company", "google"]);
    assert!(
        text.contains("Mock interview started. You have 10 minutes."),
        "{text}"
    );
    let (_, mocks) = project.json(&["mock"]);
    let problems = mocks["mocks"][0]["problems"].as_array().unwrap();
    // Two five-minute problems fit in ten minutes.
    assert_eq!(problems.len(), 2, "{mocks}");
    let second = project.run(&["mock", "coding"]);
    assert_eq!(second.status.code(), Some(2));
    assert!(
        stderr(&second).contains("backlings mock end"),
        "{}",
        stderr(&second)
    );
    let picked = problems[0]["name"].as_str().unwrap().to_string();
    let dir = if picked == "third" {
        "02_more"
    } else {
        "01_basics"
    };
    let file = format!("{dir}/{picked}/{picked}.rs");
    fs::copy(
        project.course_dir().join("solutions").join(&file),
        project.workspace().join("exercises").join(&file),
    )
    .unwrap();
    assert_eq!(project.verdict(&picked).0, 0);
    let ended = project.stdout_of(&["mock", "end"]);
    assert!(
        ended.contains("1 of 2 solved in 1 of 10 minutes"),
        "{ended}"
    );
    let (_, mocks) = project.json(&["mock"]);
    assert!(mocks["mocks"][0]["problems"][0]["passed"].is_string());
    assert!(mocks["mocks"][0]["ended"].is_string());
    assert_eq!(project.run(&["mock", "end"]).status.code(), Some(2));
    // Problems that the learner hasn't seen are picked first.
    project.stdout_of(&["mock", "coding", "--minutes", "5"]);
    let (_, mocks) = project.json(&["mock"]);
    assert_ne!(mocks["mocks"][1]["problems"][0]["name"], picked.as_str());
}

#[test]
fn a_mock_interview_does_not_change_the_current_exercise() {
    let project = project();
    for name in ["first", "second"] {
        project.mark_done(name);
    }
    project.stdout_of(&["roadmap", "long"]);
    let (_, before) = project.json(&["progress"]);
    // All three exercises are picked, and the two completed ones are reset for review.
    project.stdout_of(&["mock", "coding", "--minutes", "45"]);
    let (_, review) = project.json(&["review"]);
    assert_eq!(review["begun"].as_array().unwrap().len(), 2);
    let (_, after) = project.json(&["progress"]);
    assert_eq!(after["current"], before["current"]);
    assert!(
        project
            .stdout_of(&["mock"])
            .contains("in progress, 45 minutes left")
    );
}

#[test]
fn a_design_interview_creates_a_file_for_each_step() {
    let project = project();
    let text = project.stdout_of(&["mock", "design", "clock"]);
    assert!(
        text.contains("Show the time.") && text.contains("1-draw.md"),
        "{text}"
    );
    let dir = project.workspace().join("interviews/clock-1");
    let step = fs::read_to_string(dir.join("1-draw.md")).unwrap();
    assert!(step.contains("What goes where?"), "{step}");
    let ended = project.stdout_of(&["mock", "end"]);
    assert!(
        ended.contains("time zones") && ended.contains("Was it good?"),
        "{ended}"
    );
    let wrong = project.run(&["mock", "design", "clok"]);
    assert!(
        stderr(&wrong).contains("did you mean \"clock\"?"),
        "{}",
        stderr(&wrong)
    );
}

/// Adds a wrong answer for `first` that returns 40.
fn add_known_mistake(project: &TestProject) {
    let wrong = project.course_dir().join("solutions/01_basics/first/wrong");
    write(
        &wrong.join("odd.diff"),
        "why: it returns the wrong number.\nhint: Check the return value.\n--- a/first.rs\n+++ b/first.rs\n@@ -1,5 +1,5 @@\n //! first\n \n pub fn answer() -> u32 {\n-    42\n+    40\n }\n",
    );
    write(
        &wrong.join("failing.toml"),
        "[stub]\nverdict = \"tests_failed\"\ntests = [\"the_answer_is_even\", \"the_answer_is_known\"]\n\n[wrong.odd]\nverdict = \"tests_failed\"\ntests = [\"the_answer_is_known\"]\n",
    );
}

#[test]
fn the_hint_for_a_known_mistake_is_shown_first_and_only_once() {
    let project = project();
    add_known_mistake(&project);
    project.save("first", "pub fn answer() -> u32 {\n    40\n}");
    let (_, verdict) = project.verdict("first");
    assert_eq!(verdict["misconception"], "Check the return value.");
    let hint = project.stdout_of(&["hint", "first"]);
    assert!(hint.contains("Check the return value."), "{hint}");
    let next = project.stdout_of(&["hint", "first"]);
    assert!(next.contains("hint 1 of 2"), "{next}");
    // Once the code changes, the mistake recognized in the previous save no longer applies.
    project.verdict("first");
    project.save("first", "pub fn answer() -> u32 {\n    38\n}");
    let next = project.stdout_of(&["hint", "first"]);
    assert!(next.contains("hint 2 of 2"), "{next}");
}

#[test]
fn known_mistakes_and_interviews_survive_a_rename() {
    let project = project();
    add_known_mistake(&project);
    project.save("first", "pub fn answer() -> u32 {\n    40\n}");
    project.verdict("first");
    let interview = "kind = \"coding\"\nstarted = \"2026-02-07T20:23:51Z\"\nminutes = 5\n\n[[problem]]\nname = \"first\"\n";
    let mocks = project.workspace().join(".backlings/mocks");
    write(&mocks.join("20260207T202351Z-coding.toml"), interview);

    let course = project.course_dir();
    for tree in ["exercises", "solutions"] {
        let topic = course.join(tree).join("01_basics");
        fs::rename(topic.join("first"), topic.join("initial")).unwrap();
        let dir = topic.join("initial");
        fs::rename(dir.join("first.rs"), dir.join("initial.rs")).unwrap();
    }
    let replace = |path: &str, from: &str, to: &str| {
        let text = fs::read_to_string(course.join(path)).unwrap();
        write(&course.join(path), &text.replace(from, to));
    };
    replace("info.toml", "\"first\"", "\"initial\"");
    let wrong = "solutions/01_basics/initial/wrong/odd.diff";
    replace(wrong, "/first.rs", "/initial.rs");
    let exercise = "exercises/01_basics/initial/exercise.toml";
    replace(exercise, "minutes", "aliases = [\"first\"]\nminutes");

    let (_, mocks) = project.json(&["mock"]);
    assert_eq!(mocks["mocks"][0]["problems"][0]["name"], "initial");
    let hint = project.stdout_of(&["hint", "first"]);
    assert!(hint.contains("Check the return value."), "{hint}");
    let hint = project.stdout_of(&["hint", "first"]);
    assert!(hint.contains("hint 1 of 2"), "{hint}");
}

#[test]
fn reports_fit_in_sixty_columns() {
    let project = project();
    write_history(&project, &[history_entry(400, "first", "passed")]);
    project.stdout_of(&["roadmap", "--start", "2026-01-05"]);
    #[cfg(unix)]
    for args in [
        &["roadmap"][..],
        &["progress"],
        &["progress", "--exercises"],
        &["checklist"],
        &["glossary"],
        &["review", "--all"],
        &["list"],
    ] {
        let screen = run_in_narrow_terminal(&project, args);
        assert!(!screen.trim().is_empty(), "{args:?}");
        for line in screen.lines() {
            assert!(line.chars().count() <= 60, "{args:?}: {line:?}\n{screen}");
        }
    }
}

/// Returns a command's output in a 60-column terminal, with colors stripped.
#[cfg(unix)]
fn run_in_narrow_terminal(project: &TestProject, args: &[&str]) -> String {
    use std::io::Read;

    use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
    use rustix::termios::{Winsize, tcsetwinsize};

    let master = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY).unwrap();
    grantpt(&master).unwrap();
    unlockpt(&master).unwrap();
    let size = Winsize {
        ws_row: 24,
        ws_col: 60,
        ws_xpixel: 0,
        ws_ypixel: 0,
    };
    tcsetwinsize(&master, size).unwrap();
    let name = ptsname(&master, Vec::new()).unwrap();
    let slave = fs::File::options()
        .read(true)
        .write(true)
        .open(name.to_str().unwrap())
        .unwrap();
    let mut command = project.command(args);
    command.env("TERM", "xterm").stdout(slave);
    let mut child = command.spawn().unwrap();
    drop(command);
    let mut master = fs::File::from(master);
    let mut written = Vec::new();
    let mut chunk = [0; 4096];
    // Linux reports a closed terminal as an error, so treat errors as end of file.
    while let Ok(count @ 1..) = master.read(&mut chunk) {
        written.extend_from_slice(&chunk[..count]);
    }
    assert!(child.wait().unwrap().success(), "{args:?}");
    let text = String::from_utf8_lossy(&written).replace('\r', "");
    console::strip_ansi_codes(&text).into_owned()
}

//! Tests what tells a learner where they stand: unfinished work, weak subjects, reviews and breaks.

use std::fs;
use std::path::Path;

use backlings_course::Language::{self, Go, Python, Rust};
use backlings_judge::VerdictKind;
use serde_json::{Value, json};

use super::simulation::{BREAK_DAYS, Point, simulate};
use crate::support::{Exercise, TestProject, assert_has, assert_has_all, write};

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
    { id = "early", title = "Early", minutes = 5, core = ["first", "second"] },
    { id = "late", title = "Late", minutes = 5, core = ["third"] },
    { id = "extra", title = "Extra", minutes = 5, core = ["outside"] },
]

[[roadmap]]
name = "short"
title = "Short"
goal = "Start."
phase = [{ title = "Start", block = [
    { weeks = "1", theme = "Counting", topics = ["basics"], sections = ["early"] },
    { weeks = "2", theme = "Adding", topics = ["basics"], sections = ["late"] },
] }]
"#;

fn two_weeks() -> TestProject {
    let project =
        TestProject::course(&["first", "second", "third", "outside"].map(Exercise::answer));
    write(&project.course_dir().join("info.toml"), INFO);
    assert!(project.init(&["--roadmap", "short"]).status.success());
    project
}

/// Creates a workspace with a schedule, in which `first` passed years ago.
fn after_a_break() -> TestProject {
    let project = two_weeks();
    let pass = json!({"at": "2020-01-05T10:00:00Z", "exercise": "first", "verdict": "passed", "hash": "ab"});
    let history = project.workspace().join(".backlings/history.jsonl");
    let earlier = fs::read_to_string(&history).unwrap_or_default();
    write(&history, &format!("{earlier}{pass}\n"));
    project.succeed(&["roadmap", "--start", "2020-01-05"]);
    project
}

fn start(project: &TestProject, exercise: &str) {
    project.save(exercise, "pub fn answer() -> u32 { 1 }");
    project.record(exercise, VerdictKind::TestsFailed);
}

fn listed(project: &TestProject, filter: &str) -> Vec<String> {
    let (_, list) = project.json(&["list", filter]);
    let exercises = list["exercises"].as_array().unwrap().iter();
    exercises
        .map(|it| it["name"].as_str().unwrap().into())
        .collect()
}

#[test]
fn started_work_is_marked_everywhere_until_it_is_reset() {
    let project = two_weeks();
    let index = || fs::read_to_string(project.workspace().join("ROADMAP.md")).unwrap();
    start(&project, "second");
    start(&project, "outside");

    assert_eq!(listed(&project, "status=started"), ["second", "outside"]);
    assert_eq!(listed(&project, "status=pending").len(), 4);
    let list = project.stdout_of(&["list", "status=started"]);
    assert_has_all(
        &list,
        &[
            "Week 1: Counting",
            "Outside your roadmap",
            "2 exercises started",
        ],
    );
    assert_has_all(
        &index(),
        &[
            "(`second`), **started**",
            "(`outside`), outside your roadmap",
        ],
    );

    let (_, progress) = project.json(&["progress"]);
    assert_eq!(progress["exercises"][1]["status"], "pending");
    assert_eq!(progress["exercises"][1]["started"], true);
    assert_eq!(progress["other_exercises"][0]["exercise"], "outside");
    for args in [&["progress"][..], &["progress", "--format=html"]] {
        assert_has(&project.stdout_of(args), "outside (not on roadmap)");
    }
    let table = project.unwrapped(&["progress", "--exercises"]);
    assert_has(&table, "outside started 1");

    project.succeed(&["reset", "second"]);
    assert_eq!(listed(&project, "status=started"), ["outside"]);
    project.succeed(&["undo"]);
    assert_eq!(listed(&project, "status=started"), ["second", "outside"]);
    project.succeed(&["reset", "--all", "--yes"]);
    assert!(listed(&project, "status=started").is_empty());
    assert!(!index().contains("tarted"));
}

#[test]
fn the_week_filter_follows_the_learners_roadmap() {
    let project = two_weeks();
    assert_eq!(listed(&project, "week=2"), ["third"]);
    assert_eq!(listed(&project, "week=1-2"), ["first", "second", "third"]);
    for filter in [
        "week=0",
        "week=3",
        "week=2-1",
        "week=soon",
        "week=1-4294967295",
    ] {
        assert_has(&project.fail(2, &["list", filter]), "there is no week");
    }

    project.succeed(&["skip", "week=1"]);
    assert_eq!(project.json(&["progress"]).1["week"]["number"], 2);
    project.succeed(&["roadmap", "full"]);
    assert_has(&project.fail(2, &["list", "week=1"]), "has no weeks");
}

#[test]
fn a_queued_review_is_due_tomorrow_until_it_is_undone_or_done() {
    let project = two_weeks();
    let review = || project.json(&["review", "--all"]).1["exercises"][0].take();
    project.fail(2, &["review", "--soon", "first"]);
    project.mark_done("first");
    let scheduled = review();

    project.succeed(&["review", "--soon", "first"]);
    assert_eq!(review()["queued"], true);
    assert!(review()["due"].as_str() < scheduled["due"].as_str());
    project.succeed(&["undo"]);
    assert_eq!(review(), scheduled);

    project.succeed(&["review", "--soon", "first"]);
    project.succeed(&["review", "first"]);
    project.pass_review("first");
    assert_eq!(review()["queued"], false);
}

#[test]
fn a_review_without_help_clears_a_weak_subject() {
    let project = two_weeks();
    let weak = || project.json(&["progress"]).1["weak_subjects"].take();
    project.succeed(&["hint", "first"]);
    project.succeed(&["hint", "first"]);
    project.mark_done("first");
    assert_eq!(
        weak(),
        json!([{"subject": "Early", "solutions": 0, "hints": 2, "remedy": "review first"}])
    );

    project.succeed(&["review", "first"]);
    project.solve("first");
    assert_has(&project.succeed(&["run", "first"]), "old answer");
    assert_eq!(weak()[0]["remedy"], "review first");

    project.succeed(&["review", "first"]);
    project.pass_review("first");
    assert_eq!(weak(), json!([]));
}

#[test]
fn the_html_page_agrees_with_the_terminal_and_folds_the_details() {
    let project = after_a_break();
    let terminal = project.stdout_of(&["progress"]);
    let page = project.stdout_of(&["progress", "--format=html"]);
    let (first_screen, folded) = page.split_once("<summary><h2").unwrap();

    let week = terminal.lines().find(|line| line.starts_with("Week "));
    assert_has(first_screen, week.unwrap());
    assert_has(first_screen, "<code>backlings roadmap --resume</code>");
    for contradiction in ["behind", "to go", "`"] {
        assert!(!page.contains(contradiction), "{contradiction}");
    }
    assert!(folded.contains("<table") && !first_screen.contains("<table"));
}

#[test]
fn a_dumb_terminal_gets_numbers_without_bars() {
    let project = two_weeks();
    let report = |term| {
        let mut command = project.command(&["progress", "--all"]);
        command.env("TERM", term).env("LC_ALL", "C.UTF-8");
        crate::support::stdout(&command.output().unwrap())
    };

    assert_has(&report("xterm"), "░");
    let plain = report("dumb");
    assert!(plain.contains("0/") && !plain.contains('░'), "{plain}");
}

#[test]
fn resuming_moves_the_schedule_and_can_be_undone() {
    two_weeks().fail(2, &["roadmap", "--resume"]);

    let project = after_a_break();
    let minutes_behind = || project.json(&["progress"]).1["week"]["minutes_behind"].take();
    let progress = project.stdout_of(&["progress"]);
    assert!(
        progress.contains("roadmap --resume") && !progress.contains("behind"),
        "{progress}"
    );

    let message = project.stdout_of(&["roadmap", "--resume"]);
    assert!(!message.contains("Counting"), "{message}");
    assert_eq!(minutes_behind(), 0);
    assert_has(
        &project.stdout_of(&["roadmap", "--resume"]),
        "nothing to move",
    );
    project.succeed(&["undo"]);
    assert_eq!(minutes_behind(), 10);
}

#[test]
fn run_sums_up_the_week_and_the_roadmap_that_it_ends() {
    let project = two_weeks();
    project.mark_done("first");
    project.solve("second");
    let week = project.stdout_of(&["run", "second"]);
    assert_has_all(
        &week,
        &[
            "Week 1 finished",
            "The title of first",
            "week 2 of 2: Adding",
        ],
    );

    project.solve("third");
    assert_has(&project.stdout_of(&["run", "third"]), "Roadmap finished");
}

#[test]
fn a_roadmap_with_skips_ends_without_being_called_finished() {
    let project = two_weeks();
    project.mark_done("first");
    project.succeed(&["skip", "second"]);
    project.solve("third");

    for command in [&["run", "third"][..], &["progress"]] {
        let ending = project.stdout_of(command);
        assert_has_all(&ending, &["End of the roadmap", "You built", "You skipped"]);
        assert!(!ending.contains("finished"), "{ending}");
    }

    #[cfg(unix)]
    {
        let watch = project.command(&["watch"]);
        let terminal = crate::support::pty::Terminal::run(&project.workspace(), watch);
        assert_has(&terminal.wait_for_text("End of the roadmap"), "You skipped");
    }
}

#[test]
#[cfg(unix)]
fn watch_mode_forgives_a_break_and_ends_the_week_in_a_small_panel() {
    use crate::support::pty::Terminal;

    let project = after_a_break();
    start(&project, "outside");
    let history = project.workspace().join(".backlings/history.jsonl");
    let this_year = jiff::Timestamp::now().strftime("\"%Y-").to_string();
    write(
        &history,
        &fs::read_to_string(&history)
            .unwrap()
            .replace(&this_year, "\"2020-"),
    );

    let watch = Terminal::run(&project.workspace(), project.command(&[]));
    let fits = |expected: &[&str]| {
        for width in [50, 89] {
            watch.resize(width, 14);
            watch.wait_for("the whole summary", |text| {
                expected.iter().all(|it| text.contains(it)) && !text.contains("behind")
            });
        }
    };
    fits(&[
        "Welcome back",
        "Week 1 of 2",
        "Unfinished: outside",
        "Move your schedule",
        "1 review",
    ]);
    watch.send(">");
    watch.wait_for_text("Your schedule continues from today");

    watch.send("l");
    watch.wait_for("the unfinished exercise", |text| {
        text.contains("Week 2: Adding") && text.contains("◐ outside")
    });
    watch.send("/second");
    watch.wait_for_text("1 found");
    watch.send("\r");
    watch.wait_for_text("Not started");
    project.solve("second");
    watch.wait_for_text("That ends week 1");
    watch.send("+");
    watch.wait_for_text("second will be among your first reviews");
    watch.send("\r");
    fits(&[
        "Week 1 finished",
        "The title of second",
        "week 2 of 2: Adding",
        "Press Enter",
    ]);
    watch.send("\r");
    watch.wait_for_text("Not started");
}

/// Set `BACKLINGS_KEEP_SIMULATION` to a directory to get the state at each point, and read its screens.
fn assert_progress_fits_at_every_point(roadmap: &str, language: Language) {
    for point in Point::ALL {
        let project = simulate(roadmap, language, point);
        if let Some(dir) = std::env::var_os("BACKLINGS_KEEP_SIMULATION") {
            keep_state(
                &project,
                &Path::new(&dir).join(format!("{roadmap}-{}", point.name())),
            );
        }

        let text = project.stdout_of(&["progress"]);
        let lines = Vec::from_iter(text.lines());
        assert!(lines.len() < 24, "{text}");
        assert!(lines.iter().all(|it| it.chars().count() <= 80), "{text}");

        let (_, json) = project.json(&["progress"]);
        assert_panel_has_the_essentials(&text, &json, point);
        #[cfg(unix)]
        assert_panel_has_the_essentials(&progress_in_a_panel(&project), &json, point);

        // A long review that went badly gets a day to itself.
        let reviews = json["reviews_today"].as_array().unwrap();
        let minutes = reviews.iter().map(|it| it["minutes"].as_u64().unwrap());
        assert!(reviews.len() == 1 || minutes.sum::<u64>() <= 45, "{text}");
        let days_away = (point == Point::AfterBreak).then_some(BREAK_DAYS);
        assert_eq!(json["days_away"], json!(days_away));
    }
}

/// Returns what `progress` prints at 89x14, after checking that the total and two prompts fit.
#[cfg(unix)]
fn progress_in_a_panel(project: &TestProject) -> String {
    use crate::support::pty::Terminal;

    // The command waits for a line, so that it only sees the new size.
    let progress = project.command(&["progress"]);
    let mut shell = std::process::Command::new("/bin/sh");
    shell.args(["-c", r#"read line; "$0" progress; printf '$'"#]);
    shell.arg(progress.get_program());
    for (name, value) in progress.get_envs() {
        match value {
            Some(value) => shell.env(name, value),
            None => shell.env_remove(name),
        };
    }

    let terminal = Terminal::run(&project.workspace(), shell);
    terminal.set_size(89, 14);
    terminal.send("typed\r");
    let screen = terminal.wait_for("the prompt", |text| text.trim_end().ends_with("\n$"));

    let lines = Vec::from_iter(screen.trim_end().lines());
    assert!(lines.len() <= 14 && lines[0] == "typed", "{screen}");
    assert!(lines[1].contains(" steps done"), "{screen}");
    assert!(lines[2].starts_with("Weeks 1-16"), "{screen}");
    screen
}

fn assert_panel_has_the_essentials(panel: &str, json: &Value, point: Point) {
    let place = match point {
        Point::Day1 => &["Week 1 of 16", "Next step "][..],
        Point::Week5 => &["Week 5 of 16", "Next step "],
        Point::AfterBreak => &["Welcome back", "roadmap --resume", "Next step "],
        Point::End => &["You built", "Next", "--history", "backlings mock"],
    };
    assert_has_all(panel, place);

    assert_has(panel, json["unfinished"][0]["exercise"].as_str().unwrap());
    if point != Point::Day1 {
        assert_has(panel, json["weak_subjects"][0]["remedy"].as_str().unwrap());
    }
    if let Some(review) = json["reviews_today"][0]["exercise"].as_str() {
        assert_has(panel, review);
    }
}

fn keep_state(project: &TestProject, dir: &Path) {
    for file in ["history.jsonl", "progress.toml"] {
        let text = fs::read_to_string(project.workspace().join(".backlings").join(file));
        write(&dir.join(file), &text.unwrap());
    }
}

#[test]
#[cfg_attr(not(unix), ignore = "Windows skips the projects")]
fn progress_fits_one_screen_throughout_junior_in_rust() {
    assert_progress_fits_at_every_point("junior", Rust);
}

#[test]
#[cfg_attr(not(unix), ignore = "Windows skips the projects")]
fn progress_fits_one_screen_throughout_mid_in_python() {
    assert_progress_fits_at_every_point("mid", Python);
}

#[test]
#[cfg_attr(not(unix), ignore = "Windows skips the projects")]
fn progress_fits_one_screen_throughout_senior_in_go() {
    assert_progress_fits_at_every_point("senior", Go);
}

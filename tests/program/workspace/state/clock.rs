//! Tests plans, timers and schedules under a system clock that jumps.
//!
//! A preloaded library offsets the system clock and leaves the monotonic clock alone, which is also
//! what a process sees after the machine has slept.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::{project, rating_line, record, state, verdict_line};
use crate::support::pty::Terminal;
use crate::support::pty::eventually;
use crate::support::{TestProject, assert_has, stderr, stdout, write};

const MINUTE: i64 = 60;
const HOUR: i64 = 60 * MINUTE;
const DAY: i64 = 24 * HOUR;

/// The offset is the target of a symbolic link, which can be read with one system call.
const SOURCE: &str = r#"
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t clock, struct timespec *time) {
    if (syscall(SYS_clock_gettime, clock, time) != 0) return -1;
    const char *link = getenv("CLOCK_OFFSET");
    char offset[24] = "";
    if (clock == CLOCK_REALTIME && link && readlink(link, offset, sizeof offset - 1) > 0)
        time->tv_sec += strtoll(offset, NULL, 10);
    return 0;
}
"#;

static LIBRARY: LazyLock<PathBuf> = LazyLock::new(|| {
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR"));
    let scratch = tempfile::tempdir_in(dir).unwrap();
    write(&scratch.path().join("clock.c"), SOURCE);
    let mut cc = Command::new("cc");
    cc.args(["-shared", "-fPIC", "-o", "clock.so", "clock.c"]);
    assert!(cc.current_dir(&scratch).status().unwrap().success());
    let library = dir.join("clock_offset.so");
    fs::rename(scratch.path().join("clock.so"), &library).unwrap();
    library
});

/// A machine with a workspace and an adjustable clock.
struct Machine {
    project: TestProject,
    /// The offset at which the test started at noon on June 2, 2025.
    base: i64,
}

impl Machine {
    fn new(project: TestProject) -> Self {
        let noon: Timestamp = "2025-06-02T12:00:00Z".parse().unwrap();
        let base = noon.duration_since(Timestamp::now()).as_secs() + 1;
        let machine = Self { project, base };
        machine.set_clock(0);
        machine
    }

    /// Creates a workspace for the official course, which has enough exercises to fill a plan.
    fn official() -> Self {
        Self::new(TestProject::official_without_files(&["junior"]))
    }

    fn set_clock(&self, seconds: i64) {
        let (dir, offset) = (self.project.path(), self.base + seconds);
        std::os::unix::fs::symlink(offset.to_string(), dir.join("offset.new")).unwrap();
        fs::rename(dir.join("offset.new"), dir.join("offset")).unwrap();
    }

    fn command(&self, args: &[&str]) -> Command {
        let mut command = self.project.command(args);
        command.env("LD_PRELOAD", &*LIBRARY);
        command.env("CLOCK_OFFSET", self.project.path().join("offset"));
        command
    }

    #[track_caller]
    fn run(&self, args: &[&str]) -> String {
        let output = self.command(args).output().unwrap();
        assert!(output.status.success(), "{args:?}: {}", stderr(&output));
        stdout(&output)
    }

    fn json(&self, args: &[&str]) -> Value {
        serde_json::from_str(&self.run(&[args, &["--format", "json"]].concat())).unwrap()
    }

    fn terminal(&self, args: &[&str]) -> Terminal {
        Terminal::run(&self.project.workspace(), self.command(args))
    }

    /// Moves the clock, and waits until a running timer has recorded its `count`th correction.
    fn jump(&self, seconds: i64, count: usize) {
        self.set_clock(seconds);
        eventually("the timer to be corrected", || {
            let record = fs::read_to_string(record(&self.project)).unwrap();
            record.matches("[[timer.correction]]").count() == count
        });
    }

    /// Appends a verdict to the history, as if it had been given when the clock showed `seconds`.
    fn judge(&self, seconds: i64, exercise: &str, verdict: &str) {
        let at = Timestamp::now() + SignedDuration::from_secs(self.base + seconds);
        let path = state(&self.project, "history.jsonl");
        let history = fs::read_to_string(&path).unwrap_or_default();
        write(
            &path,
            &(history + &verdict_line(&at.to_string(), exercise, verdict)),
        );
    }

    /// Starts a coding interview and returns its first problem.
    fn start_interview(&self) -> String {
        self.run(&["mock", "coding"]);
        let name = &self.json(&["mock"])["mocks"][0]["problems"][0]["name"];
        name.as_str().unwrap().to_string()
    }

    /// Returns the minutes left, rounded up to a multiple of five to allow for a slow machine.
    fn minutes_left(&self) -> u32 {
        let list = self.run(&["mock"]);
        let (before, _) = list.split_once(" minutes left").expect(&list);
        let minutes: u32 = before.rsplit(' ').next().unwrap().parse().unwrap();
        minutes.next_multiple_of(5)
    }
}

const NEW_PLAN: [&str; 5] = ["plan", "--until", "2025-06-30", "--hours", "10"];

#[test]
fn plans_and_schedules_are_the_same_after_the_clock_was_wrong() {
    let machine = Machine::official();
    machine.run(&["roadmap", "--hours", "8"]);
    machine.run(&NEW_PLAN);
    let days = || machine.json(&["plan"])["plan"]["days"].clone();
    let (plan, roadmap) = (days(), machine.json(&["roadmap"]));
    for (jump, command) in [
        (10, &["plan"][..]),
        (10, &["plan", "--hours", "10"]),
        (400, &["plan"]),
        (-10, &["plan"]),
        (-9000, &["plan"]),
    ] {
        machine.set_clock(jump * DAY);
        machine.run(command);
        assert_eq!(machine.json(&["plan"])["plan"]["days_left"], 28 - jump);
        machine.set_clock(0);
        assert!(days() == plan, "the plan changed after {jump} days");
    }
    assert_eq!(machine.json(&["roadmap"]), roadmap);
}

#[test]
fn a_plan_that_was_created_with_the_clock_ahead_starts_today() {
    let machine = Machine::official();
    machine.set_clock(10 * DAY);
    machine.run(&NEW_PLAN);
    machine.set_clock(0);
    let plan = &machine.json(&["plan"])["plan"];
    assert_eq!(plan["days"][0]["date"], "2025-06-02");
    let name = plan["days"][0]["tasks"][0]["name"].as_str().unwrap();

    // A pass with a date from decades ago doesn't stretch the plan.
    machine.judge(-9000 * DAY, name, "passed");
    machine.set_clock(DAY);
    let plan = &machine.json(&["plan"])["plan"];
    assert_eq!(
        json!([plan["start"], plan["done"]]),
        json!(["2025-06-02", 1])
    );
}

#[test]
fn an_interview_continues_after_the_clock_was_set_back() {
    let machine = Machine::new(project());
    for name in ["first", "second", "third"] {
        machine.judge(-2 * HOUR + MINUTE, name, "tests_failed");
    }
    let name = machine.start_interview();
    machine.judge(10 * MINUTE, &name, "tests_failed");
    machine.set_clock(10 * DAY);
    assert_has(&machine.run(&["mock"]), "time ran out");
    machine.set_clock(-2 * HOUR);
    assert_eq!(machine.minutes_left(), 35);
    machine.set_clock(-2 * HOUR + 5 * MINUTE);
    assert_eq!(machine.minutes_left(), 30);
    machine.judge(-2 * HOUR + 5 * MINUTE, &name, "passed");
    // The clock is fixed.
    machine.set_clock(20 * MINUTE);
    assert_eq!(machine.minutes_left(), 25);
    assert_has(&machine.run(&["mock", "end"]), "1 of ");
    let problem = &machine.json(&["mock"])["mocks"][0]["problems"][0];
    assert!(problem["passed"].is_string());
    assert_eq!(problem["attempts"], 2);
}

#[test]
fn watch_mode_keeps_the_time_through_a_sleep_and_a_jump_back() {
    let machine = Machine::new(project());
    let name = machine.start_interview();
    machine.set_clock(30 * MINUTE);
    machine.judge(30 * MINUTE, &name, "tests_failed");
    let mut watch = machine.terminal(&[]);
    watch.wait_for_text("Mock interview");
    for (count, seconds) in (1..).zip([8 * HOUR, 10 * MINUTE]) {
        machine.jump(seconds, count);
        assert_eq!(machine.minutes_left(), 15);
    }
    watch.send("qq");
    watch.wait_for_text("the clock keeps running.");
    watch.wait_for_exit();
    machine.judge(10 * MINUTE, &name, "passed");
    machine.run(&["mock", "end"]);
    let problem = &machine.json(&["mock"])["mocks"][0]["problems"][0];
    assert!(problem["passed"].is_string());
    assert_eq!(problem["attempts"], 2);
}

#[test]
fn a_design_interview_does_not_count_a_sleep() {
    let machine = Machine::new(project());
    let mut terminal = machine.terminal(&["mock", "design", "notes"]);
    terminal.wait_for_text("of 00:05:00");
    machine.jump(30 * MINUTE, 1);
    assert_eq!(machine.minutes_left(), 5);
    terminal.send("\r");
    let screen = terminal.wait_for_text("You took");
    assert!(!screen.contains("You took 30"), "{screen}");
    terminal.wait_for_exit();
}

#[test]
fn interviews_stay_in_order_after_the_clock_was_ahead() {
    let machine = Machine::new(project());
    for seconds in [10 * DAY, 0] {
        machine.set_clock(seconds);
        machine.run(&["mock", "design", "notes"]);
        machine.run(&["mock", "end"]);
    }
    let latest = &machine.json(&["mock"])["mocks"][1];
    assert_eq!(latest["design"]["folder"], "interviews/notes-2");
}

#[test]
fn a_rating_with_a_wrong_date_does_not_postpone_a_card() {
    let machine = Machine::new(project());
    let schedule = |ratings: &[(&str, &str)]| {
        let line = |(day, rating): &(&str, &str)| rating_line(&format!("{day}T10:00:00Z"), rating);
        let log: String = ratings.iter().map(line).collect();
        write(&state(&machine.project, "quiz.jsonl"), &log);
        let schedule = &machine.json(&["quiz"])["cards"][0]["schedule"];
        json!([schedule["due"], schedule["last_rating"]])
    };
    assert_eq!(
        schedule(&[("2031-01-01", "good")]),
        json!(["2025-06-02", "good"])
    );
    let ratings = |day| {
        [
            ("2025-05-01", "good"),
            (day, "good"),
            ("2025-06-01", "again"),
        ]
    };
    for wrong in ["2031-01-01", "2000-01-01"] {
        assert_eq!(schedule(&ratings(wrong)), schedule(&ratings("2025-05-01")));
    }
}

#[test]
fn reviews_and_the_streak_survive_a_pass_with_the_clock_ahead() {
    let machine = Machine::new(project());
    machine.judge(-DAY, "second", "tests_failed");
    machine.judge(400 * DAY, "first", "passed");
    machine.judge(0, "second", "tests_failed");
    assert_eq!(
        machine.json(&["review"])["exercises"][0]["exercise"],
        "first"
    );
    for seconds in [400 * DAY, -400 * DAY, 0] {
        machine.set_clock(seconds);
        machine.run(&["progress"]);
    }
    assert_eq!(machine.json(&["progress"])["streak"], 2);

    // The review starts before the pass in wall-clock time, but must survive a rebuild of the progress.
    machine.run(&["review", "first"]);
    let path = state(&machine.project, "progress.toml");
    let text = fs::read_to_string(&path).unwrap();
    write(&path, &text[..text.find("[review]").unwrap()]);
    fs::remove_file(state(&machine.project, "progress.toml.bak")).unwrap();
    assert_eq!(machine.json(&["review"])["begun"], json!(["first"]));
}

#[test]
fn restore_brings_back_the_latest_code_after_the_clock_was_set_back() {
    let machine = Machine::new(project());
    let project = &machine.project;
    machine.set_clock(2 * HOUR);
    project.solve("first");
    machine.run(&["run", "first"]);

    machine.set_clock(0);
    let edited = fs::read_to_string(project.file("first")).unwrap() + "// Later work.\n";
    write(&project.file("first"), &edited);
    machine.run(&["reset", "first"]);
    machine.run(&["restore", "first"]);
    assert_eq!(fs::read_to_string(project.file("first")).unwrap(), edited);
}

//! Tests a stage whose tests also start the program of another project, and that a roadmap requires
//! although it is optional.

use std::fs;

use backlings_base::supervise::{Cancel, Supervisor};
use backlings_course::{Course, Language};
use backlings_judge::{Judge, Sources};

use super::fixture::{pass, script, stage_of};
use crate::support::pty::Terminal;
use crate::support::{TestProject, assert_has, one_line, stderr, stdout, write};

const INFO: &str = r#"
format_version = 1
name = "sandbox"
house_rules = []

[[topic]]
id = "basics"
number = 1
title = "Basics"
category = "Fundamentals"
weeks = "1"
exercises = ["ping", "pong", "one", "both"]

[[project]]
name = "counter"
about = "numbers in words"
languages = ["sh", "rust"]
env = { GREETING = "hello" }

[[project]]
name = "echo"
about = "an echo server"
languages = ["sh", "rust"]
env = { GREETING = "hello", SOUND = "loud" }

[[roadmap]]
name = "listed"
title = "Listed"
goal = "everything"
phase = [{ title = "All", block = [{ weeks = "1", topics = ["basics"], steps = ["ping", "pong", "one", "both"] }] }]

[[roadmap]]
name = "selected"
title = "Selected"
goal = "nearly everything"
phase = [{ title = "All", block = [{ weeks = "1", topics = ["basics"] }] }]
"#;

const KEYS: &str = r#"side = true
optional = true
companion = { stage = "pong", tests = "your_echo" }
"#;

const TESTS: &str = r#"
fn echo() -> String {
    let variable = |name| std::env::var(format!("BACKLINGS_COMPANION_{name}"));
    if let Ok(error) = variable("ERROR") {
        panic!("{error}; see `{}`", variable("COMMAND").unwrap());
    }
    let mut command = Command::new(variable("START").unwrap());
    let output = command.current_dir(variable("DIR").unwrap()).output().unwrap();
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn your_echo_says_pong() {
    let reply = echo();
    assert_eq!(std::env::var("SOUND").unwrap(), "loud");
    assert!(reply.contains("pong"), "the echo says {reply}");
}

#[test]
#[ignore]
fn serve_until_stopped() {
    println!("the echo says {}", echo());
    loop { std::thread::park() }
}
"#;

fn course(keys: &str) -> TestProject {
    let mut both = stage_of("counter", &["one", "both"], 1).with_toml(keys);
    both.files[1].1 += TESTS;
    let project = TestProject::course(&[
        stage_of("echo", &["ping", "pong"], 0),
        stage_of("echo", &["ping", "pong"], 1),
        stage_of("counter", &["one"], 0),
        both,
    ]);
    write(&project.course_dir().join("info.toml"), INFO);
    project
}

/// Returns a workspace whose own project is ready for `both`, and whose companion is a starter.
fn workspace() -> TestProject {
    let project = course(KEYS);
    let output = project.init(&["--roadmap", "listed", "--minimal"]);
    assert!(output.status.success(), "{}", stderr(&output));
    project.succeed(&["reset", "one", "--language", "sh"]);
    project.succeed(&["reset", "ping", "--language", "sh"]);

    pass(&project, "one", "one");
    write(&project.own("main.sh"), &script("one both"));
    project
}

fn save_echo(project: &TestProject, text: &str) {
    write(&project.workspace().join("projects/echo/main.sh"), text);
}

#[test]
fn only_a_roadmap_that_lists_an_optional_stage_requires_it() {
    let project = workspace();
    assert_has(&project.succeed(&["list"]), "1/4 steps done");

    project.succeed(&["roadmap", "selected"]);
    assert_has(
        &project.succeed(&["list", "project=counter"]),
        "1/1 steps done. Not counted: 1 optional stage.",
    );
    assert_has(
        &project.succeed(&["roadmap", "listed", "--show"]),
        "1/4 steps done",
    );
}

#[test]
fn the_tests_start_the_learners_own_companion() {
    let project = workspace();
    save_echo(&project, &script("of my own"));
    let output = project.fail(1, &["run", "both"]);
    assert_has(&output, "the echo says hello of my own");

    save_echo(&project, &script("ping pong"));
    project.succeed(&["check", "both"]);

    // The cached pass doesn't outlast a change to the companion.
    save_echo(&project, &script("ping"));
    project.fail(1, &["check", "both"]);
}

#[test]
fn a_broken_or_missing_companion_only_fails_the_tests_that_start_it() {
    let project = workspace();
    save_echo(&project, "if then\n");
    let output = one_line(&project.fail(1, &["run", "both"]));
    assert_has(&output, "projects/echo doesn't build");
    assert_has(&output, "run pong`");
    project.succeed(&["run", "both", "--test", "names"]);

    fs::remove_dir_all(project.workspace().join("projects/echo")).unwrap();
    let output = project.fail(1, &["run", "both"]);
    assert_has(&output, "projects/echo doesn't exist");
}

#[test]
fn a_learner_who_skipped_the_companion_is_offered_its_reference() {
    let project = workspace();
    project.succeed(&["skip", "project=echo"]);
    let output = one_line(&project.fail(1, &["run", "both"]));
    assert_has(
        &output,
        "`backlings solution pong --spoil --take --language sh`",
    );

    let watch = project.command(&["watch", "both"]);
    let terminal = Terminal::run(&project.workspace(), watch);
    terminal.wait_for_text("also runs your echo project");
    terminal.send("j");
    terminal.wait_for_text("projects/echo now has the reference for pong");
    drop(terminal);

    assert_eq!(project.read_own("main.sh"), script("one both"));
    project.succeed(&["run", "both"]);
}

#[test]
fn one_key_gets_both_projects_and_one_undo_brings_both_back() {
    let project = workspace();
    project.succeed(&["reset", "one"]);
    write(&project.own("main.sh"), &script("mine"));
    save_echo(&project, &script("my echo"));
    let echo = || fs::read_to_string(project.workspace().join("projects/echo/main.sh")).unwrap();
    let bypassed = || project.json(&["progress"]).1["bypassed"].clone();

    let terminal = Terminal::run(&project.workspace(), project.command(&["watch", "both"]));
    terminal.wait_for_text("Press j");
    terminal.send("j");
    terminal.wait_for_text("(y/n)");
    terminal.send("y");
    terminal.wait_for_text("now has its reference");
    drop(terminal);
    assert_eq!(project.read_own("main.sh"), script("one"));
    assert_eq!((echo(), bypassed()), (script("ping pong"), 3.into()));

    project.succeed(&["undo"]);
    assert_eq!(project.read_own("main.sh"), script("mine"));
    assert_eq!((echo(), bypassed()), (script("my echo"), 0.into()));
}

#[test]
fn the_starting_code_leaves_a_companion_that_has_passed() {
    let project = workspace();
    project.succeed(&["reset", "one"]);
    save_echo(&project, &script("my ping pong"));
    project.succeed(&["run", "pong"]);

    let terminal = Terminal::run(&project.workspace(), project.command(&["watch", "both"]));
    terminal.wait_for_text("Press j");
    terminal.send("j");
    terminal.wait_for_text("now has the starting code for both");

    let echo = fs::read_to_string(project.workspace().join("projects/echo/main.sh"));
    assert_eq!(echo.unwrap(), script("my ping pong"));
}

#[test]
fn a_save_of_the_companion_reruns_the_stage_and_restarts_serve() {
    let project = workspace();
    for args in [&["watch", "both"][..], &["serve", "both", "--port", "0"]] {
        save_echo(&project, &script("first"));
        let terminal = Terminal::run(&project.workspace(), project.command(args));
        terminal.wait_for_text("the echo says hello first");

        save_echo(&project, &script("second"));
        terminal.wait_for_text("the echo says hello second");
    }
}

#[test]
fn without_a_learner_the_companion_is_the_reference() {
    let project = course(KEYS);
    let course = Course::from_dir(&project.course_dir()).unwrap();
    let stage = course.exercise("both").unwrap();
    let files = course.reference_after(stage, Language::from_name("sh"));
    let sources = Sources::from_files(files.unwrap());

    let supervisor = Supervisor::new(env!("CARGO_BIN_EXE_backlings"));
    let dir = project.course_dir();
    let verdict = Judge::new(supervisor, &dir, &dir.join(".backlings"))
        .judge(&course, stage, &sources, &Cancel::new(), &mut |_| {})
        .unwrap();

    assert!(verdict.passed(), "{verdict:#?}");
}

#[test]
fn dev_check_rejects_a_companion_that_cannot_work() {
    for (from, to, finding) in [
        ("pong", "one", "must name a stage of another project"),
        ("your_echo", "your_ehco", "no test starts the companion"),
    ] {
        let project = course(&KEYS.replace(from, to));
        let mut check = project.command(&["dev", "check", "--records", "both"]);
        let output = check.current_dir(project.course_dir()).output().unwrap();
        assert_has(&one_line(&stdout(&output)), finding);
    }
}

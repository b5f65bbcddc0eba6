//! Tests the interactive prompts. Each one can be canceled and restores the terminal on exit.

mod dumb;

use std::path::Path;
use std::process::Command;

use crate::support::fixtures::COURSE;
use crate::support::pty::{Terminal, eventually};
use rustix::process::Signal;

/// The arguments that open each prompt, and the text that the prompt shows.
const PROMPTS: [(&[&str], &str); 2] = [
    (&["init", "mine"], "Which language?"),
    (&[], "Which language?"),
];

/// Starts backlings on a small course.
fn spawn(dir: &Path, args: &[&str]) -> Terminal {
    Terminal::spawn(dir, &[&["--track", COURSE], args].concat())
}

fn is_empty(dir: &Path) -> bool {
    dir.read_dir().unwrap().next().is_none()
}

#[test]
fn esc_cancels_the_prompt() {
    for (args, prompt) in PROMPTS {
        let dir = tempfile::tempdir().unwrap();
        let mut terminal = spawn(dir.path(), args);
        terminal.wait_for_text(prompt);
        terminal.send("\x1b");
        terminal.wait_for_text("Canceled. No workspace was created.");
        assert_eq!(terminal.wait_for_exit().code(), Some(0), "{prompt}");
        terminal.assert_restored();
        assert!(is_empty(dir.path()), "{prompt}");
    }
}

#[test]
fn init_rejects_its_directory_before_it_asks_anything() {
    let dir = tempfile::tempdir().unwrap();
    crate::support::write(&dir.path().join("mine/notes.txt"), "");
    let mut terminal = spawn(dir.path(), &["init", "mine"]);
    terminal.wait_for_text("empty:");
    assert_eq!(terminal.wait_for_exit().code(), Some(2));
}

#[test]
fn interrupting_a_prompt_restores_the_terminal() {
    type Interrupt = fn(&Terminal);
    let interrupts: [(&str, Interrupt, i32); 4] = [
        ("Ctrl-C", |terminal| terminal.send("\x03"), 130),
        ("SIGINT", |terminal| terminal.signal(Signal::INT), 130),
        ("SIGTERM", |terminal| terminal.signal(Signal::TERM), 143),
        ("SIGHUP", |terminal| terminal.signal(Signal::HUP), 129),
    ];
    for (args, prompt) in PROMPTS {
        for (name, interrupt, code) in interrupts {
            let dir = tempfile::tempdir().unwrap();
            let mut terminal = spawn(dir.path(), args);
            terminal.wait_for_text(prompt);
            eventually("the prompt to open", || {
                terminal.is_raw() && terminal.is_screen_modified()
            });
            interrupt(&terminal);
            assert_eq!(
                terminal.wait_for_exit().code(),
                Some(code),
                "{name} at {prompt}"
            );
            terminal.assert_restored();
            assert!(is_empty(dir.path()), "{name} at {prompt}");
        }
    }
}

#[test]
fn rust_is_only_preselected_if_it_is_installed() {
    let dir = tempfile::tempdir().unwrap();
    spawn(dir.path(), &[]).wait_for_text("> Rust");
    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_backlings"));
    command.args(["--track", COURSE]).env("PATH", dir.path());
    let screen = Terminal::run(dir.path(), command).wait_for_text("install or update Rust");
    assert!(screen.contains("> Python"), "{screen}");
}

#[test]
fn typing_filters_the_roadmaps_and_the_selected_one_is_saved() {
    let dir = tempfile::tempdir().unwrap();
    let mut terminal = spawn(dir.path(), &["init", "mine", "--no-git"]);
    terminal.wait_for_text("Which language?");
    terminal.send("\r");
    terminal.wait_for_text("5+ years of experience, continues junior");
    terminal.send("senior");
    terminal.wait_for("the filtered list", |text| {
        text.contains("5+ years") && !text.contains("0-2 years")
    });
    terminal.send("\r");
    terminal.wait_for_text("What comes first?");
    terminal.send("\r");
    terminal.wait_for_text("Created mine");
    assert_eq!(terminal.wait_for_exit().code(), Some(0));
    terminal.assert_restored();
    let progress = dir.path().join("mine/.backlings/progress.toml");
    let progress = std::fs::read_to_string(progress).unwrap();
    assert!(progress.contains("roadmap = \"senior\""), "{progress}");
}

#[test]
fn a_learner_with_an_interview_is_asked_for_its_date() {
    let dir = tempfile::tempdir().unwrap();
    let mut terminal = spawn(dir.path(), &["init", "mine", "--no-git"]);
    let until = jiff::Zoned::now().date() + jiff::Span::new().days(20);
    for (question, keys) in [
        ("Which language?", "Python\r"),
        ("Which roadmap?", "\r"),
        ("What comes first?", "interview\r"),
        ("When is the interview?", "soon\r"),
        ("YYYY-MM-DD", "2020-01-01\r"),
        ("days from today", &format!("{until}\r")),
        ("How many hours", "lots\r9\r"),
    ] {
        terminal.wait_for_text(question);
        terminal.send(keys);
    }
    assert_eq!(terminal.wait_for_exit().code(), Some(0));
    let progress = dir.path().join("mine/.backlings/progress.toml");
    let progress = std::fs::read_to_string(progress).unwrap();
    let settings = format!("until = \"{until}\"\nhours = 9");
    assert!(progress.contains(&settings), "{progress}");
}

#[test]
fn enter_accepts_the_defaults_of_an_interview_plan_which_is_then_shown() {
    let dir = tempfile::tempdir().unwrap();
    let mut terminal = spawn(dir.path(), &[]);
    for (question, keys) in [
        ("Which language?", "\r"),
        ("Which roadmap?", "\r"),
        ("What comes first?", "interview\r"),
        ("When is the interview?", "\r"),
        ("How many hours", "\r"),
    ] {
        terminal.wait_for_text(question);
        terminal.send(keys);
    }
    terminal.wait_for_text("Press Enter to start");
    assert!(
        terminal.raw().contains("coding mock"),
        "{}",
        terminal.text()
    );
    eventually("the prompt to open", || terminal.is_raw());
    terminal.send("\x1b");
    assert_eq!(terminal.wait_for_exit().code(), Some(0));
    terminal.assert_restored();
}

#[test]
fn the_first_run_shows_a_task_and_offers_its_chapter() {
    let dir = tempfile::tempdir().unwrap();
    // The servers that later weeks need don't delay the first exercise.
    let mut command = Command::new(env!("CARGO_BIN_EXE_backlings"));
    command.env("BACKLINGS_SERVER_PATH", "");
    let mut terminal = Terminal::run(dir.path(), command);
    let welcome = terminal.wait_for_text("Go ");
    for expected in [
        "save, and the tests run",
        "./my-backlings",
        "Which language?",
    ] {
        assert!(welcome.contains(expected), "{welcome}");
    }
    assert!(welcome.trim().lines().count() <= 8, "{welcome}");
    let senior = "5+ years of experience, continues mid";
    for question in ["Which language?", senior, "What comes first?"] {
        terminal.wait_for_text(question);
        terminal.send("\r");
    }
    terminal.wait_for_text("Press i for");
    terminal.send("t");
    terminal.wait_for_text("min read");
    terminal.send("q");
    terminal.wait_for("the task, above the progress", |screen| {
        screen.contains("Not started.") && screen.contains(" 0/")
    });
    terminal.send("q");
    assert_eq!(terminal.wait_for_exit().code(), Some(0));
    terminal.assert_restored();
    // From now on, commands find the workspace on their own and accept the path shown on the
    // screen.
    let path = "exercises/01_data_structures/two_sum/two_sum.rs";
    let mut show = Terminal::spawn(dir.path(), &["show", path]);
    show.wait_for_text("two_sum");
    assert_eq!(show.wait_for_exit().code(), Some(0));
}

#[test]
fn a_design_interview_step_can_be_canceled() {
    let dir = tempfile::tempdir().unwrap();
    let args = ["init", "mine", "--no-git", "--roadmap", "full"];
    assert_eq!(spawn(dir.path(), &args).wait_for_exit().code(), Some(0));
    for (key, code) in [("\r\x1b", 0), ("\x03", 130)] {
        let mut terminal = spawn(&dir.path().join("mine"), &["mock", "design", "notes"]);
        terminal.wait_for_text("Write your answer in");
        eventually("the prompt to open", || terminal.is_raw());
        terminal.send(key);
        assert_eq!(terminal.wait_for_exit().code(), Some(code));
        terminal.assert_restored();
        let args = ["mock", "end"];
        let status = spawn(&dir.path().join("mine"), &args).wait_for_exit();
        assert_eq!(status.code(), Some(0));
    }
}

//! Every question at the command line can be cancelled, and leaves the terminal as it was.

use std::path::Path;

use crate::pty::Terminal;
use crate::pty::workspace::eventually;
use rustix::process::Signal;

/// Where a question is asked, how, and what stands there then.
const QUESTIONS: [(&[&str], &str); 2] = [
    (&["init", "mine"], "Which roadmap?"),
    (&[], "Which roadmap?"),
];

fn is_empty(dir: &Path) -> bool {
    dir.read_dir().unwrap().next().is_none()
}

#[test]
fn esc_cancels() {
    for (args, question) in QUESTIONS {
        let dir = tempfile::tempdir().unwrap();
        let mut asked = Terminal::spawn(dir.path(), args);
        asked.see(question);
        asked.send("\x1b");
        asked.see("Nothing was made.");
        assert_eq!(asked.end().code(), Some(0), "{question}");
        asked.assert_given_back();
        assert!(is_empty(dir.path()), "{question}");
    }
}

#[test]
fn ending_gives_the_terminal_back() {
    type Leave = fn(&Terminal);
    let ways: [(&str, Leave, i32); 4] = [
        ("Ctrl-C", |asked| asked.send("\x03"), 130),
        ("SIGINT", |asked| asked.signal(Signal::INT), 130),
        ("SIGTERM", |asked| asked.signal(Signal::TERM), 143),
        ("SIGHUP", |asked| asked.signal(Signal::HUP), 129),
    ];
    for (args, question) in QUESTIONS {
        for (way, leave, code) in ways {
            let dir = tempfile::tempdir().unwrap();
            let mut asked = Terminal::spawn(dir.path(), args);
            asked.see(question);
            eventually("the question to be open", || {
                asked.is_raw() && asked.is_taken()
            });
            leave(&asked);
            assert_eq!(asked.end().code(), Some(code), "{way} at {question}");
            asked.assert_given_back();
            assert!(is_empty(dir.path()), "{way} at {question}");
        }
    }
}

#[test]
fn an_answer_is_taken() {
    let dir = tempfile::tempdir().unwrap();
    let mut asked = Terminal::spawn(dir.path(), &["init", "mine", "--no-git"]);
    asked.see("Which roadmap?");
    asked.send("senior\r");
    asked.see("Made mine");
    assert_eq!(asked.end().code(), Some(0));
    asked.assert_given_back();
    let progress = dir.path().join("mine/.backlings/progress.toml");
    let progress = std::fs::read_to_string(progress).unwrap();
    assert!(progress.contains("senior"), "{progress}");
}

#[test]
fn the_first_minute_leads_to_a_chapter_and_an_exercise() {
    let dir = tempfile::tempdir().unwrap();
    let mut asked = Terminal::spawn(dir.path(), &[]);
    let welcome = asked.see("Which roadmap?");
    for words in ["Each time you save", "./my-backlings", "Press q to stop"] {
        assert!(welcome.contains(words), "{welcome}");
    }
    asked.send("\r");
    asked.see("min to read");
    asked.send("q");
    let screen = asked.see("Not begun yet.");
    assert!(screen.contains("exercise 1/"), "{screen}");
    asked.send("q");
    assert_eq!(asked.end().code(), Some(0));
    asked.assert_given_back();
    // From here on every command finds the workspace, and the path on the screen.
    let path = "exercises/01_data_structures/two_sum/two_sum.rs";
    let mut shown = Terminal::spawn(dir.path(), &["show", path]);
    shown.see("two_sum");
    assert_eq!(shown.end().code(), Some(0));
}

#[test]
fn a_step_of_an_interview_can_be_left() {
    let dir = tempfile::tempdir().unwrap();
    let args = ["init", "mine", "--no-git", "--roadmap", "full"];
    assert_eq!(Terminal::spawn(dir.path(), &args).end().code(), Some(0));
    for (key, code) in [("\r\x1b", 0), ("\x03", 130)] {
        let mut asked = Terminal::spawn(&dir.path().join("mine"), &["mock", "design", "uber"]);
        asked.see("press Enter when you are done");
        eventually("the question to be open", || asked.is_raw());
        asked.send(key);
        assert_eq!(asked.end().code(), Some(code));
        asked.assert_given_back();
        let args = ["mock", "end"];
        let ended = Terminal::spawn(&dir.path().join("mine"), &args).end();
        assert_eq!(ended.code(), Some(0));
    }
}

//! Tests how watch mode leads through the parts of a long exercise.

use std::fs;
use std::net::TcpListener;

use crate::support::pty::{Terminal, eventually};
use crate::support::{Exercise, TestProject, assert_has, write};

const SETTINGS: &str = r#"
title = "Lines"
difficulty = "easy"
minutes = 30
limits.seconds = 120
hints = [
    { parts = [2], text = "Flush the writer." },
    { parts = [1], text = "Look for the newline." },
]
part = [
    { title = "Reading (rule 1)", minutes = 10, goal = "Read a line.", try_it = "Type a line.", sections = ["Example"], tests = ["reads"] },
    { title = "Writing (rule 2)", minutes = 10, goal = "Write a line.", tests = ["writes"] },
    { title = "Closing (rule 3)", minutes = 10, goal = "Close the file.", try_it = "Press Ctrl-D.", tests = ["closes"] },
]
"#;
const STATEMENT: &str = "//! Lines\n//!\n//! 1. Read it as in the example.\n//! 2. Add a newline.\n\
                         //! 3. Close it.\n//!\n//! Example: one, two.\n";

fn code(done: [bool; 3]) -> String {
    format!("pub const DONE: [bool; 3] = {done:?};")
}

/// Creates a workspace in which the second part's test runs `wait` first.
fn project(wait: &str) -> TestProject {
    let tests = format!(
        "#[test]\nfn reads() {{ assert!(crate::DONE[0], \"can't read\"); }}\n\
         #[test]\nfn writes() {{ {wait} assert!(crate::DONE[1], \"can't write\"); }}\n\
         #[test]\nfn closes() {{ assert!(crate::DONE[2], \"can't close\"); }}\n"
    );
    let mut exercise = Exercise::rust("lines", &code([false; 3]), &code([true; 3]), &tests);
    exercise.toml = SETTINGS.into();
    exercise.files[0].1 = exercise.files[0].1.replace("//! lines\n", STATEMENT);
    TestProject::new(&[exercise])
}

fn watch(project: &TestProject) -> Terminal {
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch"]));
    terminal.wait_for_text("Not started");
    terminal
}

fn passed_parts(project: &TestProject) -> usize {
    let (_, shown) = project.json(&["show", "lines"]);
    let parts = shown["parts"].as_array().unwrap();
    parts.iter().filter(|part| part["passed"] == true).count()
}

#[test]
fn a_parts_verdict_appears_while_a_later_test_is_blocked() {
    // The second part's test waits until this is closed.
    let gate = TcpListener::bind("127.0.0.1:0").unwrap();
    let project = project(&format!(
        "if let Ok(mut gate) = std::net::TcpStream::connect(\"{}\") {{
            let _ = std::io::Read::read(&mut gate, &mut [0]);
        }}",
        gate.local_addr().unwrap()
    ));
    let terminal = watch(&project);

    project.save("lines", &(code([false; 3]) + " // Started."));
    terminal.wait_for_text("1 of 1 test failed");

    project.save("lines", &code([true, false, false]));
    let pass = terminal.wait_for_text("Part 1 passed");
    assert_has(&pass, "Try it: Type a line.");
    assert_has(&pass, "Write a line.");
    eventually("the part is recorded", || passed_parts(&project) == 1);

    terminal.send("\r");
    let waiting = terminal.wait_for_text("Testing");
    assert!(!waiting.contains("can't read"), "{waiting}");
    drop(gate);
    terminal.wait_for_text("can't write");
    assert_eq!(project.attempts(), 2);
}

#[test]
fn a_complete_answer_passes_in_one_save() {
    let project = project("");
    let terminal = watch(&project);

    project.save("lines", &code([true; 3]));
    assert_has(
        &terminal.wait_for_text("Passed: 3 tests"),
        "Try it: Press Ctrl-D.",
    );
    eventually("the pass is recorded", || project.is_done("lines"));
}

#[test]
fn the_learners_file_lists_the_parts_and_show_has_the_open_ones_example() {
    let project = project("");

    let stub = fs::read_to_string(project.file("lines")).unwrap();
    assert_has(
        &stub,
        "//! Part 2: Writing (rule 2), 10 min. Write a line.\n",
    );
    assert_eq!(project.json(&["run", "lines"]).1["recorded"], false);

    let shown = project.unwrapped(&["show", "lines"]);
    assert_has(&shown, "Read it as in the example. Example: one, two.");
    assert!(!shown.contains("Add a newline"), "{shown}");
}

#[test]
fn the_hint_command_follows_the_open_part() {
    let project = project("");
    for _ in 0..2 {
        let hint = project.unwrapped(&["hint", "lines"]);
        assert_has(&hint, "Look for the newline.");
        assert_has(&hint, "--spoil");
    }

    project.save("lines", &code([true, false, false]));
    project.fail(1, &["run", "lines"]);
    let hint = project.unwrapped(&["hint", "lines"]);
    assert_has(&hint, "Flush the writer.");
    assert!(!hint.contains("newline"), "{hint}");
}

#[test]
fn a_count_of_hints_from_before_they_had_parts_still_means_the_first_ones() {
    let project = project("");
    let path = project
        .course_dir()
        .join("exercises/01_basics/lines/exercise.toml");
    let without_parts = SETTINGS
        .replace("parts = [1], ", "")
        .replace("parts = [2], ", "");
    write(&path, &without_parts);
    assert_has(&project.unwrapped(&["hint", "lines"]), "Flush the writer.");

    write(&path, SETTINGS);
    let seen = project.unwrapped(&["hint", "lines", "--again"]);
    assert_has(&seen, "Flush the writer.");
    assert!(!seen.contains("newline"), "{seen}");
}

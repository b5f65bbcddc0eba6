//! Tests watch mode from a failure to the next exercise, in a pseudo-terminal.

use std::fs;

use rustix::process::Signal;

use crate::support::fixtures::watch::{Workspace, answer, stub};
use crate::support::pty::{Terminal, eventually};

#[test]
fn saving_judges_the_exercise_and_advances_on_a_pass() {
    let workspace = Workspace::new();
    let mut watch = workspace.watch(&[]);
    watch.wait_for_text("Not started");
    workspace.save("one", 7);
    watch.wait_for_text("what is one?");
    fs::write(
        workspace.file("one"),
        "pub fn one() -> u32 { \"1\" }\n#[cfg(test)]\nmod tests;\n",
    )
    .unwrap();
    watch.wait_for_text("mismatched types");
    workspace.save("one", 1);
    let screen = watch.wait_for_text("Next: two");
    assert!(screen.contains("You showed"), "{screen}");
    watch.send("a");
    watch.wait_for_text("Explanation of one");
    watch.send("q");
    watch.wait_for_text("1/3 steps done");
    let after = workspace.root().join("solutions/01_numbers/one/after.md");
    eventually("the explanation to be written", || after.exists());
    let done = workspace.progress();
    assert!(done.contains("[done.one]"), "{done}");
    watch.send("\r");
    watch.wait_for_text("The number two");
    watch.wait_for_text("Not started");
    workspace.save("two", 2);
    watch.wait_for_text("Next: three");
    workspace.save("three", 3);
    watch.wait_for_text("3 exercises checked again: all passed.");
    watch.send("\r");
    watch.wait_for_text("You finished the course.");
    watch.send("q");
    assert_eq!(watch.wait_for_exit().code(), Some(0));
    watch.assert_restored();
    watch.wait_for_text("3/3 steps done");
}

#[test]
fn keys_open_hints_help_and_the_exercise_list() {
    let workspace = Workspace::new();
    let watch = workspace.watch(&[]);
    watch.wait_for_text("Not started");
    watch.send("h");
    watch.wait_for_text("It is less than four.");
    watch.send("h");
    watch.wait_for_text("Count to one.");
    watch.send("?");
    watch.wait_for_text("show the next hint");
    watch.send("q");
    watch.wait_for_text("Count to one.");
    watch.send("l/thr");
    watch.wait_for("the filtered list", |text| {
        text.contains("The number three") && !text.contains("The number two")
    });
    watch.send("\r");
    watch.wait_for("exercise three", |text| {
        text.contains("· three") && text.contains("Not started")
    });
    watch.send("lk\r");
    watch.wait_for_text("two · two");
    watch.send("s");
    watch.wait_for_text("The solution to two unlocks when you pass");
}

#[test]
fn reset_asks_for_confirmation_and_can_be_undone() {
    let workspace = Workspace::new();
    let watch = workspace.watch(&[]);
    workspace.save("one", 9);
    watch.wait_for_text("left: 9");
    watch.send("x");
    watch.wait_for_text("Reset one?");
    watch.send("n");
    watch.wait_for_text("Nothing was reset.");
    assert_eq!(
        fs::read_to_string(workspace.file("one")).unwrap(),
        answer("one", 9)
    );
    watch.send("xy");
    watch.wait_for_text("Reset one. Press u to undo.");
    watch.wait_for_text("Not started");
    assert_eq!(
        fs::read_to_string(workspace.file("one")).unwrap(),
        stub("one")
    );
    watch.send("u");
    watch.wait_for_text("left: 9");
    assert_eq!(
        fs::read_to_string(workspace.file("one")).unwrap(),
        answer("one", 9)
    );
    fs::remove_file(workspace.file("one")).unwrap();
    watch.wait_for_text("one.rs is missing. Press x");
    watch.send("x");
    watch.wait_for_text("Not started");
}

#[test]
fn quitting_and_signals_restore_the_terminal() {
    let workspace = Workspace::new();
    type Quit = fn(&Terminal);
    let cases: [(&str, Quit, i32); 5] = [
        ("q", |watch| watch.send("q"), 0),
        ("Ctrl-C", |watch| watch.send("\x03"), 0),
        ("SIGTERM", |watch| watch.signal(Signal::TERM), 143),
        ("SIGINT", |watch| watch.signal(Signal::INT), 130),
        ("SIGHUP", |watch| watch.signal(Signal::HUP), 129),
    ];
    for (name, quit, code) in cases {
        let mut watch = workspace.watch(&[]);
        watch.wait_for_text("Not started");
        assert!(watch.is_raw() && watch.is_screen_modified(), "{name}");
        quit(&watch);
        assert_eq!(watch.wait_for_exit().code(), Some(code), "{name}");
        watch.assert_restored();
    }
}

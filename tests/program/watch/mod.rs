//! Tests watch mode end to end by running backlings in a pseudo-terminal.

mod agenda;
mod compiler_errors;
mod early_builds;
mod editor_terminal;
mod first_hour;
mod first_screen;
mod focus;
mod moved_workspace;
mod new_learner;
mod opening;
mod own_main;
mod parts;
mod pasting;
mod plain;
mod real_editors;
mod recheck;
#[cfg(target_os = "linux")]
mod upgrade;

use std::fs;
use std::process::Command;

pub use crate::support::fixtures::watch as fixture;
use crate::support::pty::{Terminal, eventually};
use fixture::{Workspace, answer, stub};
use rustix::process::Signal;

#[test]
fn a_pass_is_saved_even_when_quitting_immediately() {
    let workspace = Workspace::new();
    for (name, number) in [("one", 1), ("two", 2)] {
        let mut watch = workspace.watch(&[]);
        watch.wait_for_text("Not started");
        workspace.save(name, number);
        watch.wait_for_text("Passed: 1 test");
        watch.send("q");
        assert_eq!(watch.wait_for_exit().code(), Some(0));
        let done = workspace.progress();
        assert!(done.contains(&format!("[done.{name}]")), "{done}");
        let solution = format!("solutions/01_numbers/{name}/{name}.rs");
        assert!(workspace.root().join(solution).exists());
    }
}

#[test]
fn no_advance_stays_on_the_exercise_after_a_pass() {
    let workspace = Workspace::new();
    let watch = workspace.watch(&["--no-advance"]);
    watch.wait_for_text("Not started");
    workspace.save("one", 1);
    watch.wait_for_text("Press Enter to continue.");
    workspace.save("one", 5);
    watch.wait_for_text("left: 5");
    workspace.save("one", 1);
    watch.wait_for_text("Press Enter to continue.");
    watch.send("n");
    watch.wait_for_text("The number two");
}

#[test]
fn saving_a_module_in_a_subdirectory_reruns_the_tests() {
    let workspace = Workspace::new();
    let module_dir = workspace.file("one").with_file_name("inner");
    fs::create_dir(&module_dir).unwrap();
    let inner = |number: u32| {
        let text = format!("pub fn number() -> u32 {{ {number} }}\n");
        fs::write(module_dir.join("mod.rs"), text).unwrap();
    };
    inner(7);
    let text = "mod inner;\npub fn one() -> u32 { inner::number() }\n#[cfg(test)]\nmod tests;\n";
    fs::write(workspace.file("one"), text).unwrap();
    for (number, args) in [(8, &["one"][..]), (9, &["one", "--poll"])] {
        let watch = workspace.watch(args);
        watch.wait_for_text("1 of 1 test failed");
        inner(number);
        watch.wait_for_text(&format!("left: {number}"));
        watch.send("q");
    }
}

#[test]
fn undo_asks_before_replacing_newer_work() {
    let workspace = Workspace::new();
    let watch = workspace.watch(&[]);
    workspace.save("one", 9);
    watch.wait_for_text("left: 9");
    watch.send("xy");
    watch.wait_for_text("Not started");
    workspace.save("one", 8);
    watch.wait_for_text("left: 8");
    watch.send("u");
    watch.wait_for_text("Undo the reset of one from");
    watch.send("n");
    watch.wait_for_text("Nothing was replaced.");
    assert_eq!(
        fs::read_to_string(workspace.file("one")).unwrap(),
        answer("one", 8)
    );
    watch.send("uy");
    watch.wait_for_text("left: 9");

    // The newer code was saved.
    let restored = Command::new(env!("CARGO_BIN_EXE_backlings"))
        .args(["restore", "one"])
        .current_dir(workspace.root())
        .output();
    assert!(restored.unwrap().status.success());
    watch.wait_for_text("left: 8");
}

#[test]
fn a_course_release_mismatch_is_reported_once() {
    let workspace = Workspace::new();
    let course = workspace
        .root()
        .with_file_name("track/exercises/01_numbers/two");
    let tests = fs::read_to_string(course.join("tests.rs")).unwrap();
    fs::write(course.join("tests.rs"), format!("{tests}// newer\n")).unwrap();
    let notice = "A course update is available";
    let watch = workspace.watch(&[]);
    watch.wait_for_text(notice);
    watch.send("h");
    watch.wait_for("the hint to replace the notice", |text| {
        text.contains("It is less than four.") && !text.contains(notice)
    });
    drop(watch);
    let updated = Command::new(env!("CARGO_BIN_EXE_backlings"))
        .arg("update")
        .current_dir(workspace.root())
        .output()
        .unwrap();
    assert!(updated.status.success(), "{updated:?}");
    // After the revert, the workspace recognizes the course as a release that it has already
    // replaced.
    fs::write(course.join("tests.rs"), tests).unwrap();
    let watch = workspace.watch(&[]);
    watch.wait_for_text("contains a newer release of the course");
}

#[test]
fn resizing_to_any_size_does_not_crash() {
    let workspace = Workspace::new();
    let watch = workspace.watch(&[]);
    watch.wait_for_text("Not started");
    for key in ["l", "?", "a"] {
        watch.send(key);
        watch.wait_for_text("q back");
        for (width, height) in [(40, 10), (12, 4), (3, 2), (1, 1), (300, 100), (80, 24)] {
            watch.resize(width, height);
        }
        watch.send("q");
        watch.wait_for_text("q quit");
    }
    for (width, height) in [(12, 4), (1, 1), (80, 24)] {
        watch.resize(width, height);
    }
    watch.wait_for("a full redraw", |text| {
        text.contains("Not started") && text.contains("· one") && text.contains("q quit")
    });
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs /proc")]
fn no_test_process_outlives_watch_mode() {
    let workspace = Workspace::new();
    let cache = workspace.root().canonicalize().unwrap().join(".backlings");
    let running = || {
        let processes = fs::read_dir("/proc").unwrap().filter_map(Result::ok);
        let programs =
            processes.filter_map(|process| fs::read_link(process.path().join("exe")).ok());
        programs
            .filter(|program| program.starts_with(&cache))
            .count()
    };
    let mut watch = workspace.watch(&[]);
    watch.wait_for_text("Not started");
    workspace.save_infinite_loop("one");
    watch.wait_for_text("Testing: 0 of 1");
    eventually("the test process", || running() == 1);
    watch.signal(Signal::TERM);
    assert_eq!(watch.wait_for_exit().code(), Some(143));
    assert_eq!(running(), 0, "the test process is still running");
    watch.assert_restored();
}

#[test]
fn closing_the_terminal_exits() {
    let workspace = Workspace::new();
    let mut watch = workspace.watch(&[]);
    watch.wait_for_text("Not started");
    watch.hang_up();
    assert_eq!(watch.wait_for_exit().code(), Some(129));
}

#[test]
fn a_shell_can_suspend_and_resume_watch_mode() {
    let workspace = Workspace::new();
    let mut shell = Command::new("/bin/sh");
    shell
        .args(["-i"])
        .env("PS1", "ready> ")
        .env("B", env!("CARGO_BIN_EXE_backlings"))
        .env_remove("ENV");
    let shell = Terminal::run(&workspace.root(), shell);
    shell.wait_for_text("ready>");
    shell.send("set -m; $B watch\n");
    shell.wait_for_text("Not started");
    shell.send("\x1a");
    // The first prompt is still visible when watch mode restores the main screen.
    shell.wait_for("the shell's next prompt", |text| {
        text.matches("ready>").count() == 2
    });
    assert!(!shell.is_screen_modified());
    shell.send("echo alive $((6*7))\n");
    shell.wait_for_text("alive 42");
    shell.send("fg\n");
    // SIGCONT reenters full-screen mode once more, so a separate check could see the main screen.
    shell.wait_for_full_screen_text("Not started");
    shell.send("h");
    shell.wait_for_text("It is less than four.");
    shell.send("q");
    shell.wait_for_text("0/3 steps done");
    shell.send("exit\n");
}

#[test]
fn saving_cancels_the_run_in_progress() {
    let workspace = Workspace::new();
    let watch = workspace.watch(&[]);
    watch.wait_for_text("Not started");
    workspace.save_infinite_loop("one");
    watch.wait_for_text("Testing: 0 of 1");
    watch.send("h");
    watch.wait_for_text("It is less than four.");
    workspace.save("one", 3);
    watch.wait_for_text("left: 3");
    assert!(!watch.raw().contains("Timed out"));
}

#[test]
fn saves_are_detected_however_the_file_is_written() {
    let workspace = Workspace::new();
    let watch = workspace.watch(&[]);
    watch.wait_for_text("Not started");
    let path = workspace.file("one");
    workspace.save("one", 11);
    watch.wait_for_text("left: 11");
    // Write a temporary file and rename it into place, as Vim does.
    fs::write(path.with_extension("new"), answer("one", 12)).unwrap();
    fs::rename(path.with_extension("new"), &path).unwrap();
    watch.wait_for_text("left: 12");
    // Delete the file and recreate it.
    fs::remove_file(&path).unwrap();
    workspace.save("one", 13);
    watch.wait_for_text("left: 13");
    // In a burst of saves, the last one wins.
    for number in 20..40 {
        workspace.save("one", number);
    }
    watch.wait_for_text("left: 39");
    // Move a parent directory away and back.
    let exercises = workspace.root().join("exercises");
    fs::rename(&exercises, workspace.root().join("elsewhere")).unwrap();
    watch.wait_for_text("is missing");
    fs::rename(workspace.root().join("elsewhere"), &exercises).unwrap();
    watch.wait_for_text("left: 39");
    workspace.save("one", 41);
    watch.wait_for_text("left: 41");
}

#[test]
fn polling_detects_saves() {
    let workspace = Workspace::new();
    let watch = workspace.watch(&["--poll"]);
    watch.wait_for_text("Polling every 250 ms");
    watch.wait_for_text("Not started");
    workspace.save("one", 8);
    watch.wait_for_text("left: 8");
}

#[test]
fn edited_tests_are_detected_and_restored() {
    let workspace = Workspace::new();
    let watch = workspace.watch(&[]);
    watch.wait_for("the first run to finish", |text| {
        let busy = ["Starting", "Compiling", "Testing", "Building"];
        text.contains("Not started") && !busy.iter().any(|step| text.contains(step))
    });
    let tests = workspace.file("one").with_file_name("tests.rs");
    let original = fs::read_to_string(&tests).unwrap();
    fs::write(&tests, "").unwrap();
    watch.wait_for_text("tests.rs was modified");
    assert_eq!(fs::read_to_string(&tests).unwrap(), original);
}

#[test]
fn the_editor_controls_the_terminal_while_it_runs() {
    let workspace = Workspace::new();
    let editor = workspace.root().join("editor.sh");
    fs::write(
        &editor,
        "#!/bin/sh\necho editing $1; read answer; echo got $answer; read again\n",
    )
    .unwrap();
    let command = format!("/bin/sh {} {{file}}:{{line}}", editor.display());
    let watch = workspace.watch(&["--edit-cmd", &command]);
    watch.wait_for_text("Not started");
    watch.send("o");
    watch.wait_for_text("editing ");
    assert!(!watch.is_raw() && !watch.is_screen_modified());
    watch.send("quit\n");
    watch.wait_for_text("got quit");
    watch.send("\n");
    watch.wait_for_text("· one");
    assert!(watch.is_raw());
}

#[test]
fn pressing_v_starts_a_due_review() {
    let workspace = Workspace::new();
    let long_ago = "{\"at\":\"2020-01-05T10:00:00Z\",\"exercise\":\"two\",\"verdict\":\"passed\",\"compile_ms\":1,\"run_ms\":1,\"hash\":\"ab\"}\n";
    fs::write(workspace.root().join(".backlings/history.jsonl"), long_ago).unwrap();
    workspace.save("two", 2);
    let mut watch = workspace.watch(&[]);
    watch.wait_for_text("1/3 steps done");
    watch.send("v");
    watch.wait_for_text("Review two from scratch?");
    watch.send("n");
    watch.wait_for_text("Review canceled.");
    assert_eq!(
        fs::read_to_string(workspace.file("two")).unwrap(),
        answer("two", 2)
    );
    watch.send("v");
    watch.wait_for_text("Review two from scratch?");
    watch.send("y");
    watch.wait_for_text("Reset two for review.");
    watch.wait_for_text("· two");
    watch.wait_for_text("Solve it again");
    assert_eq!(
        fs::read_to_string(workspace.file("two")).unwrap(),
        stub("two")
    );
    // The exercise still counts as done, and rechecking completed exercises skips it.
    watch.wait_for_text("1/3 steps done");
    let new_answer = format!("// Written again.\n{}", answer("two", 2));
    fs::write(workspace.file("two"), new_answer).unwrap();
    watch.wait_for_text("Press Enter to continue.");
    watch.send("v");
    watch.wait_for_text("No reviews due.");
    watch.send("q");
    assert_eq!(watch.wait_for_exit().code(), Some(0));
    let done = workspace.progress();
    assert!(
        done.contains("[done.two]") && !done.contains("[review]"),
        "{done}"
    );
}

#[test]
fn a_mock_interview_shows_a_timer_and_moves_through_its_problems() {
    let workspace = Workspace::new();
    let mut watch = Terminal::spawn(&workspace.root(), &["mock", "coding", "--minutes", "10"]);
    watch.wait_for_text(" left");
    let screen = watch.wait_for_text("Not started");
    assert!(
        screen.contains("9:5") || screen.contains("10:00 left"),
        "{screen}"
    );
    watch.send("s");
    watch.wait_for_text("That isn't available during a mock interview");
    for (name, number) in [("one", 1), ("two", 2), ("three", 3)] {
        workspace.save(name, number);
    }
    // The interview picked two five-minute problems, and both now pass.
    watch.wait_for_text("Press Enter for the next problem.");
    watch.send("\r");
    watch.wait_for_text("Press Enter to see your result.");
    watch.send("\r");
    watch.wait_for_text("2 of 2 solved in");
    assert_eq!(watch.wait_for_exit().code(), Some(0));
    watch.assert_restored();
    let progress = workspace.progress();
    assert!(progress.contains("current = \"one\""), "{progress}");
}

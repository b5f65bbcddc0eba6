//! Tests watch mode and `serve` in a workspace that is moved, deleted or replaced.

use std::collections::BTreeMap;
use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};

use rustix::process::Signal;

use super::early_builds::add_group;
use crate::support::pty::{Terminal, eventually};
use crate::support::{Exercise, TestProject, assert_has, for_each_file, one_line, write};

fn start(project: &TestProject, args: &[&str]) -> Terminal {
    Terminal::run(&project.workspace(), project.command(args))
}

/// Starts watch mode without a compiler, and waits until it has reported that.
fn start_idle(project: &TestProject, args: &[&str]) -> Terminal {
    project.save("first", "pub fn answer() -> u32 { 0 }");
    let mut command = project.command(args);
    command.env("PATH", project.path());
    let terminal = Terminal::run(&project.workspace(), command);
    terminal.wait_for_text("https://rustup.rs");

    terminal
}

fn move_away(project: &TestProject) -> PathBuf {
    let moved = project.path().canonicalize().unwrap().join("moved");
    fs::rename(project.workspace(), &moved).unwrap();

    moved
}

/// Waits for the program to stop with `message`.
#[track_caller]
fn assert_stops(terminal: &mut Terminal, message: &str) {
    assert_eq!(terminal.wait_for_exit().code(), Some(3));
    terminal.assert_restored();
    terminal.wait_for(message, |screen| one_line(screen).contains(message));
}

fn files(dir: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut files = BTreeMap::new();
    for_each_file(dir, &mut |path| {
        let name = path.strip_prefix(dir).unwrap().into();
        files.insert(name, fs::read(&path).unwrap());
    });

    files
}

#[test]
fn watch_mode_says_where_its_workspace_went() {
    for (args, again) in [
        (&["watch"][..], "`"),
        (&["watch", "--poll"], "`"),
        (&["watch", "--plain"], " watch --plain`"),
    ] {
        let project = TestProject::with_two_exercises();
        let mut watch = start_idle(&project, args);

        let moved = move_away(&project);

        assert_stops(&mut watch, &format!("-C {}{again}", moved.display()));
        assert!(!project.workspace().exists(), "{args:?}");
    }
}

#[test]
fn a_deleted_workspace_stays_deleted() {
    let project = TestProject::with_two_exercises();
    let mut watch = start_idle(&project, &["watch"]);

    // This fails if watch mode restores a file in the meantime.
    fs::remove_dir_all(project.workspace()).unwrap();

    assert_stops(&mut watch, "was moved or deleted");
    assert!(!project.workspace().exists());
}

#[test]
fn a_deleted_test_file_is_still_restored() {
    let project = TestProject::with_two_exercises();
    let watch = start_idle(&project, &["watch"]);
    // Only an event reveals a save of another exercise.
    eventually("file system events", || {
        let answer = fs::OpenOptions::new()
            .append(true)
            .open(project.file("second"));
        answer.unwrap().write_all(b"\n").unwrap();
        watch.text().contains("second has changed")
    });

    let tests = project.folder("first").join("tests.rs");
    fs::remove_file(&tests).unwrap();

    eventually("the tests to be restored", || tests.exists());
}

#[test]
fn a_workspace_that_takes_its_place_is_not_changed() {
    let project = TestProject::with_two_exercises();
    let other = TestProject::with_two_exercises();
    other.solve("first");
    let before = files(&other.workspace());
    let mut watch = start_idle(&project, &["watch"]);

    // Watch mode must not see the moment in which there is no workspace at all.
    watch.signal(Signal::STOP);
    fs::remove_dir_all(project.workspace()).unwrap();
    fs::rename(other.workspace(), project.workspace()).unwrap();
    watch.signal(Signal::CONT);

    assert_stops(&mut watch, "was replaced by another one");
    assert_eq!(files(&project.workspace()), before);
}

#[test]
fn a_test_run_in_progress_is_not_recorded_anywhere() {
    let project = TestProject::with_two_exercises().unconfined();
    let started = project.path().join("started");
    let root = project.workspace();
    let answer = format!(
        "pub fn answer() -> u32 {{
            std::fs::write({started:?}, \"\").unwrap();
            while std::path::Path::new({root:?}).exists() {{
                std::thread::sleep(std::time::Duration::from_millis(1));
            }}
            42
        }}"
    );
    project.save("first", &answer);
    let mut watch = start(&project, &["watch"]);
    eventually("the tests to start", || started.exists());

    let moved = move_away(&project);

    assert_stops(&mut watch, "was moved");
    assert!(!root.exists());
    fs::rename(moved, root).unwrap();
    assert!(!project.is_done("first"));
}

#[test]
fn a_background_build_does_not_bring_back_the_old_directory() {
    let project = TestProject::course(&[
        Exercise::answer("first"),
        Exercise::answer("second").with_toml("group = 'endless'\n"),
    ]);
    add_group(&project, "endless");
    let started = project.path().join("started");
    let recreated = project.workspace().join(".backlings/cache/deps");
    let script = format!(
        "fn main() {{
            std::fs::write({started:?}, \"\").unwrap();
            loop {{
                let _ = std::fs::create_dir_all({recreated:?});
                std::thread::sleep(std::time::Duration::from_millis(1));
            }}
        }}"
    );
    write(&project.course_dir().join("kit/endless/build.rs"), &script);
    assert!(project.init(&[]).status.success());
    let mut watch = start(&project, &["watch"]);
    eventually("the early build", || started.exists());

    move_away(&project);

    assert_stops(&mut watch, "was moved");
    assert!(!project.workspace().exists());
}

#[test]
fn serve_stops_when_its_workspace_is_moved() {
    let project = TestProject::with_script_project();
    let service = "#!/bin/sh\necho service started\nexec tail -f /dev/null\n";
    write(&project.own("main.sh"), service);
    let mut serve = start(&project, &["serve", "one", "--port", "0"]);
    serve.wait_for_text("service started");

    let moved = move_away(&project);

    assert_stops(&mut serve, "serve one`");
    assert_has(&serve.raw(), moved.to_str().unwrap());
    assert!(!project.workspace().exists());
}

//! Going on after a stage's own tests, while the earlier stages are tested in the background.

use std::fs;
use std::path::Path;

use rustix::process::Signal;

use super::fixture::export::{export, git};
use super::fixture::{pass, script, stage_of};
use super::gate::Gate;
use crate::support::pty::{Terminal, eventually};
use crate::support::{TestProject, assert_has, write};

const CHECKING: &str = "Checking two in the background";
const FAILED: &str = "two failed its check. Press g to go there. Failed: one::names_the_number";

/// Makes the service stop at a gate during the first stage's test.
fn gate(project: &TestProject) -> Gate {
    let gate = Gate::new(project, "one");
    let main = format!(
        "#!/bin/sh\n{}. ./names.sh\n",
        gate.script("[ $BACKLINGS_STAGE = one ]")
    );
    write(&project.own("main.sh"), &main);
    gate
}

fn append(path: &Path, text: &str) {
    write(path, &(fs::read_to_string(path).unwrap() + text));
}

/// Like a Python service, the script reads this file only when it gets there.
fn save(project: &TestProject, names: &str) {
    write(&project.own("names.sh"), &script(names));
}

pub(super) fn watch(project: &TestProject, args: &[&str]) -> Terminal {
    Terminal::run(
        &project.workspace(),
        project.command(&[&["watch"], args].concat()),
    )
}

pub(super) fn is_waiting(project: &TestProject, stage: &str) -> bool {
    project
        .unwrapped(&["progress"])
        .contains(&format!("{stage} (waiting for its check)"))
}

/// Passes the second stage's own test with `names`, and returns while its check is at the gate.
fn waiting_with(names: &str) -> (TestProject, Gate, Terminal) {
    let project = TestProject::with_script_project().unconfined();
    pass(&project, "one", "one");
    let gate = gate(&project);
    save(&project, names);

    let terminal = watch(&project, &[]);
    terminal.wait_for_text("Next: plain");
    terminal.wait_for_text(CHECKING);
    gate.wait_until_reached();
    (project, gate, terminal)
}

#[test]
fn a_regression_is_reported_during_the_next_exercise() {
    let (project, gate, terminal) = waiting_with("two");
    terminal.send("\r");
    project.save("plain", "not Rust");
    assert_has(&terminal.wait_for_text("error"), CHECKING);

    gate.open();
    terminal.wait_for_text(FAILED);
    assert!(!project.is_done("two") && !is_waiting(&project, "two"));
    terminal.send("g");
    terminal.wait_for_text("one is missing");

    // The learner stays here until the stage that failed passes again.
    write(
        &project.own("names.sh"),
        "[ $BACKLINGS_STAGE = two ] && echo hello two\n",
    );
    terminal.wait_for_text("the greeting is missing");
    save(&project, "one two");
    terminal.wait_for_text("Passed: 2 tests");
    assert!(project.is_done("two"));
}

#[test]
fn a_regression_is_reported_after_a_restart() {
    let (project, gate, mut terminal) = waiting_with("two");
    terminal.signal(Signal::KILL);
    terminal.wait_for_exit();
    gate.open();

    assert!(is_waiting(&project, "two"));
    assert_has(&project.succeed(&["list"]), "waiting");
    assert_has(&project.succeed(&["show", "two"]), "waiting for its check");
    let index = fs::read_to_string(project.workspace().join("ROADMAP.md")).unwrap();
    assert_has(&index, "is waiting for its check");
    assert_eq!(
        project.json(&["list"]).1["exercises"][1]["status"],
        "pending"
    );

    assert_has(&watch(&project, &[]).wait_for_text(FAILED), "· plain");
}

#[test]
fn a_regression_is_reported_at_the_end_of_the_next_stage_if_that_is_begun_at_once() {
    let (project, gate, terminal) = waiting_with("two");
    terminal.send("\t");
    assert_has(&terminal.wait_for_text("Not started."), CHECKING);

    save(&project, "half-written");
    let screen = terminal.wait_for_text("three is missing");
    assert!(
        !screen.contains(CHECKING) && !screen.contains("Pass that first"),
        "{screen}"
    );
    gate.open();
    project.fail(1, &["run", "two"]);
    assert!(is_waiting(&project, "two"));

    save(&project, "two three");
    terminal.wait_for_text("three failed its check");
    assert!(!terminal.raw().contains("two failed"));

    terminal.send("g");
    terminal.wait_for_text("one is missing");
    save(&project, "one two three");
    terminal.wait_for_text("you've finished the");
    assert!(project.is_done("two") && project.is_done("three"));

    // The stage that waited has a commit with its own code.
    let (dir, _) = export(&project);
    assert_has(&git(&dir, "log -p names.sh"), "+echo \"$GREETING two\"");
}

#[test]
fn the_next_stage_starts_from_the_code_that_passed_and_the_check_resumes_with_it() {
    let (project, gate, terminal) = waiting_with("one two");
    terminal.send("\r");
    terminal.wait_for_text("Not started");

    save(&project, "half-written");
    gate.open();
    terminal.wait_for("the check to stop", |text| !text.contains(CHECKING));
    assert!(is_waiting(&project, "two"));

    project.succeed(&["reset", "three"]);
    assert_eq!(project.read_own("names.sh"), script("one two"));
    eventually("the pass", || project.is_done("two"));
}

#[test]
fn an_edit_that_is_undone_during_the_check_does_not_pass_the_stage() {
    let project = TestProject::with_script_project().unconfined();
    pass(&project, "one", "one");
    save(&project, "two");

    // The first check sees a fix that is gone again when its test ends.
    let main = "#!/bin/sh
        if [ $BACKLINGS_STAGE = one ] && mkdir ../../../edited; then
            cp names.sh ../../../edited
            echo 'echo hello one two' > names.sh
            reply=$(. ./names.sh)
            cp ../../../edited/names.sh .
            echo $reply
        fi
        . ./names.sh\n";
    write(&project.own("main.sh"), main);

    let terminal = watch(&project, &["--poll"]);
    eventually("the check's failure", || {
        // If watch mode notices the edit in time, it stops the script before that can undo it.
        let screen = terminal.text();
        let is_edited = fs::read_to_string(project.own("names.sh")).unwrap() != script("two");
        if is_edited && !screen.contains(CHECKING) {
            save(&project, "two");
        }
        screen.contains(FAILED)
    });
    assert!(project.path().join("edited").exists() && !project.is_done("two"));
}

#[test]
fn two_watch_modes_record_one_pass() {
    let (project, gate, first) = waiting_with("one two");
    let attempts = project.attempts();
    let second = watch(&project, &[]);
    second.wait_for_text(CHECKING);

    gate.open();
    for terminal in [first, second] {
        terminal.wait_for("the pass", |text| {
            text.contains("2/4 steps done") && !text.contains(CHECKING)
        });
    }
    assert_eq!(project.attempts(), attempts + 1);
}

#[test]
fn a_waiting_side_stage_is_checked_once_a_later_stage_has_passed() {
    let side = stage_of("counter", &["one", "extra"], 1).with_toml("side = true\n");
    let project = TestProject::course(&[]).unconfined();
    project.write_project_course_with(vec![side]);
    assert!(project.init(&[]).status.success());
    project.reuse_counter_tests();
    project.succeed(&["reset", "one", "--language", "sh"]);
    pass(&project, "one", "one");

    let gate = gate(&project);
    save(&project, "one extra");
    let terminal = watch(&project, &["extra"]);
    terminal.wait_for_text("Checking extra in the background");
    gate.wait_until_reached();

    save(&project, "one extra two");
    terminal.wait_for_text(CHECKING);
    gate.open();
    terminal.wait_for_text("3/5 steps done");
    assert!(project.is_done("extra"));
}

#[test]
fn regression_tests_that_are_the_last_part_run_in_the_foreground() {
    let project = TestProject::with_script_project();
    let path = project
        .course_dir()
        .join("exercises/01_basics/two/exercise.toml");
    let parts = "part = [{ title = 'Two', tests = ['names_*'] }, { title = 'The rest' }]\n";
    append(&path, parts);
    pass(&project, "one", "one");

    write(&project.own("main.sh"), &script("two"));
    let terminal = watch(&project, &[]);
    terminal.wait_for_text("The rest");
    assert!(!terminal.raw().contains(CHECKING) && !is_waiting(&project, "two"));
}

#[test]
fn soak_tests_run_in_the_background_and_plain_mode_reports_their_failure() {
    let project = TestProject::with_script_project();
    let info = project.course_dir().join("info.toml");
    append(&info, "soak_tests = 'number'\n");
    write(&project.own("main.sh"), &script("${BACKLINGS_SOAK:-one}"));

    let terminal = watch(&project, &["--plain"]);
    eventually("the failure", || {
        terminal.raw().contains("one failed its check")
    });
    assert!(!project.is_done("one"));
}

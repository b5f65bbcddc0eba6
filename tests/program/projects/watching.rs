//! Tests a project in watch mode and with `serve`.

use std::io::{Read, Write};
use std::net::TcpStream;

use rustix::process::Signal;

use super::fixture::{rust, script};
use crate::support::pty::eventually;
use crate::support::pty::{DEADLINE, Terminal};
use crate::support::{TestProject, assert_has, write};

fn start(project: &TestProject, args: &[&str]) -> Terminal {
    Terminal::run(&project.workspace(), project.command(args))
}

/// Returns a script that, in the tests of `stage`, first waits for the named pipe `gate`.
fn gated(names: &str, stage: &str, gate: &std::path::Path) -> String {
    let gate = gate.display();
    format!(
        "#!/bin/sh\n[ $BACKLINGS_STAGE = {stage} ] && cat {gate} > /dev/null\n{}",
        script(names)
    )
}

#[test]
fn watch_mode_follows_a_project_from_stage_to_stage() {
    let project = TestProject::with_script_project();
    let terminal = start(&project, &["watch"]);
    terminal.wait_for_text("stage 1/3");
    terminal.wait_for_text("Mention one.");
    terminal.send("i");
    terminal.wait_for_text("Instructions for one");
    terminal.send("q");
    // A save also closes the statement, after which the key would quit.
    terminal.wait_for("the statement to close", |text| {
        !text.contains("Instructions for one")
    });

    // The second save is in a directory that didn't exist when watch mode started.
    write(&project.own("lib/names.sh"), &script("zero"));
    write(&project.own("main.sh"), "#!/bin/sh\n. lib/names.sh\n");
    terminal.wait_for_text("one is missing");
    write(&project.own("lib/names.sh"), &script("one"));
    terminal.wait_for_text("Passed: 1 test");
    terminal.send("s");
    terminal.wait_for_text("what the stage changes in the Sh reference");
    terminal.wait_for_text("+echo \"$GREETING one\"");
    terminal.send("q");
    terminal.wait_for_text("Next: two");
    terminal.send("\r");
    terminal.wait_for_text("stage 2/3");

    // The stage's own result appears while the first stage's test is still blocked on a pipe.
    let gate = project.path().join("gate");
    let made = std::process::Command::new("mkfifo").arg(&gate).status();
    assert!(made.unwrap().success());
    write(&project.own("main.sh"), &gated("one two", "one", &gate));
    terminal.wait_for_text("This stage passes its 1 test");
    assert!(!project.is_done("two"));
    write(&gate, "");
    terminal.wait_for_text("Passed: 2 tests");
    terminal.send("\r");
    terminal.wait_for_text("· plain");
    assert!(!terminal.raw().contains("Polling"));

    write(&project.own("main.sh"), &script("one two and more"));
    terminal.wait_for_text("three has changed");
}

#[test]
fn what_a_build_writes_does_not_bring_back_the_project() {
    let project = TestProject::with_script_project();
    write(&project.own("main.sh"), &script("one two"));
    let terminal = start(&project, &["watch", "two"]);
    terminal.wait_for_text("Next: plain");

    std::fs::create_dir(project.own("target8fKq2x")).unwrap();
    write(&project.own("go.sum"), "checksums\n");
    project.solve("plain");
    let screen = terminal.wait_for("a response to the save", |text| {
        text.contains("3/4 steps done") || text.contains("has changed")
    });
    assert_has(&screen, "3/4 steps done");
}

#[test]
fn one_key_puts_the_project_first_until_it_is_pressed_again() {
    let project = TestProject::with_script_project();
    write(&project.own("main.sh"), &script("one two"));
    let mut terminal = start(&project, &["watch", "two"]);
    terminal.wait_for_text("Next: plain");
    terminal.wait_for_text("Press Tab to continue this project with three");
    // The first stage has passed as a regression test.
    terminal.wait_for_text("2/4 steps done");
    assert!(project.is_done("one"));
    terminal.send("\t");
    terminal.wait_for_text("stage 3/3");
    terminal.send("q");
    terminal.wait_for_exit();

    assert_has(&project.succeed(&["run", "two"]), "next: three");
    let terminal = start(&project, &["watch"]);
    terminal.wait_for_text("i instructions");
    terminal.send("\t");
    terminal.wait_for_text("· plain");
    assert_eq!(project.json(&["roadmap"]).1["project_first"], false);

    let (_, roadmap) = project.json(&["roadmap", "--project-first"]);
    assert_eq!(roadmap["blocks"][0]["exercises"][2], "plain");
    terminal.wait_for_text("stage 3/3");
}

#[test]
fn progress_shows_no_weeks_to_someone_who_only_does_the_project() {
    let project = TestProject::with_script_project();
    let path = project.course_dir().join("info.toml");
    let roadmap = "\n[[roadmap]]\nname = 'short'\ntitle = 'x'\ngoal = 'x'\n\
        phase = [{ title = 'x', block = [{ weeks = '1', topics = ['basics'] }] }]\n";
    write(&path, &(std::fs::read_to_string(&path).unwrap() + roadmap));
    let has_weeks = |format| {
        let report = project.succeed(&["progress", "--all", "--format", format]);
        report.contains("Week 1") || report.contains("Weeks 1")
    };
    project.succeed(&["roadmap", "short"]);
    assert!(has_weeks("text") && has_weeks("html"));
    project.succeed(&["roadmap", "--project-first"]);
    assert!(!has_weeks("text") && !has_weeks("html"));
}

fn fetch(address: &str) -> std::io::Result<String> {
    let mut stream = TcpStream::connect(address)?;
    stream.set_read_timeout(Some(DEADLINE))?;
    stream.write_all(b"GET / HTTP/1.0\r\n\r\n")?;
    let mut response = String::new();
    stream.read_to_string(&mut response)?;
    Ok(response)
}

#[test]
fn serve_does_not_warn_about_a_variable_that_has_the_same_value_in_the_tests() {
    let project = TestProject::with_project();
    let mut serve = project.command(&["serve", "one", "--port", "0"]);
    serve.env("GREETING", "hello");
    let screen = Terminal::run(&project.workspace(), serve).wait_for_text("Save to restart it");
    assert!(!screen.contains("from your shell"), "{screen}");
}

#[test]
fn serve_restarts_the_project_on_a_save_and_leaves_nothing_running() {
    let project = TestProject::with_project();
    let mut serve = project.command(&["serve", "one", "--port", "0"]);
    serve.env("GREETING", "mine");
    let mut terminal = Terminal::run(&project.workspace(), serve);
    let screen = terminal.wait_for_text("Save to restart it");
    assert_has(&screen, "Using GREETING from your shell");
    let (_, rest) = screen.split_once("Serving counter at http://").unwrap();
    let (address, _) = rest.split_once(". ").unwrap();
    assert_has(&fetch(address).unwrap(), "\r\n\r\nmine");

    write(&project.own("src/main.rs"), &rust("one"));
    eventually("the new build", || {
        fetch(address).is_ok_and(|response| response.ends_with("mine one"))
    });
    // The tests can run while the service does.
    project.succeed(&["run", "one"]);

    terminal.signal(Signal::KILL);
    terminal.wait_for_exit();
    eventually("the service to end", || fetch(address).is_err());
}

#[test]
fn serve_passes_on_an_invalid_port_so_that_the_failure_can_be_reproduced() {
    let project = TestProject::with_script_project();
    write(
        &project.own("main.sh"),
        &(script("on port $PORT") + "exit 2\n"),
    );
    let mut serve = project.command(&["serve", "one", "--port", "0"]);
    serve.env("PORT", "0");
    let screen = Terminal::run(&project.workspace(), serve).wait_for_text("exited with status 2");
    assert_has(&screen, "PORT=0 is not a port");
    assert_has(&screen, "hello on port 0");
    assert!(!screen.contains("http://"), "{screen}");
}

#[cfg(target_os = "linux")]
#[test]
fn a_hanging_service_ends_when_backlings_is_killed() {
    use crate::support::processes_of;

    let project = TestProject::with_script_project();
    let marker = project.path().join("hanging");
    write(&marker, "");
    let hang = format!("#!/bin/sh\nexec tail -f {}\n", marker.display());
    write(&project.own("main.sh"), &hang);
    let mut terminal = start(&project, &["run", "one"]);
    eventually("the service to start", || !processes_of(&marker).is_empty());
    terminal.signal(Signal::KILL);
    terminal.wait_for_exit();
    eventually("the service to end", || processes_of(&marker).is_empty());
}

#[test]
fn the_last_stage_finishes_the_project() {
    let project = TestProject::with_script_project();
    write(&project.own("main.sh"), &script("one two three"));
    start(&project, &["watch", "three"]).wait_for_text("you've finished the");
    assert_has(
        &project.succeed(&["run", "three"]),
        "That was the last stage",
    );
}

//! Tests the Python starter's build script, and the Python reference on real servers. This needs
//! Python, access to PyPI and micromamba.

use std::fs;
use std::path::Path;
use std::process::Command;

use backlings::course::{Course, Language};

use super::assert_has;
use crate::labs::deep::command;
use crate::support::{TestProject, stderr, stdout, write};

#[track_caller]
fn expect_exit(code: i32, command: &mut Command) -> String {
    let output = command.output().unwrap();
    let text = stdout(&output) + &stderr(&output);
    assert_eq!(output.status.code(), Some(code), "{command:?}: {text}");
    text
}

fn with_python_starter() -> TestProject {
    let project = TestProject::course(&[]);
    project.succeed(&["init", "workspace", "--no-git", "--roadmap=mid"]);
    project.succeed(&["reset", "conduit_health", "--language", "python"]);
    project
}

fn build(dir: &Path) -> Command {
    let mut command = Command::new("python3");
    command.arg(dir.join("build.py"));
    command
}

fn build_offline(dir: &Path) -> Command {
    let mut command = build(dir);
    // Nothing can listen on port 0.
    command.env("PIP_INDEX_URL", "http://127.0.0.1:0/simple");
    command.envs([("PIP_CONFIG_FILE", "/dev/null"), ("no_proxy", "*")]);
    command.env_remove("PIP_EXTRA_INDEX_URL");
    command.env_remove("PIP_FIND_LINKS");
    command
}

#[test]
#[ignore = "deep tier"]
fn deep_flask_build_installs_once_and_recovers() {
    let project = with_python_starter();
    let dir = project.workspace().join("projects/conduit");
    write(&dir.join("requirements.txt"), "blinker==1.9.0\n");
    write(&dir.join("requirements-dev.txt"), "");
    let offline = expect_exit(69, &mut build_offline(&dir));
    assert_has(&offline, "check your network");
    assert_has(&expect_exit(0, &mut build(&dir)), "Installing");

    let moved = project.path().join("moved");
    fs::rename(&dir, &moved).unwrap();
    assert_eq!(expect_exit(0, &mut build_offline(&moved)), "");
    let mut pip = Command::new(moved.join(".venv/bin/pip"));
    pip.args(["show", "blinker"]);
    assert_has(&expect_exit(0, &mut pip), "moved/.venv");

    // An install that was killed leaves this file behind.
    write(&moved.join(".venv/incomplete"), "");
    assert_has(&expect_exit(0, &mut build(&moved)), "Installing");
    expect_exit(0, &mut pip);

    write(&moved.join("conduit/app.py"), "\ndef broken(:\n");
    let error = expect_exit(1, &mut build_offline(&moved));
    assert_has(&error, "conduit/app.py\", line 2");
}

#[test]
#[ignore = "deep tier"]
fn deep_flask_reference_passes_on_real_servers() {
    let course = Course::official().unwrap();
    let project = with_python_starter();
    let stages = course.stages("conduit").into_iter();
    for stage in stages
        .filter(|it| !it.needs().servers.is_empty() && course.has_reference(it, Language::Python))
    {
        project.succeed(&["solution", &stage.name, "--spoil", "--take"]);
        let own_tests = ["run", &stage.name, "--test", ""];
        expect_exit(0, &mut command(&project, &own_tests));
    }
    let workspace = project.workspace();
    assert!(workspace.join("projects/conduit/build.py").exists());
    expect_exit(0, &mut command(&project, &["run", "conduit_ci"]));
}

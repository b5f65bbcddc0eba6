//! Tests the Python starter's build script. This needs Python and access to PyPI.

use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;
use std::{env, fs};

use crate::support::{TestProject, assert_has, stderr, stdout, write};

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
#[ignore = "needs outside tools"]
fn deep_flask_build_installs_once_and_recovers() {
    let project = with_python_starter();
    let dir = project.workspace().join("projects/conduit");
    write(&dir.join("requirements.txt"), "blinker==1.9.0\n");
    write(&dir.join("requirements-dev.txt"), "");
    let offline = expect_exit(69, &mut build_offline(&dir));
    assert_has(&offline, "check your network");
    assert_has(&expect_exit(0, &mut build(&dir)), "Installing");

    let moved = project.path().join("it's moved");
    fs::rename(&dir, &moved).unwrap();
    assert_eq!(expect_exit(0, &mut build_offline(&moved)), "");
    let mut pip = Command::new(moved.join(".venv/bin/pip"));
    pip.args(["show", "blinker"]);
    assert_has(&expect_exit(0, &mut pip), "moved/.venv");
    let mut activated = Command::new("bash");
    activated.args(["-c", ". .venv/bin/activate && command -v python"]);
    let python = expect_exit(0, activated.current_dir(&moved));
    assert_has(&python, "moved/.venv/bin/python");

    // An install that was killed leaves this file behind.
    write(&moved.join(".venv/incomplete"), "");
    assert_has(&expect_exit(0, &mut build(&moved)), "Installing");
    expect_exit(0, &mut pip);

    write(&moved.join("conduit/app.py"), "\ndef broken(:\n");
    let error = expect_exit(1, &mut build_offline(&moved));
    assert_has(&error, "conduit/app.py\", line 2");
}

#[test]
#[ignore = "needs outside tools"]
fn deep_flask_build_follows_the_requirements_whatever_pip_is_set_to_do() {
    let project = with_python_starter();
    let dir = project.workspace().join("projects/conduit");
    let elsewhere = project.path().join("elsewhere");
    let installed_after = |requirements: &str| {
        write(&dir.join("requirements/base.txt"), requirements);
        let mut build = build(&dir);
        build.envs(["PIP_TARGET", "PIP_PREFIX", "PIP_ROOT"].map(|it| (it, &elsewhere)));
        expect_exit(0, build.env("PIP_USER", "true"));
        let mut pip = Command::new(dir.join(".venv/bin/python"));
        expect_exit(0, pip.args(["-m", "pip", "freeze"])).to_lowercase()
    };
    write(
        &dir.join("requirements.txt"),
        "\u{feff}-r requirements/base.txt\r\n",
    );
    write(&dir.join("requirements-dev.txt"), "");
    assert_eq!(installed_after("blinker==1.9.0\n"), "blinker==1.9.0\n");
    let templates = "jinja2==3.1.6\nmarkupsafe==3.0.4\n";
    assert_eq!(installed_after(templates), templates);
    // Jinja still depends on MarkupSafe.
    assert_eq!(installed_after("Jinja2==3.1.6\n"), templates);
    assert!(!elsewhere.exists());
}

#[test]
#[ignore = "needs outside tools"]
fn deep_flask_build_runs_without_the_name_python3() {
    let project = TestProject::with_script_project();
    let config = "build = [\"python3\", \"-c\", \"exit('it ran')\"]\nstart = [\"./main.sh\"]\n";
    write(&project.own("backlings.toml"), config);
    let bin = project.path().join("bin");
    fs::create_dir_all(&bin).unwrap();
    for dir in env::split_paths(&env::var_os("PATH").unwrap()) {
        for entry in fs::read_dir(dir).into_iter().flatten().flatten() {
            if !entry.file_name().to_string_lossy().starts_with("py") {
                let _ = symlink(entry.path(), bin.join(entry.file_name()));
            }
        }
    }
    let mut python = Command::new("python3");
    python.args(["-c", "import sys; print(sys._base_executable)"]);
    symlink(expect_exit(0, &mut python).trim(), bin.join("python3.13")).unwrap();
    let mut run = project.command(&["run", "one"]);
    assert_has(&expect_exit(1, run.env("PATH", bin)), "failed:");
}

//! Takes the official project through its stages in the languages other than Rust, which shows that
//! the tests are neutral. `dev check` covers the Rust reference where its servers are installed, and the
//! last test here installs them. This needs Python and micromamba.

use std::fs;
use std::path::Path;
use std::process::Command;

use backlings::course::Course;

use super::assert_has;
use crate::support::{TestProject, stderr, stdout, write};

/// Returns a `PATH` that has Go, which is installed if necessary.
fn path_with_go() -> String {
    let path = std::env::var("PATH").unwrap();
    let prefix = Path::new(env!("CARGO_TARGET_TMPDIR")).join("go");
    if which::which("go").is_err() && !prefix.exists() {
        let mut install = Command::new("micromamba");
        install.args(["create", "-y", "-c", "conda-forge", "go-nocgo", "-p"]);
        let output = install.arg(&prefix).output().unwrap();
        assert!(output.status.success(), "{}", stderr(&output));
    }
    format!("{path}:{}", prefix.join("bin").display())
}

/// A workspace of the official course.
struct Learner {
    project: TestProject,
    path: String,
}

impl Learner {
    fn new(language: &str, path: String) -> Self {
        let project = TestProject::course(&[]);
        project.succeed(&["init", "workspace", "--no-git", "--roadmap=junior"]);
        project.succeed(&["reset", "conduit_health", "--language", language]);
        // This is where Go looks for its telemetry setting, given XDG_CONFIG_HOME.
        write(&project.path().join("config/go/telemetry/mode"), "off");
        Self { project, path }
    }

    #[track_caller]
    fn run(&self, code: i32, args: &[&str]) -> String {
        let mut command = self.project.command(args);
        command.env("PATH", &self.path);
        command.env("XDG_CONFIG_HOME", self.project.path().join("config"));
        command.envs([("GOTOOLCHAIN", "local"), ("GOPROXY", "off")]);
        let output = command.output().unwrap();
        let text = stdout(&output) + &stderr(&output);
        assert_eq!(output.status.code(), Some(code), "{args:?}: {text}");
        text
    }

    /// Passes each stage's own tests with its reference, and all regression tests with the last.
    fn pass(&self, stages: &[&str]) {
        assert_has(&self.run(1, &["run", stages[0]]), "Not started");
        for stage in stages {
            self.run(0, &["solution", stage, "--spoil", "--take"]);
            self.run(0, &["run", stage, "--test", ""]);
        }
        self.run(0, &["run", stages[stages.len() - 1]]);
    }
}

/// Returns the stages of the first part, which need no server.
fn stages(course: &Course) -> Vec<&str> {
    let all = course.exercises().iter();
    let stages = all.filter(|it| it.is_stage() && it.servers.is_empty());
    stages.map(|stage| stage.name.as_str()).collect()
}

#[test]
#[ignore = "deep tier"]
fn deep_projects_pass_in_python_and_explain_a_broken_service() {
    let learner = Learner::new("python", std::env::var("PATH").unwrap());
    learner.pass(&stages(&Course::official().unwrap()));

    // gunicorn runs this file before it does anything else.
    let workspace = learner.project.workspace();
    let main = workspace.join("projects/conduit/gunicorn.conf.py");
    let listen = "import os, socket, time\nlistener = socket.create_server((\"127.0.0.1\", PORT))\n\
        time.sleep(600)\n";
    for (code, message) in [
        ("def broken(:\n".into(), "SyntaxError"),
        (
            "raise KeyError('no such setting')\n".into(),
            "no such setting",
        ),
        (
            listen.replace("PORT", "int(os.environ['PORT'])"),
            "timed out after",
        ),
        #[cfg(target_os = "linux")]
        (
            listen.replace("PORT", "0"),
            "but it has to listen on the port",
        ),
    ] {
        fs::write(&main, code).unwrap();
        assert_has(&learner.run(1, &["run", "conduit_health"]), message);
    }
}

#[test]
#[ignore = "deep tier"]
fn deep_projects_pass_in_go_until_the_database() {
    let course = Course::official().unwrap();
    let mut stages = stages(&course);
    stages.truncate(
        stages
            .iter()
            .position(|it| *it == "conduit_database")
            .unwrap(),
    );
    Learner::new("go", path_with_go()).pass(&stages);
}

#[test]
#[ignore = "deep tier"]
fn deep_production_stages_pass_on_real_servers() {
    let course = Course::official().unwrap();
    let last = course.exercises().iter().rfind(|it| it.is_stage()).unwrap();
    let project = TestProject::course(&[]);
    project.succeed(&["init", "workspace", "--no-git", "--roadmap=mid"]);
    project.succeed(&["solution", &last.name, "--spoil", "--take"]);
    let mut run = crate::labs::deep::command(&project, &["run", &last.name]);
    let output = run.output().unwrap();
    assert!(
        output.status.success(),
        "{}{}",
        stdout(&output),
        stderr(&output)
    );
}

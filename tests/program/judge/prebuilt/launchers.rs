//! Starts backlings from the directories that Python's tools install it in. `tools/wheel/smoke.py`
//! does the same with the real tools.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::Command;

use tempfile::TempDir;

use crate::support::{Exercise, TestProject, assert_has, stderr, stdout, write};

/// A virtual environment with backlings in it, two levels below `root`.
struct Environment {
    project: TestProject,
    root: TempDir,
    dir: PathBuf,
}

impl Environment {
    fn new() -> Self {
        let root = TempDir::new_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
        let dir = root.path().join("environments/one");
        write(&dir.join("pyvenv.cfg"), "");
        fs::create_dir(dir.join("bin")).unwrap();
        fs::hard_link(env!("CARGO_BIN_EXE_backlings"), dir.join("bin/backlings")).unwrap();
        let project = TestProject::new(&[Exercise::answer("first")]);
        Self { project, root, dir }
    }

    /// Runs backlings with nothing on the `PATH`, and returns what it prints.
    fn run(&self, args: &[&str], env: &[(&str, &str)]) -> String {
        let mut command = Command::new(self.dir.join("bin/backlings"));
        command.args(args).current_dir(self.project.workspace());
        command.env_clear().env("PATH", self.project.path());
        let output = command.envs(env.iter().copied()).output().unwrap();
        stdout(&output) + &stderr(&output)
    }
}

#[test]
fn suggestions_use_the_tool_that_started_backlings() {
    let venv = Environment::new();
    let suggests = |env: &[(&str, &str)], launcher: &str| {
        assert_has(
            &venv.run(&["show", "unknown"], env),
            &format!("`{launcher} list`"),
        );
    };
    let python = ("BACKLINGS_LAUNCHING_PYTHON", "/my env/python");
    suggests(&[python], "'/my env/python' -m backlings");
    suggests(
        &[python, ("PATH", venv.dir.join("bin").to_str().unwrap())],
        "backlings",
    );

    let uv = &[("UV", "/bin/uv")];
    suggests(uv, "backlings");
    write(&venv.root.path().join("CACHEDIR.TAG"), "");
    suggests(uv, "uvx backlings");
    let init = ["init", "../new", "--track=../track", "--no-git"];
    assert_has(&venv.run(&init, uv), "\n  uvx backlings");

    let version = env!("CARGO_PKG_VERSION");
    let origin = format!("lib/python3/site-packages/backlings-{version}.dist-info/direct_url.json");
    write(&venv.dir.join(origin), r#"{"url": "file:///b.whl"}"#);
    suggests(uv, "uvx --from file:///b.whl backlings");
}

#[test]
fn the_python_next_to_backlings_is_found() {
    let venv = Environment::new();
    let python = venv.dir.join("bin/python");
    write(
        &python,
        "#!/bin/sh\necho 3.12.99; echo /opt; echo /opt/python\n",
    );
    fs::set_permissions(python, fs::Permissions::from_mode(0o755)).unwrap();
    assert_has(&venv.run(&["doctor"], &[]), "3.12.99, /opt/python");
}

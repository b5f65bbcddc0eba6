//! Tests Ruff's suggestions after a pass.

use std::path::Path;
use std::process::Command;

use backlings_judge::linters::{IGNORED_RUFF_RULES, RUFF_RULES};

use super::{DIR, answer, course};
use crate::support::installers::install;
use crate::support::pty::Terminal;
use crate::support::scripts::{path_with, write_script};
use crate::support::{TestProject, skip, stdout, write};

const RUFF: (&str, &str) = (
    "ruff/bin",
    "python3 -m venv ruff && ruff/bin/pip install --disable-pip-version-check ruff",
);

/// Starts watch mode on a correct answer with an unused variable. Ruff is in `bin`.
fn pass(project: &TestProject, bin: &Path) -> Terminal {
    assert!(project.init(&["--language=python"]).status.success());
    let file = project.workspace().join(DIR).join("double.py");
    write(&file, &answer("unused = 1\nreturn 2 * n"));

    let mut command = project.command(&["watch", "double"]);
    command.env("PATH", path_with(bin));
    Terminal::run(&project.workspace(), command)
}

#[test]
fn a_pass_does_not_wait_for_the_linter() {
    if let Err(error) = Command::new("python3").arg("--version").output() {
        return skip("a Python test", error);
    }
    let project = course();
    let release = project.path().join("release");
    let script = format!(
        "until [ -e '{}' ]; do sleep 0.05; done\necho 'double.py:3:9: F841 [*] Unused'; exit 1",
        release.display()
    );
    write_script(&project.path().join("bin/ruff"), &script);

    let watch = pass(&project, &project.path().join("bin"));
    watch.wait_for_text("Passed: 2 tests");
    write(&release, "");
    watch.wait_for_text("1 lint suggestion");
    watch.send("a");
    watch.wait_for_text("Ruff: F841 Unused");
    assert!(project.is_done("double"));
}

#[test]
#[ignore = "needs outside tools"]
fn deep_ruff_advises_a_learner_and_has_nothing_to_say_about_the_solutions() {
    let bin = install(&[RUFF]);
    let project = course();
    let watch = pass(&project, bin.as_ref());
    watch.wait_for_text("1 lint suggestion");
    watch.send("a");
    watch.wait_for_text("Ruff: F841");

    // The numbered directories leave out the finished projects, which Ruff doesn't advise on.
    let output = Command::new("sh")
        .args(["-c", "ruff \"$@\" solutions/[0-9]*/*/python/*.py", "sh"])
        .args(["check", "--isolated", "--no-cache", "--target-version=py39"])
        .args(["--select", RUFF_RULES, "--ignore", IGNORED_RUFF_RULES])
        .env("PATH", path_with(bin.as_ref()))
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", stdout(&output));
}

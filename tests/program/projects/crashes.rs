//! Kills the commands that replace a project, or fills their disk, at every step.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::process::ExitStatusExt;
use std::path::Path;
use std::process::{Command, Output};

use backlings_progress::Store;

use super::fixture::trees::{TAKE, Tree, tree};
use crate::support::{TestProject, assert_has, stderr, write};

/// A workspace that can be rewound, and whose commands run with `faults.c`.
struct Faulty(TestProject);

impl Faulty {
    fn new(project: TestProject) -> Self {
        write(&project.path().join("faults.c"), include_str!("faults.c"));
        shell(
            project.path(),
            "cc -shared -fPIC -o faults.so faults.c -ldl && mkdir saved",
        );
        shell(
            &project.workspace(),
            "rm -rf .backlings/kit && cp -a projects .backlings ../saved",
        );
        Self(project)
    }

    fn rewind(&self) {
        shell(
            &self.0.workspace(),
            "rm -rf projects .backlings && cp -a ../saved/. .",
        );
    }

    fn run(&self, args: &[&str], fault: &str, at: i32) -> Output {
        let mut command = self.0.command(args);
        command.env("LD_PRELOAD", self.0.path().join("faults.so"));
        command.env("FAULT", fault).env("FAULT_AT", at.to_string());
        command.output().unwrap()
    }

    fn succeed(&self, args: &[&str]) -> String {
        let output = self.run(args, "kill", i32::MAX);
        assert!(output.status.success(), "{output:?}");
        stderr(&output)
    }

    /// Returns the project, the start of the second stage, and the bypassed stages.
    fn state(&self) -> (Tree, Tree, BTreeSet<String>) {
        let dir = self.0.workspace().join(".backlings");
        let bypassed = Store::open(&dir).unwrap().0.progress().bypassed.clone();
        (self.0.own_tree(), tree(&dir.join("starts/two")), bypassed)
    }

    fn sweep(&self, args: &[&str], fault: &str) {
        let old = self.state();
        self.succeed(args);
        let new = self.state();
        let mut mixed = 0;
        for at in 0.. {
            self.rewind();
            let output = self.run(args, fault, at);
            if output.status.success() {
                assert_eq!(self.state(), new);
                break;
            }
            assert_eq!(output.status.signal().is_some(), fault == "kill");
            if stderr(&output).contains("is unchanged") {
                assert_eq!(self.state(), old, "step {at}");
            }
            mixed += usize::from(self.succeed(&["list"]).contains("now finished"));
            if self.state() != old {
                assert_eq!(self.state(), new, "step {at}");
                // The steps alternate between the two ways back.
                self.succeed([&["restore", "one"][..], &["undo"]][at as usize % 2]);
                assert_eq!(self.state(), old, "step {at}");
            }
        }
        assert!(mixed > 0, "no fault came after the commit");
    }
}

fn shell(dir: &Path, script: &str) {
    let status = Command::new("sh")
        .args(["-c", script])
        .current_dir(dir)
        .status();
    assert!(status.unwrap().success(), "{script}");
}

#[test]
fn taking_the_reference_survives_a_kill_at_any_step() {
    Faulty::new(TestProject::with_awkward_project()).sweep(TAKE, "kill");
}

#[test]
fn skipping_ahead_survives_a_kill_at_any_step() {
    let skip = &["reset", "two", "--language=sh"];
    Faulty::new(TestProject::with_awkward_project()).sweep(skip, "kill");
}

#[test]
fn restoring_survives_a_full_disk_at_any_step() {
    let project = TestProject::with_awkward_project();
    project.succeed(TAKE);
    Faulty::new(project).sweep(&["restore", "one"], "full");
}

#[test]
fn an_undo_that_is_killed_at_any_step_can_be_repeated() {
    let project = TestProject::with_awkward_project();
    project.succeed(TAKE);
    let faulty = Faulty::new(project);
    faulty.succeed(&["undo"]);
    let undone = faulty.state();

    for at in 0.. {
        faulty.rewind();
        if faulty.run(&["undo"], "kill", at).status.success() {
            assert!(at > 0);
            break;
        }

        let history = faulty.0.workspace().join(".backlings/history.jsonl");
        if !fs::read_to_string(history).unwrap().contains("\"undoes\"") {
            faulty.succeed(&["undo"]);
        }
        assert_eq!(faulty.state(), undone, "step {at}");
    }
}

#[test]
fn every_replacement_survives_every_fault() {
    let reset = &["reset", "two", "--language=rust"];
    for args in [TAKE, reset, &["reset", "one"], &["restore", "one"]] {
        for fault in ["kill", "full"] {
            let project = TestProject::with_awkward_project();
            project.succeed(&["run", "one"]);
            if args[0] == "restore" {
                project.succeed(TAKE);
            }
            Faulty::new(project).sweep(args, fault);
        }
    }
}

#[test]
fn edits_between_a_crash_and_the_next_command_are_kept() {
    let faulty = Faulty::new(TestProject::with_script_project());
    let project = &faulty.0;
    for at in 0.. {
        assert!(!faulty.run(TAKE, "kill", at).status.success());
        if project.own(backlings_judge::PROJECT_JOURNAL).exists() {
            break;
        }
    }
    write(&project.own("main.sh"), "was to be deleted");
    write(&project.own("backlings.toml"), "was to be replaced");
    assert_has(&faulty.succeed(&["list"]), "backlings.toml.orig");
    assert_eq!(project.read_own("main.sh"), "was to be deleted");
    assert_eq!(
        project.read_own("backlings.toml.orig"),
        "was to be replaced"
    );
    assert!(fs::exists(project.own("src/main.rs")).unwrap());
}

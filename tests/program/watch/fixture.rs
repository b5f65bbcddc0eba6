//! A small workspace for testing watch mode.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::support::pty::Terminal;
use crate::support::reuse_toolchain;
use crate::support::write;

/// A workspace with three trivial exercises: `one`, `two` and `three`.
pub struct Workspace {
    dir: tempfile::TempDir,
}

impl Workspace {
    /// Creates the course and initializes the workspace.
    pub fn new() -> Self {
        let dir = tempfile::tempdir().unwrap();
        let course = dir.path().join("track");
        write(
            &course.join("info.toml"),
            "format_version = 1\nname = \"tiny\"\n\n[messages]\nfarewell = \"You finished the course.\"\n\n[[topic]]\nid = \"numbers\"\nnumber = 1\ntitle = \"Numbers\"\ncategory = \"Basics\"\nweeks = \"1\"\nexercises = [\"one\", \"two\", \"three\"]\n",
        );
        for (number, name) in (1..).zip(["one", "two", "three"]) {
            let exercise_dir = format!("exercises/01_numbers/{name}");
            write(
                &course.join(format!("{exercise_dir}/exercise.toml")),
                &format!(
                    "title = \"The number {name}\"\ndifficulty = \"easy\"\nminutes = 5\nhints = [\"It is less than four.\", \"Count to {name}.\"]\n"
                ),
            );
            write(
                &course.join(format!("{exercise_dir}/{name}.rs")),
                &stub(name),
            );
            write(
                &course.join(format!("{exercise_dir}/tests.rs")),
                &format!(
                    "use super::*;\n\n#[test]\nfn it_is_{name}() {{\n    assert_eq!({name}(), {number}, \"what is {name}?\");\n}}\n"
                ),
            );
            let solution = format!("solutions/01_numbers/{name}");
            write(
                &course.join(format!("{solution}/{name}.rs")),
                &answer(name, number),
            );
            write(
                &course.join(format!("{solution}/after.md")),
                &format!("# About {name}\n\nYou showed that {name} is a *number*.\n"),
            );
        }
        write(
            &course.join("exercises/01_numbers/README.md"),
            "# Numbers\n",
        );
        let output = Command::new(env!("CARGO_BIN_EXE_backlings"))
            .args(["init", "work", "--no-git", "--track", "track"])
            .current_dir(dir.path())
            .output()
            .unwrap();
        assert!(output.status.success(), "{output:?}");
        reuse_toolchain(&dir.path().join("work"));
        Self { dir }
    }

    /// Returns the workspace directory.
    pub fn root(&self) -> PathBuf {
        self.dir.path().join("work")
    }

    /// Starts `backlings watch` in a pseudo-terminal.
    pub fn watch(&self, args: &[&str]) -> Terminal {
        let args: Vec<&str> = ["watch"].iter().chain(args).copied().collect();
        Terminal::spawn(&self.root(), &args)
    }

    /// Returns the path of the file that the learner edits.
    pub fn file(&self, name: &str) -> PathBuf {
        self.root()
            .join(format!("exercises/01_numbers/{name}/{name}.rs"))
    }

    /// Saves an implementation that returns `number`.
    pub fn save(&self, name: &str, number: u32) {
        fs::write(self.file(name), answer(name, number)).unwrap();
    }

    /// Saves an implementation that never returns.
    pub fn save_infinite_loop(&self, name: &str) {
        let code = stub(name).replace("todo!(\"the number\")", "loop { std::hint::spin_loop() }");
        fs::write(self.file(name), code).unwrap();
    }

    /// Returns the contents of `progress.toml`.
    pub fn progress(&self) -> String {
        fs::read_to_string(self.root().join(".backlings/progress.toml")).unwrap_or_default()
    }
}

/// Returns the exercise's stub.
pub fn stub(name: &str) -> String {
    format!(
        "//! The number {name}.\n\npub fn {name}() -> u32 {{\n    todo!(\"the number\")\n}}\n\n#[cfg(test)]\nmod tests;\n"
    )
}

/// Returns an implementation of the exercise that returns `number`.
pub fn answer(name: &str, number: u32) -> String {
    stub(name).replace("todo!(\"the number\")", &number.to_string())
}

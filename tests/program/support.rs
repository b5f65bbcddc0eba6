//! Shared helpers that build a small course, create a workspace from it and run the real binary.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use backlings::course::Course;
use backlings::progress::Store;
use backlings_judge::{Sources, Verdict, VerdictKind};
use backlings_workspace::Workspace;
use serde_json::Value;
use tempfile::TempDir;

/// An exercise in a test course.
pub struct Exercise {
    pub name: &'static str,
    pub toml: String,
    /// The files in the exercise's directory, other than `exercise.toml`.
    pub files: Vec<(String, String)>,
    pub solution: Vec<(String, String)>,
}

impl Exercise {
    /// Creates an exercise of kind `rust`. The `mod tests` declaration is appended to `stub` and
    /// `solution`, and `tests` becomes `tests.rs`.
    pub fn rust(name: &'static str, stub: &str, solution: &str, tests: &str) -> Self {
        let with_tests = |body: &str| format!("//! {name}\n\n{body}\n\n#[cfg(test)]\nmod tests;\n");
        Self {
            name,
            toml: format!(
                "title = \"The title of {name}\"\ndifficulty = \"easy\"\nminutes = 5\nconcepts = [\"numbers\"]\ncompanies = [\"google\"]\nhints = [\"Look at {name}.\", \"It is a number.\"]\n"
            ),
            files: vec![
                (format!("{name}.rs"), with_tests(stub)),
                ("tests.rs".into(), tests.into()),
            ],
            solution: vec![
                (format!("{name}.rs"), with_tests(solution)),
                (
                    "after.md".into(),
                    format!("# After {name}\n\nThat proved it.\n"),
                ),
            ],
        }
    }

    /// Creates the exercise that most tests use, in which `answer()` must return 42.
    pub fn answer(name: &'static str) -> Self {
        Self::rust(
            name,
            "pub fn answer() -> u32 {\n    todo!(\"step 1: give the answer\")\n}",
            "pub fn answer() -> u32 {\n    42\n}",
            "use super::*;\n\n#[test]\nfn the_answer_is_even() {\n    assert_eq!(answer() % 2, 0, \"the answer must be even\");\n}\n\n#[test]\nfn the_answer_is_known() {\n    assert_eq!(answer(), 42);\n}\n",
        )
    }

    pub fn with_toml(mut self, lines: &str) -> Self {
        self.toml.push_str(lines);
        self
    }
}

/// A temporary directory that contains a course and a workspace.
pub struct TestProject {
    dir: TempDir,
}

impl TestProject {
    /// Creates a course without a workspace.
    pub fn course(exercises: &[Exercise]) -> Self {
        let project = Self {
            dir: TempDir::with_prefix("backlings-").unwrap(),
        };
        project.write_course(exercises);
        project
    }

    /// Creates a course and initializes a workspace from it.
    pub fn new(exercises: &[Exercise]) -> Self {
        let project = Self::course(exercises);
        let output = project.init(&[]);
        assert!(output.status.success(), "init: {}", stderr(&output));
        project
    }

    /// Writes the course, replacing any existing one. Call it again to simulate a new release.
    pub fn write_course(&self, exercises: &[Exercise]) {
        let course = self.course_dir();
        let _ = fs::remove_dir_all(&course);
        let names: Vec<String> = exercises
            .iter()
            .map(|exercise| format!("\"{}\"", exercise.name))
            .collect();
        let info = format!(
            "format_version = 1\nname = \"sandbox\"\n\n[messages]\nwelcome = \"Welcome.\"\nfarewell = \"Farewell.\"\n\n[lints]\nallow = [\"dead_code\", \"unused_imports\", \"unused_mut\", \"unused_variables\"]\n\n[[topic]]\nid = \"basics\"\nnumber = 1\ntitle = \"Basics\"\ncategory = \"Fundamentals\"\nweeks = \"1\"\nexercises = [{}]\n",
            names.join(", ")
        );
        write(&course.join("info.toml"), &info);
        for exercise in exercises {
            let dir = course.join("exercises/01_basics").join(exercise.name);
            write(&dir.join("exercise.toml"), &exercise.toml);
            for (name, text) in &exercise.files {
                write(&dir.join(name), text);
            }
            for (name, text) in &exercise.solution {
                write(
                    &course
                        .join("solutions/01_basics")
                        .join(exercise.name)
                        .join(name),
                    text,
                );
            }
        }
    }

    pub fn path(&self) -> &Path {
        self.dir.path()
    }

    pub fn course_dir(&self) -> PathBuf {
        self.path().join("track")
    }

    pub fn workspace(&self) -> PathBuf {
        self.path().join("workspace")
    }

    /// Returns the path of the file that the learner edits.
    pub fn file(&self, exercise: &str) -> PathBuf {
        self.folder(exercise).join(format!("{exercise}.rs"))
    }

    pub fn folder(&self, exercise: &str) -> PathBuf {
        self.workspace().join("exercises/01_basics").join(exercise)
    }

    pub fn init(&self, extra_args: &[&str]) -> Output {
        let (course, workspace) = (self.course_dir(), self.workspace());
        let mut args = vec![
            "init",
            workspace.to_str().unwrap(),
            "--no-git",
            "--track",
            course.to_str().unwrap(),
        ];
        args.extend(extra_args);
        self.command(&args)
            .current_dir(self.path())
            .output()
            .unwrap()
    }

    /// Writes `body` to the learner's file, followed by the `mod tests` declaration.
    pub fn save(&self, exercise: &str, body: &str) {
        write(
            &self.file(exercise),
            &format!("{body}\n\n#[cfg(test)]\nmod tests;\n"),
        );
    }

    /// Copies the solution over the learner's file.
    pub fn solve(&self, exercise: &str) {
        let file = format!("{exercise}.rs");
        let solution = self
            .course_dir()
            .join("solutions/01_basics")
            .join(exercise)
            .join(&file);
        fs::copy(solution, self.file(exercise)).unwrap();
    }

    /// Solves an exercise and records a pass, as `backlings run` would, but without compiling it.
    pub fn mark_done(&self, exercise: &str) {
        self.solve(exercise);
        let course = Course::from_dir(&self.course_dir()).unwrap();
        let exercise = course.exercise(exercise).unwrap();
        let workspace = Workspace::find(&self.workspace()).unwrap();
        let sources = Sources::read(workspace.root(), exercise).unwrap();
        let mut verdict = Verdict::empty(&exercise.name, sources.hash);
        verdict.kind = VerdictKind::Passed;
        let (mut store, _) = Store::open(&workspace.state()).unwrap();
        let recorded = workspace.record(&course, exercise, &mut verdict, &sources, &mut store);
        assert!(recorded, "{:?}", verdict.notes);
    }

    /// Returns a command that runs backlings in the workspace. Environment variables that would
    /// affect its output are cleared.
    pub fn command(&self, args: &[&str]) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_backlings"));
        command.args(args).stdin(Stdio::null());
        for name in [
            "NO_COLOR",
            "CLICOLOR",
            "CLICOLOR_FORCE",
            "EDITOR",
            "VISUAL",
            "TERM_PROGRAM",
            "COLUMNS",
            "CARGO_PKG_NAME",
            "CARGO_TARGET_DIR",
        ] {
            command.env_remove(name);
        }
        command.env("TZ", "UTC0");
        let dir = if self.workspace().is_dir() {
            self.workspace()
        } else {
            self.path().into()
        };
        command.current_dir(dir);
        command
    }

    /// Runs backlings in the workspace.
    pub fn run(&self, args: &[&str]) -> Output {
        self.command(args).output().unwrap()
    }

    /// Runs backlings with `--format json` and returns the exit code and the parsed output.
    pub fn json(&self, args: &[&str]) -> (i32, Value) {
        let output = self.run(&[args, &["--format", "json"]].concat());
        let value = serde_json::from_slice(&output.stdout)
            .unwrap_or_else(|error| panic!("{error}\n{}\n{}", stdout(&output), stderr(&output)));
        (output.status.code().unwrap(), value)
    }

    /// Judges an exercise and returns the exit code and the JSON verdict.
    pub fn verdict(&self, exercise: &str) -> (i32, Value) {
        self.json(&["run", exercise])
    }

    /// Returns whether `backlings list` reports the exercise as done.
    pub fn is_done(&self, exercise: &str) -> bool {
        let (_, list) = self.json(&["list"]);
        let all = list["exercises"].as_array().unwrap();
        all.iter().find(|entry| entry["name"] == exercise).unwrap()["status"] == "done"
    }
}

pub fn write(path: &Path, text: &str) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
}

pub fn stdout(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned()
}

pub fn stderr(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// Returns the ID and command line of every other process whose command line or environment
/// mentions `dir`.
#[cfg(target_os = "linux")]
pub fn processes_of(dir: &Path) -> Vec<String> {
    let needle = dir.to_str().unwrap();
    assert!(Path::new("/proc/self").exists(), "/proc is not mounted");
    let entries = fs::read_dir("/proc").unwrap().filter_map(Result::ok);
    entries
        .filter_map(|entry| entry.file_name().to_str()?.parse::<u32>().ok())
        .filter(|&pid| pid != std::process::id())
        .filter_map(|pid| {
            // The process may have exited by now, or belong to another user.
            let read = |name| {
                let bytes = fs::read(format!("/proc/{pid}/{name}")).unwrap_or_default();
                String::from_utf8_lossy(&bytes).replace('\0', " ")
            };
            let command = read("cmdline");
            let mentions = command.contains(needle) || read("environ").contains(needle);
            mentions.then(|| format!("{pid} {command}"))
        })
        .collect()
}

/// Does the same on macOS, which has no `/proc`. With `-E`, `ps` also prints the environment.
#[cfg(all(unix, not(target_os = "linux")))]
pub fn processes_of(dir: &Path) -> Vec<String> {
    let args = ["-A", "-E", "-ww", "-o", "pid,command"];
    let output = Command::new("ps").args(args).output().unwrap();
    assert!(output.status.success(), "ps: {}", stderr(&output));
    stdout(&output)
        .lines()
        .filter(|line| line.contains(dir.to_str().unwrap()))
        .map(String::from)
        .collect()
}

/// Returns whether Git is missing, and if so, reports that the current test is skipped.
pub fn skip_without_git() -> bool {
    let is_missing = which::which("git").is_err();
    if is_missing {
        let test = std::thread::current();
        crate::skip::skip(test.name().unwrap_or("a test"), "Git isn't installed");
    }
    is_missing
}

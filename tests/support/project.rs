//! A temporary course and workspace, in which tests run the real binary.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use backlings_course::{Course, Language};
use backlings_judge::{Sources, Verdict, VerdictKind};
use backlings_progress::Store;
use backlings_workspace::judging::{self, Occasion, RecordStatus};
use backlings_workspace::{WorkingCopy, Workspace, setup};
use serde_json::Value;
use tempfile::TempDir;

use super::{Exercise, one_line, reuse_toolchain, stderr, stdout, write};

/// A temporary directory that contains a course and a workspace.
pub struct TestProject {
    dir: TempDir,
    is_confined: bool,
}

impl TestProject {
    /// Creates a course without a workspace.
    pub fn course(exercises: &[Exercise]) -> Self {
        let project = Self {
            dir: TempDir::with_prefix("backlings-").unwrap(),
            is_confined: true,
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

    /// Runs backlings without Landlock, so that the learner's code can report to the test through a file.
    #[must_use]
    pub fn unconfined(mut self) -> Self {
        self.is_confined = false;
        self
    }

    /// Creates a workspace with the exercises `first` and `second`.
    pub fn with_two_exercises() -> Self {
        Self::new(&["first", "second"].map(Exercise::answer))
    }

    /// Creates a workspace for the official course.
    pub fn official(args: &[&str]) -> Self {
        let project = Self::course(&[]);
        project.succeed(&[&["init", "workspace", "--no-git"], args].concat());
        project
    }

    /// Creates a workspace for the official course without the exercises' thousands of files, which
    /// is enough for roadmaps, plans and chapters. `backlings reset` installs a single exercise.
    ///
    /// `choices` are passed to `backlings roadmap`.
    pub fn official_without_files(choices: &[&str]) -> Self {
        let project = Self::course(&[]);
        fs::create_dir_all(project.workspace().join("exercises")).unwrap();
        let (mut store, _) = Store::open(&Workspace::at(&project.workspace()).state()).unwrap();
        store
            .update(|it| it.course = Some("official".into()))
            .unwrap();
        if !choices.is_empty() {
            project.succeed(&[&["roadmap"], choices].concat());
        }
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
        let mut init = self.command(&args);
        let output = init.current_dir(self.path()).output().unwrap();
        if output.status.success() {
            reuse_toolchain(&workspace);
        }
        output
    }

    /// Installs the Rust version of each exercise that has one, as if the learner had opened it.
    pub fn add_rust_versions(&self) {
        let course = Course::from_dir(&self.course_dir()).unwrap();
        let workspace = Workspace::at(&self.workspace());
        for exercise in course.exercises() {
            if let Some(version) = exercise.in_language(Language::Rust) {
                setup::install_version(&workspace, &course, &version).unwrap();
            }
        }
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
        self.record(exercise, VerdictKind::Passed);
    }

    /// Like [`Self::mark_done`], with an answer that isn't the old one, as a review requires.
    pub fn pass_review(&self, exercise: &str) {
        self.solve(exercise);
        let solution = fs::read_to_string(self.file(exercise)).unwrap();
        write(
            &self.file(exercise),
            &format!("// Written again.\n{solution}"),
        );
        self.record(exercise, VerdictKind::Passed);
    }

    /// Records a verdict for the learner's current files, without compiling them.
    pub fn record(&self, exercise: &str, kind: VerdictKind) {
        let course = Course::from_dir(&self.course_dir()).unwrap();
        let exercise = course.exercise(exercise).unwrap();
        let workspace = Workspace::find(&self.workspace()).unwrap();
        let sources = Sources::read(workspace.root(), exercise).unwrap();
        let mut verdict = Verdict::empty(&exercise.name, sources.hash);
        verdict.kind = kind;
        let (mut store, _) = Store::open(&workspace.state()).unwrap();
        let recorded = judging::record(
            WorkingCopy::new(&workspace, &course, exercise),
            &verdict.into(),
            &sources,
            Occasion::Attempt,
            &mut store,
        );
        assert_ne!(
            recorded.status,
            RecordStatus::Lost,
            "{:?}",
            recorded.warnings
        );
    }

    /// Returns a command that runs backlings in the workspace. Environment variables that would
    /// affect its output are cleared.
    pub fn command(&self, args: &[&str]) -> Command {
        self.command_with(env!("CARGO_BIN_EXE_backlings").as_ref(), args)
    }

    /// Like [`Self::command`], for a copy of backlings that is installed as `program`.
    pub fn command_with(&self, program: &Path, args: &[&str]) -> Command {
        let mut command = Command::new(program);
        command.stdin(Stdio::null());
        if !self.is_confined {
            #[cfg(target_os = "linux")]
            super::kernel::without(super::kernel::Feature::Landlock, &mut command);
        }

        // The tests have to pass on machines that lack a part of the sandbox.
        for arg in args {
            command.arg(arg);
            if *arg == "grade" {
                command.arg("--allow-partial-sandbox");
            }
        }
        command.env(backlings_base::supervise::consent::VARIABLE, "1");

        for name in [
            "NO_COLOR",
            "CLICOLOR",
            "CLICOLOR_FORCE",
            "EDITOR",
            "VISUAL",
            "TERM",
            "TERM_PROGRAM",
            "COLUMNS",
            "CARGO_PKG_NAME",
            "CARGO_TARGET_DIR",
        ] {
            command.env_remove(name);
        }
        command.env("TZ", "UTC0");
        // `doctor` asks whether Docker is running, and must not reach the developer's own engine.
        let no_engine = self.path().join("docker.sock");
        command.env("DOCKER_HOST", format!("unix://{}", no_engine.display()));
        // Most tests compile an exercise only once. Those of watch mode keep the default.
        command.env("BACKLINGS_INCREMENTAL", "0");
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

    /// Runs a command that must exit with `code`, and returns its stdout followed by its stderr.
    #[track_caller]
    pub fn fail(&self, code: i32, args: &[&str]) -> String {
        let output = self.run(args);
        let text = stdout(&output) + &stderr(&output);
        assert_eq!(output.status.code(), Some(code), "{args:?}: {text}");
        text
    }

    /// Runs a command that must succeed, and returns its stdout followed by its stderr.
    #[track_caller]
    pub fn succeed(&self, args: &[&str]) -> String {
        self.fail(0, args)
    }

    /// Runs a command that must succeed, and returns only its stdout.
    #[track_caller]
    pub fn stdout_of(&self, args: &[&str]) -> String {
        let output = self.run(args);
        assert!(output.status.success(), "{args:?}: {}", stderr(&output));
        stdout(&output)
    }

    /// Like [`Self::stdout_of`], but on one line, so that it doesn't matter where the text wraps.
    #[track_caller]
    pub fn unwrapped(&self, args: &[&str]) -> String {
        one_line(&self.stdout_of(args))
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

    /// Counts the verdicts in the history.
    pub fn attempts(&self) -> usize {
        let history = self.workspace().join(".backlings/history.jsonl");
        let history = fs::read_to_string(history).unwrap();
        history.matches("\"verdict\"").count()
    }

    /// Returns whether `backlings list` reports the exercise as done.
    pub fn is_done(&self, exercise: &str) -> bool {
        let (_, list) = self.json(&["list"]);
        let all = list["exercises"].as_array().unwrap();
        all.iter().find(|entry| entry["name"] == exercise).unwrap()["status"] == "done"
    }
}

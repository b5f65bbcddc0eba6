//! Drives one backlings binary in its own workspace. It uses only the command line, so it works with
//! any release.

use std::collections::HashMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use anyhow::Context as _;
use backlings_base::fs_util;
use backlings_course::{Course, Language};
use backlings_judge::GoToolchain;
use backlings_workspace::Workspace;
use serde::Deserialize;

use super::stats::millis;
use crate::command::stdout;

/// A binary and the workspace that it created.
pub(super) struct Contender {
    program: PathBuf,
    root: PathBuf,
    /// The paths of the files that the learner edits, by exercise name. The main file comes first.
    files: HashMap<String, Vec<String>>,
    /// If set, `go test` is timed instead of the binary.
    pub(super) go: Option<GoToolchain>,
}

/// The duration of one `backlings run`, in milliseconds.
#[derive(Clone, Copy, Debug)]
pub(super) struct Timing {
    pub(super) total: f64,
    pub(super) compile: f64,
    pub(super) tests: f64,
}

impl Contender {
    /// Creates a workspace at `root` for `course`. If that is embedded, the binary uses its own.
    /// If an earlier benchmark left a workspace there, only what it has built is kept.
    pub(super) fn new(
        program: &Path,
        root: &Path,
        course: &Course,
        language: Language,
    ) -> anyhow::Result<Self> {
        #[derive(Deserialize)]
        struct List {
            exercises: Vec<Listed>,
        }
        #[derive(Deserialize)]
        struct Listed {
            name: String,
            files: Vec<String>,
        }

        let build_dirs = build_dirs(course);
        let set_aside = root.with_extension("builds");
        if Workspace::is_at(root) {
            move_dirs(&build_dirs, root, &set_aside)?;
            fs::remove_dir_all(root)?;
        }

        let mut init = Command::new(program);
        init.arg("init").arg(root).arg("--no-git");
        if let Some(course) = course.bundle().dir() {
            init.arg("--track").arg(course);
        }
        // Earlier releases don't have this option.
        if language != Language::default() {
            init.args(["--language", language.name()]);
        }
        stdout(&mut init)?;
        move_dirs(&build_dirs, &set_aside, root)?;

        let mut contender = Self {
            program: program.into(),
            root: root.into(),
            files: HashMap::new(),
            go: None,
        };

        let list = stdout(&mut contender.command(&["list", "--format", "json"]))?;
        let list: List = serde_json::from_str(&list)
            .with_context(|| format!("{} is not a backlings binary", program.display()))?;
        for exercise in list.exercises {
            contender.files.insert(exercise.name, exercise.files);
        }
        Ok(contender)
    }

    pub(super) fn workspace(&self) -> Workspace {
        Workspace::at(&self.root)
    }

    #[cfg(unix)]
    pub(super) fn program(&self) -> &Path {
        &self.program
    }

    /// Returns the names of the exercises in the binary's course.
    #[cfg(unix)]
    pub(super) fn exercises(&self) -> impl Iterator<Item = &String> {
        self.files.keys()
    }

    pub(super) fn main_file(&self, exercise: &str) -> PathBuf {
        self.root.join(&self.files[exercise][0])
    }

    /// Returns whether the binary's course has the exercise.
    pub(super) fn has(&self, exercise: &str) -> bool {
        self.files.contains_key(exercise)
    }

    /// Writes the binary's own solution into the workspace. Returns the main file's path and text.
    pub(super) fn solve(&self, exercise: &str) -> anyhow::Result<(PathBuf, String)> {
        let printed = stdout(&mut self.command(&["solution", exercise, "--spoil"]))?;
        let files = &self.files[exercise];
        let names = files.iter().filter_map(|path| path.rsplit('/').next());
        let texts = split_files(&printed, &names.collect::<Vec<_>>())
            .with_context(|| format!("cannot parse the output of `solution {exercise}`"))?;

        for (path, text) in files.iter().zip(&texts) {
            fs::write(self.root.join(path), text)?;
        }
        Ok((self.root.join(&files[0]), texts[0].to_string()))
    }

    /// Times `backlings run`, which must pass.
    pub(super) fn run(&self, exercise: &str) -> anyhow::Result<Timing> {
        #[derive(Deserialize)]
        struct Verdict {
            compile_ms: f64,
            run_ms: f64,
        }

        let start = Instant::now();
        if let Some(go) = &self.go {
            self.go_test(go, exercise)?;
            return Ok(Timing {
                total: millis(start.elapsed()),
                compile: f64::NAN,
                tests: f64::NAN,
            });
        }

        let json = stdout(&mut self.command(&["run", exercise, "--format", "json"]))?;
        let total = millis(start.elapsed());
        let verdict: Verdict = serde_json::from_str(&json)?;
        Ok(Timing {
            total,
            compile: verdict.compile_ms,
            tests: verdict.run_ms,
        })
    }

    fn go_test(&self, go: &GoToolchain, exercise: &str) -> anyhow::Result<()> {
        let dir = self.main_file(exercise).with_file_name("");
        let mut command = Command::new(&go.path);
        for (name, value) in go.env() {
            if let Some(value) = value {
                command.env(name, value);
            }
        }
        command.arg("test").current_dir(&dir);

        // The judge only uses the race detector for the tests that schedule goroutines.
        let tests = std::fs::read_to_string(dir.join(format!("{exercise}_test.go")))?;
        if tests.contains("\"kit/turns\"") {
            command.arg("-race");
        }

        stdout(&mut command)?;
        Ok(())
    }

    pub(super) fn command(&self, args: &[&str]) -> Command {
        let mut command = Command::new(&self.program);
        command.args(args).current_dir(&self.root);
        command
    }
}

/// Returns the directories of a workspace that take long to fill.
fn build_dirs(course: &Course) -> Vec<String> {
    let mut dirs = vec![".backlings/cache".to_string()];
    for project in course.projects() {
        for name in ["target", ".venv"] {
            dirs.push(format!("projects/{}/{name}", project.name));
        }
    }
    dirs
}

/// Moves those of `dirs` that exist in `from`, replacing the ones in `to`.
fn move_dirs(dirs: &[String], from: &Path, to: &Path) -> std::io::Result<()> {
    for dir in dirs {
        let source = from.join(dir);
        if !source.is_dir() {
            continue;
        }

        let target = to.join(dir);
        if target.exists() {
            fs::remove_dir_all(&target)?;
        }
        fs_util::create_parent(&target)?;
        fs::rename(source, target)?;
    }
    Ok(())
}

/// Splits the output of `backlings solution` into files. If there are several, each one follows a
/// line with its name.
fn split_files<'a>(printed: &'a str, names: &[&str]) -> Option<Vec<&'a str>> {
    let (first, others) = names.split_first()?;
    if others.is_empty() {
        return Some(vec![printed]);
    }
    let mut rest = printed.strip_prefix(&format!("{first}\n"))?;
    let mut texts = Vec::new();
    for name in others {
        let end = rest.find(&format!("\n{name}\n"))? + 1;
        texts.push(&rest[..end]);
        rest = &rest[end + name.len() + 1..];
    }
    texts.push(rest);
    Some(texts)
}

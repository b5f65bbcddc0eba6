//! Runs the `main` function or the `__main__` block with which a learner tries their own input.
//!
//! It runs as the only test of a stand-in for the exercise's test file, so it has the same
//! dependencies, limits and error reports as the tests.

use backlings_base::supervise::Cancelled;
use backlings_course::{Course, Exercise, ExerciseKind, File, Runner, go};

use super::rerun::hangs;
use crate::cache::{BINARIES, STAGE};
use crate::context::plan::COMPLETE;
use crate::sources::source_lines;
use crate::{Request, RunNote, Sources, TestFilter, TestPlan, Verdict, VerdictKind, cleanup};

const RUST_TEST: &str = "#[test]
fn main() -> impl std::process::Termination {
    super::main()
}
";
const PYTHON_TEST: &str = include_str!("call_main.py");
const GO_TEST: &str = r#"import "testing"

func TestOwnMain(*testing.T) { main() }
"#;

/// Whether an answer has a `main` that the learner wrote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OwnMain {
    /// The exercise isn't a code exercise.
    Unsupported,
    /// There is none, or only the one that the stub came with.
    Absent,
    Present,
}

impl OwnMain {
    pub fn of(course: &Course, exercise: &Exercise, sources: &Sources) -> Self {
        if !matches!(exercise.kind, ExerciseKind::Code(_)) {
            return Self::Unsupported;
        }
        let own = main_lines(exercise, &sources.files);
        if own.is_empty() {
            return Self::Absent;
        }

        match course.original_files(exercise) {
            Ok(stub) if main_lines(exercise, &stub) != own => Self::Present,
            _ => Self::Absent,
        }
    }
}

/// Returns the code of `main`. Only in Go can that be in any of the files.
fn main_lines(exercise: &Exercise, files: &[File]) -> Vec<String> {
    let runner = exercise.runner();
    let sources = files
        .iter()
        .filter(|file| runner == Runner::Go || file.name == exercise.main_file())
        .filter_map(|file| source_lines::code(file, runner));

    let mut lines = Vec::new();
    for code in sources {
        for (line, is_in_main) in source_lines::marking_main(&code, runner) {
            if is_in_main && !line.trim().is_empty() {
                lines.push(line.trim_end().into());
            }
        }
    }
    lines
}

/// What `main` did.
#[derive(Clone, Debug)]
pub struct MainRun {
    /// What it printed, possibly without the middle.
    pub output: String,
    /// How it ended. A pass only means that it returned, so this must never be recorded.
    pub ending: Verdict,
}

impl Request<'_> {
    /// Runs the learner's `main`, which must be [`OwnMain::Present`].
    pub fn run_main(&self) -> Result<MainRun, Cancelled> {
        let (name, test) = self.calling_test();

        // With a staging directory of its own, it can't keep a verdict waiting for the lock.
        let judge = self.judge.for_worker("main").without_incremental();
        let judge = judge.with_plan(TestPlan {
            filter: Some(TestFilter::Exact(name.into())),
            show_output: true,
            ..COMPLETE.clone()
        });
        let mut request = self.with_judge(&judge);
        request.tests = Some(&test);

        let mut ending = request.judge_repeatedly(1)?.remove(0);
        ending.rerun.hang = hangs::locate(&request, &ending)?;
        if ending.notes.contains(&RunNote::PrintedTooMuch) {
            ending.kind = VerdictKind::TooMuchOutput { test: None };
        }
        cleanup::remove_file(&judge.cache.join(BINARIES).join(&self.exercise.name));

        let passed = ending.printed.iter().map(|test| &test.output);
        let failed = ending.failures.iter().map(|test| &test.output);
        let stopped = ending.rerun.hang.iter().map(|test| &test.output);
        let parts: Vec<&str> = passed
            .chain(failed)
            .chain(stopped)
            .chain([&ending.output])
            .map(|output| output.trim_end())
            .filter(|output| !output.is_empty())
            .collect();

        // A stack trace must lead to the file that the learner edits, and not to its staged copy.
        let staged_root = judge.cache.join(STAGE).display().to_string();
        let root = judge.dir().display().to_string();
        Ok(MainRun {
            output: parts.join("\n").replace(&staged_root, &root),
            ending,
        })
    }

    /// Returns the name and the source of a test that calls `main`.
    fn calling_test(&self) -> (&'static str, String) {
        match self.exercise.runner() {
            Runner::Rust => ("main", RUST_TEST.into()),
            Runner::Python => {
                let stub = self
                    .course
                    .original_files(self.exercise)
                    .unwrap_or_default();
                let mut texts = stub.iter().map(File::text);
                if texts.any(|text| text.contains("\nfrom prelude import *")) {
                    (
                        "main",
                        PYTHON_TEST.replace("PRELUDE = False", "PRELUDE = True"),
                    )
                } else {
                    ("main", PYTHON_TEST.into())
                }
            }
            Runner::Go => {
                let files = self.sources.files.iter();
                let package = files
                    .filter_map(|file| source_lines::code(file, Runner::Go))
                    .find_map(|code| go::package(&code).map(String::from));
                let package = package.unwrap_or_default();
                ("OwnMain", format!("package {package}\n\n{GO_TEST}"))
            }
        }
    }
}

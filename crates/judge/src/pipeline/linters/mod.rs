//! Runs a linter on an answer that has passed: Clippy, Ruff or `go vet`. This is separate from
//! judging, so it can't change a verdict.

pub mod clippy;

use std::path::PathBuf;
use std::time::Duration;

use backlings_base::fs_util;
use backlings_base::logging::LogError;
use backlings_base::supervise::{Cancel, Job, Limits};
use backlings_course::{Course, Exercise, File, Runner, go};

use crate::{Diagnostic, Judge, Level, Location, Overrides, Request, Sources, set_env};

/// Ruff's rules for likely bugs and needless code. Its defaults vary by version, and include layout.
pub const RUFF_RULES: &str = "F,E7,B,C4,PIE,PLE,RET,SIM";

/// The tests provide common names without an import, and a nested `if` is often the clearer form.
pub const IGNORED_RUFF_RULES: &str = "F821,SIM102";

/// How Ruff's releases begin a syntax error. The answer has just run, so it only uses syntax that is
/// newer than Ruff, or than the oldest Python that its suggestions must work with.
const RUFF_SYNTAX_ERRORS: [&str; 3] = ["invalid-syntax", "SyntaxError", "E999"];

/// The first `go vet` also analyzes the standard library's packages that the answer imports.
const LIMITS: Limits = Limits::timeout(Duration::from_secs(120));

/// A linter that prints each finding as `file:line:column: message`.
struct Linter {
    name: &'static str,
    program: PathBuf,
    args: Vec<String>,
    env: Overrides,
    /// The files that it needs besides the learner's.
    files: Vec<File>,
}

/// Returns a linter's messages about the learner's files. Advice is optional, so a missing linter or
/// any error, including cancellation, yields none.
pub fn after_pass(
    judge: &Judge,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    cancel: &Cancel,
) -> Vec<Diagnostic> {
    let request = judge.request(course, exercise, sources, cancel);
    let advice = match exercise.runner() {
        Runner::Rust => clippy::advice(judge, course, exercise, sources, cancel),
        Runner::Python => ruff(sources).and_then(|linter| linter.run(&request)),
        Runner::Go => go_vet(&request).and_then(|linter| linter.run(&request)),
    };
    advice.unwrap_or_default()
}

/// Prepares Ruff to check the Python files in `sources`, if it is installed.
fn ruff(sources: &Sources) -> Option<Linter> {
    let options = [
        "check",
        "--isolated",
        "--no-cache",
        "--output-format=concise",
        "--target-version=py39",
        "--select",
        RUFF_RULES,
        "--ignore",
        IGNORED_RUFF_RULES,
        "--",
    ];

    let mut args = Vec::from(options.map(String::from));
    for file in &sources.files {
        if file.name.ends_with(".py") {
            args.push(file.name.clone());
        }
    }

    let program = which::which("ruff").ok()?;
    Some(Linter {
        name: "Ruff",
        program: std::path::absolute(program).ok()?,
        args,
        env: Overrides::new(),
        files: Vec::new(),
    })
}

fn go_vet(request: &Request<'_>) -> Option<Linter> {
    let toolchain = request.judge.go().ok()?;
    let mut env = toolchain.env();
    // The tests are built without cgo too, so the compiled packages are already in the cache.
    set_env(&mut env, "CGO_ENABLED", "0");

    let mut files = request.course.original_files(request.exercise).ok()?;
    files.retain(|file| !Runner::Go.is_tests_file(&file.name));
    files.extend(go::own_module(request.course.bundle(), request.exercise).ok()?);

    Some(Linter {
        name: "go vet",
        program: toolchain.path.clone(),
        args: vec!["vet".into(), ".".into()],
        env,
        files,
    })
}

impl Linter {
    /// Runs the linter on a copy of the learner's files. Returns `None` if it can't run.
    fn run(self, request: &Request<'_>) -> Option<Vec<Diagnostic>> {
        // In the staging directory, this would hold up a test run in another terminal.
        let scratch = request
            .judge
            .cache_dir("tmp")
            .log_error("creating the scratch directory")?;
        let dir = tempfile::tempdir_in(&scratch).log_error("creating the linter's directory")?;
        for file in self.files.iter().chain(&request.sources.files) {
            fs_util::write(&dir.path().join(&file.name), &file.bytes)
                .log_error("writing a file for the linter")?;
        }

        let job = Job {
            program: self.program,
            args: self.args.iter().map(Into::into).collect(),
            dir: dir.path().into(),
            env: self.env,
            scratch: Some(scratch),
            limits: LIMITS,
        };
        let supervisor = &request.judge.supervisor;
        let outcome = supervisor.run(&job, request.cancel, &mut |_, _| {}).ok()?;

        let output = outcome.stdout.text() + "\n" + &outcome.stderr.text();
        let exercise_dir = request.exercise.dir();
        let parse = |line| finding(self.name, line, &exercise_dir, &request.sources.files);
        Some(output.lines().filter_map(parse).collect())
    }
}

/// Parses a line of a linter's output, if it is about one of the learner's `files` in `dir`.
fn finding(linter: &str, line: &str, dir: &str, files: &[File]) -> Option<Diagnostic> {
    let line = console::strip_ansi_codes(line);
    let (place, message) = line.split_once(": ")?;
    if RUFF_SYNTAX_ERRORS.iter().any(|it| message.starts_with(it)) {
        return None;
    }

    let place = Location::from(place.trim_start_matches(['.', '/', '\\']));

    let file = files.iter().find(|file| file.name == place.path)?;
    let text = file.text();
    let code = text.lines().nth(place.line?.checked_sub(1)?)?.trim();

    // Ruff marks what it could fix itself.
    let message = message.replace(" [*]", "");
    let location = place.under(dir);
    Some(Diagnostic {
        level: Level::Warning,
        rendered: format!("{linter}: {message}\n  at {location}\n    {code}"),
        location: Some(location),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rendered(line: &str) -> Option<String> {
        let files = [File::new("a.go", "package a\n\tx = x\r\n")];
        finding("go vet", line, "exercises/a", &files).map(|it| it.rendered)
    }

    #[test]
    fn a_finding_quotes_the_learners_line() {
        assert_eq!(
            rendered("./a.go:2:2: self-assignment: x").unwrap(),
            "go vet: self-assignment: x\n  at exercises/a/a.go:2:2\n    x = x"
        );
    }

    #[test]
    fn other_files_and_the_linters_own_errors_are_left_out() {
        for line in [
            "# exercises/a",
            "provided.go:1:1: unreachable code",
            "vet: a.go:2:2: undefined: x",
            "a.go:9:1: past the end",
            "a.go:2:1: invalid-syntax: Cannot use `match` statement on Python 3.9",
            "a.go:2:1: SyntaxError: Cannot use `except*` on Python 3.9",
            "Found 1 error.",
        ] {
            assert_eq!(rendered(line), None, "{line}");
        }
    }
}

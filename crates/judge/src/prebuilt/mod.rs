//! Finds the tests that a release ships already compiled, so that a learner who writes no Rust
//! doesn't need the toolchain.
//!
//! One executable next to backlings contains the tests of many exercises. Given a fingerprint, it
//! behaves like the test binary of the exercise that has it. Without one, it lists what it contains.

mod build;

pub use build::build;

use std::collections::HashSet;
use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use backlings_base::supervise::output;
use backlings_course::{Course, Exercise, ExerciseKind, File, Runner};

use crate::toolchain::Overrides;
use crate::{Diagnostic, Level, Verdict, fingerprint, set_env};

/// The name of the executable, without an extension.
const PROGRAM: &str = "backlings-tests";
/// The environment variable that selects an exercise's tests. `main.rs.in` reads it.
const FINGERPRINT_VARIABLE: &str = "BACKLINGS_TESTS_FINGERPRINT";
/// The environment variable with the directory of the learner's files. `main.rs.in` reads it.
const ANSWER_VARIABLE: &str = "BACKLINGS_ANSWER_DIR";

/// The executable that came with this installation.
struct PrebuiltTests {
    path: PathBuf,
    /// Where the kit was on the machine that built it.
    kit: String,
    fingerprints: HashSet<String>,
}

impl PrebuiltTests {
    /// Returns the executable, if there is one and it runs on this machine.
    fn installed() -> Option<&'static Self> {
        static INSTALLED: OnceLock<Option<PrebuiltTests>> = OnceLock::new();
        let find = || {
            // pipx and uv put symbolic links on the `PATH`.
            let own = env::current_exe().ok()?.canonicalize().ok()?;
            Self::open(program_in(own.parent()?))
        };
        INSTALLED.get_or_init(find).as_ref()
    }

    fn open(path: PathBuf) -> Option<Self> {
        let listing = output(Command::new(&path).env_remove(FINGERPRINT_VARIABLE)).ok()?;
        let listing = String::from_utf8(listing.stdout).ok()?;
        let values = |key| listing.lines().filter_map(move |it| it.strip_prefix(key));
        let fingerprints = values("tests ").filter_map(|it| it.split(' ').next());
        Some(Self {
            path,
            kit: values("kit ").next()?.into(),
            fingerprints: fingerprints.map(String::from).collect(),
        })
    }
}

/// Returns whether this installation has the exercise's tests.
pub fn is_installed_for(course: &Course, exercise: &Exercise) -> bool {
    find(course, exercise).is_some()
}

/// Returns the exercise's tests, if they were built from exactly the files that `course` has.
pub(crate) fn find(course: &Course, exercise: &Exercise) -> Option<Executable> {
    // Checking this first spares the other exercises the search for the executable.
    let tests = can_be_prebuilt(exercise).then(PrebuiltTests::installed)??;
    let fingerprint = fingerprint::test_binary(course, exercise).ok()?.to_string();
    tests
        .fingerprints
        .contains(&fingerprint)
        .then(|| Executable {
            path: tests.path.clone(),
            env: vec![(FINGERPRINT_VARIABLE.into(), Some(fingerprint.into()))],
        })
}

/// Makes the locations of panics in the kit point to the learner's copy of it in `kit`.
pub(crate) fn relocate(verdict: &mut Verdict, kit: &Path) {
    for location in verdict.failures.iter_mut().flat_map(|it| &mut it.location) {
        if let Some(tests) = PrebuiltTests::installed()
            && let Some(rest) = location.strip_prefix(&tests.kit)
        {
            *location = format!("{}{rest}", kit.display());
        }
    }
}

/// A test binary, with the environment variables that it needs.
pub(crate) struct Executable {
    pub(crate) path: PathBuf,
    pub(crate) env: Overrides,
}

impl Executable {
    /// Describes a binary that this machine compiled for one exercise.
    pub(crate) fn compiled(path: PathBuf) -> Self {
        let env = Vec::new();
        Self { path, env }
    }

    /// Makes the tests read the learner's files from `dir`.
    pub(crate) fn with_answer(mut self, dir: &Path) -> Self {
        set_env(&mut self.env, ANSWER_VARIABLE, dir);
        self
    }
}

/// Returns whether the exercise's test binary contains no Rust code of the learner's.
fn can_be_prebuilt(exercise: &Exercise) -> bool {
    let needs = exercise.needs();
    needs.runner == Runner::Rust
        && (exercise.edits_project() || !needs.writes_rust())
        // Features apply to a whole crate.
        && exercise.features.is_empty()
}

fn program_in(dir: &Path) -> PathBuf {
    dir.join(PROGRAM).with_extension(env::consts::EXE_EXTENSION)
}

/// Returns whether the tests read the answer through `kit/learner-files`, so the compiler never
/// sees it.
pub(crate) fn reads_answer_at_run_time(course: &Course, exercise: &Exercise) -> bool {
    let crates = &course.group(exercise).crates;
    matches!(exercise.kind, ExerciseKind::Files) && crates.iter().any(|it| it == "learner_files")
}

/// Reports the answer's files that aren't UTF-8, which `include_str!` rejects at compile time.
pub(crate) fn encoding_errors(exercise: &Exercise, files: &[File]) -> Vec<Diagnostic> {
    let answer = files.iter().filter(|it| exercise.files.contains(&it.name));
    let invalid = answer.filter(|it| std::str::from_utf8(&it.bytes).is_err());
    let describe = |file: &File| {
        let path = format!("{}/{}", exercise.dir(), file.name);
        Diagnostic {
            level: Level::Error,
            rendered: format!("error: {path} is not UTF-8; save it with that encoding\n"),
            location: Some(format!("{path}:1:1")),
        }
    };
    invalid.map(describe).collect()
}

//! Finds the tests that a release ships already compiled, so that a learner who writes no Rust
//! doesn't need the toolchain.
//!
//! One executable next to backlings contains the tests of many exercises. It is an ordinary test
//! binary, in which each exercise is a module that is named after its fingerprint.

mod adapt;
mod build;
mod fallback;
mod prefix;
mod program;

pub use build::{Summary, build};
pub use prefix::run_tests;
pub use program::Unavailable;

use std::path::{Path, PathBuf};

use backlings_base::encoding::decode;
use backlings_course::{Course, CourseError, Exercise, ExerciseKind, File, Runner};

use crate::cache::fingerprint;
use crate::context::gates::Scheduling;
use crate::{
    Access, Diagnostic, EnvironmentError, Judge, Level, Location, Overrides, Verdict, set_env,
};
use prefix::PREFIX_VARIABLE;
use program::Program;

/// The environment variable with the directory of the learner's files, for `kit/testing/learner-files`.
const ANSWER_VARIABLE: &str = "BACKLINGS_ANSWER_DIR";

/// Returns what is wrong with this installation's executable, if the course could use it.
pub fn problem(course: &Course) -> Option<Unavailable> {
    if !course.exercises().iter().any(can_be_prebuilt) {
        return None;
    }
    Program::installed().err()
}

/// Extends the error about a missing `toolchain`, if the exercise only needs one because the
/// prebuilt tests are unavailable.
pub(crate) fn explain(
    judge: &Judge,
    exercise: &Exercise,
    toolchain: EnvironmentError,
) -> EnvironmentError {
    if !judge.uses_prebuilt_tests || !can_be_prebuilt(exercise) {
        return toolchain;
    }
    let Err(problem) = Program::installed() else {
        return toolchain;
    };

    let EnvironmentError { what, help } = problem.into();
    EnvironmentError::new(
        format!(
            "{what}, and the tests can't be compiled instead because {}",
            toolchain.what
        ),
        format!("{help}; alternatively, {}", toolchain.help),
    )
}

/// Returns whether this installation has the exercise's tests.
pub fn is_installed_for(course: &Course, exercise: &Exercise) -> bool {
    find(course, exercise).is_some()
}

/// Returns the exercise's tests, if they were built from exactly the files that `course` has.
pub(crate) fn find(course: &Course, exercise: &Exercise) -> Option<Executable> {
    // Checking this first spares the other exercises the search for the executable.
    if !can_be_prebuilt(exercise) {
        return None;
    }

    let name = &exercise.name;
    let program = Program::installed()
        .inspect_err(|problem| log::debug!("prebuilt tests of {name}: cache miss, {problem}"))
        .ok()?;
    let module = module_of(course, exercise).ok()?;
    if !program.modules.contains(&module) {
        log::debug!("prebuilt tests of {name}: cache miss, there is no module {module}");
        return None;
    }

    log::debug!("prebuilt tests of {name}: cache hit");
    Some(Executable {
        path: program.path.clone(),
        env: vec![(PREFIX_VARIABLE.into(), Some(format!("{module}::").into()))],
        access: Access::default(),
        scheduling: None,
    })
}

/// Returns the name of the exercise's module. `kit/services/subprocess` recognizes how it starts.
fn module_of(course: &Course, exercise: &Exercise) -> Result<String, CourseError> {
    fingerprint::test_binary(course, exercise).map(|hash| format!("prebuilt_{hash}"))
}

/// Makes the locations of panics in the kit point to the learner's copy of it in `kit`.
pub(crate) fn relocate(verdict: &mut Verdict, kit: &Path) {
    for location in verdict.failures.iter_mut().flat_map(|it| &mut it.location) {
        if let Ok(program) = Program::installed()
            && let Some(rest) = location.path.strip_prefix(&program.kit)
        {
            location.path = format!("{}{rest}", kit.display());
        }
    }
}

/// A test binary, with the environment variables that it needs. Start it with [`run_tests`].
pub(crate) struct Executable {
    pub(crate) path: PathBuf,
    pub(crate) env: Overrides,
    pub(crate) access: Access,
    pub(crate) scheduling: Option<Scheduling>,
}

impl Executable {
    /// Describes a binary that this machine compiled for one exercise.
    pub(crate) fn compiled(path: PathBuf) -> Self {
        Self {
            path,
            env: Vec::new(),
            access: Access::default(),
            scheduling: None,
        }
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
        && exercise.has_tests_file()
        && (exercise.edits_project() || !needs.writes_rust())
        // Features apply to a whole crate.
        && exercise.features.is_empty()
}

/// Returns whether the answer is data that the tests can read through `kit/testing/learner-files`, without
/// the compiler.
pub(crate) fn reads_answer_at_run_time(course: &Course, exercise: &Exercise) -> bool {
    let is_data = match exercise.kind {
        ExerciseKind::Files => true,
        ExerciseKind::Incident(_) => !exercise.needs().writes_rust(),
        _ => false,
    };
    is_data && has_decoder(course, exercise)
}

/// Returns whether the tests have `kit/testing/learner-files`, which also decodes UTF-16.
pub fn has_decoder(course: &Course, exercise: &Exercise) -> bool {
    let crates = &course.group(exercise).crates;
    crates.iter().any(|it| it == "learner_files")
}

/// Reports the answer's files that the tests can't decode. `include_str!` only accepts UTF-8.
pub(crate) fn encoding_errors(
    course: &Course,
    exercise: &Exercise,
    files: &[File],
) -> Vec<Diagnostic> {
    let is_invalid = |file: &&File| {
        if has_decoder(course, exercise) {
            decode(&file.bytes).is_err()
        } else {
            str::from_utf8(&file.bytes).is_err()
        }
    };
    let answer = files.iter().filter(|it| exercise.files.contains(&it.name));
    let invalid = answer.filter(is_invalid);
    let describe = |file: &File| {
        let path = format!("{}/{}", exercise.dir(), file.name);
        Diagnostic {
            level: Level::Error,
            rendered: format!("error: {path} is not valid UTF-8; save it as UTF-8\n"),
            location: Some(Location::new(path, 1).with_column(1)),
        }
    };
    invalid.map(describe).collect()
}

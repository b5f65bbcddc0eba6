//! Judges an exercise's Python version.
//!
//! `run_tests.py` loads the staged test file with `unittest` and reports each result as an event.

mod interpreter;
mod used_files;

pub use interpreter::Python;
pub use used_files::used_files;

use std::ffi::OsString;
use std::path::Path;

use backlings_base::supervise::{Cancel, Job, Outcome};
use backlings_course::{Course, Exercise};

use crate::driver::{self, Report};
use crate::sources::staging::Stage;
use crate::{EnvironmentError, Judge, JudgeError, JudgeStep, Sources, TestFilter, untrusted};

const RUN_TESTS: &str = include_str!("run_tests.py");

/// Runs the tests once.
pub(crate) fn run(
    judge: &Judge,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<(Report, Outcome), JudgeError> {
    let python = judge.python()?;
    let stage = Stage::create(
        &judge.cache,
        exercise,
        &sources.files,
        &course.original_files(exercise)?,
        cancel,
        &mut || on(JudgeStep::Waiting),
    )?;
    on(JudgeStep::Testing { done: 0, total: 0 });
    let job = job(judge, python, exercise, &stage.root)?;
    let mut installation = vec![python.path.clone()];
    installation.extend(["lib", "lib64"].map(|dir| python.prefix.join(dir)));
    let supervisor = untrusted::driver_supervisor(judge, installation);
    driver::listen(judge, &supervisor, &job, exercise, cancel, on)
}

fn job(
    judge: &Judge,
    python: &Python,
    exercise: &Exercise,
    stage: &Path,
) -> Result<Job, EnvironmentError> {
    let mut args = Vec::from(Python::OPTIONS.map(OsString::from));
    args.extend([
        "-c".into(),
        RUN_TESTS.into(),
        // This also normalizes the separators on Windows, where frames are matched by their path.
        std::path::absolute(stage.join(exercise.dir()))?.into(),
        exercise.main_file().into(),
        exercise.tests_file().into(),
    ]);
    match &judge.plan.filter {
        Some(TestFilter::Contains(part)) => args.extend(["contains".into(), part.into()]),
        Some(TestFilter::Exact(name)) => args.extend(["exact".into(), name.into()]),
        Some(TestFilter::Lacks { .. }) | None => {}
    }
    driver::job(judge, exercise, &python.path, args, Python::env())
}

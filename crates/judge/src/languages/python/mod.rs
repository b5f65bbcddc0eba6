//! Judges an exercise's Python version.
//!
//! `run_tests.py` loads the staged test file with `unittest` and reports each result as an event.
//! The time limit of each call is in the kit, so that it also applies without backlings.

use std::ffi::OsString;

use super::driver;
use crate::context::staging::Stage;
use crate::context::untrusted;
use crate::{JudgeStep, Python, Request, TestFilter};

const RUN_TESTS: &str = include_str!("run_tests.py");
/// Where the dynamic loader may have to look for Python's libraries.
const LIBRARY_PATH: &str = "LD_LIBRARY_PATH";

/// Runs the tests once.
pub(crate) fn run(request: &Request<'_>) -> driver::Run {
    let judge = request.judge;
    let exercise = request.exercise;

    let python = judge.python()?;
    let course_files = request.course_files()?;
    let stage = Stage::create(request, &course_files)?;
    request.report(JudgeStep::Testing { done: 0, total: 0 });

    let mut args = Vec::from(Python::OPTIONS.map(OsString::from));
    args.extend([
        "-c".into(),
        RUN_TESTS.into(),
        // This also normalizes the separators on Windows, where frames are matched by their path.
        std::path::absolute(&stage.dir)?.into(),
        exercise.main_file().into(),
        exercise.tests_file().into(),
    ]);
    match &judge.plan.filter {
        Some(TestFilter::Contains(part)) => args.extend(["contains".into(), part.into()]),
        Some(TestFilter::Exact(name)) => args.extend(["exact".into(), name.into()]),
        Some(TestFilter::Except(names)) => args.extend(["except".into(), names.join(",").into()]),
        Some(TestFilter::AnyOf(_) | TestFilter::Lacks { .. }) | None => {}
    }

    let mut env = Python::env();
    let stop_after = request
        .stop_after
        .map(|time| time.as_secs_f64().to_string());
    env.push(("BACKLINGS_STOP_AFTER".into(), stop_after.map(Into::into)));

    let receipts = judge.trust.receipts();
    let guard = receipts.map(|it| untrusted::python::install_guard(it, request, &course_files));
    env.push(("BACKLINGS_GUARD".into(), guard.transpose()?.map(Into::into)));

    let mut installation = Vec::new();
    if judge.trust.is_sandboxed() {
        installation = untrusted::python::installation(python);
        env.push((LIBRARY_PATH.into(), std::env::var_os(LIBRARY_PATH)));
    }

    let job = driver::job(request, &python.path, args, env)?;
    let supervisor = untrusted::driver_supervisor(request, installation)?;
    driver::listen(request, &supervisor, &job)
}

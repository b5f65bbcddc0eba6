//! Runs a test binary with the judge's settings, and fills in the verdict.

use std::ffi::OsString;
use std::path::Path;

use backlings_base::supervise::{Cancel, Cancelled, Launch};
use backlings_course::{Course, Exercise, File};

use super::TestRunner;
use super::libtest::Format;
use crate::compile::Built;
use crate::runner::backtrace;
use crate::untrusted;
use crate::untrusted::Trust;
use crate::{EnvironmentError, Judge, JudgeError, JudgeStep, Verdict, prebuilt};

/// A test binary and what it needs to run.
pub(crate) struct TestBinary<'a> {
    pub(crate) path: &'a Path,
    pub(crate) original_files: &'a [File],
    /// Environment variables to set or remove.
    pub(crate) env: &'a [(OsString, Option<OsString>)],
    /// The build that produced it, if it contains the learner's code.
    pub(crate) built: Option<&'a Built>,
}

/// Runs the tests and records the results in `verdict`.
pub(crate) fn test(
    judge: &Judge,
    course: &Course,
    exercise: &Exercise,
    binary: &TestBinary<'_>,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
    verdict: &mut Verdict,
) -> Result<(), Cancelled> {
    let scratch = match judge.cache_dir("tmp") {
        Ok(scratch) => scratch,
        Err(error) => {
            verdict.kind = EnvironmentError::from(error).into();
            return Ok(());
        }
    };
    let format = judge.workarounds().format;
    let endpoints = verdict.endpoints.clone();
    let data = binary.built.and_then(|built| built.stage.data.as_deref());
    cancel.with_child(|stop| {
        let tests = TestRunner {
            supervisor: &untrusted::test_supervisor(judge, exercise, data).with_launch(Launch {
                free_startups: exercise.edits_project(),
                ..Launch::default()
            }),
            binary: binary.path.into(),
            exercise,
            endpoints: &endpoints,
            env: binary.env,
            seed: judge.seed,
            own: judge.trust == Trust::Trusted,
            backtrace: false,
            format,
            scratch: &scratch,
            data,
            plan: &judge.plan,
            cancel,
            stop,
        };
        on(JudgeStep::Testing { done: 0, total: 0 });
        let expected = || match format {
            Format::Json => tests.list_required_tests(),
            Format::Plain => Ok(tests_from_source(exercise, binary.original_files)),
        };
        let add_commands = |failure: &mut _| judge.invocation.add_commands(failure, exercise);
        let on = &mut |mut step| {
            if let JudgeStep::Failed(failure) = &mut step {
                add_commands(failure);
            }
            on(step);
        };
        match tests.run(&expected, on) {
            Ok((results, expected)) => {
                verdict.fill(results, &expected, &judge.plan, exercise);
                if let Some(built) = binary.built.filter(|_| judge.trust == Trust::Trusted) {
                    backtrace::trace(judge, course, exercise, built, &tests, verdict)?;
                }
                verdict.failures.iter_mut().for_each(add_commands);
                if judge.uses_prebuilt_tests {
                    prebuilt::relocate(verdict, &judge.groups.kit);
                }
            }
            Err(JudgeError::Environment(error)) => verdict.kind = error.into(),
            Err(JudgeError::Cancelled) => return Err(Cancelled),
        }
        Ok(())
    })
}

/// Infers the required tests from the text of `tests.rs`. This is the fallback when libtest has no
/// JSON output, because its text output doesn't say which file defines a test.
fn tests_from_source(exercise: &Exercise, original_files: &[File]) -> Vec<String> {
    let tests_file = original_files.iter().find(|file| file.name == "tests.rs");
    let text = tests_file.map(|file| String::from_utf8_lossy(&file.bytes));
    let names = backlings_course::apparent_tests(&text.unwrap_or_default());
    let prefix = exercise.test_prefix();
    names.iter().map(|name| format!("{prefix}{name}")).collect()
}

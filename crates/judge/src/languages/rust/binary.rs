//! Runs a test binary with the judge's settings, and fills in the verdict.

use backlings_base::supervise::Launch;
use backlings_course::Course;

use super::backtrace;
use super::compile::Built;
use crate::context::untrusted::{self, Trust};
use crate::prebuilt::{self, Executable};
use crate::runner::{Expected, TestRunner};
use crate::toolchains::rust::libtest::Format;
use crate::{JudgeError, JudgeStep, Request, Verdict, set_env};

/// Runs the tests and records the results in `verdict`. `built` is the build that produced the
/// binary, if that contains the learner's code.
pub(crate) fn test(
    request: &Request<'_>,
    binary: &Executable,
    built: Option<&Built>,
    verdict: &mut Verdict,
) -> Result<(), JudgeError> {
    let judge = request.judge;
    let course = request.course;
    let exercise = request.exercise;
    let cancel = request.cancel;

    let scratch = judge.scratch_dir(exercise)?;
    let events_dir = judge.events_dir()?;
    let format = judge.workarounds().format;
    let lab_variables = verdict.lab_variables.clone();
    let data = built.and_then(|built| built.stage.data.as_deref());
    let is_trusted = judge.trust == Trust::Trusted;

    // The kit adds a failed test's seed or scenario to these commands.
    let command = |subcommand| judge.invocation.command(&[subcommand, &exercise.name]);
    let mut env = binary.env.clone();
    set_env(&mut env, "BACKLINGS_RUN_COMMAND", command("run"));
    set_env(&mut env, "BACKLINGS_INSPECT_COMMAND", command("inspect"));

    let launch = Launch {
        free_startups: exercise.edits_project(),
        ..Launch::default()
    };
    let supervisor = if is_trusted {
        let mut access = binary.access.clone();
        access.writable.extend(data.map(Into::into));
        judge.own_code_supervisor(exercise, &access)?
    } else {
        untrusted::test_supervisor(judge, exercise, data)
    };
    let supervisor = supervisor.with_launch(launch);

    cancel.with_child(|stop| {
        let tests = TestRunner {
            supervisor: &supervisor,
            binary: &binary.path,
            exercise,
            lab_variables: &lab_variables,
            env: &env,
            seed: judge.seed,
            runs_learner_tests: is_trusted,
            backtrace: false,
            format,
            scratch: &scratch,
            events_dir: &events_dir,
            data,
            plan: &judge.plan,
            scheduling: binary.scheduling.as_ref(),
            cancel,
            stop,
        };
        request.report(JudgeStep::Testing { done: 0, total: 0 });

        let list_expected = || required_tests(course, &tests);
        let on_step = &mut |step| request.report(step);
        let (results, expected) = tests.run(&list_expected, on_step)?;
        verdict.fill(results, &expected, &judge.plan, exercise);

        if let Some(built) = built
            && is_trusted
        {
            backtrace::trace(request, built, &tests, verdict)?;
        }
        if judge.uses_prebuilt_tests {
            prebuilt::relocate(verdict, &judge.groups.kit);
        }
        Ok(())
    })
}

fn required_tests(course: &Course, tests: &TestRunner<'_>) -> Expected {
    match tests.format {
        Format::Json => tests.list_required_tests(),
        // The text format doesn't say which file defines a test, so this reads `tests.rs`.
        Format::Plain => {
            let names = course.apparent_tests(tests.exercise)?;
            let prefix = tests.exercise.test_prefix();
            Ok(names.iter().map(|name| format!("{prefix}{name}")).collect())
        }
    }
}

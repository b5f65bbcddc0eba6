//! Judges an exercise's Python version.
//!
//! `run_tests.py` loads the staged test file with `unittest` and reports each result as an event.
//! The limits, the test plan and the rules for a pass are the same as for Rust.

mod events;
mod interpreter;
mod used_files;

pub use interpreter::Python;
pub use used_files::used_files;

use std::ffi::OsString;
use std::path::Path;

use backlings_base::supervise::{Cancel, Cancelled, Job, Limits, Outcome, Stream, Termination};
use backlings_course::{Course, Exercise};

use crate::line_buffer::LineBuffer;
use crate::runner::{self, Results, failure};
use crate::sources::staging::Stage;
use crate::{
    EnvironmentError, Judge, JudgeError, JudgeStep, Sources, TestFilter, Verdict, VerdictKind,
    mistakes, untrusted,
};
use events::Report;

const RUN_TESTS: &str = include_str!("run_tests.py");

/// How the message ends if a call exceeded the time limit of `kit/python/practice.py`.
const TOO_SLOW: &str = "exceeded the CPU time limit (an infinite loop, or too slow)";

/// Runs the tests once. Environment errors are reported in the verdict.
pub(crate) fn attempt(
    judge: &Judge,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Verdict, Cancelled> {
    let mut verdict = Verdict::new(exercise, sources);
    verdict.filter.clone_from(&judge.plan.filter);
    match run(judge, course, exercise, sources, cancel, on) {
        Ok((report, outcome)) => fill(&mut verdict, report, &outcome, judge, exercise),
        Err(JudgeError::Environment(error)) => verdict.kind = error.into(),
        Err(JudgeError::Cancelled) => return Err(Cancelled),
    }
    verdict.known_mistake = mistakes::recognize_mistake(course, exercise, sources, &verdict);
    Ok(verdict)
}

fn run(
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
    let (mut lines, mut report) = (LineBuffer::default(), Report::default());
    let outcome = cancel.with_child(|stop| {
        let mut on = |step: JudgeStep| match &step {
            JudgeStep::Failed(_) if !judge.plan.interactive => {}
            // After an infinite loop, each of the remaining tests would use up its time too.
            JudgeStep::Failed(failure) if failure.message.ends_with(TOO_SLOW) => stop.cancel(),
            _ => on(step),
        };
        let supervisor = untrusted::python_supervisor(judge, python);
        supervisor.run(&job, stop, &mut |stream, bytes| {
            if stream == Stream::Out {
                lines.push(bytes, &mut |line| {
                    report.read(&line.head, exercise, &mut on)
                });
            }
        })
    })?;
    if cancel.is_cancelled() {
        return Err(JudgeError::Cancelled);
    }
    if let Some(error) = failure::out_of_memory_error(outcome.termination, exercise.limits) {
        return Err(error.into());
    }
    if !report.is_ready {
        let errors = outcome.stderr.text();
        let cause = errors.trim().lines().next_back().unwrap_or("no output");
        let what = format!("{} can't run the tests: {cause}", python.path.display());
        return Err(EnvironmentError::new(what, "reinstall Python, then save again").into());
    }
    Ok((report, outcome))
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
    let (scratch, limits) = (judge.cache_dir("tmp")?, exercise.limits);
    Ok(Job {
        program: python.path.clone(),
        args,
        dir: scratch.clone(),
        env: Python::env(),
        scratch: Some(scratch),
        limits: Limits {
            cpu: Some(limits.cpu()),
            memory: Some(limits.memory()),
            file_size: Some(runner::MAX_FILE_SIZE),
            max_output: runner::MAX_OUTPUT,
            ..Limits::timeout(limits.wall())
        },
    })
}

fn fill(
    verdict: &mut Verdict,
    report: Report,
    outcome: &Outcome,
    judge: &Judge,
    exercise: &Exercise,
) {
    verdict.notes.extend(report.notes);
    if let Some(error) = report.load_error {
        verdict.kind = VerdictKind::CompileFailed;
        verdict.diagnostics.push(error);
        verdict.compile = outcome.wall;
        return;
    }
    let abnormal_exit = failure::abnormal_exit(outcome, report.is_finished, exercise);
    let interrupted_output = abnormal_exit.is_some().then_some(report.output);
    let mut results = Results {
        tests: report.results,
        printed: report.printed,
        stopped: outcome.termination == Termination::Cancelled,
        abnormal_exit: abnormal_exit.map(|exit| (exit, report.running)),
        output: (interrupted_output.unwrap_or_default() + &outcome.stderr.text()).into(),
        left_behind: outcome.left_behind,
        wall: outcome.wall,
        processor: outcome.cpu,
        ..Results::default()
    };
    results.printed.retain(|_| judge.plan.show_output);
    verdict.fill(results, &report.listed, &judge.plan, exercise);
}

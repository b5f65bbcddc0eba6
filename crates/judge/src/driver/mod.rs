//! Turns the events of a *driver* into a verdict. A driver is a program in the exercise's own
//! language that runs its tests. The limits and the rules for a pass are the same as for Rust.

mod events;

pub(crate) use events::Report;

use std::ffi::OsString;
use std::path::Path;

use backlings_base::supervise::{
    Cancel, Cancelled, Job, Limits, Outcome, Stream, Supervisor, Termination,
};
use backlings_course::{Course, Exercise};

use crate::environment_error::remedy;
use crate::line_buffer::LineBuffer;
use crate::runner::{self, Results, failure};
use crate::toolchain::Overrides;
use crate::{
    EnvironmentError, Judge, JudgeError, JudgeStep, Sources, Verdict, VerdictKind, mistakes,
};

/// How the message ends if a call exceeded the time limit of `kit/python/practice.py`.
const TOO_SLOW: &str = "exceeded the CPU time limit (an infinite loop, or too slow)";

/// Returns the verdict for one run. Environment errors are reported in the verdict.
pub(crate) fn verdict(
    judge: &Judge,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    run: Result<(Report, Outcome), JudgeError>,
) -> Result<Verdict, Cancelled> {
    let mut verdict = Verdict::new(exercise, sources);
    verdict.filter.clone_from(&judge.plan.filter);
    match run {
        Ok((report, outcome)) => fill(&mut verdict, report, &outcome, judge, exercise),
        Err(JudgeError::Environment(error)) => verdict.kind = error.into(),
        Err(JudgeError::Cancelled) => return Err(Cancelled),
    }
    verdict.known_mistake = mistakes::recognize_mistake(course, exercise, sources, &verdict);
    Ok(verdict)
}

/// Runs a driver, and collects its events.
pub(crate) fn listen(
    judge: &Judge,
    supervisor: &Supervisor,
    job: &Job,
    exercise: &Exercise,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<(Report, Outcome), JudgeError> {
    let (mut lines, mut report) = (LineBuffer::default(), Report::default());
    let outcome = cancel.with_child(|stop| {
        let mut on = |step: JudgeStep| match &step {
            JudgeStep::Failed(_) if !judge.plan.interactive => {}
            // After an infinite loop, each of the remaining tests would use up its time too.
            JudgeStep::Failed(failure) if failure.message.ends_with(TOO_SLOW) => stop.cancel(),
            _ => on(step),
        };
        supervisor.run(job, stop, &mut |stream, bytes| {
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
        let language = exercise.language();
        let what = format!("{language} can't run the tests: {cause}");
        let help = format!("run `backlings doctor` or reinstall {language}, then save again");
        return Err(EnvironmentError::new(what, remedy(&errors).unwrap_or(&help)).into());
    }
    Ok((report, outcome))
}

/// Returns a job with the exercise's limits.
pub(crate) fn job(
    judge: &Judge,
    exercise: &Exercise,
    program: &Path,
    args: Vec<OsString>,
    env: Overrides,
) -> Result<Job, EnvironmentError> {
    let (scratch, limits) = (judge.cache_dir("tmp")?, exercise.limits);
    Ok(Job {
        program: program.into(),
        args,
        dir: scratch.clone(),
        env,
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
    verdict.compile = report.compile;
    if !report.load_errors.is_empty() {
        verdict.kind = VerdictKind::CompileFailed;
        verdict.diagnostics = report.load_errors;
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

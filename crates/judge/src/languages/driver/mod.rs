//! Turns the events of a *driver* into a verdict. A driver is a program in the exercise's own
//! language that runs its tests. The limits and the rules for a pass are the same as for Rust.

mod events;

pub(crate) use events::Report;

use std::ffi::OsString;
use std::path::Path;

use backlings_base::supervise::{Cancelled, Job, Outcome, Stream, Supervisor, Termination};
use backlings_course::Exercise;

use crate::external::line_buffer::LineBuffer;
use crate::runner::kit_events::KitEvents;
use crate::runner::part_order::test_in_order;
use crate::runner::{self, Results, failure};
use crate::verdict::environment_error::remedy;
use crate::{EnvironmentError, JudgeError, JudgeStep, Overrides, Request, RunNote, Verdict};

/// The events of one run of a driver, and how its process ended.
pub(crate) type Run = Result<(Report, Outcome), JudgeError>;

/// Returns the verdicts for `times` runs. Environment errors are reported in the verdicts.
pub(crate) fn verdicts(
    request: &Request<'_>,
    run: fn(&Request<'_>) -> Run,
    times: u32,
) -> Result<Vec<Verdict>, Cancelled> {
    let test = |request: &Request<'_>, verdict: &mut Verdict| {
        let (report, outcome) = run(request)?;
        fill(request, verdict, report, &outcome);
        Ok(())
    };
    let judge = |_| {
        let mut verdict = request.new_verdict();
        let tested = test_in_order(request, &mut verdict, &test);
        verdict.catch(tested)?;
        Ok(verdict)
    };
    (0..times).map(judge).collect()
}

/// Runs a driver, and collects its events.
pub(crate) fn listen(request: &Request<'_>, supervisor: &Supervisor, job: &Job) -> Run {
    let exercise = request.exercise;
    let mut lines = LineBuffer::default();
    let mut report = Report::default();
    let mut job = job.clone();
    let mut events = KitEvents::listen(&request.judge.events_dir()?, &mut job)?;

    let outcome = request.cancel.with_child(|stop| {
        let mut on_step = |step: JudgeStep| match &step {
            JudgeStep::Failed(_) if !request.judge.plan.interactive => {}
            JudgeStep::Failed(failure) if failure.facts.ends_run => stop.cancel(),
            _ => request.report(step),
        };
        supervisor.run(&job, stop, &mut |stream, bytes| {
            if stream == Stream::Out {
                lines.push(bytes, &mut |line| {
                    report.read(&line.head, request, &mut events, &mut on_step)
                });
            }
        })
    })?;

    if request.cancel.is_cancelled() {
        return Err(JudgeError::Cancelled);
    }
    if let Some(error) = failure::out_of_memory_error(outcome.termination, exercise.limits) {
        return Err(error.into());
    }

    if !report.is_ready {
        return Err(startup_error(exercise, &outcome).into());
    }
    report.kit = events.finish();
    Ok((report, outcome))
}

/// Explains why the driver ended before it got to the learner's code.
fn startup_error(exercise: &Exercise, outcome: &Outcome) -> EnvironmentError {
    let language = exercise.language();
    let errors = outcome.stderr.text();

    let cause = match (errors.trim().lines().next_back(), outcome.termination) {
        (Some(last_line), _) => last_line.to_string(),
        (None, Termination::Exited(exit)) => failure::describe_crash(exit, ""),
        (None, _) => "no output".into(),
    };

    let what = format!("{language} can't run the tests: {cause}");
    let help = format!("run `backlings doctor` or reinstall {language}, then save again");
    EnvironmentError::new(what, remedy(&errors).unwrap_or(help))
}

/// Returns a job with the exercise's limits.
pub(crate) fn job(
    request: &Request<'_>,
    program: &Path,
    args: Vec<OsString>,
    env: Overrides,
) -> Result<Job, EnvironmentError> {
    let scratch = request.judge.cache_dir("tmp")?;
    Ok(Job {
        program: program.into(),
        args,
        dir: scratch.clone(),
        env,
        scratch: Some(scratch),
        limits: runner::test_limits(request.exercise),
    })
}

/// Fills in the verdict from a driver's report and from how its process ended.
fn fill(request: &Request<'_>, verdict: &mut Verdict, report: Report, outcome: &Outcome) {
    let judge = request.judge;
    let exercise = request.exercise;
    verdict
        .notes
        .extend(report.notes.into_iter().map(RunNote::Remark));
    verdict.compile = report.compile;
    if !report.load_errors.is_empty() {
        verdict.reject(report.load_errors);
        verdict.compile = outcome.wall;
        return;
    }

    let abnormal_exit = failure::abnormal_exit(outcome, report.is_finished, exercise);

    // If the run ended in the middle of a test, no result includes that test's output.
    let mut output = if abnormal_exit.is_some() {
        report.output
    } else {
        String::new()
    };
    output += &outcome.stderr.text();

    let mut results = Results {
        tests: report.results,
        printed: report.printed,
        stopped: outcome.termination == Termination::Cancelled,
        abnormal_exit: abnormal_exit.map(|exit| (exit, report.running)),
        output: output.into(),
        kit: report.kit,
        left_behind: outcome.left_behind,
        wall: outcome.wall,
        processor: outcome.cpu,
        ..Results::default()
    };
    if !judge.plan.show_output {
        results.printed.clear();
    }
    verdict.fill(results, &report.listed, &judge.plan, exercise);
}

//! Finds the input and the learner's line of a test that didn't end.
//!
//! In Python and Go, the driver stops the rerun early and reports its stack. A Rust thread can't be
//! interrupted, so the rerun uses a copy of the answer whose loops panic if they run for too long.
//! The tests then report their input, as they do for any panic.

use std::time::Duration;

use backlings_base::supervise::Cancelled;
use backlings_course::Runner;

use super::prints;
use crate::runner::failure::is_deadline;
use crate::sources::source_lines;
use crate::verdict::markers::{BLOCKED, CONTEXT_LINE};
use crate::{Failure, Request, Sources, TimeLimit, Trace, TraceKind, Verdict, VerdictKind};

/// How long a Python or Go test gets to reach the place where it hangs.
const STOP_AFTER: Duration = Duration::from_millis(1500);
/// How long one Rust loop may run, or a test that would otherwise run out of memory again.
const STOP_SOON: Duration = Duration::from_millis(300);
/// The time limit of a rerun, in seconds.
const RERUN_SECONDS: u32 = 3;

const LOOP_PANIC: &str = "backlings stopped this loop";
const RUST_BLOCKED: &str = "Look for a Mutex that is locked again while its guard is alive, a `recv` \
    whose Sender is never dropped, or a Condvar that is never notified.";
const RUST_BUSY: &str = "Look for a loop whose condition never changes, or a recursion that solves \
    the same subproblem many times.";

/// Adds the place of a hang to the verdict, if it has one that the kit couldn't locate.
pub(crate) fn locate(request: &Request<'_>, verdict: &mut Verdict) -> Result<(), Cancelled> {
    let is_rust = request.exercise.runner() == Runner::Rust;
    let sources = request.sources;

    let failure = match &verdict.kind {
        VerdictKind::TestsFailed if is_rust => return locate_deadline(request, verdict),
        VerdictKind::TimedOut {
            time: TimeLimit::Idle,
            test: Some(test),
            ..
        } if is_rust => Some(hung(test, None, usual_reasons(RUST_BLOCKED))),
        VerdictKind::TimedOut {
            test: Some(test), ..
        } => stop(request, sources, test, STOP_AFTER)?,
        VerdictKind::OutOfMemory {
            test: Some(test), ..
        } => stop(request, sources, test, STOP_SOON)?,
        VerdictKind::TooMuchOutput { test: Some(test) } => {
            stop(request, &prints::silenced(request), test, STOP_AFTER)?
        }
        _ => None,
    };

    if let Some(mut failure) = failure
        && !verdict.failures.iter().any(|it| it.test == failure.test)
    {
        // The verdict already has what the first run printed, unless libtest held it back.
        if !verdict.output.is_empty() {
            failure.output.clear();
        }
        verdict.failures.push(failure);
    }
    Ok(())
}

/// Adds a trace to a Rust test that exceeded its own deadline, whose message already has the input.
fn locate_deadline(request: &Request<'_>, verdict: &mut Verdict) -> Result<(), Cancelled> {
    let Some(first) = verdict
        .first_failure()
        .filter(|it| is_deadline(&it.message))
    else {
        return Ok(());
    };
    let test = first.test.clone();

    let trace = if first.message.contains(BLOCKED) {
        usual_reasons(RUST_BLOCKED)
    } else {
        let stopped = stop(request, request.sources, &test, STOP_SOON)?;
        let trace = stopped.and_then(|failure| failure.trace);
        trace.map_or_else(|| usual_reasons(RUST_BUSY), |trace| *trace)
    };
    if let Some(failure) = verdict.failures.iter_mut().find(|it| it.test == test) {
        failure.trace = Some(Box::new(trace));
    }
    Ok(())
}

/// Reruns a test, and describes where it was stopped. Returns `None` if it ends in any other way.
fn stop(
    request: &Request<'_>,
    sources: &Sources,
    test: &str,
    after: Duration,
) -> Result<Option<Failure>, Cancelled> {
    let mut exercise = request.exercise.clone();
    exercise.limits.seconds = RERUN_SECONDS;
    let mut request = request.clone();
    request.exercise = &exercise;

    if exercise.runner() == Runner::Rust {
        let guarded = source_lines::rewrite(sources, Runner::Rust, guard_loop);
        if guarded.hash == sources.hash {
            return Ok(None);
        }
        let failure = super::run_test(&request, &guarded, test)?.failures.pop();
        return Ok(failure.and_then(|failure| stopped_loop(&request, &failure)));
    }

    request.stop_after = Some(after);
    let failure = super::run_test(&request, sources, test)?.failures.pop();
    Ok(failure.and_then(|failure| stopped_by_driver(&request, &failure)))
}

/// Makes a Rust loop that starts on this line panic once it has run for [`STOP_SOON`].
fn guard_loop(line: &str) -> Option<String> {
    source_lines::loop_keyword(line)?;
    let code = line.split(" //").next()?.trim_end();
    let (head, body) = match code.strip_suffix('{') {
        Some(head) => (head, ""),
        None => code.split_once('{')?,
    };

    let millis = STOP_SOON.as_millis();
    Some(format!(
        "let _loop_start = ::std::time::Instant::now(); {head}{{ \
         assert!(_loop_start.elapsed().as_millis() < {millis}, {LOOP_PANIC:?});{body}"
    ))
}

fn stopped_loop(request: &Request<'_>, failure: &Failure) -> Option<Failure> {
    if !failure.message.contains(LOOP_PANIC) {
        return None;
    }
    let location = in_exercise(request, failure.location.as_ref()?)?;
    let trace = Trace {
        kind: TraceKind::Hang,
        summary: source_lines::STOPPED_IN_LOOP.into(),
        frame: Some(source_lines::frame(request, location)?),
    };

    let printed = failure.output.split(CONTEXT_LINE).next()?;
    Some(Failure {
        output: printed.trim_end().into(),
        ..hung(&failure.test, failure.context(), trace)
    })
}

fn stopped_by_driver(request: &Request<'_>, failure: &Failure) -> Option<Failure> {
    let mut trace = *failure
        .trace
        .clone()
        .filter(|it| it.kind == TraceKind::Hang)?;
    // The rerun may have had other code on that line.
    let location = trace.frame?.location();
    trace.frame = source_lines::frame(request, in_exercise(request, &location)?);

    let input = failure.context().unwrap_or(&failure.message);
    Some(hung(&failure.test, Some(input), trace))
}

fn in_exercise<'a>(request: &Request<'_>, location: &'a str) -> Option<&'a str> {
    location.strip_prefix(&format!("{}/", request.exercise.dir()))
}

/// Returns the failure of a test that ended the whole run.
fn hung(test: &str, input: Option<&str>, trace: Trace) -> Failure {
    let message = match input {
        Some(input) if !input.is_empty() => format!("{CONTEXT_LINE}{input}"),
        _ => "the test didn't finish".into(),
    };
    Failure {
        test: test.into(),
        message,
        location: trace.frame.as_ref().map(|frame| frame.location()),
        trace: Some(Box::new(trace)),
        ..Failure::default()
    }
}

fn usual_reasons(summary: &str) -> Trace {
    Trace {
        kind: TraceKind::Hang,
        summary: summary.into(),
        frame: None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_guard_starts_the_body_of_a_loop() {
        for (line, head) in [
            ("'a: loop { // {", "'a: loop {"),
            ("while let A { b } = c() {", "c() {"),
            ("for _ in 0..k { a.pop(); }", "0..k {"),
        ] {
            let guarded = guard_loop(line).unwrap();
            assert!(guarded.contains(&format!("{head} assert!(")), "{guarded}");
        }
        assert_eq!(guard_loop("impl A for B {"), None);
    }
}

//! Finds the input and the learner's line of a test that didn't end.
//!
//! In Python and Go, the driver stops the rerun early and reports its stack. A Rust thread can't be
//! interrupted, so the rerun uses a copy of the answer whose loops panic if they run for too long.
//! The tests then report their input, as they do for any panic.

use std::time::Duration;

use backlings_base::supervise::Cancelled;
use backlings_course::Runner;

use super::prints;
use crate::sources::source_lines;
use crate::{
    Failure, FailureKind, Hang, HangState, Location, Request, Sources, Stack, TimeLimit, Verdict,
    VerdictKind,
};

/// How long a Python or Go test gets to reach the place where it hangs.
const STOP_AFTER: Duration = Duration::from_millis(1500);
/// How long one Rust loop may run, or a test that would otherwise run out of memory again.
const STOP_SOON: Duration = Duration::from_millis(300);
/// The time limit of a rerun, in seconds.
const RERUN_SECONDS: u32 = 3;

const LOOP_PANIC: &str = "backlings stopped this loop";

/// Returns the place of the verdict's hang, if it has one that the kit couldn't locate.
pub(crate) fn locate(
    request: &Request<'_>,
    verdict: &Verdict,
) -> Result<Option<Box<Hang>>, Cancelled> {
    let is_rust = request.exercise.runner() == Runner::Rust;
    let sources = request.sources;

    let hang = match &verdict.kind {
        VerdictKind::TestsFailed if is_rust => return locate_deadline(request, verdict),
        VerdictKind::TimedOut {
            time: TimeLimit::Idle,
            test: Some(test),
            ..
        } if is_rust => Some(Hang::new(test, HangState::Blocked)),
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

    let Some(mut hang) = hang else {
        return Ok(None);
    };
    if verdict.failures.iter().any(|it| it.test == hang.test) {
        return Ok(None);
    }

    // The verdict already has what the first run printed, unless libtest held it back.
    if !verdict.output.is_empty() {
        hang.output.clear();
    }
    Ok(Some(Box::new(hang)))
}

/// Locates a Rust test that exceeded its own deadline, whose failure already has the input and the output.
fn locate_deadline(
    request: &Request<'_>,
    verdict: &Verdict,
) -> Result<Option<Box<Hang>>, Cancelled> {
    let Some(first) = verdict.first_failure().filter(|it| it.facts.ends_run) else {
        return Ok(None);
    };

    let state = if first.is(FailureKind::Blocked) {
        HangState::Blocked
    } else {
        let stopped = stop(request, request.sources, &first.test, STOP_SOON)?;
        stopped.map_or(HangState::Busy, |hang| hang.state)
    };
    Ok(Some(Box::new(Hang::new(&first.test, state))))
}

/// Reruns a test, and describes where it was stopped. Returns `None` if it ends in any other way.
fn stop(
    request: &Request<'_>,
    sources: &Sources,
    test: &str,
    after: Duration,
) -> Result<Option<Hang>, Cancelled> {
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
    Ok(failure.and_then(|failure| stopped_by_driver(&failure)))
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

fn stopped_loop(request: &Request<'_>, failure: &Failure) -> Option<Hang> {
    if !failure.message.contains(LOOP_PANIC) {
        return None;
    }
    let location = failure.location.as_ref()?;
    let start = Location::new(location.path_from(&request.exercise.dir())?, location.line?);

    Some(Hang {
        input: failure.context().unwrap_or_default().into(),
        output: failure.output.clone(),
        ..Hang::new(&failure.test, HangState::InLoop(start))
    })
}

fn stopped_by_driver(failure: &Failure) -> Option<Hang> {
    let Stack::Hang { locations } = failure.stack.as_deref()? else {
        return None;
    };

    Some(Hang {
        input: failure.context().unwrap_or(&failure.message).into(),
        ..Hang::new(&failure.test, HangState::At(locations.clone()))
    })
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

//! Runs a test that exceeded a limit once more, to find out why. A rerun adds evidence about
//! a failure and never changes the result, and code within its limits never pays for one.

pub(crate) mod hangs;
mod prints;

use backlings_base::supervise::Cancelled;
use backlings_course::ExerciseKind;

use crate::context::plan::COMPLETE;
use crate::{Request, Rerun, Sources, TestFilter, TestPlan, Verdict};

/// Looks into an exceeded limit, if a learner is waiting for the verdict of a code exercise.
pub(crate) fn investigate(request: &Request<'_>, verdict: &Verdict) -> Result<Rerun, Cancelled> {
    let is_learners = request.judge.plan.interactive && request.judge.stage_starts.is_some();
    if !is_learners || !matches!(request.exercise.kind, ExerciseKind::Code(_)) {
        return Ok(Rerun::default());
    }

    let prints = prints::suspects(request, verdict)?;
    let hang = match &prints {
        Some(prints) if prints.are_cause => None,
        _ => hangs::locate(request, verdict)?,
    };
    Ok(Rerun { prints, hang })
}

/// Judges other sources with a single test, without reporting any progress.
fn run_test(request: &Request<'_>, sources: &Sources, test: &str) -> Result<Verdict, Cancelled> {
    let judge = request.judge.with_plan(TestPlan {
        filter: Some(TestFilter::Exact(test.into())),
        ..COMPLETE.clone()
    });

    let mut request = request.with_judge(&judge).reporting(drop);
    request.sources = sources;
    Ok(request.judge_repeatedly(1)?.remove(0))
}

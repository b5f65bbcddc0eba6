//! Runs the tests of the earlier stages as regression tests.

use std::cmp::Reverse;
use std::time::Instant;

use backlings_base::supervise::{Cancel, Cancelled, cores, run_parallel};
use backlings_course::Exercise;

use super::failed_stages::FailedStages;
use super::final_tests::test_regressions;
use super::stage_tests::qualify;
use crate::context::plan::COMPLETE;
use crate::project::exercise::{ProjectExercise, StageRequest};
use crate::project::service::Service;
use crate::{JudgeStep, TestPlan, Verdict, VerdictKind};

/// Runs the tests of these earlier stages, and adds their results to a passing verdict.
pub(crate) fn test_stages(
    request: &StageRequest<'_>,
    stages: &[ProjectExercise<'_>],
    service: &Service,
    verdict: &mut Verdict,
) -> Result<(), Cancelled> {
    let started = Instant::now();
    let mut results = request
        .cancel
        .with_child(|stop| run_stages(request, stages, service, verdict, stop));

    let has_failure = results.iter().any(|(_, result)| !result.passed());
    if request.cancel.is_cancelled() || (results.len() < stages.len() && !has_failure) {
        return Err(Cancelled);
    }

    verdict.run += started.elapsed();
    results.sort_by_key(|(index, _)| *index);
    let results = results
        .into_iter()
        .map(|(index, result)| (&stages[index], result));
    merge(verdict, &request.stage, results);
    Ok(())
}

/// Returns the index and the result of each stage whose tests have ended before `stop` is canceled.
fn run_stages(
    request: &StageRequest<'_>,
    stages: &[ProjectExercise<'_>],
    service: &Service,
    verdict: &Verdict,
    stop: &Cancel,
) -> Vec<(usize, Verdict)> {
    let passed = verdict.passed.len();
    let total = stages.len();

    let report_progress = |done| {
        if done < total {
            request.report(JudgeStep::Regressions {
                passed,
                done,
                total,
            });
        }
    };
    report_progress(0);

    let is_background = request.judge.plan.is_background();
    let judge = request.judge.with_plan(TestPlan {
        interactive: request.judge.plan.interactive,
        ..COMPLETE.clone()
    });

    // After the stages that failed come the latest ones, which an edit is most likely to break.
    let mut failed_stages = FailedStages::load(request);
    let mut order: Vec<usize> = (0..total).rev().collect();
    order.sort_by_key(|&index| Reverse(failed_stages.contains(&stages[index])));

    // The workers can't share the request itself, because it reports progress on this thread.
    let course = request.course;
    let sources = request.sources;
    let lab_variables = &verdict.lab_variables;
    let test_one = |_, &index: &usize| {
        if is_background {
            judge.foreground.give_way(stop);
        }

        let earlier = &stages[index];
        let quiet_request = judge.request(course, earlier, sources, stop);
        let mut result = quiet_request.new_verdict();
        result.lab_variables.clone_from(lab_variables);
        let tested = test_regressions(&quiet_request.for_stage(*earlier), service, &mut result);
        // Returning `None` after a cancellation keeps the remaining stages from starting.
        result.catch(tested).ok()?;
        qualify(&mut result, earlier);
        Some((index, result))
    };

    // A run in the background leaves a core for the learner's saves.
    let workers = if is_background { cores() - 1 } else { cores() };
    let mut results = Vec::new();
    run_parallel(&order, workers, &test_one, &mut |_, (index, result)| {
        failed_stages.record(&stages[index], &result);
        if is_background && !result.passed() {
            stop.cancel();
        }

        if judge.plan.interactive
            && let Some(failure) = result.failures.first()
        {
            request.report(JudgeStep::Failed(failure.clone()));
        }
        results.push((index, result));
        report_progress(results.len());
    });
    results
}

/// Adds the earlier stages' results to `verdict`. The first one that isn't a pass decides its kind.
fn merge<'a>(
    verdict: &mut Verdict,
    exercise: &Exercise,
    results: impl Iterator<Item = (&'a ProjectExercise<'a>, Verdict)>,
) {
    let mut failing = Vec::new();
    let mut unfinished = Vec::new();
    for (stage, result) in results {
        if !result.failures.is_empty() {
            failing.push(stage.name.as_str());
        } else if !result.passed() {
            unfinished.push(stage.name.as_str());
        }
        verdict.append(result);
    }

    if verdict.passed() || matches!(verdict.kind, VerdictKind::Environment { .. }) {
        return;
    }

    let mut note = String::from(if exercise.starts_with_fault() {
        "The ticket's tests pass, but the rest of the service must keep working too."
    } else {
        "This stage's tests pass, but earlier stages must keep passing too."
    });
    for (label, names) in [("Failing", failing), ("Didn't finish", unfinished)] {
        if !names.is_empty() {
            note += &format!(" {label}: {}.", names.join(", "));
        }
    }
    verdict.notes.push(note);
}

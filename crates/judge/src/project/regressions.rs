//! Runs the tests of the earlier stages as regression tests.

use std::cmp::Reverse;
use std::fs;
use std::time::Instant;

use backlings_base::logging::LogError;
use backlings_base::supervise::{Cancelled, cores, run_parallel};
use backlings_course::Exercise;

use super::cache::project_cache;
use super::exercise::{ProjectExercise, StageRequest};
use super::service::Service;
use super::stage_tests::{qualify, test_stage};
use crate::runner::plan::COMPLETE;
use crate::{JudgeStep, TestPlan, Verdict, VerdictKind};

/// The file in the project's cache that lists the earlier stages that didn't pass last time.
const FAILED_STAGES: &str = "failed-stages";

/// Runs the earlier stages' tests, and adds their results to a passing verdict.
pub(super) fn test_earlier_stages(
    request: &StageRequest<'_>,
    service: &Service,
    verdict: &mut Verdict,
) -> Result<(), Cancelled> {
    let stage = &request.stage;
    let stages = stage.regression_stages(request.course);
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

    let started = Instant::now();
    let judge = request.judge.with_plan(TestPlan {
        interactive: request.judge.plan.interactive,
        ..COMPLETE.clone()
    });

    // After the stages that failed come the latest ones, which an edit is most likely to break.
    let record = project_cache(&judge, stage).join(FAILED_STAGES);
    let failed_before = fs::read_to_string(&record).unwrap_or_default();
    let mut failed_stages: Vec<&str> = failed_before.lines().collect();
    let mut order: Vec<usize> = (0..total).rev().collect();
    order.sort_by_key(|&index| {
        let has_failed = failed_stages.contains(&stages[index].name.as_str());
        Reverse(has_failed)
    });

    // The workers can't share the request itself, because it reports progress on this thread.
    let course = request.course;
    let sources = request.sources;
    let cancel = request.cancel;
    let endpoints = &verdict.endpoints;
    let test_one = |_, &index: &usize| {
        let earlier = &stages[index];
        let quiet_request = judge.request(course, earlier, sources, cancel);
        let mut result = quiet_request.new_verdict();
        result.endpoints.clone_from(endpoints);
        let tested = test_stage(&quiet_request.for_stage(*earlier), service, &mut result);
        // Returning `None` after a cancellation keeps the remaining stages from starting.
        result.catch(tested).ok()?;
        qualify(&mut result, earlier);
        Some((index, result))
    };

    let mut results = Vec::new();
    run_parallel(&order, cores(), &test_one, &mut |_, (index, result)| {
        let name = stages[index].name.as_str();
        failed_stages.retain(|failed| *failed != name);
        if !result.passed() {
            failed_stages.push(name);
        }

        if judge.plan.interactive
            && let Some(failure) = result.failures.first()
        {
            request.report(JudgeStep::Failed(failure.clone()));
        }
        results.push((index, result));
        report_progress(results.len());
    });

    // A learner often saves a fix before the run ends, so a canceled run counts too. Without the
    // file, only the order changes.
    fs::write(&record, failed_stages.join("\n")).log_error("recording the failed stages");
    if results.len() < total {
        return Err(Cancelled);
    }

    verdict.run += started.elapsed();
    results.sort_by_key(|(index, _)| *index);
    let results = results.into_iter().map(|(_, result)| result);
    merge(verdict, stage, stages.iter().zip(results));
    Ok(())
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

//! Runs the tests of the earlier stages as regression tests.
//!
//! For a learner who is waiting, they run in three rounds: the tests that failed last time, one test of each
//! stage, and the rest. A mistake that breaks something basic then shows within seconds.

use std::time::Instant;

use backlings_base::supervise::{Cancel, Cancelled, cores, run_parallel};
use backlings_course::Exercise;

use super::final_tests::is_final;
use super::last_failures::LastFailures;
use super::stage_tests::{prefix, qualify, test_stage};
use crate::context::plan::COMPLETE;
use crate::project::exercise::{ProjectExercise, StageRequest};
use crate::project::service::Service;
use crate::{JudgeStep, RunNote, TestFilter, TestPlan, Verdict, VerdictKind};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Round {
    FailedLastTime,
    OneOfEachStage,
    Rest,
}

/// The tests of an earlier stage that run in one process.
struct Batch {
    round: Round,
    /// The index among the earlier stages.
    stage: usize,
    filter: Option<TestFilter>,
    /// The apparent number of tests, for reporting progress.
    size: usize,
}

/// Runs the earlier stages' tests that a passing verdict doesn't have yet, and adds their results.
pub(crate) fn test(
    request: &StageRequest<'_>,
    service: &Service,
    verdict: &mut Verdict,
) -> Result<(), Cancelled> {
    test_until(Round::Rest, request, service, verdict)
}

/// Like [`test`], for only those that failed last time.
pub(crate) fn retry_failures(
    request: &StageRequest<'_>,
    service: &Service,
    verdict: &mut Verdict,
) -> Result<(), Cancelled> {
    test_until(Round::FailedLastTime, request, service, verdict)
}

fn test_until(
    last_round: Round,
    request: &StageRequest<'_>,
    service: &Service,
    verdict: &mut Verdict,
) -> Result<(), Cancelled> {
    let started = Instant::now();
    let stages = request.stage.regression_stages(request.course);
    let mut batches = batches(request, &stages, verdict);
    batches.retain(|batch| batch.round <= last_round);

    let mut results = request
        .cancel
        .with_child(|stop| run_batches(request, &stages, &batches, service, verdict, stop));

    let has_failure = results.iter().any(|(_, result)| !result.passed());
    if request.cancel.is_cancelled() || (results.len() < batches.len() && !has_failure) {
        return Err(Cancelled);
    }

    let first_failure = results.iter().find_map(|(_, it)| it.failures.first());
    let first_shown = first_failure.map(|failure| failure.test.clone());

    verdict.run += started.elapsed();
    results.sort_by_key(|(batch, _)| (batch.stage, batch.round));
    let results = results
        .into_iter()
        .map(|(batch, result)| (&stages[batch.stage], result));
    merge(verdict, &request.stage, results);
    if request.judge.plan.is_scheduled {
        verdict.first_shown = first_shown;
    }
    Ok(())
}

/// Divides the tests that haven't passed in `verdict` into batches, in the order in which to run them.
fn batches(
    request: &StageRequest<'_>,
    stages: &[ProjectExercise<'_>],
    verdict: &Verdict,
) -> Vec<Batch> {
    let plan = &request.judge.plan;
    let has_rounds = plan.is_scheduled || plan.is_background();
    let last_failures = LastFailures::load(request);

    let mut batches = Vec::new();
    // An edit is most likely to break the latest stages.
    for (index, stage) in stages.iter().enumerate().rev() {
        let tests = request.course.apparent_tests(stage).unwrap_or_default();
        let (final_tests, tests): (Vec<_>, Vec<_>) = tests.into_iter().partition(|it| is_final(it));
        let mut add = |round, filter, size| {
            batches.push(Batch {
                round,
                stage: index,
                filter,
                size,
            });
        };

        let has_passed = |test: &String| verdict.passed.contains(&(prefix(stage) + test));
        let mut covered = Vec::from_iter(tests.iter().filter(|it| has_passed(it)).cloned());
        if has_rounds
            && covered.is_empty()
            && let Some((round, first)) = first_tests(&tests, &last_failures.of(stage))
        {
            add(round, Some(TestFilter::AnyOf(first.clone())), first.len());
            covered = first;
        }

        let size = tests.len() - covered.len();
        covered.extend(final_tests);
        let filter = (!covered.is_empty()).then_some(TestFilter::Except(covered));
        add(Round::Rest, filter, size);
    }

    batches.sort_by_key(|batch| batch.round);
    batches
}

/// Chooses the tests of a stage that run before its others, and their round.
fn first_tests(tests: &[String], last_failures: &[String]) -> Option<(Round, Vec<String>)> {
    let mut failed = tests.to_vec();
    failed.retain(|test| last_failures.contains(test));
    if !failed.is_empty() {
        return Some((Round::FailedLastTime, failed));
    }

    Some((Round::OneOfEachStage, vec![tests.first()?.clone()]))
}

/// Returns the result of each batch that has ended before `stop` is canceled.
fn run_batches<'b>(
    request: &StageRequest<'_>,
    stages: &[ProjectExercise<'_>],
    batches: &'b [Batch],
    service: &Service,
    verdict: &Verdict,
    stop: &Cancel,
) -> Vec<(&'b Batch, Verdict)> {
    let passed = verdict.own_pass_count();
    let total = batches.iter().map(|batch| batch.size).sum();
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

    // The workers can't share the request itself, because it reports progress on this thread.
    let judge = request.judge;
    let course = request.course;
    let sources = request.sources;
    let lab_variables = &verdict.lab_variables;
    let is_background = judge.plan.is_background();
    let test_one = |_, batch: &Batch| {
        if is_background {
            judge.foreground.give_way(stop);
        }

        let earlier = &stages[batch.stage];
        let judge = judge.with_plan(TestPlan {
            interactive: judge.plan.interactive,
            filter: batch.filter.clone(),
            ..COMPLETE.clone()
        });
        let quiet_request = judge.request(course, earlier, sources, stop);
        let mut result = quiet_request.new_verdict();
        result.lab_variables.clone_from(lab_variables);
        let tested = test_stage(&quiet_request.for_stage(*earlier), service, &mut result);
        // Returning `None` after a cancellation keeps the remaining batches from starting.
        result.catch(tested).ok()?;
        Some(only_selected(result))
    };

    // A run in the background leaves a core for the learner's saves.
    let workers = if is_background { cores() - 1 } else { cores() };
    let mut last_failures = LastFailures::load(request);
    let mut results = Vec::new();
    let mut done = 0;
    run_parallel(batches, workers, &test_one, &mut |index, mut result| {
        let batch = &batches[index];
        last_failures.record(&stages[batch.stage], &result);
        qualify(&mut result, &stages[batch.stage]);
        if !result.passed() && (is_background || judge.plan.is_scheduled) {
            stop.cancel();
        }

        if judge.plan.interactive
            && let Some(failure) = result.failures.first()
        {
            request.report(JudgeStep::Failed(Box::new(failure.clone())));
        }
        results.push((batch, result));
        done += batch.size;
        report_progress(done);
    });
    results
}

/// Leaves out the tests that belong to the stage's other batches.
fn only_selected(mut result: Verdict) -> Verdict {
    let Some(filter) = result.filter.take() else {
        return result;
    };
    result.expected.retain(|test| filter.matches(test, ""));

    // Only the test binary knows for certain which tests exist.
    if result.expected.is_empty() && matches!(result.kind, VerdictKind::NoTests { .. }) {
        result.kind = VerdictKind::Passed;
    }
    result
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
            failing.push(stage.name.clone());
        } else if !result.passed() {
            unfinished.push(stage.name.clone());
        }
        verdict.append(result);
    }

    if verdict.passed() || matches!(verdict.kind, VerdictKind::Environment { .. }) {
        return;
    }

    failing.dedup();
    unfinished.dedup();
    verdict.notes.push(RunNote::Regressions {
        of_ticket: exercise.starts_with_fault(),
        failing,
        unfinished,
    });
}

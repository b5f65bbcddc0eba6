//! Runs the tests of a long exercise part by part, so that the open part's verdict never waits for the
//! tests of a later one, which may only end by timing out.

use std::cell::OnceCell;
use std::ops::RangeInclusive;

use crate::{Failure, JudgeError, JudgeStep, Request, TestFilter, Verdict, VerdictKind};

/// Runs the tests that a request's plan selects.
type Test<'t> = dyn Fn(&Request<'_>, &mut Verdict) -> Result<(), JudgeError> + 't;

/// Fills in `verdict` by calling `test`.
///
/// If the plan names a part, that one and the earlier ones are tested first, and then each later
/// part by itself. The first part that fails provides the verdict. A pass always comes from one run of
/// all tests, so that it has the same limits as in any other command.
pub(crate) fn test_in_order(
    request: &Request<'_>,
    verdict: &mut Verdict,
    test: &Test<'_>,
) -> Result<(), JudgeError> {
    let plan = &request.judge.plan;
    let parts = &request.exercise.parts;
    let Some(open_part) = plan.open_part else {
        return test(request, verdict);
    };
    if parts.is_empty() || plan.filter.is_some() {
        return test(request, verdict);
    }

    let tests = request.course.apparent_tests(request.exercise)?;
    let last_part = tests
        .iter()
        .filter_map(|it| parts.of_test(it))
        .max()
        .unwrap_or(0);

    let mut passed_tests = Vec::new();
    let mut trial_failure = None;
    // The last part is left to the run of all tests.
    for part in open_part..last_part {
        // A stage's tests are too slow to run twice, so first find out whether the answer is complete.
        if part == open_part + 1 && request.exercise.is_stage() {
            let mut result = verdict.clone();
            trial_failure = test_until_failure(request, &mut result, test)?;
            if trial_failure.is_none() && result.passed() {
                *verdict = result;
                return Ok(());
            }
        }

        let first_part = if part == open_part { 1 } else { part };
        let mut judge = request.judge.clone();
        judge.plan.filter = Some(only_parts(request, &tests, first_part..=part));

        let mut result = verdict.clone();
        test(&request.with_judge(&judge), &mut result)?;
        let has_passed = result.passed();
        passed_tests.append(&mut result.passed);
        result.passed = in_test_order(&passed_tests, &result.expected);

        if !has_passed {
            *verdict = result;
            return Ok(());
        }

        // The exercise as a whole hasn't passed yet.
        result.kind = VerdictKind::TestsFailed;
        request.report(JudgeStep::PartPassed(Box::new(result)));
    }

    test(request, verdict)?;

    // Code with a race condition must not pass because it had a second chance.
    if let Some(failure) = trial_failure
        && verdict.passed()
    {
        verdict.kind = VerdictKind::TestsFailed;
        verdict.passed.retain(|test| *test != failure.test);
        verdict.failures.push(failure);
    }
    Ok(())
}

/// Runs all tests, but stops at the first failure. That may belong to any part, so it is returned
/// instead of being reported, and `verdict` is then incomplete.
fn test_until_failure(
    request: &Request<'_>,
    verdict: &mut Verdict,
    test: &Test<'_>,
) -> Result<Option<Failure>, JudgeError> {
    let first_failure = OnceCell::new();
    let outcome = request.cancel.with_child(|stop| {
        let mut trial = request.clone().reporting(|step| match step {
            JudgeStep::Failed(failure) => {
                first_failure.get_or_init(|| failure);
                stop.cancel();
            }
            step => request.report(step),
        });
        trial.cancel = stop;
        test(&trial, verdict)
    });

    match outcome {
        Ok(()) => {}
        Err(JudgeError::Cancelled) if !request.cancel.is_cancelled() => {}
        Err(error) => return Err(error),
    }
    Ok(first_failure.into_inner())
}

/// Leaves out the tests of the other parts. The learner's own tests have no part, so they still run.
fn only_parts(request: &Request<'_>, tests: &[String], parts: RangeInclusive<usize>) -> TestFilter {
    let is_in_other_part = |test: &&String| {
        let part = request.exercise.parts.of_test(test);
        part.is_some_and(|it| !parts.contains(&it))
    };
    TestFilter::Except(tests.iter().filter(is_in_other_part).cloned().collect())
}

/// Sorts the course's tests, which are followed by the learner's own. Those ran with every part.
fn in_test_order(tests: &[String], expected: &[String]) -> Vec<String> {
    let mut sorted = tests.to_vec();
    sorted.sort();
    sorted.dedup();
    sorted.sort_by_key(|test| expected.iter().take_while(|it| *it != test).count());
    sorted
}

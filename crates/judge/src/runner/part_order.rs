//! Runs the tests of a long exercise part by part, so that the open part's verdict never waits for the
//! tests of a later one, which may only end by timing out.

use std::ops::RangeInclusive;

use crate::{JudgeError, JudgeStep, Request, TestFilter, Verdict, VerdictKind};

/// Runs the tests that a request's plan selects.
type Test<'t> = dyn Fn(&Request<'_>, &mut Verdict) -> Result<(), JudgeError> + 't;

/// Fills in `verdict` by calling `test`.
///
/// If the plan names a part, that one and the earlier ones are tested first, and then each later
/// part by itself. The first part that fails provides the verdict. A puzzle's pass comes from one more run
/// of all tests, so that it has the same limits as in any other command. A project's tests are too slow to
/// run twice, and its limits are only a backstop.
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

    if open_part >= last_part {
        return test(request, verdict);
    }

    let is_project = request.exercise.edits_project();
    let mut so_far = verdict.clone();
    for part in open_part..=last_part {
        if part == last_part && !is_project {
            return test(request, verdict);
        }

        let first_part = if part == open_part { 1 } else { part };
        let mut judge = request.judge.clone();
        judge.plan.filter = Some(only_parts(request, &tests, first_part..=part));

        let mut result = verdict.clone();
        test(&request.with_judge(&judge), &mut result)?;
        so_far = with_earlier_results(result, so_far);
        if !so_far.passed() || part == last_part {
            break;
        }

        // The exercise as a whole hasn't passed yet.
        so_far.kind = VerdictKind::TestsFailed;
        request.report(JudgeStep::PartPassed(Box::new(so_far.clone())));
    }

    *verdict = so_far;
    Ok(())
}

/// Adds what the runs of the earlier parts have found to a later part's result.
fn with_earlier_results(mut result: Verdict, mut earlier: Verdict) -> Verdict {
    earlier.passed.append(&mut result.passed);
    result.passed = in_test_order(&earlier.passed, &result.expected);

    if result.of_project {
        result.run += earlier.run;
        result.cpu += earlier.cpu;
        result.printed.splice(..0, earlier.printed);
        earlier.notes.retain(|note| !result.notes.contains(note));
        result.notes.append(&mut earlier.notes);
    }
    result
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

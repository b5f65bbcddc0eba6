//! Runs the tests of a long exercise part by part, so that a part's verdict never waits for the tests of
//! a later one, which may only end by timing out.

use std::ops::RangeInclusive;

use crate::{JudgeError, JudgeStep, Request, TestFilter, Verdict, VerdictKind};

/// Fills in `verdict` by calling `test`, which runs the tests that a request's plan selects.
///
/// If the plan names a part, that one and the earlier ones are tested first, and then each later
/// part by itself. The first part that fails provides the verdict. A pass always comes from one run of
/// all tests, so that it has the same limits as in any other command.
pub(crate) fn test_in_order(
    request: &Request<'_>,
    verdict: &mut Verdict,
    test: &dyn Fn(&Request<'_>, &mut Verdict) -> Result<(), JudgeError>,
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
    let last_part = tests.iter().filter_map(|it| parts.of_test(it)).max();

    let mut passed_tests = Vec::new();
    // The last part is left to the run of all tests.
    for part in open_part..last_part.unwrap_or(0) {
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

    test(request, verdict)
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

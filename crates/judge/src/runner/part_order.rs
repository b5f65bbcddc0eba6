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
/// of all tests, so that it has the same limits as in any other command. The tests of a project or a lab
/// are too slow to run twice, and their limits are only a backstop.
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

    let runs_once = request.exercise.edits_project() || request.exercise.lab_server().is_some();
    let mut so_far = verdict.clone();
    for part in open_part..=last_part {
        if part == last_part && !runs_once {
            return test(request, verdict);
        }

        let first_part = if part == open_part { 1 } else { part };
        let mut judge = request.judge.clone();
        judge.plan.filter = Some(only_parts(request, &tests, first_part..=part));

        let mut result = verdict.clone();
        test(&request.with_judge(&judge), &mut result)?;
        result.passed.append(&mut so_far.passed);
        result.passed = in_test_order(&result.passed, &result.expected);
        if runs_once {
            add_earlier_run(&mut result, so_far);
        }

        so_far = result;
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

/// Adds the times, the output and the notes of the earlier parts to a later part's result.
fn add_earlier_run(result: &mut Verdict, mut earlier: Verdict) {
    result.run += earlier.run;
    result.cpu += earlier.cpu;
    result.printed.splice(..0, earlier.printed);

    earlier.notes.retain(|note| !result.notes.contains(note));
    result.notes.append(&mut earlier.notes);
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

//! Runs a stage's *final tests*, whose names start with `finally_`. They wait until the other tests
//! of their part and of the earlier parts pass, and they aren't regression tests.

use super::stage_tests::{test_only, test_stage};
use crate::project::exercise::StageRequest;
use crate::project::service::Service;
use crate::{JudgeError, TestFilter, Verdict};

pub(super) fn is_final(test: &str) -> bool {
    test.starts_with("finally_")
}

/// Runs the selected tests of the stage that is being judged, with the final ones last.
pub(super) fn test_last(
    request: &StageRequest<'_>,
    service: &Service,
    verdict: &mut Verdict,
) -> Result<(), JudgeError> {
    let filter = request.judge.plan.filter.as_ref();
    let tests = request.course.apparent_tests(&request.stage)?;
    let (selected, unselected): (Vec<_>, Vec<_>) = tests
        .into_iter()
        .partition(|test| filter.is_none_or(|it| it.matches(test, "")));

    let (mut final_tests, others): (Vec<_>, Vec<_>) =
        selected.into_iter().partition(|test| is_final(test));
    if final_tests.is_empty() || others.is_empty() {
        return test_stage(request, service, verdict);
    }

    let postponed = [unselected, final_tests.clone()].concat();
    test_only(request, TestFilter::Except(postponed), service, verdict)?;

    if !verdict.passed() {
        let parts = &request.stage.parts;
        let open = others.iter().filter(|test| !verdict.passed.contains(test));
        let first_open_part = open.map(|test| parts.of_test(test)).min().flatten();
        final_tests.retain(|test| {
            let both = parts.of_test(test).zip(first_open_part);
            both.is_some_and(|(own, open)| own < open)
        });
        if final_tests.is_empty() {
            return Ok(());
        }
    }

    let mut result = request.new_verdict();
    result.lab_variables.clone_from(&verdict.lab_variables);
    let filter = TestFilter::AnyOf(final_tests);
    test_only(request, filter, service, &mut result)?;

    result.expected.clear();
    verdict.run += result.run;
    verdict.notes.append(&mut result.notes);
    verdict.append(result);
    Ok(())
}

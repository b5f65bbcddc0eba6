//! Splits the run of a stage or a ticket in two, so that the learner only waits for its own tests. The
//! soak tests and the regression tests are deferred to a run in the background.

use super::last_failures::LastFailures;
use super::{regressions, soak};
use crate::project::exercise::StageRequest;
use crate::project::service::Service;
use crate::{JudgeError, StageScope, Verdict};

/// Returns whether the run can end with this verdict of the exercise's own tests.
pub(crate) fn applies(request: &StageRequest<'_>, verdict: &Verdict) -> bool {
    let stage = &request.stage;
    let is_wanted = request.judge.plan.stage_scope == StageScope::OwnTests;
    if !is_wanted || !verdict.passed() || verdict.filter.is_some() {
        return false;
    }

    // If the earlier stages' tests are the last part, making them pass is this stage's own work.
    if stage.parts.of_regression_tests().is_some() {
        return false;
    }
    !stage.regression_stages(request.course).is_empty() || !soak::tests(request, verdict).is_empty()
}

/// Makes a passing verdict provisional. The tests that failed last time run first, so that a learner
/// who is fixing a regression isn't sent on after every save.
pub(crate) fn defer(
    request: &StageRequest<'_>,
    service: &Service,
    verdict: &mut Verdict,
) -> Result<(), JudgeError> {
    if LastFailures::load(request).has_soak_tests_of(&request.stage) {
        soak::test(request, service, verdict)?;
    }
    if verdict.passed() {
        regressions::retry_failures(request, service, verdict)?;
    }

    verdict.has_deferred_tests = verdict.passed();
    Ok(())
}

/// Takes over the results of the provisional pass that this run completes. Returns `false` if there
/// is none for exactly this code.
pub(crate) fn resume(request: &StageRequest<'_>, verdict: &mut Verdict) -> bool {
    let StageScope::Background(Some(pass)) = &request.judge.plan.stage_scope else {
        return false;
    };
    if pass.exercise != verdict.exercise || pass.hash != verdict.hash {
        return false;
    }

    *verdict = Verdict {
        has_deferred_tests: false,
        passed_own_tests: false,
        lab_variables: std::mem::take(&mut verdict.lab_variables),
        ..Verdict::clone(pass)
    };
    true
}

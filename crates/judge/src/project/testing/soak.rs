//! Runs a stage's random tests again, for longer, once the learner has seen its own result.

use super::last_failures::LastFailures;
use super::stage_tests::{run, tests_for};
use crate::project::exercise::StageRequest;
use crate::project::service::Service;
use crate::{JudgeError, JudgeStep, TestFilter, Verdict, set_env};

/// Returns the soak tests among those that have passed.
pub(crate) fn tests(request: &StageRequest<'_>, verdict: &Verdict) -> Vec<String> {
    let project = request.course.project_of(&request.stage);
    let Some(pattern) = project.and_then(|project| project.soak_tests.as_ref()) else {
        return Vec::new();
    };

    // A name with `::` belongs to another stage or module.
    let mut tests = verdict.passed.clone();
    tests.retain(|test| test.contains(pattern) && !test.contains("::"));
    tests
}

/// Runs the project's soak tests if they are part of a passing verdict, and replaces their results.
pub(crate) fn test(
    request: &StageRequest<'_>,
    service: &Service,
    verdict: &mut Verdict,
) -> Result<(), JudgeError> {
    let soak_tests = tests(request, verdict);
    if !verdict.passed() || soak_tests.is_empty() {
        return Ok(());
    }

    let course = request.course;
    let stage = request.stage;
    let passed = verdict.passed.len();
    request.report(JudgeStep::Soak { passed });
    let mut judge = request.judge.clone();
    judge.plan.filter = Some(TestFilter::AnyOf(soak_tests.clone()));
    judge.plan.is_scheduled = false;

    // Unlike `request`, this one reports no progress.
    let quiet_request = judge.request(course, &stage, request.sources, request.cancel);
    let mut result = quiet_request.new_verdict();
    let soak_request = quiet_request.for_stage(stage);
    result.lab_variables.clone_from(&verdict.lab_variables);

    let mut tests = tests_for(&soak_request, service, &mut result)?;
    set_env(&mut tests.binary.env, "BACKLINGS_SOAK", "1");
    run(&soak_request, service, tests, &mut result)?;
    LastFailures::load(request).record_soak(&stage, &result);

    verdict.passed.retain(|test| !soak_tests.contains(test));
    result.expected.clear();
    verdict.run += result.run;
    verdict.append(result);
    Ok(())
}

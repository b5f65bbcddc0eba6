//! Runs a stage's random tests again, for longer, once the learner has seen its own result.

use super::exercise::StageRequest;
use super::service::Service;
use super::stage_tests::{run, tests_for};
use crate::{JudgeError, JudgeStep, TestFilter, Verdict, set_env};

/// Runs the project's soak tests if they are part of a passing verdict, and replaces their results.
pub(super) fn test(
    request: &StageRequest<'_>,
    service: &Service,
    verdict: &mut Verdict,
) -> Result<(), JudgeError> {
    if !verdict.passed() {
        return Ok(());
    }

    let course = request.course;
    let stage = request.stage;
    let project = course.project_of(&stage);
    let Some(part) = project.and_then(|project| project.soak_tests.clone()) else {
        return Ok(());
    };
    let is_soak_test = |test: &String| test.contains(&part) && !test.contains("::");
    let mut tests = verdict.passed.clone();
    tests.retain(is_soak_test);
    if tests.is_empty() {
        return Ok(());
    }

    let passed = verdict.passed.len();
    request.report(JudgeStep::Soak { passed });
    let mut judge = request.judge.clone();
    judge.plan.filter = Some(TestFilter::AnyOf(tests));
    let quiet = judge.request(course, &stage, request.sources, request.cancel);
    let mut result = quiet.new_verdict();
    let quiet = quiet.for_stage(stage);
    result.endpoints.clone_from(&verdict.endpoints);

    let mut binary = tests_for(&quiet, service, &mut result)?;
    set_env(&mut binary.env, "BACKLINGS_SOAK", "1");
    run(&quiet, binary, &mut result)?;

    verdict.passed.retain(|test| !is_soak_test(test));
    result.expected.clear();
    verdict.run += result.run;
    verdict.append(result);
    Ok(())
}

//! Judges what is specific to a ticket.

use backlings_base::supervise::{Cancel, Cancelled};
use backlings_course::project::ticket::REGRESSION_TEST;
use backlings_course::{Course, Exercise};

use super::learner_tests;
use super::service::Service;
use super::stage_tests::test_stage;
use crate::{Judge, JudgeStep, Sources, TestFilter, TestPlan, Verdict};

/// Tests the fix and, if it works, the learner's regression test. That takes longer, because their
/// tests and the original code have to be built.
pub(super) fn test(
    judge: &Judge,
    course: &Course,
    ticket: &Exercise,
    service: &mut Service,
    verdict: &mut Verdict,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<(), Cancelled> {
    let only = |filter| {
        judge.with_plan(TestPlan {
            filter: Some(filter),
            ..judge.plan.clone()
        })
    };
    let fix = only(TestFilter::Lacks(REGRESSION_TEST.into()));
    test_stage(&fix, course, ticket, service, verdict, cancel, on)?;
    if verdict.passed() {
        learner_tests::prepare(course, ticket, service, verdict, cancel)?;
    }
    if !verdict.passed() {
        return Ok(());
    }
    let mut result = Verdict::new(ticket, &Sources::from_files(Vec::new()));
    result.endpoints.clone_from(&verdict.endpoints);
    let regression = only(TestFilter::Contains(REGRESSION_TEST.into()));
    test_stage(
        &regression,
        course,
        ticket,
        service,
        &mut result,
        cancel,
        on,
    )?;
    verdict.run += result.run;
    verdict.append(result);
    Ok(())
}

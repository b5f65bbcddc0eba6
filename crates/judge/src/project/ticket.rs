//! Judges what is specific to a ticket.

use std::fs;

use backlings_base::supervise::{Cancel, Cancelled};
use backlings_course::project::ticket::REGRESSION_TEST;
use backlings_course::{Course, Exercise};

use super::ProjectExercise;
use super::learner_tests;
use super::service::Service;
use super::stage_tests::test_stage;
use crate::{Judge, JudgeStep, Sources, TestFilter, TestPlan, Verdict};

/// Returns a note if the learner's repository is in a state in which the files may not be the ones
/// that they mean to test.
pub(super) fn repository_note(judge: &Judge, exercise: &Exercise) -> Option<String> {
    if !exercise.is_ticket() || judge.stage_starts.is_none() {
        return None;
    }
    let git = judge.dir.join(exercise.code_dir()).join(".git");
    let has = |name: &str| git.join(name).exists();
    let note = if has("BISECT_START") {
        "A bisect is in progress, so this run tested the commit that Git has checked out. Run \
         `git bisect reset` to return to your branch."
    } else if has("rebase-merge") || has("rebase-apply") {
        "A rebase is in progress, so this run may not include all of your commits. Finish it with \
         `git rebase --continue`."
    } else if !fs::read_to_string(git.join("HEAD"))
        .ok()?
        .starts_with("ref:")
    {
        "HEAD is detached, so this run tested a commit that may not be the tip of your branch. Run \
         `git switch -` to go back, or `git switch -c NAME` to keep working here."
    } else {
        return None;
    };
    Some(note.into())
}

/// Tests the fix and, if it works, the learner's regression test. That takes longer, because their
/// tests have to be built, and it may need another previous version.
pub(super) fn test(
    judge: &Judge,
    course: &Course,
    ticket: &ProjectExercise<'_>,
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
    let fix = only(TestFilter::Lacks {
        part: REGRESSION_TEST.into(),
        among: judge.plan.filter.clone().map(Box::new),
    });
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

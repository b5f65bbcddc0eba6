//! The order in which a verdict is explained.

use std::borrow::Cow;

use backlings_base::supervise::{Cancel, Cancelled};
use backlings_course::advice::Rank;
use backlings_course::project::ticket::REGRESSION_TEST;
use backlings_course::{Course, Exercise};
use backlings_judge::{
    Failure, Judge, JudgeStep, KnownMistake, MainRun, Request, RuleReference, Sources, Verdict,
    VerdictKind,
};

use crate::blocked_writes::{BlockedWrite, BlockedWrites};
use crate::choice::{Advice, choose};
use crate::compiler_errors::{BROKEN_TESTS, ErrorHelp, errors, further_help, relocate_errors};
use crate::mistakes::{recognize_mistake, symptoms};
use crate::project::Project;
use crate::remedy::Advisor;
use crate::{file_notes, learner_line, limits, traces};

/// Calls [`Judge::judge`], and [explains](explain) its verdict and the failures and waits that it reports on the way.
pub fn judge_and_explain(
    judge: &Judge,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Verdict, Cancelled> {
    let request = judge.request(course, exercise, sources, cancel);
    let mut verdict = judge.judge(course, exercise, sources, cancel, &mut |mut step| {
        match &mut step {
            JudgeStep::Failed(failure) => {
                explain_failure(&request, Project::of(&request).as_ref(), failure);
            }
            JudgeStep::TestWaiting(Some(wait)) => {
                if let Some(project) = Project::of(&request) {
                    traces::service::interpret_wait(wait, &project);
                }
            }
            _ => {}
        }
        on(step);
    })?;

    explain(&request, &mut verdict);
    Ok(verdict)
}

/// Adds what every reader of a verdict gets: the errors with the learner's lines, one piece of advice
/// and the notes about the files. Call it once, because it shortens the logs.
pub fn explain(request: &Request<'_>, verdict: &mut Verdict) {
    let project = Project::of(request);
    for failure in &mut verdict.failures {
        explain_failure(request, project.as_ref(), failure);
    }

    // A hang can add a failure that no record has, so the comparison with the records comes first.
    let mistake = known_mistake(request, project.as_ref(), verdict);
    let proven = relocate_errors(request, verdict).or_else(|| limits::explain(request, verdict));
    let blocked = blocked_write(request, verdict);
    learner_line::add_frames(request.exercise, request.sources, verdict);

    let advisor = Advisor {
        course: request.course,
        exercise: request.exercise,
        files: &request.sources.files,
    };
    match choose(verdict, proven, blocked, mistake, |rank| {
        advisor.remedy(rank, verdict)
    }) {
        Some(Advice::Mistake(mistake)) => verdict.known_mistake = Some(mistake),
        Some(Advice::Remedy(remedy)) => verdict.remedy = Some(remedy),
        None => {}
    }

    file_notes::add(
        request.judge.dir(),
        request.course,
        request.exercise,
        request.sources,
        verdict,
    );
}

/// Explains how the learner's own `main` ended.
pub fn explain_main(request: &Request<'_>, run: &mut MainRun) {
    explain(request, &mut run.ending);

    let writes = BlockedWrites::of(request.judge, request.exercise);
    let blocked = writes.and_then(|writes| writes.in_main(run));
    run.blocked_write = blocked.map(|write| write.remedy);
}

/// Returns where to learn more about a verdict's first compiler error.
pub fn error_help(
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    verdict: &Verdict,
) -> Option<ErrorHelp> {
    errors(verdict).next()?;
    if verdict.remedy.as_deref() == Some(BROKEN_TESTS) {
        return None;
    }

    let advisor = Advisor {
        course,
        exercise,
        files: &sources.files,
    };
    let chapter = advisor
        .remedy(Rank::Error, verdict)
        .and_then(|it| it.chapter);
    further_help(course, exercise, verdict, chapter.as_deref())
}

/// Adds what decides a failure's place among the others: its rules and its trace.
fn explain_failure(request: &Request<'_>, project: Option<&Project<'_>>, failure: &mut Failure) {
    failure.rules = broken_rules(request.course, request.exercise, &failure.test).map(Box::new);

    if let Some(project) = project {
        traces::service::interpret(failure, project);
    } else if let Some(stack) = &failure.stack {
        failure.trace = traces::exercise::of_stack(request, stack).map(Box::new);
    }
}

/// Refers to the rules that a test checks. A regression test is named `STAGE::TEST`.
fn broken_rules(course: &Course, exercise: &Exercise, test: &str) -> Option<RuleReference> {
    let earlier = test
        .split_once("::")
        .and_then(|(stage, test)| Some((course.exercise(stage)?, test)));
    let (exercise, test) = earlier.unwrap_or((exercise, test));
    let numbers = Vec::from_iter(exercise.rules.get(test)?.iter().copied());
    if numbers.is_empty() {
        return None;
    }

    let path = exercise.main_path();
    Some(RuleReference { numbers, path })
}

fn blocked_write(request: &Request<'_>, verdict: &Verdict) -> Option<BlockedWrite> {
    if let VerdictKind::Passed | VerdictKind::Environment { .. } = verdict.kind {
        return None;
    }
    BlockedWrites::of(request.judge, request.exercise)?.in_verdict(verdict)
}

fn known_mistake(
    request: &Request<'_>,
    project: Option<&Project<'_>>,
    verdict: &Verdict,
) -> Option<KnownMistake> {
    if let VerdictKind::Passed | VerdictKind::CompileFailed | VerdictKind::Environment { .. } =
        verdict.kind
    {
        return None;
    }

    if let Some(project) = project
        && let Some(mistake) = symptoms::recognize(project, verdict)
    {
        return Some(mistake);
    }

    // A stage's wrong answers say nothing about an earlier stage's tests.
    if verdict.passed_own_tests {
        return None;
    }
    recognize_mistake(request, &without_early_regression_test(verdict))
}

/// Leaves out a ticket's regression test if it ran although the fix fails, because it doesn't for a wrong
/// answer.
fn without_early_regression_test(verdict: &Verdict) -> Cow<'_, Verdict> {
    let is_about_fix = |test: &String| !test.contains(REGRESSION_TEST);
    if !verdict.of_ticket || !verdict.failures.iter().any(|it| is_about_fix(&it.test)) {
        return Cow::Borrowed(verdict);
    }

    let mut of_fix = verdict.clone();
    of_fix.expected.retain(is_about_fix);
    of_fix.passed.retain(is_about_fix);
    of_fix.failures.retain(|it| is_about_fix(&it.test));
    Cow::Owned(of_fix)
}

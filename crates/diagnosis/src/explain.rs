//! The order in which a verdict is explained.

use backlings_course::advice::Rank;
use backlings_course::project::ticket::REGRESSION_TEST;
use backlings_course::{Course, Exercise};
use backlings_judge::{Failure, JudgeStep, MainRun, Request, Verdict, VerdictKind, Wait};

use crate::blocked_writes::{BlockedWrite, BlockedWrites};
use crate::choice::choose;
use crate::compiler_errors::{BROKEN_TESTS, further_help, relocate_errors};
use crate::mistakes::{recognize_mistake, symptoms};
use crate::project::Project;
use crate::remedy::Advisor;
use crate::{
    EarlyResult, Explained, ExplainedFailure, ExplainedMain, ExplainedWait, KnownMistake,
    RuleReference, file_notes, learner_line, limits, traces,
};

/// Works out what every reader of a verdict gets: the errors with the learner's lines, one piece of advice
/// and the notes about the files.
pub fn explain(request: &Request<'_>, verdict: Verdict) -> Explained {
    let project = Project::of(request);
    let mut explained = Explained::from(verdict);
    for failure in &mut explained.failures {
        explain_failure(request, project.as_ref(), failure);
    }

    // The course's advice is about a service that runs on this machine, under the judge's limits.
    if request.exercise.runtime().is_some() {
        explained.reported_failures = explained.failures.clone();
        return explained;
    }

    // A hang can add a failure that no record has, so the comparison with the records comes first.
    let mistake = known_mistake(request, project.as_ref(), &explained);
    let has_broken_tests = relocate_errors(request, &mut explained);
    let proven = if has_broken_tests {
        Some(BROKEN_TESTS.into())
    } else {
        limits::explain(request, &mut explained)
    };
    let blocked = blocked_write(request, &explained);
    learner_line::add_frames(request.exercise, request.sources, &mut explained);

    let advisor = Advisor {
        course: request.course,
        exercise: request.exercise,
        files: &request.sources.files,
    };
    let for_error = advisor.remedy(Rank::Error, &explained);
    explained.advice = choose(&explained, proven, blocked, mistake, |rank| match rank {
        Rank::Error => for_error.clone(),
        _ => advisor.remedy(rank, &explained),
    });
    if !has_broken_tests {
        let chapter = for_error.and_then(|remedy| remedy.chapter);
        explained.error_help = further_help(request, &explained, chapter.as_deref());
    }

    let file_notes = file_notes::find(request, &explained);
    explained.file_notes.extend(file_notes);

    explained.reported_failures = explained.failures.clone();
    for failure in &mut explained.failures {
        learner_line::relocate_failure(request, failure);
    }
    explained
}

/// Explains a step of a run, if it is news about the tests.
pub fn explain_step(request: &Request<'_>, step: &JudgeStep) -> Option<EarlyResult> {
    let explain_wait = |wait: &Wait| {
        let project = Project::of(request);
        Box::new(ExplainedWait {
            trace: project.and_then(|project| traces::service::of_wait(wait, &project)),
            wait: wait.clone(),
        })
    };

    match step {
        JudgeStep::Failed(failure) => {
            let mut failure = ExplainedFailure::from(Failure::clone(failure));
            explain_failure(request, Project::of(request).as_ref(), &mut failure);
            Some(EarlyResult::Failed(Box::new(failure)))
        }
        JudgeStep::TestWaiting(wait) => {
            Some(EarlyResult::TestWaiting(wait.as_deref().map(explain_wait)))
        }
        JudgeStep::OpenPartPassed(number) => Some(EarlyResult::OpenPartPassed(*number)),
        _ => None,
    }
}

/// Explains how the learner's own `main` ended.
pub fn explain_main(request: &Request<'_>, run: MainRun) -> ExplainedMain {
    let ending = explain(request, run.ending);

    let writes = BlockedWrites::of(request.judge, request.exercise);
    let blocked = writes.and_then(|writes| writes.in_main(&ending, &run.output));
    ExplainedMain {
        output: run.output,
        ending,
        blocked_write: blocked.map(|write| write.remedy),
    }
}

/// Adds what decides a failure's place among the others: its rules and its trace.
fn explain_failure(
    request: &Request<'_>,
    project: Option<&Project<'_>>,
    failure: &mut ExplainedFailure,
) {
    failure.rules = broken_rules(request.course, request.exercise, &failure.test);

    if let Some(project) = project {
        traces::service::interpret(failure, project);
    } else if let Some(stack) = &failure.stack {
        failure.trace = traces::exercise::of_stack(request, stack);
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

fn blocked_write(request: &Request<'_>, verdict: &Explained) -> Option<BlockedWrite> {
    if let VerdictKind::Passed | VerdictKind::Environment { .. } = verdict.kind {
        return None;
    }
    BlockedWrites::of(request.judge, request.exercise)?.in_verdict(verdict)
}

fn known_mistake(
    request: &Request<'_>,
    project: Option<&Project<'_>>,
    verdict: &Explained,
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

    // A ticket's regression test may have run although the fix fails, but it doesn't for a wrong answer.
    let is_about_fix = |test: &String| !test.contains(REGRESSION_TEST);
    if verdict.of_ticket && verdict.failures.iter().any(|it| is_about_fix(&it.test)) {
        return recognize_mistake(request, &verdict.with_results_of(is_about_fix));
    }
    recognize_mistake(request, verdict)
}

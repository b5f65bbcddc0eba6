//! The order in which a verdict is explained.

use std::path::Path;

use backlings_base::supervise::{Cancel, Cancelled};
use backlings_course::{Course, Exercise};
use backlings_judge::{
    Failure, Judge, JudgeStep, KnownMistake, Request, Sources, Verdict, VerdictKind,
};

use crate::compiler_errors::ErrorHelp;
use crate::mistakes::{recognize_mistake, symptoms};
use crate::project::Project;
use crate::{file_notes, learner_line, limits, remedy, traces};

/// Calls [`Judge::judge`], and [explains](explain) its verdict and the failures that it reports on the way.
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
        if let JudgeStep::Failed(failure) = &mut step {
            add_trace(&request, Project::of(&request).as_ref(), failure);
        }
        on(step);
    })?;

    explain(&request, &mut verdict);
    Ok(verdict)
}

/// Adds what every reader of a verdict gets: the traces, the known mistake, the reason for an exceeded
/// limit and the notes about the files. Call it once, because it shortens the logs.
pub fn explain(request: &Request<'_>, verdict: &mut Verdict) {
    let project = Project::of(request);
    for failure in &mut verdict.failures {
        add_trace(request, project.as_ref(), failure);
    }

    // A hang can add a failure that no record has, so the comparison with the records comes first.
    verdict.known_mistake = known_mistake(request, project.as_ref(), verdict);
    limits::explain(request, verdict);
    file_notes::add(
        request.judge.dir(),
        request.exercise,
        request.sources,
        verdict,
    );
}

/// Adds what only a learner gets to an [explained](explain) verdict: their own line for each failure,
/// and the course's remedy. Returns where to learn more about a compiler error.
pub fn advise(
    workspace: &Path,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    verdict: &mut Verdict,
) -> Option<ErrorHelp> {
    learner_line::add_frames(exercise, sources, verdict);
    for failure in &mut verdict.failures {
        learner_line::relocate_failure(workspace, course, exercise, sources, failure);
    }
    remedy::add(course, exercise, sources, verdict)
}

fn add_trace(request: &Request<'_>, project: Option<&Project<'_>>, failure: &mut Failure) {
    if let Some(project) = project {
        traces::service::interpret(failure, project);
    } else if let Some(stack) = &failure.stack {
        failure.trace = traces::exercise::of_stack(request, stack).map(Box::new);
    }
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
        && let Some(mistake) =
            symptoms::recognize(request.course, request.exercise, project, verdict)
    {
        return Some(mistake);
    }

    // A stage's wrong answers say nothing about an earlier stage's tests.
    if verdict.passed_own_tests {
        return None;
    }
    recognize_mistake(request, verdict)
}

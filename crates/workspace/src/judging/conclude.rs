//! Takes a verdict from the judge to the progress store: restores the tests, explains and records.

use backlings_diagnosis::Explained;
use backlings_judge::{Request, Verdict};
use backlings_progress::Store;
use backlings_study::note::{Audience, Note};

use super::provided_files::restore_provided_files;
use super::record::{Occasion, Recorded, notes_after_pass, record};
use crate::{WorkingCopy, Workspace, answers, feedback};

/// An explained verdict, with the notes that the workspace adds.
#[derive(Clone, Debug)]
pub struct Annotated {
    pub verdict: Explained,
    pub notes: Vec<Note>,
}

/// Restores the exercise's tests, explains the verdict of an attempt, and records it unless it is for a
/// single seed. Without an `audience`, as in a recheck, no note says what to do next.
///
/// Watch mode takes the same steps at different times, because it restores the tests while they run,
/// [annotates](annotate) on the judge's thread, and only records a verdict that its session accepts.
pub fn conclude(
    workspace: &Workspace,
    request: &Request<'_>,
    verdict: Verdict,
    audience: Option<Audience>,
    store: &mut Store,
) -> (Annotated, Recorded) {
    let copy = WorkingCopy::new(workspace, request.course, request.exercise);

    // The judge has used the course's own tests, so the learner's copy can wait until now.
    let restored = restore_provided_files(copy, store);
    let Annotated { verdict, mut notes } = annotate(workspace, request, verdict, audience);
    notes.splice(..0, restored.into_iter().map(Note::Warning));
    notes.extend(answers::version_note(copy, store.progress()));

    if verdict.filter.is_some() && verdict.passed() {
        let exercise = verdict.exercise.clone();
        notes.push(Note::Filtered { exercise });
    }
    if let Some(seed) = request.judge.seed() {
        notes.push(Note::Seeded(seed));
        return (Annotated { verdict, notes }, Recorded::default());
    }

    let recorded = record(copy, &verdict, request.sources, Occasion::Attempt, store);
    notes.extend(recorded.note.clone());
    if verdict.passed()
        && recorded.status.has_changed_progress()
        && let Some(audience) = audience
    {
        notes.extend(notes_after_pass(copy, store.progress(), audience));
    }
    notes.extend(recorded.warnings.iter().cloned().map(Note::Warning));
    (Annotated { verdict, notes }, recorded)
}

/// Explains a verdict, and chooses the notes for its `audience`. This changes nothing in the workspace.
pub fn annotate(
    workspace: &Workspace,
    request: &Request<'_>,
    verdict: Verdict,
    audience: Option<Audience>,
) -> Annotated {
    let copy = WorkingCopy::new(workspace, request.course, request.exercise);
    let verdict = backlings_diagnosis::explain(request, verdict);

    let notes = audience.map(|it| feedback::notes(copy, request.sources, &verdict, it));
    Annotated {
        verdict,
        notes: notes.unwrap_or_default(),
    }
}

//! Decides which verdicts count, for every command. Nothing here changes the workspace.
//!
//! `Verdict::counts` says whether a verdict can count at all. Watch mode's recheck at the end of a
//! roadmap stores no attempts, and only reopens an exercise for a failure that counts.

use backlings_course::Exercise;
use backlings_judge::{Sources, Verdict};
use backlings_progress::{Progress, Store};
use backlings_study::note::Note;

use super::old_answer::is_old_answer;
use super::waiting::is_finished_code;
use crate::{WorkingCopy, answers, git};

/// Why code was tested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Occasion {
    /// The learner ran a command that tests it.
    Attempt,
    /// Watch mode saw it change. That is an attempt, unless Git changed it.
    Change,
    /// Watch mode arrived at the exercise, or ran its tests again.
    Looking,
    /// Watch mode checked a waiting stage or ticket in the background.
    Check,
}

/// Whether a verdict is stored, or why it isn't.
#[derive(Clone, Copy)]
pub(super) enum Decision {
    Store,
    /// The learner took the course's code for this stage.
    Bypassed,
    DoesNotCount,
    /// Git changed the code, and the verdict adds nothing to the progress.
    WrittenByGit,
    /// Git changed the code, and has the learner's work in a stash or on another commit.
    CheckedOut,
    /// The learner passed a review with their old answer, which ends it.
    OldAnswer,
}

impl Decision {
    /// Says why the verdict isn't stored, if the learner may expect it to be.
    pub(super) fn note(self, exercise: &Exercise) -> Option<Note> {
        let exercise = exercise.name.clone();
        match self {
            Self::Bypassed => Some(Note::Bypassed { stage: exercise }),
            Self::CheckedOut => Some(Note::CheckedOut { exercise }),
            Self::OldAnswer => Some(Note::OldAnswer { exercise }),
            Self::Store | Self::DoesNotCount | Self::WrittenByGit => None,
        }
    }
}

pub(super) fn decide(
    copy: WorkingCopy<'_>,
    verdict: &Verdict,
    sources: &Sources,
    occasion: Occasion,
    store: &Store,
) -> Decision {
    let exercise = copy.exercise;
    let progress = store.progress();

    if progress.is_bypassed(&exercise.name) {
        return Decision::Bypassed;
    }
    if !counts(copy, verdict, sources, occasion, progress) {
        return Decision::DoesNotCount;
    }

    // A change to the history could keep Git from popping a stash or leaving an old commit.
    let dir = copy.workspace.project_dir(exercise);
    if occasion != Occasion::Attempt && git::wrote_last(copy.workspace, &dir, &sources.files) {
        let ends_wait = ends_wait(copy, verdict, sources, occasion, progress);
        if !ends_wait && !is_news(exercise, verdict, progress) {
            return Decision::WrittenByGit;
        }
        if git::is_work_set_aside(copy.workspace) {
            return Decision::CheckedOut;
        }
    }

    if verdict.passed() && is_old_answer(copy, sources, store) {
        return Decision::OldAnswer;
    }
    Decision::Store
}

/// Every attempt counts, unless it is the unmodified stub. Looking only counts if it finds a pass, of
/// the exercise or a part, that the progress lacks.
fn counts(
    copy: WorkingCopy<'_>,
    verdict: &Verdict,
    sources: &Sources,
    occasion: Occasion,
    progress: &Progress,
) -> bool {
    let exercise = copy.exercise;
    if !verdict.counts() {
        return false;
    }
    if occasion == Occasion::Check {
        return progress.is_waiting(&exercise.name);
    }
    if verdict.is_provisional() {
        return !progress.is_done(&exercise.name);
    }
    if ends_wait(copy, verdict, sources, occasion, progress) {
        return true;
    }

    (occasion != Occasion::Looking || is_news(exercise, verdict, progress))
        && (verdict.passed() || !answers::is_untouched(copy, sources))
}

/// Returns whether a waiting stage or ticket has failed.
pub(super) fn ends_wait(
    copy: WorkingCopy<'_>,
    verdict: &Verdict,
    sources: &Sources,
    occasion: Occasion,
    progress: &Progress,
) -> bool {
    if verdict.passed() || !progress.is_waiting(&copy.exercise.name) {
        return false;
    }

    occasion == Occasion::Check || is_finished_code(copy, progress, sources)
}

fn is_news(exercise: &Exercise, verdict: &Verdict, progress: &Progress) -> bool {
    if verdict.passed() {
        progress.awaits_pass(&exercise.name)
    } else {
        passes_new_part(exercise, verdict, progress)
    }
}

pub(super) fn passes_new_part(exercise: &Exercise, verdict: &Verdict, progress: &Progress) -> bool {
    let name = &exercise.name;
    progress.awaits_pass(name)
        && verdict.passed_parts().unwrap_or(0) > progress.passed_parts_of(exercise)
}

//! Decides when a stage or a ticket that has passed its own tests can get the rest of them.
//!
//! A stage is never checked with code that may be a later stage's half-written work, and a ticket never
//! with other code that Git has checked out. Whose work a stage is gets decided when its own tests
//! pass, so a solution that the learner takes afterward doesn't change that.

use backlings_course::{Course, Exercise};
use backlings_judge::{Sources, unavailable};
use backlings_progress::Progress;
use backlings_study::Sequence;

use crate::{WorkingCopy, Workspace, git};

/// Returns the waiting stages and tickets that can be checked with the code that is on disk, along with
/// that code. Later stages come first, because their pass also completes the earlier ones.
pub fn stages_to_check<'c>(
    workspace: &Workspace,
    course: &'c Course,
    progress: &Progress,
) -> Vec<(&'c Exercise, Sources)> {
    let mut stages = Vec::new();
    for stage in course.exercises().iter().rev() {
        if progress.is_waiting(&stage.name)
            && unavailable(stage).is_none()
            && let Ok(sources) = Sources::read(workspace.root(), stage)
            && is_finished_code(
                WorkingCopy::new(workspace, course, stage),
                progress,
                &sources,
            )
        {
            stages.push((stage, sources));
        }
    }
    stages
}

/// Returns whether a verdict on this code decides a waiting stage or ticket.
///
/// Any other code than what passed the stage's own tests may be a later stage's half-written work, unless
/// the learner has no later stage left. No later stage runs a side stage's tests, so a side stage also
/// accepts the code with which such a stage has passed.
///
/// A ticket accepts the learner's later edits, but not what Git has checked out in its repository. Their
/// fix may be in a stash or on another branch while they look at the original code.
pub(super) fn is_finished_code(
    copy: WorkingCopy<'_>,
    progress: &Progress,
    sources: &Sources,
) -> bool {
    let course = copy.course;
    let stage = copy.exercise;

    let hash = sources.hash.to_string();
    if progress.waiting_hash(&stage.name) == Some(&hash) {
        return true;
    }
    if stage.is_ticket() {
        let dir = copy.workspace.project_dir(stage);
        return !git::wrote_last_in(&dir.join(".git"), &dir, &sources.files);
    }
    if !stage.is_side_stage() {
        return !has_later_stage_left(course, progress, stage);
    }

    let earlier_stages = course.earlier_stages(stage);
    progress.done.iter().any(|(name, pass)| {
        pass.hash == hash && earlier_stages.iter().all(|earlier| earlier.name != *name)
    })
}

/// Returns whether the learner has yet to pass a stage that would complete `stage` too. That may be their
/// current one, even if their roadmap doesn't have it.
fn has_later_stage_left(course: &Course, progress: &Progress, stage: &Exercise) -> bool {
    let mut later_stages = course.later_stages(stage);
    later_stages.retain(|later| !later.runs_on_request() && !progress.is_done(&later.name));
    if later_stages.is_empty() {
        return false;
    }

    let sequence = Sequence::of(course, progress);
    later_stages.iter().any(|later| {
        sequence.contains(&later.name) || progress.current.as_ref() == Some(&later.name)
    })
}

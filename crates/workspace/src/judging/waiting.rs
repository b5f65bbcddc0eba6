//! Decides when a stage that has passed its own tests can get the rest of them.

use backlings_course::{Course, Exercise};
use backlings_judge::{Sources, unavailable};
use backlings_progress::Progress;

use crate::Workspace;

/// Returns the waiting stages that can be checked with the code that is on disk, along with that
/// code. Later stages come first, because their pass also completes the earlier ones.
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
            && is_finished_code(course, progress, stage, &sources.hash.to_string())
        {
            stages.push((stage, sources));
        }
    }
    stages
}

/// Any other code than what passed the stage's own tests may be half-written. But no later stage runs
/// a side stage's tests, so a side stage also accepts the code with which such a stage has passed.
fn is_finished_code(course: &Course, progress: &Progress, stage: &Exercise, hash: &str) -> bool {
    if progress.waiting_hash(&stage.name) == Some(hash) {
        return true;
    }
    if !stage.is_side_stage() {
        return false;
    }

    let earlier_stages = course.earlier_stages(stage);
    progress.done.iter().any(|(name, pass)| {
        pass.hash == hash && earlier_stages.iter().all(|earlier| earlier.name != *name)
    })
}

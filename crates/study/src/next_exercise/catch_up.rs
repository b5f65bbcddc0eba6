//! Lets a learner who is behind on a project continue from the starting code of a later block.

use backlings_course::{Course, Exercise};
use backlings_progress::Progress;

use crate::inclusion::is_included;
use crate::note::Note;
use crate::roadmap::entry_stages::{entry_stages, entry_stages_in};
use crate::{Sequence, blocks, roadmap_order};

/// Returns the entry stage that the learner could skip ahead to from `current`: the next one in its
/// own project, or another project's in the same block. At the start of a block, the latter wins.
pub fn stage_ahead<'c>(
    course: &'c Course,
    progress: &Progress,
    current: &Exercise,
) -> Option<&'c Exercise> {
    let block = block_of(course, progress, current)?;
    let is_current = |exercise: &&Exercise| exercise.name == current.name;

    let mut in_same_project = entry_stages(course, progress);
    in_same_project.retain(|stage| course.earlier_stages(stage).iter().any(is_current));
    let mut in_other_projects = entry_stages_in(progress, &block);
    in_other_projects.retain(|stage| !current.is_stage() || stage.project() != current.project());

    let starts_block = block.first().is_some_and(is_current);
    let stages = if starts_block {
        [in_other_projects, in_same_project]
    } else {
        [in_same_project, in_other_projects]
    };

    let sequence = Sequence::of(course, progress);
    stages.into_iter().flatten().find(|stage| {
        let name = &stage.name;
        let is_pending = sequence.contains(name) && !sequence.is_done(name);
        is_pending && sequence.blocked_by(name).is_some()
    })
}

/// Returns the [`stage_ahead`] if the learner may be stuck. They aren't if they have skipped the stage
/// before it, because it then offers its starting code when they get there.
pub(crate) fn stage_to_suggest<'c>(
    course: &'c Course,
    progress: &Progress,
    current: &Exercise,
) -> Option<&'c Exercise> {
    let stage = stage_ahead(course, progress, current)?;
    let sequence = Sequence::of(course, progress);
    let blocker = sequence.blocked_by(&stage.name)?;
    (!progress.is_skipped(blocker)).then_some(stage)
}

/// Returns the exercises that the learner has in the block of `exercise`.
fn block_of<'c>(
    course: &'c Course,
    progress: &Progress,
    exercise: &Exercise,
) -> Option<Vec<&'c Exercise>> {
    let mut block = blocks(course, progress, &progress.roadmap)
        .into_iter()
        .map(|block| block.exercises)
        .find(|block| block.iter().any(|other| other.name == exercise.name))?;
    block.retain(|it| is_included(progress, it));
    Some(block)
}

/// Returns the offer to skip ahead if `current` opens a block, unless it has an offer of its own.
pub(crate) fn behind_note(
    course: &Course,
    progress: &Progress,
    current: &Exercise,
) -> Option<Note> {
    let block = block_of(course, progress, current)?;
    if block.first()?.name != current.name {
        return None;
    }

    let sequence = Sequence::of(course, progress);
    if sequence.blocked_by(&current.name).is_some() {
        return None;
    }

    let stage = stage_to_suggest(course, progress, current)?.name.clone();
    let is_in_block = block.iter().any(|exercise| exercise.name == stage);
    is_in_block.then_some(Note::SkipAhead { stage })
}

/// Notes that the project now has the starting code of `stage`. The earlier stages that the learner
/// hasn't passed are bypassed, and the others aren't.
pub fn bypass_stages_before(course: &Course, progress: &mut Progress, stage: &Exercise) {
    let previously_bypassed = progress.bypassed.clone();
    update_bypassed(course, progress, stage);

    // A learner who is at the project and gets their code back returns to the stage that they left.
    let current = progress
        .current
        .as_deref()
        .and_then(|name| course.exercise(name));
    let is_at_project =
        current.is_some_and(|current| current.is_stage() && current.project() == stage.project());
    let reopened_stage = roadmap_order(course, progress)
        .into_iter()
        .find(|exercise| {
            previously_bypassed.contains(&exercise.name) && is_pending(progress, exercise)
        });
    if is_at_project && let Some(reopened_stage) = reopened_stage {
        progress.set_current(&reopened_stage.name);
    }

    // If the current stage is now bypassed, move on. The other exercises before `stage` still come first.
    if let Some(current) = progress.current.clone()
        && progress.is_bypassed(&current)
    {
        let next = roadmap_order(course, progress)
            .into_iter()
            .skip_while(|exercise| exercise.name != current)
            .find(|exercise| is_pending(progress, exercise));
        progress.set_current(&next.unwrap_or(stage).name);
    }
}

/// Marks the unfinished stages before `stage` as bypassed, and unmarks the stages from there on.
fn update_bypassed(course: &Course, progress: &mut Progress, stage: &Exercise) {
    let Some(project) = stage.project() else {
        return;
    };
    let is_behind = course
        .previous_stage(stage)
        .is_some_and(|previous| !progress.has_passed_own_tests(&previous.name));

    let mut is_earlier = true;
    for other in course.all_stages(project) {
        is_earlier &= other.name != stage.name;
        if !is_earlier {
            progress.bypassed.remove(&other.name);
        } else if is_behind && !progress.is_done(&other.name) && !other.is_optional_stage() {
            progress.bypassed.insert(other.name.clone());
        }
    }
}

fn is_pending(progress: &Progress, exercise: &Exercise) -> bool {
    is_included(progress, exercise) && !progress.is_done(&exercise.name)
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use crate::fixture::course;

    #[test]
    fn a_learner_who_is_stuck_meets_each_blocks_first_stage_and_can_go_on_from_there() {
        let (course, mut progress) = (course(), Progress::default());
        progress.set_roadmap("junior");
        let mut entries = entry_stages(course, &progress);
        entries.retain(|it| it.project() == Some("conduit"));
        let (stuck, ahead) = (entries[0], entries[1]);
        assert_eq!(
            stage_ahead(course, &progress, stuck).unwrap().name,
            ahead.name
        );

        let sequence = Sequence::of(course, &progress);
        let next = |it: &&Exercise| course.exercise(&sequence.next(Some(&it.name))?.exercise);
        let met = std::iter::successors(Some(stuck), next)
            .filter(|it| it.is_stage() && it.project() == stuck.project());
        assert!(met.zip(&entries).all(|(met, it)| met.name == it.name));

        for entry in &entries[1..] {
            let opener = block_of(course, &progress, entry).unwrap()[0];
            let stage = entry.name.clone();
            let offer = (opener.name != stage).then_some(Note::SkipAhead { stage });
            assert_eq!(behind_note(course, &progress, opener), offer);
        }

        progress.set_current(&stuck.name);
        bypass_stages_before(course, &mut progress, ahead);
        assert_eq!(progress.current, next(&stuck).map(|it| it.name.clone()));
        let sequence = Sequence::of(course, &progress);
        assert!(!sequence.contains(&stuck.name) && !sequence.is_done(&stuck.name));
        assert_eq!(sequence.blocked_by(&ahead.name), None);
    }
}

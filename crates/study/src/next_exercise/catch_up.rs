//! Lets a learner who is behind on a project continue from the starting code of a later stage.

use backlings_course::{Course, Exercise};
use backlings_progress::Progress;

use crate::inclusion::{is_included, is_optional};
use crate::note::Note;
use crate::roadmap::entry_stages::entry_stages_in;
use crate::{Sequence, blocks, is_in_roadmap, roadmap_order};

/// Returns whether `exercise` is a stage that the learner has yet to pass or get past.
pub fn is_open_stage(progress: &Progress, exercise: &Exercise) -> bool {
    let name = &exercise.name;
    exercise.is_stage() && !progress.has_passed_own_tests(name) && !progress.is_bypassed(name)
}

/// Returns the stage whose starting code the learner could skip ahead to. From an open stage, that is the
/// next one that builds on it. From anywhere else, it is a blocked entry stage in the same block.
pub fn stage_ahead<'c>(
    course: &'c Course,
    progress: &Progress,
    current: &Exercise,
) -> Option<&'c Exercise> {
    if is_open_stage(progress, current) {
        return next_open_stage(course, progress, current);
    }

    let block = block_of(course, progress, current)?;
    let sequence = Sequence::of(course, progress);
    entry_stages_in(progress, &block).into_iter().find(|stage| {
        let name = &stage.name;
        let is_pending = sequence.contains(name) && !sequence.has_passed_own_tests(name);
        is_pending && sequence.blocked_by(name).is_some()
    })
}

/// Returns the first stage after `stage` that the learner is going to do. It never leads them off their
/// roadmap.
fn next_open_stage<'c>(
    course: &'c Course,
    progress: &Progress,
    stage: &Exercise,
) -> Option<&'c Exercise> {
    let mut later_stages = course.later_stages(stage);
    later_stages.retain(|later| {
        is_open_stage(progress, later)
            && !progress.is_skipped(&later.name)
            && !is_optional(progress, later)
    });

    let next = later_stages.first().copied()?;
    let leaves_roadmap =
        is_in_roadmap(course, progress, stage) && !is_in_roadmap(course, progress, next);
    (!leaves_roadmap).then_some(next)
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
    let mut block = blocks(course, progress, progress.roadmap())
        .into_iter()
        .map(|block| block.exercises)
        .find(|block| block.iter().any(|other| other.name == exercise.name))?;
    block.retain(|it| is_included(progress, it));
    Some(block)
}

/// Returns the offer to skip ahead if `current` opens a block, unless it has an offer of its own,
/// as every open stage does.
pub(crate) fn behind_note(
    course: &Course,
    progress: &Progress,
    current: &Exercise,
) -> Option<Note> {
    let block = block_of(course, progress, current)?;
    if block.first()?.name != current.name || is_open_stage(progress, current) {
        return None;
    }

    let stage = stage_to_suggest(course, progress, current)?.name.clone();
    Some(Note::SkipAhead { stage })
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
        } else if is_behind && !other.is_optional_stage() {
            bypass(progress, other);
        }
    }
}

/// Notes that the project now has the reference for `stage`, which the learner doesn't mean to work on.
pub fn bypass_stages_through(course: &Course, progress: &mut Progress, stage: &Exercise) {
    for covered in course.earlier_stages(stage).into_iter().chain([stage]) {
        bypass(progress, covered);
    }
}

/// A waiting stage is the learner's own work, so it keeps waiting, and passes along with a later one.
fn bypass(progress: &mut Progress, stage: &Exercise) {
    if !progress.has_passed_own_tests(&stage.name) {
        progress.bypassed.insert(stage.name.clone());
    }
}

fn is_pending(progress: &Progress, exercise: &Exercise) -> bool {
    is_included(progress, exercise) && !progress.is_done(&exercise.name)
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use crate::fixture::course;
    use crate::roadmap::entry_stages::entry_stages;

    #[test]
    fn an_open_stage_leads_to_the_next_one_on_the_roadmap() {
        let course = course();
        for (roadmap, stuck, expected) in [
            ("junior", "conduit_feed", Some("conduit_transactions")),
            ("junior", "conduit_limits", Some("conduit_testing")),
            ("junior", "conduit_testing", None),
            ("mid", "conduit_rollout", Some("conduit_gateway")),
            ("mid", "conduit_ci", None),
            ("junior", "conduit_ci", Some("conduit_payments")),
        ] {
            let mut progress = Progress::default();
            progress.set_roadmap(roadmap);

            let ahead = stage_ahead(course, &progress, course.exercise(stuck).unwrap());
            assert_eq!(ahead.map(|it| it.name.as_str()), expected, "{stuck}");
        }
    }

    #[test]
    fn a_learner_who_is_stuck_meets_each_blocks_first_stage_and_can_go_on_from_there() {
        let (course, mut progress) = (course(), Progress::default());
        progress.set_roadmap("junior");
        let mut entries = entry_stages(course, &progress);
        entries.retain(|it| it.project() == Some("conduit"));
        let (stuck, ahead) = (entries[0], entries[1]);

        let sequence = Sequence::of(course, &progress);
        let next = |it: &&Exercise| course.exercise(&sequence.next(Some(&it.name))?.exercise);
        let met = std::iter::successors(Some(stuck), next)
            .filter(|it| it.is_stage() && it.project() == stuck.project());
        assert!(met.zip(&entries).all(|(met, it)| met.name == it.name));

        for entry in &entries[1..] {
            let opener = block_of(course, &progress, entry).unwrap()[0];
            let stage = entry.name.clone();
            let offer = (!opener.is_stage()).then_some(Note::SkipAhead { stage });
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

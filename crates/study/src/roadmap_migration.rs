//! Keeps a learner's place when the course rearranges a roadmap.
//!
//! Their passes and their current exercise stay in the blocks where they were, and a finished block
//! gains no work. Everything that is still ahead follows the new roadmap.

use std::collections::HashSet;

use backlings_course::{BlockExercises, Course, Exercise, FormerRoadmaps, Language};
use backlings_progress::{KeptPlaces, Progress};

use super::roadmap::{keep_places, offered_blocks, weeks};
use super::{Completion, is_optional};

/// Adapts the progress to the current roadmaps. `was_installed` rules out the exercises that a
/// workspace from an even earlier release has never had.
pub fn migrate(
    course: &Course,
    progress: &mut Progress,
    former: &FormerRoadmaps,
    was_installed: impl Fn(&Exercise) -> bool,
) {
    let revision = progress.roadmap_revision.replace(former.revision);
    for roadmap in course.roadmaps().iter().map(|it| &it.name) {
        let earlier = progress.kept_places.remove(roadmap).unwrap_or_default();
        let blocks = offered_blocks(course, progress, roadmap);
        let mut old = blocks.clone();
        for block in &mut old {
            let names = former
                .blocks_at(revision.unwrap_or(0))
                .filter(|it| it.roadmap == *roadmap && it.weeks == weeks(block));
            let names = names.flat_map(|it| {
                let own = if progress.languages.accepts(Language::Rust) {
                    &it.with_rust
                } else {
                    &it.without_rust
                };
                it.exercises.iter().chain(own)
            });
            block.exercises = names
                .filter_map(|it| course.exercise(it))
                .filter(|it| was_installed(it))
                .collect();
        }
        keep_places(course, &earlier, &mut old);
        let kept = compare(course, progress, &old, &blocks);
        if kept != KeptPlaces::default() {
            progress.kept_places.insert(roadmap.clone(), kept);
        }
    }
}

/// Works out what to keep, given the same blocks with their old and their new exercises.
fn compare(
    course: &Course,
    progress: &Progress,
    old: &[BlockExercises<'_>],
    new: &[BlockExercises<'_>],
) -> KeptPlaces {
    let is_finished = |block: &BlockExercises<'_>| {
        let Completion { done, total } = Completion::of(progress, block.exercises.iter().copied());
        let is_skipped = |it: &&Exercise| progress.is_skipped(&it.name);
        done == total && (done > 0 || block.exercises.iter().any(is_skipped))
    };
    // What the learner passed over in a finished block, such as a stage without its server, stays there.
    let behind = old
        .iter()
        .filter(|it| is_finished(it))
        .flat_map(|it| &it.exercises);
    let mut scheduled = old.iter().flat_map(|it| &it.exercises);
    let current = scheduled.find(|it| Some(&it.name) == progress.current.as_ref());
    let behind: HashSet<&String> = behind.chain(current).map(|it| &it.name).collect();
    let is_reached = |it: &Exercise| progress.is_done(&it.name) || behind.contains(&it.name);
    let ahead = old.iter().zip(new).filter(|(old, _)| !is_finished(old));
    let ahead = ahead.flat_map(|(old, new)| old.exercises.iter().chain(&new.exercises));
    let needed = with_prerequisites(course, progress, ahead.copied().collect());

    let (mut kept, mut postponed) = (KeptPlaces::default(), Vec::new());
    for (old, new) in old.iter().zip(new) {
        let mut first = Vec::from_iter(old.exercises.iter().copied().filter(|it| is_reached(it)));
        first.sort_by_key(|it| {
            progress
                .done
                .get(&it.name)
                .map_or(jiff::Timestamp::MAX, |done| done.at)
        });
        if is_finished(old) {
            let added = new
                .exercises
                .iter()
                .filter(|it| !is_reached(it) && !is_optional(progress, it));
            for &exercise in added {
                if needed.contains(&exercise.name) {
                    postponed.push(exercise);
                } else {
                    kept.optional.push(exercise.name.clone());
                }
            }
        } else {
            first.append(&mut postponed);
        }
        if !first.is_empty() {
            let names = first.iter().map(|it| it.name.clone());
            kept.blocks.insert(weeks(old).into(), names.collect());
        }
    }
    kept.optional
        .extend(postponed.iter().map(|it| it.name.clone()));
    kept
}

/// Returns the names of the pending exercises among `open`, and of everything that they build on.
fn with_prerequisites<'c>(
    course: &'c Course,
    progress: &Progress,
    mut open: Vec<&'c Exercise>,
) -> HashSet<&'c String> {
    let mut names = HashSet::new();
    while let Some(exercise) = open.pop() {
        if !progress.is_done(&exercise.name)
            && !is_optional(progress, exercise)
            && names.insert(&exercise.name)
        {
            open.extend(course.previous_stage(exercise));
            open.extend(
                exercise
                    .prerequisites
                    .iter()
                    .filter_map(|it| course.exercise(it)),
            );
        }
    }
    names
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::*;
    use crate::fixture::course;

    #[test]
    fn the_released_roadmaps_keep_their_finished_blocks() {
        let former = course().former_roadmaps().unwrap();
        let places = [("junior", 3), ("mid", 5), ("senior", 1)];
        for (revision, (roadmap, finished)) in
            (0..former.revision).flat_map(|it| places.map(|place| (it, place)))
        {
            let old = former
                .blocks_at(revision)
                .filter(|it| it.roadmap == roadmap);
            let old = old.map(|it| Vec::from_iter(it.with_rust.iter().chain(&it.exercises)));
            let old = Vec::from_iter(old);
            let current = old[finished][0];
            let mut progress = Progress::default();
            progress.set_roadmap(roadmap);
            progress.roadmap_revision = Some(revision);
            for name in old[..finished].concat() {
                progress.pass(name, Timestamp::UNIX_EPOCH, "ab");
            }
            progress.set_current(current);

            migrate(course(), &mut progress, &former, |_| true);
            let new = crate::blocks(course(), &progress, roadmap);
            for (old, new) in old.iter().zip(&new).take(finished) {
                let names = Vec::from_iter(new.exercises.iter().map(|it| &it.name));
                let is_finished = names.iter().all(|name| progress.is_done(name));
                assert!(
                    is_finished && names.len() >= old.len(),
                    "{roadmap}: {names:?}"
                );
            }
            assert_eq!(new[finished].exercises[0].name, *current);
        }
    }
}

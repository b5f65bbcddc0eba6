//! A roadmap's exercises as one learner gets them, in order and by block.

pub(crate) mod entry_stages;
pub mod migration;
pub mod outline;
pub mod reading;
pub mod selection;

use std::collections::HashSet;

use backlings_course::{BlockExercises, Course, Exercise, FULL_ROADMAP, Filter, Roadmap};
use backlings_progress::{FirstProject, KeptPlaces, Progress};

use crate::inclusion::{is_optional_on, is_required_on};
use crate::{is_for_other_learners, is_optional};

/// Returns [`roadmap_order`] without the [optional](is_optional) exercises.
pub fn roadmap_exercises<'c>(course: &'c Course, progress: &Progress) -> Vec<&'c Exercise> {
    let mut exercises = roadmap_order(course, progress);
    exercises.retain(|exercise| !is_optional(progress, exercise));
    exercises
}

/// Returns the exercises that make up a roadmap's total, which only depends on the learner's languages.
/// The warm-up isn't among them, and neither are the stages that putting a project first adds.
pub fn counted_exercises<'c>(
    course: &'c Course,
    progress: &Progress,
    roadmap: &str,
) -> Vec<&'c Exercise> {
    let mut exercises = offered_exercises(course, progress, roadmap);
    exercises.retain(|exercise| is_required_on(roadmap, progress, exercise));
    exercises
}

/// Returns the roadmaps in the order in which they are offered to a new learner. The full course is
/// last, because beginners are better served by a focused roadmap.
pub fn offered_roadmaps(course: &Course) -> Vec<&Roadmap> {
    let mut roadmaps = Vec::from_iter(course.roadmaps());
    roadmaps.sort_by_key(|roadmap| roadmap.name == FULL_ROADMAP);
    roadmaps
}

/// Returns the name of the course's main project.
pub fn main_project(course: &Course) -> Option<&str> {
    course.projects().first().map(|it| it.name.as_str())
}

/// Returns the name of the project that the learner has put before their roadmap.
pub fn first_project<'c>(course: &'c Course, progress: &Progress) -> Option<&'c str> {
    let mut names = course.projects().iter().map(|it| it.name.as_str());
    match progress.first_project.as_ref()? {
        FirstProject::Main => main_project(course),
        FirstProject::Named(name) => names.find(|it| it == name),
    }
}

/// Returns whether an exercise is a stage of the [`first_project`]. Projects without a description
/// come first along with the main one, because that is what courses from before release 0.12 expect.
pub fn comes_first(course: &Course, progress: &Progress, exercise: &Exercise) -> bool {
    let Some(project) = course.project_of(exercise) else {
        return false;
    };
    let is_first = first_project(course, progress) == Some(&project.name)
        || (progress.first_project == Some(FirstProject::Main) && project.about.is_empty());
    is_first && exercise.is_stage()
}

/// Returns the warm-up if the learner has accepted it, the project that they have put first, and
/// then the rest of their roadmap. Skipped and optional exercises are included.
pub fn roadmap_order<'c>(course: &'c Course, progress: &Progress) -> Vec<&'c Exercise> {
    let mut order = Vec::new();
    if progress.warm_up {
        order.extend(course.warm_up_exercises());
    }

    let is_first = |exercise: &&Exercise| comes_first(course, progress, exercise);
    order.extend(course.exercises().iter().filter(is_first));

    let roadmap = offered_exercises(course, progress, progress.roadmap());
    order.extend(roadmap.into_iter().filter(|exercise| !is_first(exercise)));
    order
}

/// Returns the ids of the topics in a roadmap's blocks that don't count for this learner, because
/// they only make up for missing design exercises.
pub fn suggested_topics<'c>(
    course: &'c Course,
    progress: &Progress,
    roadmap: &str,
) -> &'c [String] {
    match course.roadmap(roadmap) {
        Some(it) if progress.languages.base().has_design_exercises() => &it.without_rust,
        _ => &[],
    }
}

/// Makes `roadmap=` in a filter select what the roadmap has for this learner.
pub fn for_learner(filter: Filter, progress: &Progress) -> Filter {
    filter.for_learner(progress.languages.base().has_design_exercises())
}

/// Returns a roadmap's exercises by block for this learner, including the optional ones. The
/// warm-up is opt-in, so it isn't part of any block.
pub(crate) fn offered_blocks<'c>(
    course: &'c Course,
    progress: &Progress,
    roadmap: &str,
) -> Vec<BlockExercises<'c>> {
    let mut blocks = course.all_exercises_by_block(roadmap);
    let suggested = suggested_topics(course, progress, roadmap);
    for block in &mut blocks {
        block.exercises.retain(|it| {
            !suggested.contains(&course.topic(it).id)
                && !course.is_warm_up(it)
                && !is_for_other_learners(progress, it)
        });
    }
    if let Some(kept) = progress.kept_places.get(roadmap) {
        keep_places(course, kept, &mut blocks);
    }
    blocks
}

/// Returns the exercises of [`offered_blocks`] in order. An unknown roadmap has the whole course.
pub fn offered_exercises<'c>(
    course: &'c Course,
    progress: &Progress,
    roadmap: &str,
) -> Vec<&'c Exercise> {
    if course.roadmap(roadmap).is_none() {
        let all = course.exercises().iter();
        return all.filter(|it| !course.is_warm_up(it)).collect();
    }
    let blocks = offered_blocks(course, progress, roadmap).into_iter();
    blocks.flat_map(|block| block.exercises).collect()
}

/// Returns a roadmap's exercises by block, without the [optional](is_optional) ones.
pub fn blocks<'c>(
    course: &'c Course,
    progress: &Progress,
    roadmap: &str,
) -> Vec<BlockExercises<'c>> {
    let mut blocks = offered_blocks(course, progress, roadmap);
    for block in &mut blocks {
        block
            .exercises
            .retain(|it| !is_optional_on(roadmap, progress, it));
    }
    blocks
}

/// Returns whether the learner's roadmap has an exercise, even if it is skipped.
pub fn is_in_roadmap(course: &Course, progress: &Progress, exercise: &Exercise) -> bool {
    let exercises = roadmap_exercises(course, progress);
    exercises.iter().any(|it| it.name == exercise.name)
}

/// Rearranges a roadmap's blocks for a learner who keeps these places.
pub(crate) fn keep_places<'c>(
    course: &'c Course,
    kept: &KeptPlaces,
    blocks: &mut [BlockExercises<'c>],
) {
    let first = |block: &BlockExercises<'_>| kept.blocks.get(weeks(block)).into_iter().flatten();
    let find = |name: &String| course.exercise(name);
    let moved = blocks.iter().flat_map(first).chain(&kept.optional);
    let moved: HashSet<&String> = moved.filter_map(find).map(|it| &it.name).collect();
    for block in blocks {
        block.exercises.retain(|it| !moved.contains(&it.name));
        block.exercises.splice(0..0, first(block).filter_map(find));
    }
}

pub(crate) fn weeks<'c>(block: &BlockExercises<'c>) -> &'c str {
    block.block.map_or("", |it| &it.weeks)
}

#[cfg(test)]
mod tests;

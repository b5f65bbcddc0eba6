//! Keeps a learner's place when the course rearranges a roadmap.
//!
//! Their passes and their current exercise stay in the blocks where they were, a finished block
//! gains no work, a block that is underway keeps its exercises, and nothing that was ahead of them
//! moves behind them. Everything else follows the new roadmap.

use std::collections::HashSet;

use backlings_course::{Block, BlockExercises, Course, Exercise, FormerRoadmaps, Language};
use backlings_progress::{KeptPlaces, Progress};
use jiff::Timestamp;

use super::{keep_places, offered_blocks, weeks};
use crate::inclusion::{is_for_other_learners, is_included, is_optional};

/// Adapts the progress to the current roadmaps. `was_offered` rules out the exercises that the
/// learner has never had, because of their languages or an even earlier release.
pub fn migrate(
    course: &Course,
    progress: &mut Progress,
    former: &FormerRoadmaps,
    was_offered: impl Fn(&Exercise) -> bool,
) {
    let revision = progress.roadmap_revision;
    progress.roadmap_revision = Some(former.revision);
    log::info!(
        "migrating the roadmaps from revision {revision:?} to {}",
        former.revision
    );

    for roadmap in course.roadmaps().iter().map(|it| &it.name) {
        let previous_places = progress.kept_places.remove(roadmap).unwrap_or_default();
        let new_blocks = offered_blocks(course, progress, roadmap);

        // Rebuild the blocks as the learner knew them.
        let mut old_blocks = new_blocks.clone();
        for block in &mut old_blocks {
            let mut names = Vec::new();
            for former_block in former.blocks_at(revision.unwrap_or(0)) {
                let is_same_block =
                    former_block.roadmap == *roadmap && former_block.weeks == weeks(block);
                if !is_same_block {
                    continue;
                }
                names.extend(&former_block.exercises);
                if progress.languages.accepts(Language::Rust) {
                    names.extend(&former_block.with_rust);
                } else {
                    names.extend(&former_block.without_rust);
                }
            }
            block.exercises = names
                .into_iter()
                .filter_map(|name| course.exercise(name))
                .filter(|exercise| was_offered(exercise) || is_only_read(progress, exercise))
                .collect();
        }
        keep_places(course, &previous_places, &mut old_blocks);

        let current_index = if *roadmap == progress.roadmap() {
            current_block(progress, &old_blocks)
        } else {
            0
        };
        let places = places_to_keep(course, progress, &old_blocks, &new_blocks, current_index);
        if places != KeptPlaces::default() {
            log::debug!("roadmap {roadmap} keeps {places:?}");
            progress.kept_places.insert(roadmap.clone(), places);
        }
    }
}

/// Returns whether an exercise only leaves its chapter on the learner's roadmap.
fn is_only_read(progress: &Progress, exercise: &Exercise) -> bool {
    is_optional(progress, exercise) && !is_for_other_learners(progress, exercise)
}

/// Returns the index of the block that the learner is in. That is the one with their current exercise,
/// unless they have gone back to a finished block, for example for a review.
fn current_block(progress: &Progress, blocks: &[BlockExercises<'_>]) -> usize {
    let current = progress.current.as_deref().unwrap_or_default();
    let with_current = blocks.iter().position(|block| has(block, current));
    let first_unfinished = blocks
        .iter()
        .position(|block| !is_finished(progress, block));

    with_current.max(first_unfinished).unwrap_or(0)
}

fn has(block: &BlockExercises<'_>, name: &str) -> bool {
    block.exercises.iter().any(|it| it.name == name)
}

fn is_finished(progress: &Progress, block: &BlockExercises<'_>) -> bool {
    let mut has_begun = false;
    for exercise in &block.exercises {
        let is_done = progress.is_done(&exercise.name);
        if !is_done && is_included(progress, exercise) {
            return false;
        }
        has_begun |= is_done || progress.is_skipped(&exercise.name);
    }
    has_begun
}

/// Returns whether the learner is at least half a week into a block. Its weeks and due dates are equal
/// shares of its work, so changing that work would move them to another week, or behind their schedule.
fn is_underway(progress: &Progress, block: &BlockExercises<'_>) -> bool {
    let Some(weeks) = block.block.and_then(Block::span) else {
        return false;
    };

    let mut total_minutes = 0;
    let mut minutes_behind = 0;
    for exercise in &block.exercises {
        if !is_optional(progress, exercise) {
            total_minutes += exercise.minutes;
        }
        if progress.is_done(&exercise.name) || progress.is_skipped(&exercise.name) {
            minutes_behind += exercise.minutes;
        }
    }

    let half_weeks = 2 * weeks.count() as u32;
    minutes_behind > 0 && minutes_behind * half_weeks >= total_minutes
}

/// Works out what to keep, given the same blocks with their old and their new exercises, and the
/// index of the one that the learner is in.
fn places_to_keep(
    course: &Course,
    progress: &Progress,
    old: &[BlockExercises<'_>],
    new: &[BlockExercises<'_>],
    current_index: usize,
) -> KeptPlaces {
    let finished: Vec<bool> = old
        .iter()
        .map(|block| is_finished(progress, block))
        .collect();
    let is_kept = |index: usize| {
        finished[index] || (index <= current_index && is_underway(progress, &old[index]))
    };

    // The exercises that each block starts with.
    let mut leading_names = Vec::new();
    // The exercises that each block had or has now, and those that they build on.
    let mut needed_names = Vec::new();
    for (index, (old, new)) in old.iter().zip(new).enumerate() {
        leading_names.push(reached(progress, old, is_kept(index)));

        let mut exercises = old.exercises.clone();
        if !is_kept(index) {
            exercises.extend(&new.exercises);
        }
        needed_names.push(with_prerequisites(course, progress, exercises));
    }
    let staying_names: HashSet<String> = leading_names.iter().flatten().cloned().collect();
    let open_blocks: Vec<usize> = (0..old.len()).filter(|&index| !finished[index]).collect();

    let mut places = KeptPlaces::default();
    for (index, block) in new.iter().enumerate() {
        for exercise in &block.exercises {
            let name = &exercise.name;
            if staying_names.contains(name) || progress.is_done(name) {
                continue;
            }

            // A block that keeps its exercises also needs whatever they now build on.
            let needs_it = |block: usize| needed_names[block].contains(name);
            let kept_in_need = (current_index..index).find(|&it| is_kept(it) && needs_it(it));
            let index = kept_in_need.unwrap_or(index);

            // An exercise that was ahead of the learner must not move behind them.
            let was_ahead = old[current_index..].iter().any(|block| has(block, name));
            let earliest = if was_ahead {
                index.max(current_index)
            } else {
                index
            };
            let can_follow_new_roadmap = earliest == index && !is_kept(index);
            if can_follow_new_roadmap {
                continue;
            }

            // Nothing requires an optional exercise, but its chapter has to stay where it was.
            if is_optional(progress, exercise) {
                if let Some(block) = old.iter().position(|block| has(block, name)) {
                    leading_names[block].push(name.clone());
                }
                continue;
            }

            match destination(&open_blocks, earliest, needs_it) {
                Some(block) => {
                    let names = &mut leading_names[block];
                    names.insert(place_for(course, progress, names, name), name.clone());
                }
                None => places.optional.push(name.clone()),
            }
        }
    }

    for (block, names) in old.iter().zip(leading_names) {
        if !names.is_empty() {
            places.blocks.insert(weeks(block).into(), names);
        }
    }
    places
}

/// Returns the first open block from `earliest` on that needs an exercise. If only earlier open blocks
/// need it, returns the next open one, and if none does, `None`.
fn destination(
    open_blocks: &[usize],
    earliest: usize,
    needs_it: impl Fn(usize) -> bool,
) -> Option<usize> {
    if !open_blocks.iter().any(|block| needs_it(*block)) {
        return None;
    }

    let mut later_blocks = open_blocks.to_vec();
    later_blocks.retain(|block| *block >= earliest);
    let first_in_need = later_blocks.iter().find(|block| needs_it(**block));
    first_in_need.or(later_blocks.first()).copied()
}

/// Returns where an exercise joins a block: before the first one that builds on it, other than the
/// current exercise, or else at the end.
fn place_for(course: &Course, progress: &Progress, names: &[String], joining: &String) -> usize {
    let builds_on_it = |name: &String| {
        let exercise = Vec::from_iter(course.exercise(name));
        progress.current.as_ref() != Some(name)
            && with_prerequisites(course, progress, exercise).contains(joining)
    };
    names.iter().position(builds_on_it).unwrap_or(names.len())
}

/// Returns the names of the exercises that stay in an old block. Unless it is kept whole, those are
/// the learner's passes in their order, and then the current exercise.
fn reached(progress: &Progress, block: &BlockExercises<'_>, is_kept: bool) -> Vec<String> {
    let mut names: Vec<_> = block.exercises.iter().map(|it| it.name.clone()).collect();
    if is_kept {
        return names;
    }

    names.retain(|name| progress.is_done(name) || progress.current.as_ref() == Some(name));
    names.sort_by_key(|name| progress.done.get(name).map_or(Timestamp::MAX, |it| it.at));
    names
}

/// Returns the names of the pending exercises among `stack`, and of everything that they build on.
fn with_prerequisites<'c>(
    course: &'c Course,
    progress: &Progress,
    mut stack: Vec<&'c Exercise>,
) -> HashSet<&'c String> {
    let mut names = HashSet::new();
    while let Some(exercise) = stack.pop() {
        let is_pending = !progress.is_done(&exercise.name) && !is_optional(progress, exercise);
        if !is_pending || names.contains(&exercise.name) {
            continue;
        }

        names.insert(&exercise.name);
        stack.extend(course.previous_stage(exercise));
        for name in &exercise.prerequisites {
            stack.extend(course.exercise(name));
        }
    }
    names
}

#[cfg(test)]
mod tests {
    use std::sync::LazyLock;

    use super::*;
    use crate::fixture::{course, course_in, learner};
    use crate::{Sequence, roadmap_exercises};

    /// The revision of release 0.14's roadmaps.
    const BEFORE_EARLY_PROJECTS: u32 = 2;

    static FORMER: LazyLock<FormerRoadmaps> = LazyLock::new(|| course().former_roadmaps().unwrap());

    fn former_order(roadmap: &str) -> Vec<String> {
        let blocks = FORMER.blocks_at(BEFORE_EARLY_PROJECTS);
        let own = blocks.filter(|it| it.roadmap == roadmap);
        own.flat_map(|it| it.exercises.clone()).collect()
    }

    fn learner_at(language: Language, roadmap: &str, done: &[String], current: &str) -> Progress {
        let mut progress = learner(&[language]);
        progress.set_roadmap(roadmap);
        progress.roadmap_revision = Some(BEFORE_EARLY_PROJECTS);
        for name in done {
            progress.pass(name, Timestamp::UNIX_EPOCH, "ab");
        }
        progress.set_current(current);
        progress
    }

    /// Upgrades a learner at `order[at]` who has passed `order[left_out..at]`.
    fn check_upgrade(
        language: Language,
        roadmap: &str,
        order: &[String],
        left_out: usize,
        at: usize,
    ) {
        let course = course_in(language);
        let current = &order[at];
        let label = format!("{roadmap} in {language} at {current}, without {left_out}");
        let mut progress = learner_at(language, roadmap, &order[left_out..at], current);
        progress.parts.insert(current.clone(), 1);
        let before = progress.clone();

        migrate(course, &mut progress, &FORMER, |_| true);
        assert_eq!(progress.done, before.done, "{label}");
        assert_eq!(progress.parts, before.parts, "{label}");
        assert_eq!(progress.current, before.current, "{label}");

        let exercises = roadmap_exercises(course, &progress);
        let position = |name: &String| exercises.iter().position(|it| it.name == *name);
        let required = course.exercises_in_order(roadmap);
        let is_still_required = |name: &&String| required.iter().any(|it| it.name == **name);
        for name in order[at + 1..].iter().filter(is_still_required) {
            assert!(position(name) > position(current), "{label}: {name}");
        }
        for exercise in exercises
            .iter()
            .skip_while(|it| it.name != *current)
            .skip(1)
        {
            let previous = course.previous_stage(exercise).map(|it| &it.name);
            for needed in exercise.prerequisites.iter().chain(previous) {
                let is_earlier = position(needed) < position(&exercise.name);
                assert!(is_earlier, "{label}: {} needs {needed}", exercise.name);
            }
        }
    }

    #[test]
    fn whatever_was_ahead_of_a_learner_stays_ahead_and_in_a_workable_order() {
        // Before, inside and after the steps that moved.
        const PLACES: [&str; 10] = [
            "ring_owner",
            "conduit_health",
            "chat_broadcast",
            "jwt_hs256",
            "conduit_database",
            "sql_ranking",
            "coin_ways",
            "conduit_postgres",
            "respd_protocol",
            "gateway_retries",
        ];

        for language in Language::FOR_EXERCISES {
            let course = course_in(language);
            let fresh = learner(&[language]);
            for roadmap in ["junior", "mid"] {
                let mut order = former_order(roadmap);
                order.retain(|name| !is_optional(&fresh, course.exercise(name).unwrap()));

                for (at, name) in order.iter().enumerate() {
                    if PLACES.contains(&name.as_str()) {
                        check_upgrade(language, roadmap, &order, 0, at);
                        check_upgrade(language, roadmap, &order, 1, at);
                    }
                }
            }
        }
    }

    #[test]
    fn a_project_that_moved_into_finished_weeks_waits_where_it_was() {
        let order = former_order("mid");
        let at = order
            .iter()
            .position(|it| it == "twitter_home_timeline")
            .unwrap();
        let mut progress = learner_at(Language::Rust, "mid", &order[..at], &order[at]);

        migrate(course(), &mut progress, &FORMER, |_| true);

        let blocks = crate::blocks(course(), &progress, "mid");
        let block = blocks.iter().find(|it| has(it, "respd_protocol")).unwrap();
        assert_eq!(weeks(block), "9-10");
    }

    #[test]
    fn a_project_that_was_added_to_finished_weeks_starts_at_its_first_stage() {
        const BEFORE_PARCELS: u32 = 3;
        const CURRENT: &str = "obs_tracer";

        let old_blocks = FORMER.blocks_at(BEFORE_PARCELS);
        let done: Vec<String> = old_blocks
            .filter(|block| block.roadmap == "senior")
            .flat_map(|block| block.exercises.clone())
            .take_while(|name| name != CURRENT)
            .collect();

        for language in Language::FOR_EXERCISES {
            let course = course_in(language);
            let mut progress = learner_at(language, "senior", &done, CURRENT);
            progress.roadmap_revision = Some(BEFORE_PARCELS);

            migrate(course, &mut progress, &FORMER, |_| true);

            let mut pending = roadmap_exercises(course, &progress);
            pending.retain(|it| !progress.is_done(&it.name));
            assert_eq!(pending[0].name, CURRENT, "{language}");

            pending.retain(|it| it.project() == Some("parcels"));
            let stages = Vec::from_iter(pending.iter().map(|it| &it.name));
            let expected = course.stages("parcels").into_iter().map(|it| &it.name);
            assert_eq!(stages, Vec::from_iter(expected), "{language}");
        }
    }

    #[test]
    fn a_learner_who_has_just_begun_gets_the_project_early() {
        let order = former_order("junior");
        let mut progress = learner_at(Language::Python, "junior", &order[..5], &order[5]);
        let course = course_in(Language::Python);

        migrate(course, &mut progress, &FORMER, |_| true);

        let sequence = Sequence::of(course, &progress);
        assert_eq!(
            sequence.next(Some(&order[5])).unwrap().exercise,
            "conduit_health"
        );
    }

    #[test]
    fn a_chapter_without_an_exercise_stays_before_the_stage_that_it_leads_to() {
        const RELEASE_0_18: u32 = 5;
        const CURRENT: &str = "first_schema";

        let course = course_in(Language::Python);
        let fresh = learner(&[Language::Python]);
        let is_offered = |exercise: &Exercise| !is_optional(&fresh, exercise);
        let done: Vec<String> = FORMER
            .blocks_at(RELEASE_0_18)
            .flat_map(|block| block.exercises.clone())
            .take_while(|name| name != CURRENT)
            .filter(|name| is_offered(course.exercise(name).unwrap()))
            .collect();
        let mut progress = learner_at(Language::Python, "junior", &done, CURRENT);
        progress.roadmap_revision = Some(RELEASE_0_18);

        migrate(course, &mut progress, &FORMER, is_offered);

        let stage = course.exercise("conduit_tokens").unwrap();
        let chapters = crate::reading::leading_to(course, &progress, stage);
        assert_eq!(
            Vec::from_iter(chapters.iter().map(|it| &it.id)),
            ["api_login"]
        );
    }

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

//! The chapters that stay on a roadmap as reading, because all of their exercises are left out or
//! [optional](crate::is_optional) for this learner, and the reading that leads up to an exercise.

use std::collections::HashSet;

use backlings_course::language_tabs::{Passage, passages};
use backlings_course::{Block, BlockExercises, BlockStep, Course, Exercise, Language, Section};
use backlings_progress::{InterviewPlan, Progress, Task, TaskKind};

use super::offered_blocks;
use super::outline::skipped_chapters;
use crate::inclusion::{is_chapter_for, is_optional_on};
use crate::{comes_first, is_for_other_learners, is_skipped, today};

/// Something to do on a roadmap.
#[derive(Clone, Copy, Debug)]
pub enum Step<'c> {
    Exercise(&'c Exercise),
    Reading(&'c Section),
}

/// The steps of one block.
#[derive(Debug)]
pub struct BlockSteps<'c> {
    /// The block, or `None` for the topics that are studied throughout the roadmap.
    pub block: Option<&'c Block>,
    pub steps: Vec<Step<'c>>,
}

impl<'c> Step<'c> {
    /// Returns the section, if this step is reading.
    pub fn reading(self) -> Option<&'c Section> {
        match self {
            Self::Reading(section) => Some(section),
            Self::Exercise(_) => None,
        }
    }

    fn section(self, course: &'c Course) -> Option<&'c Section> {
        match self {
            Self::Reading(section) => Some(section),
            Self::Exercise(exercise) => course.section_of(exercise),
        }
    }
}

/// Returns the same blocks as [`crate::blocks`], with each chapter in the place of its exercises if
/// none of them is left.
pub fn steps<'c>(course: &'c Course, progress: &Progress, roadmap: &str) -> Vec<BlockSteps<'c>> {
    let blocks = offered_blocks(course, progress, roadmap);
    let listed_chapters = listed_chapters(&blocks);
    // A chapter appears only once, and a required exercise brings its own.
    let mut covered_chapters = chapters_of_required_exercises(course, progress, roadmap, &blocks);

    let mut block_steps = Vec::new();
    for entry in &blocks {
        let mut steps = Vec::new();
        for step in candidate_steps(course, progress, entry) {
            if let Step::Exercise(exercise) = step
                && !is_optional_on(roadmap, progress, exercise)
            {
                steps.push(step);
            } else if let Some(section) = chapter_to_read(course, progress, step, &listed_chapters)
                && !covered_chapters.contains(section.id.as_str())
            {
                covered_chapters.insert(&section.id);
                steps.push(Step::Reading(section));
            }
        }

        block_steps.push(BlockSteps {
            block: entry.block,
            steps,
        });
    }
    block_steps
}

/// Returns the IDs of the chapters that the blocks list as steps of their own.
fn listed_chapters<'c>(blocks: &[BlockExercises<'c>]) -> HashSet<&'c str> {
    blocks
        .iter()
        .filter_map(|entry| entry.block)
        .flat_map(|block| &block.steps)
        .filter_map(BlockStep::chapter)
        .collect()
}

/// Returns the IDs of the chapters that have an exercise that isn't optional for the learner.
fn chapters_of_required_exercises<'c>(
    course: &'c Course,
    progress: &Progress,
    roadmap: &str,
    blocks: &[BlockExercises<'c>],
) -> HashSet<&'c str> {
    blocks
        .iter()
        .flat_map(|block| &block.exercises)
        .filter(|exercise| !is_optional_on(roadmap, progress, exercise))
        .filter_map(|exercise| course.section_of(exercise))
        .map(|section| section.id.as_str())
        .collect()
}

/// Returns a block's exercises and chapters in order, whether or not they suit the learner.
fn candidate_steps<'c>(
    course: &'c Course,
    progress: &Progress,
    entry: &BlockExercises<'c>,
) -> Vec<Step<'c>> {
    let mut steps: Vec<_> = entry
        .exercises
        .iter()
        .copied()
        .map(Step::Exercise)
        .collect();
    if let Some(block) = entry.block {
        insert_chapters(course, progress, block, &mut steps);
    }
    steps
}

/// Returns the chapter for a reading step or an optional exercise. An exercise leaves none if its chapter
/// is listed as a step elsewhere.
fn chapter_to_read<'c>(
    course: &'c Course,
    progress: &Progress,
    step: Step<'c>,
    listed_chapters: &HashSet<&str>,
) -> Option<&'c Section> {
    let id = step.section(course)?.id.as_str();
    if matches!(step, Step::Exercise(_)) && listed_chapters.contains(id) {
        return None;
    }
    useful_chapter(course, progress, id)
}

/// Returns a section if it has a chapter that suits the learner's languages.
fn useful_chapter<'c>(course: &'c Course, progress: &Progress, id: &str) -> Option<&'c Section> {
    let (topic, section) = course.section(id)?;
    let is_useful = is_chapter_for(section, progress.languages.accepted())
        && course.bundle().contains(&section.chapter_path(topic));
    is_useful.then_some(section)
}

/// Adds the chapters that a block lists as steps. A block of sections gets the chapters of the
/// exercises that it leaves out.
fn insert_chapters<'c>(
    course: &'c Course,
    progress: &Progress,
    block: &Block,
    steps: &mut Vec<Step<'c>>,
) {
    let chapters: Vec<&Section> = if block.steps.is_empty() {
        block
            .except
            .iter()
            .filter(|name| !progress.is_done(name))
            .filter_map(|name| course.exercise(name))
            .filter(|exercise| !is_for_other_learners(progress, exercise))
            .filter_map(|exercise| course.section_of(exercise))
            .collect()
    } else {
        block
            .steps
            .iter()
            .filter_map(BlockStep::chapter)
            .filter_map(|id| course.section(id))
            .map(|(_, section)| section)
            .collect()
    };

    let position = |step: Step<'c>| position_in_block(course, block, step);
    for chapter in chapters.into_iter().map(Step::Reading) {
        let chapter_position = position(chapter);
        let predecessor = steps
            .iter()
            .rposition(|step| position(*step) < chapter_position);
        let index = predecessor.map_or(0, |index| index + 1);
        steps.insert(index, chapter);
    }
}

/// Returns the index of a step among those that a block lists, or of its section in a block of sections.
fn position_in_block<'c>(course: &'c Course, block: &Block, step: Step<'c>) -> Option<usize> {
    if block.steps.is_empty() {
        let section = step.section(course)?;
        return block.sections.iter().position(|id| *id == section.id);
    }

    block.steps.iter().position(|block_step| match step {
        Step::Exercise(exercise) => block_step.exercise() == Some(&exercise.name),
        Step::Reading(section) => block_step.chapter() == Some(&section.id),
    })
}

/// Returns whether an exercise builds on a chapter, as opposed to merely following it. Either it
/// has a prerequisite from that chapter, or its own chapter needs one of that chapter's terms.
pub fn builds_on(course: &Course, exercise: &Exercise, chapter: &Section) -> bool {
    let mut terms = course
        .section_of(exercise)
        .into_iter()
        .flat_map(|it| &it.needs);
    terms.any(|it| chapter.explains.contains(it))
        || chapter
            .exercises()
            .any(|it| exercise.prerequisites.contains(it))
}

/// Returns how long each block's chapters take to read, including those of its exercises. A chapter
/// counts in the first block that has it.
pub fn minutes(course: &Course, progress: &Progress, roadmap: &str) -> Vec<u32> {
    minutes_of(course, progress, &steps(course, progress, roadmap))
}

/// Like [`minutes`], for a caller that already has the roadmap's [`steps`].
pub fn minutes_of(course: &Course, progress: &Progress, blocks: &[BlockSteps<'_>]) -> Vec<u32> {
    let mut counted = HashSet::new();
    let each = blocks.iter().map(|block| {
        let kept = block.steps.iter().filter(|step| match step {
            Step::Exercise(it) => !is_skipped(progress, it),
            Step::Reading(section) => !is_section_skipped(progress, section),
        });
        let sections = kept.filter_map(|step| step.section(course));
        sections
            .filter(|it| counted.insert(&it.id))
            .map(|it| it.minutes)
            .sum()
    });
    each.collect()
}

pub(crate) fn is_section_skipped(progress: &Progress, section: &Section) -> bool {
    section.exercises().all(|name| progress.is_skipped(name))
}

/// Returns the steps of the learner's own roadmap.
fn own_steps<'c>(course: &'c Course, progress: &Progress) -> Vec<Step<'c>> {
    let blocks = steps(course, progress, progress.roadmap()).into_iter();
    blocks.flat_map(|block| block.steps).collect()
}

/// Returns whether a section is reading on the learner's roadmap, and they haven't read it yet.
pub fn is_unread(course: &Course, progress: &Progress, section: &str) -> bool {
    !progress.read.contains(section) && is_reading(course, progress, section)
}

/// Returns whether the learner's roadmap has a section's chapter, but none of its exercises.
pub(crate) fn is_reading(course: &Course, progress: &Progress, section: &str) -> bool {
    let mut steps = own_steps(course, progress).into_iter();
    steps.any(|step| step.reading().is_some_and(|it| it.id == section))
}

/// Returns the unread chapters between an exercise and the one before it on the learner's roadmap.
/// The last exercise also gets those that follow it. An interview plan has its own reading.
pub fn leading_to<'c>(
    course: &'c Course,
    progress: &Progress,
    exercise: &Exercise,
) -> Vec<&'c Section> {
    if let Some(plan) = progress.active_interview_plan(today()) {
        return planned_before(course, plan, exercise);
    }

    // The learner doesn't stop at every exercise, and the chapters carry over to the next stop.
    let is_stop = |it: &Exercise| !is_skipped(progress, it) && !comes_first(course, progress, it);
    let skipped_chapters = skipped_chapters(course, progress);
    let is_to_read = |section: &Section| {
        !progress.read.contains(&section.id)
            && !is_section_skipped(progress, section)
            && !skipped_chapters.contains(section.id.as_str())
    };

    let mut chapters_before = Vec::new();
    let mut chapters_after = Vec::new();
    let mut has_reached_exercise = false;
    for step in own_steps(course, progress) {
        match step {
            Step::Reading(section) if is_to_read(section) => {
                if has_reached_exercise {
                    chapters_after.push(section);
                } else {
                    chapters_before.push(section);
                }
            }
            Step::Exercise(stop) if is_stop(stop) => {
                if has_reached_exercise {
                    return chapters_before;
                }
                has_reached_exercise = stop.name == exercise.name;
                if !has_reached_exercise {
                    chapters_before.clear();
                }
            }
            Step::Reading(_) | Step::Exercise(_) => {}
        }
    }

    if has_reached_exercise {
        [chapters_before, chapters_after].concat()
    } else {
        Vec::new()
    }
}

/// Returns the unread chapters that a plan has between an exercise and the one before it.
fn planned_before<'c>(
    course: &'c Course,
    plan: &InterviewPlan,
    exercise: &Exercise,
) -> Vec<&'c Section> {
    let is_own = |task: &Task| task.exercise() == Some(&exercise.name);
    let mut stretches = plan.tasks.split_inclusive(|task| task.exercise().is_some());
    let stretch = stretches.find(|tasks| tasks.last().is_some_and(is_own));
    let tasks = stretch.into_iter().flatten();
    let tasks = tasks.filter(|task| task.kind == TaskKind::Reading || is_own(task));
    // Watch mode offers an exercise's own chapter separately.
    let own = course.section_of(exercise).map(|section| &section.id);
    let ids = tasks.flat_map(|task| &task.chapters);
    let ids = ids.filter(|id| !plan.read.contains(*id) && Some(*id) != own);
    ids.filter_map(|id| Some(course.section(id)?.1)).collect()
}

/// Returns the language in which to show a chapter, or `None` for all of them. That is the language
/// of the exercise that the learner reads it for, if there is one.
pub fn language(
    course: &Course,
    progress: &Progress,
    section: &Section,
    exercise: Option<&Exercise>,
) -> Option<Language> {
    if let Some(exercise) = exercise
        && exercise.language() != Language::Any
    {
        return Some(exercise.language());
    }

    let has_exercises_only_in = |language: Language| {
        let exercises = section.core.iter().filter_map(|name| course.exercise(name));
        let mut versions = exercises.filter_map(|it| progress.languages.version_of(it));
        versions.all(|it| it == language || it == Language::Any)
    };

    let preferred = progress.languages.first();
    if has_passage_in(course, section, preferred) && has_exercises_only_in(preferred) {
        return Some(preferred);
    }

    let base = progress.languages.base();
    has_exercises_only_in(base).then_some(base)
}

fn has_passage_in(course: &Course, section: &Section, language: Language) -> bool {
    let found = course.section(&section.id);
    let chapter = found.and_then(|(topic, _)| course.chapter(topic, section).ok()?);
    passages(&chapter.unwrap_or_default()).iter().any(|passage| {
        matches!(passage, Passage::Tabs(tabs) if tabs.iter().any(|it| it.language == language))
    })
}

//! Roadmaps, which select exercises from a course and arrange them by week.

pub mod former;
pub mod steps;
mod warm_up;

use std::collections::HashSet;
use std::ops::RangeInclusive;

use backlings_base::sync::lock;
use serde::Deserialize;

use self::steps::BlockStep;
use super::{Course, Exercise, FULL_ROADMAP, Filter, Topic};
use crate::filter::matches_any;

/// An ordered selection of a course's exercises.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Roadmap {
    /// The name used on the command line.
    pub name: String,
    /// The display title.
    pub title: String,
    /// The intended experience level, such as "0-2 years".
    #[serde(default)]
    pub experience: String,
    /// The learning goal.
    pub goal: String,
    /// The jobs it prepares the learner for.
    #[serde(default)]
    pub readiness: String,
    /// The prerequisite roadmap, whose terms the learner is expected to know.
    #[serde(default)]
    pub after: String,
    /// The ids of topics to study throughout the roadmap. Their exercises are ordered last.
    #[serde(default)]
    pub beside: Vec<String>,
    /// The ids of the sections to include from those topics. If empty, all their exercises are
    /// included.
    #[serde(default)]
    pub beside_sections: Vec<String>,
    /// The ids of topics that are suggested alongside the roadmap but don't count toward it.
    #[serde(default)]
    pub optional: Vec<String>,
    /// The ids of topics in its blocks that only count for learners who don't write Rust. For the
    /// others, they are suggestions.
    #[serde(default)]
    pub without_rust: Vec<String>,
    /// The phases, in order.
    #[serde(rename = "phase")]
    pub phases: Vec<Phase>,
}

/// A titled group of blocks.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Phase {
    /// The display title.
    pub title: String,
    /// The blocks, in order.
    #[serde(rename = "block")]
    pub blocks: Vec<Block>,
}

/// A span of weeks in a roadmap.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Block {
    /// The weeks, counted from 1, such as "5-6". Empty if the block is unscheduled.
    pub weeks: String,
    /// The subject of these weeks, in a few words.
    pub theme: String,
    /// One sentence on why that subject matters.
    pub why: String,
    /// The ids of the topics to work on, in order.
    pub topics: Vec<String>,
    /// Filters that select exercises from those topics. If empty, all are selected.
    pub exercises: Vec<String>,
    /// An alternative to filters: the ids of the sections whose core exercises are selected, in
    /// order.
    pub sections: Vec<String>,
    /// Exercises to include even though their section lists them under `deeper`.
    pub also: Vec<String>,
    /// Another alternative: the exercises and chapters one by one, in order. `sections` and `also`
    /// are then derived from them.
    pub steps: Vec<BlockStep>,
    /// Exercises to leave out. They are optional, unless a later block selects them.
    pub except: Vec<String>,
    /// The subjects to focus on.
    pub focus: Vec<String>,
    /// The practice goals.
    pub practice: Vec<Practice>,
}

/// A practice goal, which selects exercises by name, by a filter, or both.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Practice {
    /// The description.
    pub line: String,
    /// The names of the exercises.
    #[serde(default)]
    pub exercises: Vec<String>,
    /// A filter that selects more exercises.
    pub filter: Option<String>,
    /// Other ways to meet the goal. Each one lists exercises that are all required.
    #[serde(default, rename = "or")]
    pub alternatives: Vec<Vec<String>>,
    /// How many of the exercises are required. Defaults to all.
    pub count: Option<usize>,
    /// Whether the exercises have yet to be written.
    #[serde(default)]
    pub planned: bool,
    /// The mock design interviews that are required in addition to the exercises.
    pub mock: Option<MockGoal>,
}

/// A number of mock interviews about one design problem.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MockGoal {
    /// The name of the design problem.
    pub design: String,
    /// How many attempts are required.
    pub attempts: usize,
}

impl Roadmap {
    /// Builds the roadmap that covers the entire course. After the warm-up, sections follow the
    /// order of the other roadmaps, so that terms are explained before they are used. The remaining
    /// sections come next, followed by the exercises that aren't in any section.
    pub(super) fn full(topics: &[Topic], other_roadmaps: &[Self], warm_up: Option<&str>) -> Self {
        let sections: Vec<_> = topics.iter().flat_map(|topic| &topic.sections).collect();

        let topics_block = Block {
            topics: topics.iter().map(|topic| topic.id.clone()).collect(),
            ..Block::default()
        };
        let mut blocks = vec![Block {
            sections: Self::section_order(topics, other_roadmaps, warm_up),
            also: sections
                .iter()
                .flat_map(|section| section.deeper.clone())
                .collect(),
            ..topics_block.clone()
        }];

        let count_in_sections = sections
            .iter()
            .flat_map(|section| section.exercises())
            .count();
        let total_count: usize = topics.iter().map(|topic| topic.exercises.len()).sum();
        let has_exercises_outside_sections = count_in_sections < total_count;
        if !sections.is_empty() && has_exercises_outside_sections {
            blocks.push(topics_block);
        }

        Self {
            name: FULL_ROADMAP.into(),
            title: "The whole course".into(),
            goal: "every topic, in order".into(),
            phases: vec![Phase {
                title: "Everything".into(),
                blocks,
            }],
            ..Self::default()
        }
    }

    /// Returns each section's id once: first the warm-up, then what `roadmaps` teach, and then the
    /// rest.
    fn section_order(topics: &[Topic], roadmaps: &[Self], warm_up: Option<&str>) -> Vec<String> {
        let sections = topics.iter().flat_map(|topic| &topic.sections);
        let all_ids: Vec<&String> = sections.map(|section| &section.id).collect();

        let mut candidates = Vec::new();
        for topic in topics {
            if warm_up == Some(topic.id.as_str()) {
                candidates.extend(topic.sections.iter().map(|section| &section.id));
            }
        }
        candidates.extend(roadmaps.iter().flat_map(Self::sections));
        candidates.extend(&all_ids);

        let mut unplaced_ids: HashSet<&String> = all_ids.into_iter().collect();
        let mut order = Vec::new();
        for id in candidates {
            let was_unplaced = unplaced_ids.remove(id);
            if was_unplaced {
                order.push(id.clone());
            }
        }
        order
    }

    /// Returns the topic ids in order, including repeats.
    pub fn topics(&self) -> impl Iterator<Item = &str> {
        self.blocks()
            .flat_map(|block| &block.topics)
            .chain(&self.beside)
            .map(String::as_str)
    }

    /// Returns the section ids in order.
    pub fn sections(&self) -> impl Iterator<Item = &String> {
        let of_weeks = self.blocks().flat_map(|block| &block.sections);
        of_weeks.chain(&self.beside_sections)
    }

    /// Returns the blocks of all phases in order.
    pub fn blocks(&self) -> impl Iterator<Item = &Block> {
        self.phases.iter().flat_map(|phase| &phase.blocks)
    }

    /// Checks that the blocks cover consecutive weeks.
    pub(super) fn validate(&self) -> Result<(), String> {
        let mut expected = 1;
        for block in self.blocks().filter(|block| !block.weeks.is_empty()) {
            let place = || format!("roadmap \"{}\", weeks \"{}\"", self.name, block.weeks);
            let weeks = block
                .span()
                .ok_or_else(|| format!("{}: use the format \"3\" or \"3-4\"", place()))?;
            if *weeks.start() != expected {
                return Err(format!(
                    "{}: this block must start at week {expected}",
                    place()
                ));
            }
            expected = weeks.end() + 1;
        }
        Ok(())
    }
}

impl Block {
    /// Returns "week 3" or "weeks 3-4", or an empty string if the block is unscheduled.
    pub fn weeks_label(&self) -> String {
        match self.weeks.as_str() {
            "" => String::new(),
            weeks if weeks.contains('-') => format!("weeks {weeks}"),
            week => format!("week {week}"),
        }
    }

    /// Parses the block's weeks. Returns `None` if they are empty or invalid.
    pub fn span(&self) -> Option<RangeInclusive<u32>> {
        let (first, last) = self
            .weeks
            .split_once('-')
            .unwrap_or((&self.weeks, &self.weeks));
        let first = first.trim().parse().ok()?;
        let last = last.trim().parse().ok()?;

        let is_valid = 1 <= first && first <= last && last < 1000;
        is_valid.then_some(first..=last)
    }
}

/// The exercises in one block. An exercise only appears in the first block that selects it.
#[derive(Clone, Debug)]
pub struct BlockExercises<'t> {
    /// The block, or `None` for the topics that are studied throughout the roadmap.
    pub block: Option<&'t Block>,
    /// The exercises, in order.
    pub exercises: Vec<&'t Exercise>,
}

impl Course {
    /// Returns a roadmap's exercises grouped by block and without duplicates, as they are for a
    /// learner who writes Rust. The result is empty for an unknown roadmap.
    pub fn exercises_by_block(&self, roadmap: &str) -> Vec<BlockExercises<'_>> {
        let mut blocks = self.all_exercises_by_block(roadmap);
        for block in &mut blocks {
            (block.exercises).retain(|it| !self.counts_without_rust(roadmap, it));
        }
        blocks
    }

    /// Returns a roadmap's exercises that only count for learners who don't write Rust.
    pub fn exercises_without_rust(&self, roadmap: &str) -> Vec<&Exercise> {
        let blocks = self.all_exercises_by_block(roadmap).into_iter();
        let all = blocks.flat_map(|block| block.exercises);
        all.filter(|it| self.counts_without_rust(roadmap, it))
            .collect()
    }

    fn counts_without_rust(&self, roadmap: &str, exercise: &Exercise) -> bool {
        let topic = &self.topic(exercise).id;
        (self.roadmap(roadmap)).is_some_and(|it| it.without_rust.contains(topic))
    }

    /// Like [`Self::exercises_by_block`], but includes the roadmap's `without_rust` topics.
    pub fn all_exercises_by_block(&self, roadmap: &str) -> Vec<BlockExercises<'_>> {
        let Some(roadmap) = self.roadmap(roadmap) else {
            return Vec::new();
        };

        // A block's filter may name another roadmap, so the lock isn't held while they are selected.
        let known = lock(&self.lookups.blocks).get(&roadmap.name).cloned();
        let selections = known.unwrap_or_else(|| {
            let selections = self.select_by_block(roadmap);
            lock(&self.lookups.blocks).insert(roadmap.name.clone(), selections.clone());
            selections
        });

        let mut blocks = roadmap.blocks();
        selections
            .iter()
            .map(|indices| BlockExercises {
                block: blocks.next(),
                exercises: self.exercises_at(indices),
            })
            .collect()
    }

    /// Returns the indices of each block's exercises.
    fn select_by_block(&self, roadmap: &Roadmap) -> Vec<Vec<usize>> {
        // An exercise belongs to the first block that has it.
        let mut is_claimed = vec![false; self.exercises.len()];
        let mut claim_exercises = |block: &Block| {
            let exercises = if block.sections.is_empty() && block.steps.is_empty() {
                self.topic_exercises(block)
            } else {
                self.block_exercises(block)
            };

            let mut indices = Vec::new();
            for exercise in exercises {
                let index = self.by_name[&exercise.name];
                if !is_claimed[index] {
                    is_claimed[index] = true;
                    indices.push(index);
                }
            }
            indices
        };

        let mut selections: Vec<_> = roadmap.blocks().map(&mut claim_exercises).collect();

        // The topics to study throughout the roadmap belong to no block, and come last.
        if !roadmap.beside.is_empty() {
            selections.push(claim_exercises(&Block {
                topics: roadmap.beside.clone(),
                sections: roadmap.beside_sections.clone(),
                ..Block::default()
            }));
        }
        selections
    }

    /// Returns the exercises of a block that only lists topics.
    fn topic_exercises(&self, block: &Block) -> Vec<&Exercise> {
        let filters = self.valid_filters(&block.exercises);

        let mut exercises = Vec::new();
        for topic in &block.topics {
            exercises.extend(self.exercises().iter().filter(|exercise| {
                self.topic(exercise).id == *topic
                    && (filters.is_empty() || matches_any(&filters, exercise))
                    && !block.except.contains(&exercise.name)
            }));
        }
        exercises
    }

    /// Returns the exercises in a block that is defined by its steps or sections. Any exercises that
    /// it pulls in from earlier blocks' sections come first.
    fn block_exercises(&self, block: &Block) -> Vec<&Exercise> {
        if !block.steps.is_empty() {
            let names = block.steps.iter().filter_map(BlockStep::exercise);
            return names.filter_map(|name| self.exercise(name)).collect();
        }

        let mut unplaced: HashSet<&String> = block.also.iter().collect();
        let mut names = Vec::new();
        for (_, section) in block.sections.iter().filter_map(|id| self.section(id)) {
            for name in &section.core {
                unplaced.remove(name);
                names.push(name);
            }
            names.extend(section.deeper.iter().filter(|name| unplaced.remove(name)));
        }

        let earlier = block.also.iter().filter(|name| unplaced.contains(name));
        let all = earlier.chain(names);
        all.filter(|name| !block.except.contains(name))
            .filter_map(|name| self.exercise(name))
            .collect()
    }

    /// Returns a roadmap's exercises in order, or all exercises if the roadmap is unknown.
    pub fn exercises_in_order(&self, roadmap: &str) -> Vec<&Exercise> {
        if self.roadmap(roadmap).is_none() {
            return self.exercises().iter().collect();
        }
        let blocks = self.exercises_by_block(roadmap);
        blocks
            .into_iter()
            .flat_map(|block| block.exercises)
            .collect()
    }

    /// Returns the exercises for a practice goal, in course order.
    pub fn practice(&self, practice: &Practice) -> Vec<&Exercise> {
        let filter = self.valid_filters(practice.filter.as_slice());
        let counts =
            |it: &&Exercise| practice.exercises.contains(&it.name) || matches_any(&filter, it);
        self.exercises().iter().filter(counts).collect()
    }

    /// Validates the filters and practice goals of all roadmaps and returns a message for each
    /// error.
    pub fn roadmap_errors(&self) -> Vec<String> {
        let mut errors = Vec::new();
        for roadmap in self.roadmaps() {
            errors.extend(self.step_errors(roadmap));
            for block in roadmap.blocks() {
                let place = format!("roadmap \"{}\", weeks \"{}\"", roadmap.name, block.weeks);
                errors.extend(self.filter_errors(&place, &block.exercises));
                for name in block.except.iter().filter(|it| self.exercise(it).is_none()) {
                    errors.push(format!(
                        "{place}, `except`: there is no exercise \"{name}\""
                    ));
                }
                errors.extend(self.practice_errors(&place, &block.practice));
            }
        }
        errors
    }

    /// Validates a practice goal and returns an error message if it is invalid.
    pub(super) fn practice_error(&self, practice: &Practice) -> Option<String> {
        if let Some(filter) = &practice.filter
            && let Err(error) = Filter::from_course_file(filter, self)
        {
            return Some(error.to_string());
        }
        if practice.alternatives.iter().any(Vec::is_empty) {
            return Some("each list in `or` needs at least one exercise".into());
        }
        for name in practice.alternatives.iter().flatten() {
            if self.exercise(name).is_none() {
                return Some(format!("there is no exercise \"{name}\""));
            }
        }

        let existing_count = self.practice(practice).len();
        let required_count = practice.count.unwrap_or(1).max(practice.exercises.len());
        let is_complete = existing_count >= required_count;
        if !is_complete && !practice.planned {
            return Some(format!(
                "only {existing_count} of {required_count} exercises exist; set `planned = true` if \
                 the rest will be added later"
            ));
        }
        if is_complete && practice.planned {
            return Some("all of its exercises exist, so remove `planned`".into());
        }
        None
    }
}

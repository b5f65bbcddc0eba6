//! Selects the exercises to work on: those of a roadmap's blocks, of a filter or of a name.

pub(crate) mod calendar;
pub(crate) mod filter;
pub(crate) mod former;
pub(crate) mod placement;
pub mod standard_names;
pub(crate) mod status;
mod validate;
mod warm_up;

use std::collections::HashSet;

use backlings_base::sync::lock;

use crate::{Block, BlockStep, Course, Exercise, Practice, Roadmap};
use filter::matches_any;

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
}

//! Blocks that list their exercises and chapters one by one, so that subjects can be interleaved.

use std::collections::{HashMap, HashSet};

use serde::Deserialize;

use super::Roadmap;
use crate::{Course, Section, Topic, names};

/// An entry in a block's `steps`.
#[derive(Clone, Debug, Deserialize)]
#[serde(from = "String")]
pub enum BlockStep {
    /// The name of an exercise.
    Exercise(String),
    /// The id of a section, written as `read:ID`. Its chapter is a step for the learners who have
    /// none of its exercises.
    Chapter(String),
}

impl From<String> for BlockStep {
    fn from(text: String) -> Self {
        match text.strip_prefix("read:") {
            Some(id) => Self::Chapter(id.into()),
            None => Self::Exercise(text),
        }
    }
}

impl BlockStep {
    pub fn exercise(&self) -> Option<&str> {
        match self {
            Self::Exercise(name) => Some(name),
            Self::Chapter(_) => None,
        }
    }

    pub fn chapter(&self) -> Option<&str> {
        match self {
            Self::Chapter(id) => Some(id),
            Self::Exercise(_) => None,
        }
    }
}

/// Fills in the `sections` and `also` of each block that has steps, and returns the errors.
pub(crate) fn derive_sections(roadmaps: &mut [Roadmap], topics: &[Topic]) -> Vec<String> {
    let mut section_of: HashMap<&str, &Section> = HashMap::new();
    for section in topics.iter().flat_map(|topic| &topic.sections) {
        for name in section.exercises() {
            section_of.insert(name, section);
        }
    }

    let blocks = roadmaps
        .iter_mut()
        .flat_map(|roadmap| &mut roadmap.phases)
        .flat_map(|phase| &mut phase.blocks)
        .filter(|block| !block.steps.is_empty());

    let mut errors = Vec::new();
    for block in blocks {
        let has_only_steps =
            block.sections.is_empty() && block.also.is_empty() && block.exercises.is_empty();
        if !has_only_steps {
            errors.push(format!(
                "the block of weeks \"{}\" has `steps`, so remove its `sections`, `also` and \
                 `exercises`",
                block.weeks
            ));
        }

        for step in &block.steps {
            let id = match step {
                BlockStep::Chapter(id) => id,
                BlockStep::Exercise(name) => {
                    let Some(section) = section_of.get(name.as_str()) else {
                        continue;
                    };
                    if section.deeper.contains(name) {
                        block.also.push(name.clone());
                    }
                    &section.id
                }
            };
            if !block.sections.contains(id) {
                block.sections.push(id.clone());
            }
        }
    }
    errors
}

impl Course {
    /// Reports the steps that don't exist, are repeated or come before something they build on.
    pub(super) fn step_errors(&self, roadmap: &Roadmap) -> Vec<String> {
        let order: Vec<_> = self
            .all_exercises_by_block(&roadmap.name)
            .into_iter()
            .flat_map(|block| block.exercises)
            .collect();
        let position = |name: &str| order.iter().position(|exercise| exercise.name == name);

        let mut errors = Vec::new();
        let mut add = |what| errors.push(format!("roadmap \"{}\": {what}", roadmap.name));

        let mut seen_names = HashSet::new();
        let steps = roadmap.blocks().flat_map(|block| &block.steps);
        for name in steps.filter_map(BlockStep::exercise) {
            let Some(exercise) = self.exercise(name) else {
                let hint = names::hint(name, self.exercises().iter().map(|it| it.name.as_str()));
                add(format!("there is no exercise \"{name}\"{hint}"));
                continue;
            };

            if !seen_names.insert(name) {
                add(format!("\"{name}\" is listed twice; remove one"));
            }

            let mut prerequisites: Vec<&String> = exercise.prerequisites.iter().collect();
            if let Some(stage) = self.previous_stage(exercise) {
                prerequisites.push(&stage.name);
            }
            for prerequisite in prerequisites {
                if position(prerequisite) > position(name) {
                    add(format!(
                        "\"{prerequisite}\" prepares for \"{name}\", so list it earlier"
                    ));
                }
            }
        }
        errors
    }
}

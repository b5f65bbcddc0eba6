//! Blocks that list their exercises and chapters one by one, so that subjects can be interleaved.

use std::collections::HashMap;

use serde::Deserialize;

use crate::{Roadmap, Section, Topic};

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

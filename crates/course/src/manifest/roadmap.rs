//! Roadmaps, as declared in `info.toml`: their phases, blocks and practice goals.

use std::collections::HashSet;
use std::ops::RangeInclusive;

use serde::Deserialize;

use crate::{BlockStep, Topic};

/// The name of the roadmap that includes every topic.
pub const FULL_ROADMAP: &str = "full";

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
    /// The names of the design problems that suit these weeks as mock interviews. They are optional.
    pub interviews: Vec<String>,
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
    pub(crate) fn full(topics: &[Topic], other_roadmaps: &[Self], warm_up: Option<&str>) -> Self {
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
    pub(crate) fn validate(&self) -> Result<(), String> {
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

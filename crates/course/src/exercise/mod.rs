//! An exercise: the metadata that every kind has, and its [kind](ExerciseKind).
//!
//! Each version of an exercise is an `Exercise` with the same name, so a pass counts in every language.
//! Opening a workspace selects the learner's versions, and most code sees only those.
//!
//! If you add a kind, the compiler finds the matches on `ExerciseKind`, but not the calls of
//! `is_stage`, `is_ticket` and `is_incident`.

pub mod causes;
pub(crate) mod complexity;
pub(crate) mod conventions;
mod difficulty;
pub mod hint_steps;
pub mod hints;
pub mod incident;
mod kind;
mod limits;
mod needs;
pub(crate) mod parts;
pub(crate) mod paths;
pub(crate) mod real_tools;
pub(crate) mod shortcut;
pub mod steps;
mod versions;

use std::collections::BTreeMap;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Deserialize;

use crate::{Complexity, LabServer, Language, RealCheck};

pub use difficulty::Difficulty;
pub use hints::Hint;
pub use kind::{Companion, ExerciseKind, ProjectTests, Stage, Ticket};
pub use limits::ExerciseLimits;
pub use needs::{Needs, Utility};
pub use parts::divisions::Divisions;
pub use parts::{Part, Parts};

/// A mutant that behaves exactly like the solution, so no test can catch it.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(deny_unknown_fields)]
pub struct EquivalentMutant {
    /// The mutant's name in cargo-mutants.
    pub mutant: String,
    /// Why the mutant is equivalent.
    pub reason: String,
}

/// An exercise in a course, in one of its languages.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct Exercise {
    /// The name, which is unique in the course and matches `[a-z][a-z0-9_]*`.
    pub name: String,
    /// An index into [`crate::Course::topics`].
    pub topic_index: usize,
    /// An index into [`crate::Course::groups`].
    pub group_index: usize,
    /// The name of the topic's directory, such as `01_data_structures`.
    pub topic_dir: String,
    /// The display title.
    pub title: String,
    /// The difficulty level.
    pub difficulty: Difficulty,
    /// The estimated time to solve it, in minutes.
    pub minutes: u32,
    /// The concepts it teaches.
    pub concepts: Vec<String>,
    /// The companies whose interview emphasis it fits. This doesn't mean that they ask it.
    pub companies: Vec<String>,
    /// The guide items that it covers.
    pub covers: Vec<String>,
    /// The names of the exercises to do first.
    pub prerequisites: Vec<String>,
    /// What the learner works on, with the data that only this kind has.
    pub kind: ExerciseKind,
    /// The files that the learner edits, starting with the main one. A stage has none, because the
    /// learner edits its project.
    pub files: Vec<String>,
    /// Provided files that the tests rely on and the learner doesn't edit.
    pub given: Vec<String>,
    /// The provided files that the tests read from their working directory. Paths use `/`.
    pub data: Vec<String>,
    /// The cargo features it is compiled with.
    pub features: Vec<String>,
    /// The hints, from least to most explicit.
    pub hints: Vec<Hint>,
    /// For each hint, the steps that it is about. If empty, they are inferred from the hints' text.
    pub hint_steps: Vec<Vec<u32>>,
    /// The numbers of the statement's rules that each test checks.
    pub rules: BTreeMap<String, Vec<u32>>,
    /// The parts that the learner works through in order, if it is long.
    pub parts: Parts,
    /// The earlier divisions into parts, oldest first. Each has, for each of its parts, the number of
    /// the last current part that it became.
    pub former_parts: Vec<Vec<usize>>,
    /// The compiler errors that it teaches, as codes such as `E0382`.
    pub teaches_errors: Vec<String>,
    /// The resource limits for a test run.
    pub limits: ExerciseLimits,
    /// Whether each test runs in its own process.
    pub isolate: bool,
    /// Whether the set of tests that a wrong answer fails depends on thread or network timing.
    pub varies: bool,
    /// The revision of the roadmaps that added this version, or 0. The blocks that a learner had finished
    /// by then don't gain it.
    pub since_revision: u32,
    /// Whether the stub of a coding exercise is complete code to fix, so that it passes some tests.
    pub is_repair: bool,
    /// Former names of the exercise.
    pub aliases: Vec<String>,
    /// Other names for the problem, such as "Valid Parentheses" (`also_known_as` in
    /// `exercise.toml`).
    pub other_titles: Vec<String>,
    /// Mutants that are expected to survive because they don't change the solution's behavior.
    pub equivalent_mutants: Vec<EquivalentMutant>,
    /// The solution's time and space complexity, which mock interviews ask about.
    pub complexity: Option<Complexity>,
    /// How `run --real` checks the exercise, if a real tool can.
    pub real: Option<RealCheck>,
    /// Every server that the tests need: a lab's, or those of a stage and the stages before it.
    pub(crate) servers: Vec<LabServer>,
    /// See [`Needs::programs`].
    pub(crate) programs: Vec<Utility>,
    /// See [`Self::language`].
    pub(crate) language: Language,
    /// See [`Self::subdirectory`].
    pub(crate) has_subdirectory: bool,
    /// The same exercise in other languages. Use [`Self::in_language`] to switch to one.
    pub(crate) other_versions: BTreeMap<Language, Self>,
}

impl Exercise {
    /// Returns the texts that a search looks at.
    pub fn names_and_titles(&self) -> impl Iterator<Item = &String> {
        [&self.name, &self.title]
            .into_iter()
            .chain(&self.other_titles)
    }

    /// Returns whether any hint mentions one of rustc's error codes.
    pub fn has_hints_for_errors(&self) -> bool {
        let texts = self.hints.iter().map(|hint| &hint.text);
        let mut words = texts.flat_map(|text| text.split(|each: char| !each.is_alphanumeric()));
        words.any(is_error_code)
    }
}

pub(crate) fn is_error_code(word: &str) -> bool {
    let digits = word.strip_prefix('E').unwrap_or_default();
    digits.len() == 4 && digits.bytes().all(|byte| byte.is_ascii_digit())
}

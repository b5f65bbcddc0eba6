//! The languages that an exercise can be solved in.
//!
//! An exercise's Python version is in its `python` directory. It has the same name as the Rust
//! version, so they share one place in the roadmap and one record of progress.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::{Exercise, ExerciseKind};
use crate::Course;

/// The language of an exercise's tests and, for a coding problem, of the learner's answer. The
/// exercises about SQL, configuration or a project count as Rust.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    clap::ValueEnum,
)]
#[serde(rename_all = "lowercase")]
pub enum Language {
    #[default]
    Rust,
    Python,
}

impl Language {
    /// All languages, starting with the default.
    pub const ALL: [Self; 2] = [Self::Rust, Self::Python];

    /// Returns the name used in files, filters and options.
    pub fn name(self) -> &'static str {
        match self {
            Self::Rust => "rust",
            Self::Python => "python",
        }
    }

    /// Finds a language by its [name](Self::name).
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.name() == name)
    }
}

/// Writes the name as it appears in a sentence.
impl fmt::Display for Language {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Rust => "Rust",
            Self::Python => "Python",
        })
    }
}

impl Exercise {
    /// Returns whether this is a Python version.
    pub fn is_python(&self) -> bool {
        self.language == Language::Python
    }

    /// Returns the language that was selected. A ticket's tests are in Rust, whatever that is.
    pub fn selected_language(&self) -> Language {
        self.ticket
            .as_ref()
            .map_or(self.language, |ticket| ticket.language)
    }

    /// Returns whether the learner writes Rust in this version.
    pub fn is_in_rust(&self) -> bool {
        !self.is_python() && matches!(self.kind, ExerciseKind::Rust | ExerciseKind::Incident)
    }

    /// Returns whether the exercise can't be solved without writing Rust.
    pub fn needs_rust(&self) -> bool {
        self.versions().all(Self::is_in_rust)
    }

    /// Returns whether the exercise has a version in `language`, whichever one is selected.
    pub fn has_version(&self, language: Language) -> bool {
        self.versions().any(|it| it.language == language)
            || self
                .ticket
                .as_ref()
                .is_some_and(|it| it.languages.contains(&language))
    }

    /// Returns this version, followed by the one in the other language if there is one.
    pub fn versions(&self) -> impl Iterator<Item = &Self> {
        std::iter::once(self).chain(self.other_version.as_deref())
    }

    /// Returns a key for the state that each version keeps separately: the exercise's name, with a
    /// suffix for a Python version. It can't be another exercise's name.
    pub fn version_key(&self) -> String {
        self.version_key_for(&self.name)
    }

    /// Like [`Self::version_key`], but for any of the exercise's current and former names.
    pub fn version_key_for(&self, name: &str) -> String {
        match self.selected_language() {
            Language::Rust => name.into(),
            Language::Python => format!("{name}-python"),
        }
    }

    /// Returns whether an entry in [`Self::dir`] isn't part of this version: it holds the other
    /// version, or Python's bytecode.
    pub fn is_foreign(&self, path: &str) -> bool {
        match self.language {
            Language::Rust => self.other_version.is_some() && path == super::python::DIR,
            Language::Python => path.rsplit('/').next() == Some("__pycache__"),
        }
    }

    /// Returns the exercise's version in `language`, if it has one.
    pub fn in_language(&self, language: Language) -> Option<Self> {
        let mut version = self.clone();
        version.select(language);
        (version.selected_language() == language).then_some(version)
    }

    /// Returns the [variants](Self::variants) of the exercise's versions in `languages`.
    pub fn variants_in(&self, languages: &[Language]) -> Vec<Self> {
        let versions = languages.iter().filter_map(|it| self.in_language(*it));
        versions.flat_map(|version| version.variants()).collect()
    }

    fn select(&mut self, language: Language) {
        if let Some(ticket) = self
            .ticket
            .as_mut()
            .filter(|it| it.languages.contains(&language))
        {
            ticket.language = language;
        }
        if let Some(mut other) = self.other_version.take_if(|it| it.language == language) {
            std::mem::swap(self, &mut other);
            self.other_version = Some(other);
        }
    }
}

impl Course {
    /// Replaces each exercise with its version in the language that `choose` returns. An exercise
    /// that has no such version is left as it is. A course starts out with its Rust versions.
    pub fn select_languages(&mut self, choose: impl Fn(&Exercise) -> Language) {
        for exercise in &mut self.exercises {
            exercise.select(choose(exercise));
        }
    }
}

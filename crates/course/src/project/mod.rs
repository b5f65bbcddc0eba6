//! Projects. A project is one codebase that the learner owns, and its stages are exercises that
//! test it from outside.
//!
//! A course stores a project's code as diffs: one that creates the starter, and one for each stage.
//! A stage with parts may have a [series] of diffs instead, one for each part.
//!
//! A *side stage* builds on the numbered stage before it, but nothing builds on it. Its diff only
//! adds files, which the later references include. The diff of an *optional* side stage can change any
//! file, because no other reference includes it.

pub mod config;
pub mod export;
pub mod frameworks;
pub mod history;
mod map;
pub mod part_files;
pub mod patch;
mod reference;
pub mod series;
pub mod serving;
mod shortcut;
mod stack;
pub(crate) mod stages;
pub mod ticket;

use std::collections::BTreeMap;

use serde::Deserialize;

pub use shortcut::Shortcut;
pub use stack::Stack;

use super::{Course, CourseError, Exercise, Language};

/// The workspace directory that holds the learner's projects.
pub const PROJECTS: &str = "projects";
/// The workspace directory that holds the tickets' working copies.
pub const TICKETS: &str = "tickets";
/// The name of the provided file that holds a stage's problem statement.
pub const STATEMENT: &str = "README.md";

/// A `[[project]]` in `info.toml`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Project {
    /// The identifier, which is also the name of the project's directory.
    pub name: String,
    /// What the learner builds, in a few words.
    #[serde(default)]
    pub about: String,
    /// The languages that have a starter. The first is for learners who haven't chosen another.
    pub languages: Vec<Language>,
    /// See [`Self::default_language`].
    reference: Option<Language>,
    /// The framework that a language's reference uses, for learners whose project doesn't.
    #[serde(default)]
    pub frameworks: BTreeMap<Language, String>,
    /// The environment variables that the service gets from the tests and from `serve`.
    #[serde(default)]
    pub env: BTreeMap<String, String>,
    /// The other variables that the stages define, which the tests don't take from the learner's
    /// shell. A name that ends in `*` is a prefix.
    #[serde(default)]
    pub variables: Vec<String>,
    /// Once a stage's tests pass, those whose names contain this text run again as soak tests.
    pub soak_tests: Option<String>,
    /// The scheme of the URL that `serve` prints, if it isn't `http`.
    scheme: Option<String>,
    /// A command that connects to the service, with `{host}` and `{port}` for its address.
    client: Option<String>,
    pub web_client: Option<serving::WebClient>,
    pub monitoring: Option<serving::Monitoring>,
}

impl Project {
    /// Returns whether the environment variable `name` configures the project's service.
    pub fn defines(&self, name: &str) -> bool {
        let matches = |pattern: &String| match pattern.strip_suffix('*') {
            Some(prefix) => name.starts_with(prefix),
            None => name == pattern,
        };
        self.env.contains_key(name) || self.variables.iter().any(matches)
    }

    /// Returns whether the service may read the variable `name`, as far as the course says.
    pub fn may_use(&self, name: &str) -> bool {
        self.variables.is_empty() || self.defines(name)
    }

    /// Returns the language that has a reference for every stage, and the wrong answers.
    pub fn default_language(&self) -> Language {
        self.reference.unwrap_or(self.languages[0])
    }

    /// Returns the language of the starter for a learner who prefers `wanted`.
    pub fn starter_language(&self, wanted: Option<Language>) -> Language {
        let offered = wanted.filter(|it| self.languages.contains(it));
        offered.unwrap_or(self.languages[0])
    }

    /// Returns the mistakes in `languages` and `reference`.
    pub(crate) fn language_error(&self) -> Option<String> {
        let what = if self.languages.is_empty() {
            "`languages` must name at least one language"
        } else if !self.languages.contains(&self.default_language()) {
            "`reference` must be one of its `languages`"
        } else {
            return None;
        };
        Some(format!("project \"{}\": {what}", self.name))
    }

    /// Returns the language of an exercise's stub and solution.
    pub fn language_of(&self, exercise: &Exercise) -> Language {
        let own = exercise.needs().writes;
        own.unwrap_or(self.default_language())
    }
}

impl Course {
    /// Returns all projects. The first is the course's main project.
    pub fn projects(&self) -> &[Project] {
        &self.manifest.projects
    }

    /// Returns the project that a stage or a ticket belongs to.
    pub fn project_of(&self, exercise: &Exercise) -> Option<&Project> {
        let name = exercise.project()?;
        self.projects().iter().find(|it| it.name == name)
    }

    /// Returns the languages of the exercise's project, if it has one.
    pub fn project_languages(&self, exercise: &Exercise) -> &[Language] {
        self.project_of(exercise).map_or(&[], |it| &it.languages)
    }

    /// Returns a stage's problem statement as Markdown.
    pub fn statement(&self, stage: &Exercise) -> Result<String, CourseError> {
        let text = self.bundle.text(&stage.main_path())?;
        Ok(super::escape_controls(&text).into_owned())
    }
}

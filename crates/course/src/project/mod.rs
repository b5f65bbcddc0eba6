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
mod container_stage;
pub mod export;
pub mod history;
mod map;
pub mod part_files;
pub mod patch;
mod reference;
pub mod series;
pub mod serving;
mod stack;
pub(crate) mod stages;
pub mod ticket;

use crate::{Course, Exercise, Language};

pub use crate::exercise::paths::{PROJECTS, STATEMENT, TICKETS};
pub use crate::exercise::shortcut::Shortcut;
pub use crate::languages::stack::Stack;
pub use crate::manifest::project::Project;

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
}

//! The kinds of exercises, and the questions whose answers depend on the kind.
//!
//! Code that only needs a yes or a no calls one of these methods. Code that does something
//! different for each kind matches on [`ExerciseKind`] without a wildcard.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Deserialize;

use super::Exercise;
use super::causes::Causes;
use super::shortcut::Shortcut;
use crate::{Language, Runner, Runtime};

/// What the learner works on.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub enum ExerciseKind {
    /// A stub to fill in, such as `NAME.rs`, in the language of its runner.
    Code(Runner),
    /// Files that the tests inspect, such as SQL or YAML.
    Files,
    /// A complete Rust service with a fault to find.
    Incident(Causes),
    /// A stage of the learner's own project.
    Stage(Stage),
    /// A copy of a project's reference that has something wrong with it.
    Ticket(Ticket),
}

/// What is specific to a stage.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct Stage {
    pub tests: ProjectTests,
    /// Whether this is a side stage, which has no number and which no other stage builds on.
    pub side: bool,
    /// Whether this side stage is left out of the later references and, until it passes, of progress.
    pub optional: bool,
    /// The names of the roadmaps that list it in their `steps`. They require it even if it is optional.
    pub listed_by: Vec<String>,
    /// The program of another project that its tests also start.
    pub companion: Option<Companion>,
    /// The patch that watch mode offers for routine work.
    pub shortcut: Option<Shortcut>,
    /// Where it runs the project's image, if it has built-in tests instead of a `tests.rs`.
    pub runtime: Option<Runtime>,
}

/// Another project's program, which some of a stage's tests run next to the stage's own.
#[derive(Clone, Debug, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(deny_unknown_fields)]
pub struct Companion {
    /// The name of the other project's stage that the program has to have passed.
    pub stage: String,
    /// Only the tests whose names contain this string start the program.
    pub tests: String,
}

/// What is specific to a ticket.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct Ticket {
    pub tests: ProjectTests,
    /// The name of the stage whose reference the ticket is based on.
    pub after: String,
    /// The language of the code in this version.
    pub language: Language,
}

/// The settings of tests that start a project's service and check it from outside.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct ProjectTests {
    /// The name of the project.
    pub project: String,
    /// Whether the tests run the project's `test` command.
    pub learner_tests: bool,
    /// Whether the tests also start the revision of the project that the exercise began from.
    pub previous_version: bool,
    /// If set, only the tests whose names contain this string start the previous revision.
    pub previous_version_tests: Option<String>,
}

impl ExerciseKind {
    /// Returns the name used in files, filters and output.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Code(_) => "rust",
            Self::Files => "files",
            Self::Incident(_) => "incident",
            Self::Stage(_) => "stage",
            Self::Ticket(_) => "ticket",
        }
    }

    /// Returns whether the learner's main file is the root of the code under test. Otherwise,
    /// `tests.rs` is. In an incident's on-call version, the course provides that file.
    pub fn has_own_root(&self) -> bool {
        match self {
            Self::Code(_) | Self::Incident(_) => true,
            Self::Files | Self::Stage(_) | Self::Ticket(_) => false,
        }
    }
}

impl Exercise {
    /// Returns what is specific to a stage of the learner's own project, if this is one.
    pub fn stage(&self) -> Option<&Stage> {
        match &self.kind {
            ExerciseKind::Stage(stage) => Some(stage),
            _ => None,
        }
    }

    /// Returns what is specific to a ticket, if this is one.
    pub fn ticket(&self) -> Option<&Ticket> {
        match &self.kind {
            ExerciseKind::Ticket(ticket) => Some(ticket),
            _ => None,
        }
    }

    /// Returns the settings of the tests, if they check a project's service from outside.
    pub fn project_tests(&self) -> Option<&ProjectTests> {
        match &self.kind {
            ExerciseKind::Code(_) | ExerciseKind::Files | ExerciseKind::Incident(_) => None,
            ExerciseKind::Stage(Stage { tests, .. })
            | ExerciseKind::Ticket(Ticket { tests, .. }) => Some(tests),
        }
    }

    /// Returns the name of the project that a stage or a ticket belongs to.
    pub fn project(&self) -> Option<&str> {
        Some(&self.project_tests()?.project)
    }

    /// Returns whether the learner edits a whole project, which its own commands build and the
    /// tests start, rather than files in the exercise's directory.
    pub fn edits_project(&self) -> bool {
        self.project_tests().is_some()
    }

    /// Returns whether the learner has to find a fault in finished code. Its cause is a spoiler.
    pub fn starts_with_fault(&self) -> bool {
        match self.kind {
            ExerciseKind::Incident(_) | ExerciseKind::Ticket(_) => true,
            ExerciseKind::Code(_) | ExerciseKind::Files | ExerciseKind::Stage(_) => false,
        }
    }

    /// Returns whether this is a stage, which continues from the learner's code for earlier stages.
    pub fn is_stage(&self) -> bool {
        self.stage().is_some()
    }

    /// Returns whether this is a ticket, whose code is in a Git repository that backlings creates.
    pub fn is_ticket(&self) -> bool {
        self.ticket().is_some()
    }

    /// Returns whether the exercise is a side stage.
    pub fn is_side_stage(&self) -> bool {
        self.stage().is_some_and(|stage| stage.side)
    }

    /// Returns whether the exercise is a side stage that its project is complete without.
    pub fn is_optional_stage(&self) -> bool {
        self.stage().is_some_and(|stage| stage.optional)
    }

    /// Returns whether the exercise is an optional stage that `roadmap` doesn't list in its `steps`.
    pub fn is_extra_stage_on(&self, roadmap: &str) -> bool {
        self.stage()
            .is_some_and(|stage| stage.optional && !stage.listed_by.iter().any(|it| it == roadmap))
    }

    /// Returns the other project's program that this stage's tests start, if there is one.
    pub fn companion(&self) -> Option<&Companion> {
        self.stage()?.companion.as_ref()
    }

    /// Returns whether the stub marks what is left to write as numbered steps.
    pub fn has_steps(&self) -> bool {
        !self.edits_project() && !self.starts_with_fault()
    }

    /// Returns whether a step is a statement that fails a test, rather than a comment.
    pub fn has_failing_steps(&self) -> bool {
        self.has_steps() && self.kind.has_own_root() && !self.is_repair
    }

    /// Returns whether the learner's file includes the tests, with `mod tests;`.
    pub fn declares_tests(&self) -> bool {
        self.kind.has_own_root() && self.runner().uses_cargo() && !self.is_on_call()
    }

    /// Returns whether plain `cargo test` can run the tests. It can't for a project, because
    /// nothing would build that, and only one version can have the exercise's name in a package.
    pub fn is_cargo_target(&self) -> bool {
        !self.edits_project() && self.runner().uses_cargo() && self.subdirectory().is_none()
    }

    /// Returns whether the exercise can be reset and solved again as a review.
    pub fn can_be_reviewed(&self) -> bool {
        !self.edits_project()
    }
}

//! Derives what an exercise needs from the learner and from their machine. `judge::needs` finds out
//! whether the machine has it.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Deserialize;

use super::{Exercise, ExerciseKind};
use crate::{LabServer, Language, Runner, Runtime};

/// A command-line program that an exercise's tests run from the `PATH`.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Deserialize,
    BorshSerialize,
    BorshDeserialize,
)]
#[serde(rename_all = "lowercase")]
pub enum Utility {
    Bash,
    Curl,
    Jq,
    Lsof,
    Ps,
}

impl Utility {
    /// Returns the name of the executable.
    pub fn name(self) -> &'static str {
        match self {
            Self::Bash => "bash",
            Self::Curl => "curl",
            Self::Jq => "jq",
            Self::Lsof => "lsof",
            Self::Ps => "ps",
        }
    }
}

/// What one version of an exercise needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Needs<'e> {
    /// The programming language that the learner has to write. There is none for SQL or
    /// configuration, or for a stage, which can be in any language.
    pub writes: Option<Language>,
    /// The toolchain that runs the tests.
    pub runner: Runner,
    /// The servers that the tests connect to.
    pub servers: &'e [LabServer],
    /// The programs that the tests or the learner's scripts run.
    pub programs: &'e [Utility],
    /// The container engine or the cluster that runs the project's image.
    pub runtime: Option<Runtime>,
    /// Whether Git has to be installed.
    pub git: bool,
    /// Whether the tests send Unix signals.
    pub signals: bool,
}

impl Needs<'_> {
    /// Returns whether a toolchain has to be installed, for the tests or for the learner's code.
    pub fn requires_toolchain(&self, toolchain: Runner) -> bool {
        self.runner == toolchain || self.writes == Some(toolchain.language())
    }

    /// Returns whether the learner has to write Rust.
    pub fn writes_rust(&self) -> bool {
        self.writes.is_some_and(Language::is_rust)
    }
}

impl Exercise {
    /// Returns what this version needs.
    pub fn needs(&self) -> Needs<'_> {
        let runner = match &self.kind {
            ExerciseKind::Code(runner) => *runner,
            ExerciseKind::Files
            | ExerciseKind::Incident(_)
            | ExerciseKind::Stage(_)
            | ExerciseKind::Ticket(_) => Runner::Rust,
        };

        let has_rust_file = || self.files.iter().any(|name| name.ends_with(".rs"));
        let writes = match &self.kind {
            ExerciseKind::Code(_) => Some(runner.language()),
            ExerciseKind::Files if has_rust_file() => Some(Language::Rust),
            ExerciseKind::Incident(_) if !self.is_on_call() => Some(Language::Rust),
            ExerciseKind::Files | ExerciseKind::Incident(_) | ExerciseKind::Stage(_) => None,
            ExerciseKind::Ticket(ticket) => Some(ticket.language),
        };

        Needs {
            writes,
            runner,
            servers: &self.servers,
            programs: &self.programs,
            runtime: self.runtime(),
            git: self.is_ticket(),
            signals: self.edits_project() || self.programs.contains(&Utility::Bash),
        }
    }

    /// Returns the toolchain that runs this version's tests.
    pub fn runner(&self) -> Runner {
        self.needs().runner
    }

    /// Returns whether the tests run shell scripts that the learner writes.
    pub fn runs_scripts(&self) -> bool {
        let has_script = cfg!(unix) && self.files.iter().any(|name| name.ends_with(".sh"));
        let uses_bash = self.programs.contains(&Utility::Bash);
        !self.edits_project() && (has_script || uses_bash)
    }

    /// Returns the server that the tests need, if the exercise is a lab.
    pub fn lab_server(&self) -> Option<LabServer> {
        if self.edits_project() {
            return None;
        }
        self.servers.first().copied()
    }

    /// Returns whether the exercise can be done on its own, without a server or a project. Only
    /// these exercises are used in interview plans and mock interviews.
    pub fn is_self_contained(&self) -> bool {
        self.servers.is_empty() && !self.edits_project()
    }
}

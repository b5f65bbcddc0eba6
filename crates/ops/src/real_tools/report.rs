//! The result of a check with real tools.

use backlings_base::supervise::Cancelled;
use backlings_judge::EnvironmentError;

use super::stop::Stop;
use super::tool::Program;

/// What the tools said about the learner's files.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    pub outcome: Outcome,
    /// The programs that were used.
    pub tools: Vec<Program>,
    /// The commands that ran, in order. A check ends at the first one that fails.
    pub steps: Vec<Step>,
    /// Remarks about what was not checked.
    pub notes: Vec<String>,
}

/// How a check ended.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Outcome {
    /// Every step succeeded.
    #[default]
    Passed,
    /// A tool rejected the files.
    Failed,
    /// The files use something that can't be checked in isolation, for the given reason.
    Unsupported(String),
    /// The check runs the learner's Rust code, which doesn't compile.
    CompileFailed,
    /// A tool is missing or couldn't be run.
    Environment(EnvironmentError),
}

/// One command and its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The command line, for display.
    pub command: String,
    pub passed: bool,
    /// Standard output and standard error. The text is not sanitized.
    pub output: String,
    /// The part of a long output that matters most.
    pub summary: Option<String>,
}

impl Step {
    pub(super) fn new(command: String, passed: bool, output: String) -> Self {
        Self {
            command,
            passed,
            output,
            summary: None,
        }
    }
}

impl Report {
    /// Sets the outcome from the result of the steps.
    pub(super) fn finish(self, result: Result<(), Stop>) -> Result<Self, Cancelled> {
        let outcome = match result {
            Ok(()) => Outcome::Passed,
            Err(Stop::Rejected | Stop::Fault(_)) => Outcome::Failed,
            Err(Stop::Unsupported(reason)) => Outcome::Unsupported(reason),
            Err(Stop::CompileFailed) => Outcome::CompileFailed,
            Err(Stop::Environment(error)) => Outcome::Environment(error),
            Err(Stop::Cancelled) => return Err(Cancelled),
        };
        Ok(Self { outcome, ..self })
    }
}

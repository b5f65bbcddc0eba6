//! The errors that prevent collecting evidence.

use std::fmt::Display;

use backlings_course::incident::EVIDENCE_TEST;
use backlings_judge::{JudgeError, Verdict};

use super::text::Text;

/// Why there is no evidence.
#[derive(Debug, thiserror::Error)]
pub enum CollectError {
    /// The code couldn't be compiled, for the reason in the verdict.
    #[error("the service could not be compiled")]
    Build(Box<Verdict>),
    /// The service crashed or exceeded a limit.
    #[error(
        "no evidence was collected because the service {what}; undo your last change, or run \
         `backlings run {exercise}` for details{output}"
    )]
    Stopped {
        exercise: String,
        what: String,
        /// The end of the standard error stream, with a newline before each line.
        output: String,
    },
    /// The incident doesn't have the scenario, or can't take one of the actions.
    #[error("{0}")]
    Rejected(String),
    /// A file is missing or malformed.
    #[error(
        "the `{EVIDENCE_TEST}` test {0}; if this also happens with the original code, report it \
         to the course's author"
    )]
    Unusable(String),
    #[error("{what}; {help}")]
    Environment { what: String, help: String },
    #[error("the run was canceled")]
    Cancelled,
}

impl CollectError {
    pub(super) fn invalid(file: &str, why: impl Display) -> Self {
        let why = Text::from(why.to_string());
        Self::Unusable(format!("wrote an invalid {file} ({why})"))
    }
}

impl From<JudgeError> for CollectError {
    fn from(error: JudgeError) -> Self {
        match error {
            JudgeError::Cancelled => Self::Cancelled,
            JudgeError::Environment(error) => Self::Environment {
                what: error.what,
                help: error.help,
            },
        }
    }
}

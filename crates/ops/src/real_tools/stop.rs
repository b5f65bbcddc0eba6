//! The error that ends a check.

use backlings_judge::{EnvironmentError, JudgeError};

use super::container::Fault;

/// The reason that a check ended early.
#[derive(Debug)]
pub(super) enum Stop {
    /// A tool rejected the files.
    Rejected,
    /// The learner's image, manifest or service doesn't work.
    Fault(Fault),
    /// The files can't be checked in isolation.
    Unsupported(String),
    /// The learner's Rust code doesn't compile.
    CompileFailed,
    Environment(EnvironmentError),
    Cancelled,
}

impl<E: Into<JudgeError>> From<E> for Stop {
    fn from(error: E) -> Self {
        match error.into() {
            JudgeError::Cancelled => Self::Cancelled,
            JudgeError::Environment(error) => Self::Environment(error),
        }
    }
}

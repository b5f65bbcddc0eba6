//! The verdicts that a grade can have.

use backlings_judge::VerdictKind;
use serde::{Deserialize, Serialize};

/// The judge's [`VerdictKind`] without its details, or the reason a solution wasn't judged.
///
/// The serialized names are stored in journals, so they must never change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum GradeVerdict {
    Passed,
    TestsFailed,
    CompileFailed,
    TimedOut,
    Crashed,
    OutOfMemory,
    TooMuchOutput,
    Tampered,
    NoTests,
    Environment,
    /// The submission has no files for the exercise.
    Missing,
    /// The submitted files are identical to the stub.
    #[serde(rename = "not_begun")]
    NotStarted,
    /// The submission is corrupt, incomplete or too large.
    Unreadable,
}

impl GradeVerdict {
    /// Returns the serialized name.
    pub fn name(self) -> &'static str {
        match self {
            Self::Passed => "passed",
            Self::TestsFailed => "tests_failed",
            Self::CompileFailed => "compile_failed",
            Self::TimedOut => "timed_out",
            Self::Crashed => "crashed",
            Self::OutOfMemory => "out_of_memory",
            Self::TooMuchOutput => "too_much_output",
            Self::Tampered => "tampered",
            Self::NoTests => "no_tests",
            Self::Environment => "environment",
            Self::Missing => "missing",
            Self::NotStarted => "not_begun",
            Self::Unreadable => "unreadable",
        }
    }

    /// Returns the name to show to people.
    pub fn label(self) -> String {
        match self {
            Self::NotStarted => "not started".into(),
            _ => self.name().replace('_', " "),
        }
    }
}

impl From<&VerdictKind> for GradeVerdict {
    fn from(kind: &VerdictKind) -> Self {
        match kind {
            VerdictKind::Passed => Self::Passed,
            VerdictKind::TestsFailed => Self::TestsFailed,
            VerdictKind::CompileFailed => Self::CompileFailed,
            VerdictKind::TimedOut { .. } => Self::TimedOut,
            VerdictKind::Crashed { .. } => Self::Crashed,
            VerdictKind::OutOfMemory { .. } => Self::OutOfMemory,
            VerdictKind::TooMuchOutput { .. } => Self::TooMuchOutput,
            VerdictKind::Tampered { .. } => Self::Tampered,
            VerdictKind::NoTests { .. } => Self::NoTests,
            VerdictKind::Environment { .. } => Self::Environment,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_in_released_journals_round_trip() {
        for name in [
            "passed",
            "tests_failed",
            "compile_failed",
            "timed_out",
            "crashed",
            "out_of_memory",
            "too_much_output",
            "tampered",
            "no_tests",
            "environment",
            "missing",
            "not_begun",
            "unreadable",
        ] {
            let verdict: GradeVerdict = serde_json::from_value(name.into()).unwrap();
            assert_eq!(verdict.name(), name);
            assert_eq!(serde_json::to_value(verdict).unwrap(), name);
        }
    }
}

//! The verdicts that a grade can have.

use backlings_course::VerdictName;
use serde::{Deserialize, Serialize};

/// The judge's verdict without its details, or the reason a solution wasn't judged.
///
/// The serialized names are stored in journals, so they must never change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum GradeVerdict {
    /// The submission has no files for the exercise.
    Missing,
    /// The submitted files are identical to the stub, or the workspace never installed the exercise.
    #[serde(rename = "not_begun")]
    NotStarted,
    /// The submission is corrupt, incomplete or too large.
    Unreadable,
    #[serde(untagged)]
    Judged(VerdictName),
}

impl GradeVerdict {
    pub const PASSED: Self = Self::Judged(VerdictName::Passed);
    pub const CRASHED: Self = Self::Judged(VerdictName::Crashed);
    pub const ENVIRONMENT: Self = Self::Judged(VerdictName::Environment);

    /// Returns the serialized name.
    pub fn name(self) -> &'static str {
        match self {
            Self::Judged(name) => name.as_str(),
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

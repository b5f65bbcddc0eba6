//! The names of verdicts, which the history, the verification records and JSON share.

use serde::{Deserialize, Serialize};

/// The result of judging an exercise, without its details. Stored data holds the name as a string,
/// because a newer release may have written one that isn't listed here.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum VerdictName {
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
}

impl VerdictName {
    pub const fn as_str(self) -> &'static str {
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
        }
    }

    /// Returns whether a stored name is this one.
    pub fn is(self, name: &str) -> bool {
        self.as_str() == name
    }
}

//! Process exit codes, as documented in `--help` and `docs/reference/scripting.md`.

/// The exit status of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Exit {
    /// The command succeeded, and every exercise it judged passed.
    Passed = 0,
    /// At least one exercise did not pass.
    NotPassed = 1,
    /// A usage error, such as an unknown exercise, filter or option.
    Usage = 2,
    /// An environment error, such as a missing compiler, a full disk or a corrupt course.
    Environment = 3,
}

impl Exit {
    /// Returns the status for a check that either passed or failed.
    pub fn passed_if(passed: bool) -> Self {
        if passed {
            Self::Passed
        } else {
            Self::NotPassed
        }
    }
}

impl From<Exit> for std::process::ExitCode {
    fn from(exit: Exit) -> Self {
        Self::from(exit as u8)
    }
}

/// An error in the command-line arguments, reported with exit code 2.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct UsageError(pub String);

/// Returns early with a [`UsageError`]. Takes the same arguments as `format!`.
#[macro_export]
macro_rules! bail_usage {
    ($($message:tt)+) => {
        return Err($crate::exit::UsageError(format!($($message)+)).into())
    };
}
pub use bail_usage;

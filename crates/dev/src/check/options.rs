//! What a run of `dev check` is asked to do.

use backlings_course::Language;

/// Options for a check.
#[derive(Clone, Debug)]
pub struct Options {
    /// The languages of the versions to check.
    pub languages: Vec<Language>,
    /// How many times each solution is run.
    pub repeat: u32,
    /// Whether to keep every core busy during the check.
    pub load: bool,
    /// Which targets to judge.
    pub scope: Scope,
    /// The number of parallel jobs.
    pub jobs: usize,
    /// Whether to check cargo parity.
    pub agree: bool,
    /// Whether solutions must also pass when the prelude's names are shadowed.
    pub names: bool,
    /// Whether to save the verification records in the course.
    pub write: bool,
}

/// Which targets to judge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Scope {
    /// Don't judge anything. Only report the records that are missing or outdated.
    Records,
    /// Judge the targets that have no valid result in the local cache.
    Changed,
    /// Judge stubs, solutions and the wrong answers that this seed selects.
    Sample(String),
    /// Judge the solutions and nothing else.
    Solutions,
    /// Judge every target.
    Force,
    /// Judge every target and check cargo parity for each. Resumes a full run that was interrupted
    /// or found problems.
    Full {
        /// Whether to discard that run's results and start over.
        restart: bool,
    },
}

impl Scope {
    /// Returns whether all earlier results are ignored.
    pub(super) fn reruns_all(&self) -> bool {
        matches!(self, Self::Force | Self::Full { restart: true })
    }

    pub(super) fn is_sample(&self) -> bool {
        matches!(self, Self::Sample(_))
    }

    pub(super) fn is_full(&self) -> bool {
        matches!(self, Self::Full { .. })
    }
}

//! Marks the results that a teacher should check.

/// When the teacher should check a finding.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReviewFlag {
    Never,
    /// A pass proves that the right file was chosen.
    UnlessPassed,
    Always,
}

impl ReviewFlag {
    /// Returns whether a result with this flag needs to be checked.
    pub(crate) fn applies(self, passed: bool) -> bool {
        match self {
            Self::Never => false,
            Self::UnlessPassed => !passed,
            Self::Always => true,
        }
    }
}

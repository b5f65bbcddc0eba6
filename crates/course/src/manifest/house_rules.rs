//! House rules: optional quality checks that a course can enforce in addition to correct verdicts.

use serde::{Deserialize, Serialize};

/// A rule that a course enables in `house_rules`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum HouseRule {
    /// The problem statement, `after.md` and the README exist and have a suitable length.
    Texts,
    /// The stub compiles, and each test fails at a numbered step.
    Steps,
    /// The number and length of the hints are within limits.
    Hints,
    /// The title, concepts, companies and time estimate are valid.
    Metadata,
    /// Each exercise has wrong answers.
    WrongAnswers,
    /// There are no rustfmt differences, clippy warnings or compiler warnings.
    Style,
    /// Chapters define their terms, and every term in a section's `needs` is explained in an
    /// earlier section.
    Terms,
    /// The tests run quickly against the solution.
    Speed,
}

//! The difficulty levels of exercises.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Deserialize;

/// An exercise's difficulty level.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Deserialize,
    BorshSerialize,
    BorshDeserialize,
)]
#[serde(rename_all = "lowercase")]
pub enum Difficulty {
    /// A warm-up.
    Easy,
    /// The typical difficulty.
    Medium,
    /// A challenging exercise that may take a whole evening.
    Hard,
}

impl Difficulty {
    /// All levels, from easiest to hardest.
    pub const ALL: [Self; 3] = [Self::Easy, Self::Medium, Self::Hard];

    /// Returns the name used in files, filters and output.
    pub fn name(self) -> &'static str {
        match self {
            Self::Easy => "easy",
            Self::Medium => "medium",
            Self::Hard => "hard",
        }
    }
}
